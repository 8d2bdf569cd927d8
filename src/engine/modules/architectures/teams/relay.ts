/**
 * The pipeline as a relay: each agent rewrites the last one's work, and nobody can consult the original.
 * A task stands for one item of the content, and N agents make N − 1 rewrites.
 */
import type { Metric } from '../../../contract/metric.ts';
import { choice, number, type Value, type ValuesOf } from '../../../contract/params.ts';
import type { Mechanism, Scaling, ScalingMeasure } from '../../../contract/scaling.ts';
import type { Scenario } from '../../../contract/scenario.ts';
import { percent } from '../../../math/ratio.ts';
import { MAX_STEPS } from '../../tasks/shapes.ts';
import {
  keptShare,
  RECORDED_REWRITES,
  type RelayLoss,
  type RelayModelId,
  relayModels,
} from './relayModels.ts';
import { teamParams } from './shared/params.ts';
import type { Team } from './shared/state.ts';
import type { Totals } from './shared/totals.ts';

/** The number of tasks in a scaling study. */
const ITEMS = 200;
/** The condition for showing the parameters that a preset model replaces. */
const onlyWithoutPreset = { key: 'handoffModel', is: ['custom'] };

export const relayParams = {
  handoffModel: choice<RelayModelId | 'custom'>({
    label: 'Rewriting model',
    words: 'relay, preset, document edits, DELEGATE-52, real models',
    help: 'Takes the handoff loss and its variation from a real LLM’s repeated edits of documents (DELEGATE-52, arXiv:2604.15597).',
    default: 'custom',
    options: [
      ...Object.entries(relayModels).map(([id, { name, intact }]) => ({
        value: id as RelayModelId,
        label: name,
        help: `${intact.at(-1)}% of the content was intact after ${RECORDED_REWRITES.at(-1)} real edits.`,
      })),
      { value: 'custom', label: 'Your own numbers' },
    ],
    live: true,
  }),
  handoffLoss: number({ ...teamParams.handoffLoss, when: onlyWithoutPreset }),
  handoffVariation: number({
    label: 'Variation in handoff loss',
    words: 'relay, rewriting, telephone game, fragile content',
    help: 'How much the handoff loss differs between tasks. At 0% it is the same for all. Above that, fragile tasks are lost early and the loss slows down (typically 13% for document edits).',
    default: 0,
    min: 0,
    max: 0.95,
    step: 0.01,
    percent: true,
    live: true,
    when: onlyWithoutPreset,
  }),
};

type RelayValues = ValuesOf<typeof relayParams>;

export const lossOf = ({ handoffModel, handoffLoss, handoffVariation }: RelayValues): RelayLoss =>
  handoffModel === 'custom' ? { loss: handoffLoss, variation: handoffVariation } : relayModels[handoffModel];

/** Gives the task its own handoff loss from a Beta distribution, once for all its passes. */
export function drawHandoffLoss({ host, run }: Team, { loss, variation }: RelayLoss): void {
  if (run.pass > 0 || variation === 0 || loss === 0 || loss === 1) return;
  // Beta(a, b) has the mean `loss`, and `variation` is 1 / (a + b + 1). This is a + b.
  const sum = 1 / variation - 1;
  run.handoffLoss = host.moduleRandom.beta(sum * loss, sum * (1 - loss));
}

export const contentIntact: Metric<{ totals: Totals }> = {
  id: 'intact',
  label: 'Content intact',
  unit: '%',
  help: 'Share of submitted tasks without a wrong or missing step. In a relay, each task is one item of the content.',
  better: 'more',
  count: ({ totals }) => totals.submittedTasks,
  read({ totals: { submittedTasks, failures } }) {
    const lost = Object.values(failures).reduce((sum, count) => sum + count, 0);
    return percent(submittedTasks - lost, submittedTasks);
  },
};

const intactMeasure: ScalingMeasure = {
  id: 'intact',
  label: 'Content intact',
  unit: '%',
  help: `Percentage of ${ITEMS} items that survive the relay. N agents make N − 1 rewrites.`,
  kind: 'score',
  metric: 'architecture.intact',
  set: { 'environment.limit': ITEMS },
  until: 'verdict',
  laws: [],
};

const lossyRewrites: Mechanism = {
  text: 'Every rewrite is another chance to lose an item',
  explains: 'falls',
  shows: 'rises',
  label: 'Handoffs per item',
  unit: '',
  metric: 'architecture.handoffs',
};

/** Whether rewrites are the only source of loss, and nothing repairs it. */
function hasOnlyRewriteLoss(values: Record<string, Value>, scenario: Scenario): boolean {
  const { environment, population, faults = [], remedies = [] } = scenario;
  const hasPerfectSteps = population?.skill === 1 && environment.difficulty === 0 && environment.spread === 0;
  const hasReviews = values.checks !== 'never';
  const hasSeveralPasses = values.again !== 1;
  const hasRepeats = hasSeveralPasses || values.tries === 'all';
  const hasChecks = values.tests || hasReviews || hasRepeats;
  return hasPerfectSteps && !hasChecks && values.stateLoss === 0 && faults.length + remedies.length === 0;
}

/**
 * What the Scaling view measures for a relay. If the closed form applies, it is drawn too, and so is the
 * share that the chosen real LLM kept.
 */
export function relayScaling(values: Record<string, Value> & RelayValues, scenario: Scenario): Scaling {
  const mechanisms = lossOf(values).loss > 0 ? [lossyRewrites] : [];
  const scaling: Scaling = { measures: [{ ...intactMeasure, mechanisms }], isExclusive: true };
  if (!hasOnlyRewriteLoss(values, scenario)) return scaling;
  const formula = {
    label: 'the formula for a relay',
    at: (n: number) => 100 * keptShare(lossOf(values), Math.min(n, MAX_STEPS) - 1),
  };
  if (values.handoffModel === 'custom') return { ...scaling, formulas: { intact: formula } };
  const { name, intact } = relayModels[values.handoffModel];
  // NaN for a number of rewrites that the paper does not report.
  const recordedPercent = (agents: number): number =>
    intact[RECORDED_REWRITES.indexOf(agents - 1)] ?? Number.NaN;
  const recorded = { label: name, at: recordedPercent };
  return { ...scaling, formulas: { intact: formula }, recorded: { intact: recorded } };
}
