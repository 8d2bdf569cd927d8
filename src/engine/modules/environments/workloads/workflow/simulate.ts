/** One whole run of a workflow. The Playground plays these, and predictions are their statistics. */
import { hasAccuracy, hasRate, modelOf } from '../../../../contract/workflowRates.ts';
import { Chance } from '../../../../math/chance.ts';
import type { Settings } from './params.ts';
import { checkSize, type Plan } from './plan.ts';
import { type Execution, execute } from './provider.ts';
import { type Outcome, Results, type TaskCounts } from './results.ts';
import { BACKOFF_STREAM, STREAMS, type Unrolled, unroll } from './unroll.ts';

/** Prices are in dollars per million tokens. */
const TOKENS_PER_PRICE = 1e6;

export interface Run extends Unrolled, Execution {
  /** Of the calls that succeeded. */
  tokens: number;
  /** NaN if the price of one of them is unknown. */
  dollars: number;
  hasFailed: boolean;
  /** Absent if no node has an accuracy, or if the run has failed. */
  outcome?: Outcome;
  /** Absent in a workflow without rates. None is right in a run that has failed. */
  tasks?: TaskCounts;
}

/** The branches and calls of a run, before they are timed. Throws a RangeError if the run could be too large. */
export function drawCalls(
  plan: Plan,
  settings: Settings,
  seed: number,
  serial: number,
): Unrolled & { chance: Chance; results?: Results } {
  checkSize(plan, settings.width);
  const chance = new Chance(seed, `workflow ${serial}`, STREAMS);
  const hasRates = plan.nodes.some(({ written }) => hasRate(written));
  const results = hasRates ? new Results(plan, settings, seed, serial) : undefined;
  const { visits, calls } = unroll(plan, settings, chance, results);
  return { visits, calls, chance, results };
}

/** Times a run's calls under the provider's limits. The result depends on nothing but the arguments. */
export function simulateRun(plan: Plan, settings: Settings, seed: number, serial: number): Run {
  const { visits, calls, chance, results } = drawCalls(plan, settings, seed, serial);
  const execution = execute(plan, { visits, calls }, settings, chance.at(BACKOFF_STREAM));
  let tokens = 0;
  let cost = 0;
  for (const { call, kind, to, fails } of execution.spans) {
    // An attempt that is still in progress when its run fails is not charged.
    const hasSucceeded = kind === 'attempt' && !fails && to <= execution.seconds;
    if (!hasSucceeded) continue;
    const { visit, input, output } = calls[call];
    const { name, written } = plan.nodes[visits[visit].node];
    const { price } = written;
    const factor = modelOf(name, written, settings.strongFor) === 'strong' ? settings.strongPrice : 1;
    tokens += input + output;
    if (price === null) cost = Number.NaN;
    cost +=
      factor *
      (input * (price?.input ?? settings.inputPrice) + output * (price?.output ?? settings.outputPrice));
  }
  // A spread in the middle of an object is slow, and a curve takes over ten thousand runs.
  const { seconds, spans, readyAt, endedAt, blockers, lastVisit, failure } = execution;
  const hasFailed = failure !== null || visits.some(({ ends }) => ends === 'failed');
  const dollars = cost / TOKENS_PER_PRICE;
  const run: Run = {
    visits,
    calls,
    seconds,
    spans,
    readyAt,
    endedAt,
    blockers,
    lastVisit,
    failure,
    tokens,
    dollars,
    hasFailed,
  };
  if (results && !hasFailed && hasAccuracy(plan.workflow)) run.outcome = results.outcome(visits);
  if (results) run.tasks = { ...results.countTasks(), ...(hasFailed && { right: 0 }) };
  return run;
}
