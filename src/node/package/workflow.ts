/**
 * The library's `learnWorkflow`: validates the settings, learns a workflow from traces, and reports its prediction.
 * A workflow's width is the number of copies of a step that it fans out to. The pilot is the recorded runs from
 * which it is learned.
 */
import { learnedWorkflowDocument } from '../../extras/traces/workflow/learnedWorkflow.ts';
import { defaultsOf, integer, type Param } from '../../engine/contract/params.ts';
import type { Scenario } from '../../engine/contract/scenario.ts';
import { checkValue, rejectValue, show } from '../../engine/contract/values.ts';
import { MAX_COPIES } from '../../engine/contract/workflow.ts';
import { warnOfExtrapolation } from '../../engine/modules/environments/workloads/workflow/crowding.ts';
import { params } from '../../engine/modules/environments/workloads/workflow/params.ts';
import { checkSize, planWorkflow } from '../../engine/modules/environments/workloads/workflow/plan.ts';
import { type ServerLaw, serverValues } from '../../engine/modules/environments/workloads/workflow/server.ts';
import { listSome } from '../../input/report.ts';
import type { Price } from '../../extras/traces/analysis/cost.ts';
import { createPricing } from '../../extras/traces/analysis/summary.ts';
import type { TraceSet } from '../../extras/traces/model.ts';
import { explainPercentile } from '../../extras/traces/workflow/comparison.ts';
import { describeNodes, type NodeLaws } from '../../extras/traces/workflow/describe.ts';
import { type LearnedWorkflow, learnFromPilot } from '../../extras/traces/workflow/learn.ts';
import { WORK_RULES, type WorkRule } from '../../extras/traces/workflow/nodes.ts';
import { readPilot } from '../../extras/traces/workflow/pilot.ts';
import { predictWorkflow, type WorkflowPrediction } from '../../extras/traces/workflow/predict.ts';
import { priceNodes, withPrices } from '../../extras/traces/workflow/prices.ts';

const { concurrency, tokensPerMinute, burst, requestsPerMinute, requestBurst } = params;
const { whenFull, backoffSeconds, maxRetries } = params;
/** The ranges against which the settings are checked. */
const SETTINGS = {
  width: integer({ label: 'Width', help: '', default: 1, min: 1, max: MAX_COPIES }),
  ...{ concurrency, tokensPerMinute, burst, requestsPerMinute, requestBurst },
  ...{ whenFull, backoffSeconds, maxRetries },
};

/** The width and the provider's limits. Default: the largest recorded width, and no limit but a recorded concurrency. */
export interface WorkflowSettings {
  width?: number;
  concurrency?: number;
  tokensPerMinute?: number;
  burst?: number;
  requestsPerMinute?: number;
  requestBurst?: number;
  whenFull?: 'queue' | 'reject';
  backoffSeconds?: number;
  maxRetries?: number;
  /** With one recorded width: whether the work is fixed in `total` or for `each` copy. */
  work?: WorkRule;
}

export interface WorkflowOptions {
  /** Prices for every model, in US dollars per million tokens, and for single models. */
  prices?: Partial<Price>;
  modelPrices?: ReadonlyMap<string, Partial<Price>>;
}

export interface WorkflowReport {
  runs: number;
  /** The recorded widths. Empty if no node has a fan-out. */
  widths: number[];
  /** The settings of the prediction and the scenario. */
  settings: WorkflowSettings;
  nodes: NodeLaws[];
  /** Set if the calls slow each other. The nodes' seconds are then those of a call alone. */
  server?: ServerLaw;
  prediction: WorkflowPrediction;
  /** Set if the settings put the 95th percentile far above every recorded run. */
  p95Reason?: string;
  /** For `run` and `study`. Its number of agents is the width. They refuse it where a prediction is withheld. */
  scenario: Scenario;
  warnings: string[];
}

function checkSettings(settings: WorkflowSettings): void {
  const known = new Map<string, Param>(Object.entries(SETTINGS));
  for (const [key, value] of Object.entries(settings)) {
    if (value === undefined) continue;
    if (key === 'work') {
      if (!WORK_RULES.includes(value)) rejectValue(key, value, WORK_RULES.join(' or '));
      continue;
    }
    const param = known.get(key);
    if (!param)
      throw new RangeError(`${show(key)} is no setting; expected ${[...known.keys()].join(', ')} or work`);
    const problem = checkValue(param, value, key);
    if (problem !== null) throw new RangeError(problem);
  }
}

