/**
 * Predicts the time, tokens and cost of a workflow by simulating it. The workflow was learned from recorded runs,
 * called the pilot, and the intervals are a bootstrap: they come from relearning it on resamples of those runs.
 *
 * With one recorded width, the user says in `work` whether the copies of a step divide a fixed `total`, or `each`
 * does as much as before.
 */
import { group, mean, quantile } from 'd3';
import type { Bounded } from '../../../analysis/statistics/regression.ts';
import type { Workflow } from '../../../engine/contract/workflow.ts';
import { Chance } from '../../../engine/math/chance.ts';
import type { Settings } from '../../../engine/modules/environments/workloads/workflow/params.ts';
import { maxCalls, planWorkflow } from '../../../engine/modules/environments/workloads/workflow/plan.ts';
import { serverValues } from '../../../engine/modules/environments/workloads/workflow/server.ts';
import { simulateRun } from '../../../engine/modules/environments/workloads/workflow/simulate.ts';
import { round } from '../values.ts';
import { fitWorkflow, type LearnedWorkflow } from './learn.ts';
import type { Pilot } from './pilot.ts';
import { type NodePrices, withPrices } from './prices.ts';

const SEED = 1;
const RESAMPLES = 60;
/** Relearning from more would be slow, so a larger pilot gets the wider intervals of one this size. */
const MAX_RESAMPLED_RUNS = 300;
const RUNS = 4000;
const RUNS_PER_RESAMPLE = 500;
/** Large workflows get fewer runs, so that a prediction stays within seconds. */
const FULL_RUNS_UP_TO_CALLS = 100;
const MIN_RUN_SHARE = 0.05;
const NO_TIME: Bounded = { value: NaN, low: NaN, high: NaN };

/**
 * Each figure has a 95% interval, which covers the sampling of the recorded runs but not a wrong law. With
 * `work=total` it also reaches to the result of `work=each`, since one width cannot show how much every copy repeats.
 * On a shared server it also reaches to the result of a slowdown that grows with the square root of the calls.
 */
export interface WorkflowPrediction {
  /** The times are NaN if the workflow cannot express what sets them. A warning then says why. */
  medianSeconds: Bounded;
  p95Seconds: Bounded;
  /** Null if the traces record no tokens, or the workflow does not reproduce them. */
  meanTokens: Bounded | null;
  /** Null without `meanTokens`, or if a model has no price. */
  meanDollars: Bounded | null;
  /** The share of runs that exhaust their retries. They count with their time and tokens until then. */
  failedShare: Bounded;
  /** If true, the values hold only if the copies repeat nothing, and the ranges are wider than 95% intervals. */
  assumesSharing: boolean;
}

type Figures = Record<Exclude<keyof WorkflowPrediction, 'assumesSharing'>, number>;

export function simulateWorkflow(workflow: Workflow, settings: Settings, fullRuns = RUNS): Figures {
  const plan = planWorkflow(workflow);
  const share = Math.max(MIN_RUN_SHARE, Math.min(1, FULL_RUNS_UP_TO_CALLS / maxCalls(plan, settings.width)));
  const runs = Array.from({ length: Math.round(share * fullRuns) }, (_, serial) => {
    const { seconds, tokens, dollars, hasFailed } = simulateRun(plan, settings, SEED, serial);
    return { seconds, tokens, dollars, hasFailed };
  });
  return {
    medianSeconds: quantile(runs, 0.5, ({ seconds }) => seconds) ?? 0,
    p95Seconds: quantile(runs, 0.95, ({ seconds }) => seconds) ?? 0,
    meanTokens: mean(runs, ({ tokens }) => tokens) ?? 0,
    meanDollars: mean(runs, ({ dollars }) => dollars) ?? 0,
    failedShare: mean(runs, ({ hasFailed }) => Number(hasFailed)) ?? 0,
  };
}

/** Draws runs with replacement at each width, in the recorded proportions. */
function resample(pilot: Pilot, chance: Chance): Pilot {
  const share = Math.min(1, MAX_RESAMPLED_RUNS / pilot.runs.length);
  const runs = [...group(pilot.runs, ({ width }) => width).values()].flatMap((own) =>
    Array.from({ length: Math.ceil(share * own.length) }, () => own[chance.below(own.length)]),
  );
  return { ...pilot, runs };
}

export function predictWorkflow(
  pilot: Pilot,
  learned: LearnedWorkflow,
  prices: NodePrices,
  settings: Settings,
): WorkflowPrediction {
  const simulate = (
    { workflow, server }: Pick<LearnedWorkflow, 'workflow' | 'server'>,
    runs?: number,
  ): Figures =>
    simulateWorkflow(withPrices(workflow, prices), { ...settings, ...serverValues(server) }, runs);
  const figures = simulate(learned);
  const chance = new Chance(SEED, 'resampled runs');
  const resampled = Array.from({ length: RESAMPLES }, () =>
    simulate(fitWorkflow(resample(pilot, chance), learned.work), RUNS_PER_RESAMPLE),
  );
  // With `work=total`, all input is taken to be divided among the copies, which runs at one width cannot confirm.
  const assumesSharing = learned.work === 'total' && !learned.widths.includes(settings.width);
  const ifRepeated = assumesSharing ? simulate(fitWorkflow(pilot, 'each')) : figures;
  // Noisy traces cannot show whether a server's slowdown is linear, so the range also covers a square root.
  const ifSublinear = pilot.server
    ? simulate(fitWorkflow({ ...pilot, server: { ...pilot.server, exponent: 0.5 } }, learned.work))
    : figures;
  const estimate = (key: keyof Figures): Bounded => {
    const value = figures[key];
    const at = (share: number): number => quantile(resampled, share, (one) => one[key]) ?? value;
    return {
      value: round(value, 4),
      low: round(Math.min(value, ifRepeated[key], ifSublinear[key], at(0.025)), 4),
      high: round(Math.max(value, ifRepeated[key], ifSublinear[key], at(0.975)), 4),
    };
  };
  const hasTokens = learned.hasTokens && !learned.missesTokens;
  return {
    medianSeconds: learned.missesTime ? NO_TIME : estimate('medianSeconds'),
    p95Seconds: learned.missesTime ? NO_TIME : estimate('p95Seconds'),
    meanTokens: hasTokens ? estimate('meanTokens') : null,
    meanDollars: hasTokens && prices.isComplete ? estimate('meanDollars') : null,
    failedShare: estimate('failedShare'),
    assumesSharing,
  };
}