function checkWidth(
  { widths, needsWork, work, widthObstacle }: LearnedWorkflow,
  width: number | undefined,
): void {
  if (widths.length === 0 && width !== undefined && width !== 1)
    throw new RangeError(
      `width: ${width}; expected none, because no node in these runs has a fan-out of steady width. Copies need the same name, and those that run in turn need two widths, each in a file or folder of its own`,
    );
  if (widthObstacle && width !== undefined && !widths.includes(width))
    throw new RangeError(
      `width: ${width}; expected a recorded one (${listSome(widths)}), because ${widthObstacle}`,
    );
  if (needsWork && !work)
    throw new RangeError(
      `runs at width ${listSome(widths)} alone cannot show how the work is divided; expected work=total (the copies share a fixed total), work=each (every copy does as much as now), or runs at a second width`,
    );
}

type Overrides = Omit<WorkflowSettings, 'work'>;

/** The caller's values, or else those of the recorded runs: their largest width, and their limit on concurrency. */
function resolveSettings(learned: LearnedWorkflow, overrides: Overrides) {
  const asRecorded = {
    width: learned.widths.at(-1) ?? 1,
    ...(learned.concurrency && { concurrency: learned.concurrency }),
  };
  const withValue = Object.entries(overrides).filter(([, value]) => value !== undefined);
  return { ...asRecorded, ...Object.fromEntries(withValue) };
}

/** Like `learnWorkflow`, with the saved file that also holds the recorded runs, and whether to trust its simulation. */
export function learnWithDocument(
  { traces }: TraceSet,
  requested: WorkflowSettings,
  { prices, modelPrices }: WorkflowOptions,
) {
  checkSettings(requested);
  // `work` affects what is learned. The other settings affect only the prediction and the scenario.
  const { work, ...overrides } = requested;
  const pilot = readPilot(traces);
  const learned = learnFromPilot(pilot, work);
  checkWidth(learned, overrides.width);
  const { widths, recorded } = learned;
  const settings = resolveSettings(learned, overrides);
  // A limit that the recorded runs had too is already part of their times.
  const limitWarnings = learned.limitWarnings.filter(({ limits }) =>
    limits.some((key) => overrides[key] && (key !== 'concurrency' || overrides[key] !== learned.concurrency)),
  );
  const missesTime = learned.missesTime || limitWarnings.length > 0;
  const plan = planWorkflow(learned.workflow);
  checkSize(plan, settings.width);
  // A prediction needs every parameter of the workflow environment, and the settings are only some of them.
  const allParams = { ...defaultsOf(params), ...serverValues(learned.server), ...settings };
  const nodePrices = priceNodes(learned, createPricing(prices, modelPrices));
  const document = learnedWorkflowDocument(learned, withPrices(learned.workflow, nodePrices), settings);
  const p95Reason = missesTime ? undefined : explainPercentile(learned, allParams);
  const report: WorkflowReport = {
    runs: recorded.length,
    widths,
    settings: { ...settings, ...(learned.work && { work: learned.work }) },
    nodes: describeNodes(learned.workflow),
    ...(learned.server && { server: learned.server }),
    prediction: predictWorkflow(pilot, { ...learned, missesTime }, nodePrices, allParams),
    ...(p95Reason && { p95Reason }),
    scenario: document.scenario,
    warnings: [
      ...learned.warnings,
      ...limitWarnings.map(({ text }) => text),
      ...warnOfExtrapolation(plan, allParams),
      ...nodePrices.warnings,
    ],
  };
  return { report, document, isReliable: !missesTime && !learned.missesTokens };
}

/**
 * Learns a workflow from traces of its runs, and predicts its time, tokens and cost under other settings.
 * Throws a RangeError for too few runs, an invalid setting or a width that cannot be predicted.
 */
export function learnWorkflow(
  traces: TraceSet,
  settings: WorkflowSettings = {},
  options: WorkflowOptions = {},
): WorkflowReport {
  return learnWithDocument(traces, settings, options).report;
}
