/** The advisor's decision: which simulated team design to recommend, by success, cost and time. */
import type { AdvisorInputs } from '../questions/advisor/inputs.ts';
import type { Design, Question } from '../questions/question.ts';
import { estimate } from '../../analysis/statistics/interval.ts';
import { compareOutcomes, type Outcomes } from '../../analysis/statistics/outcomes.ts';
import { type Relation, relate } from '../../analysis/statistics/relation.ts';
import type { Sample } from '../../analysis/studies/sweep/sweep.ts';
import { allDesigns } from '../questions/setting.ts';
import { PASSES_PATH } from './question.ts';

/** Costs, and times, count as equal within this many percent. */
export const TIE_PERCENT = 5;
/** A design fails if it solves a smaller share of tasks, in %. */
export const MIN_SUCCESS = 1;

const OUT_OF_TOKENS = 'running out of tokens';

/** What made a task fail first, by the metric that counts it. */
const FAILURE_CAUSES = {
  'architecture.failedByError': 'wrong steps',
  'architecture.failedByOverlooked': 'overlooked subtasks',
  'architecture.failedByStateLost': 'state lost at handoffs',
  'architecture.failedByDeadline': 'the deadline',
  'architecture.failedByBudget': OUT_OF_TOKENS,
};

/** What the advisor measures. Task success comes first, so that it is kept for each seed. */
export const ADVISOR_MEASURES = [
  'environment.allRight',
  'environment.stepsRight',
  'environment.turns',
  'environment.tokens',
  'architecture.inputTokens',
  'architecture.endedByBell',
  'architecture.endedByTokens',
  ...Object.keys(FAILURE_CAUSES),
];

/** Rounded as it is displayed, so that no design looks dominated without being treated so. */
export interface TradeOff {
  /** Tasks with every step correct, in %. */
  success: number;
  /** The same in each seed, unrounded. All designs have the same seeds. */
  outcomes: Outcomes;
  /** Per task, whether it succeeds or not. */
  minutes: number;
  dollars: number;
}

export interface Candidate extends TradeOff {
  design: string;
  agents: number;
  /** How often the whole task is solved from scratch. */
  passes: number;
  /** Half of the 95% confidence interval of `success`. */
  margin: number;
  /** In %. */
  stepsCorrect: number;
  /** Tasks on which each limit prevented further work, in %. */
  stoppedByDeadline: number;
  stoppedByBudget: number;
  /** Failed tasks by their first cause, in %. */
  failures: Record<string, number>;
}

export const fails = ({ success }: Candidate): boolean => success < MIN_SUCCESS;

/** In dollars. */
const costPerSuccess = ({ dollars, success }: TradeOff): number => (100 * dollars) / success;

/** Dollars per task. Prices are per million tokens, and `cacheHits` is in %. */
export function costOf(
  { inputPrice, outputPrice, cachePrice, cacheHits }: AdvisorInputs,
  means: Sample['means'],
): number {
  const input = means['architecture.inputTokens'];
  const output = means['environment.tokens'] - input;
  const cached = (input * cacheHits) / 100;
  return ((input - cached) * inputPrice + cached * cachePrice + output * outputPrice) / 1e6;
}

function toCandidate(
  design: Design,
  agents: number,
  { outcomes, means }: Sample,
  inputs: AdvisorInputs,
): Candidate {
  // `outcomes` has the task success of each seed, and `means` the other metrics over all seeds.
  const successRates = outcomes.map((value) => value ?? 0);
  const { mean, half } = estimate(successRates);
  return {
    design: design.id,
    agents,
    passes: Number(design.patch[PASSES_PATH] ?? 1),
    success: Number(mean.toFixed(1)),
    outcomes: successRates,
    margin: half,
    stepsCorrect: means['environment.stepsRight'],
    failures: Object.fromEntries(
      Object.entries(FAILURE_CAUSES).map(([metric, cause]) => [cause, means[metric] ?? 0]),
    ),
    // The bell is the deadline.
    stoppedByDeadline: means['architecture.endedByBell'],
    stoppedByBudget: means['architecture.endedByTokens'],
    // A simulated turn stands for one step of the user's task, which takes `inputs.minutes`.
    minutes: Number((means['environment.turns'] * inputs.minutes).toPrecision(3)),
    dollars: Number(costOf(inputs, means).toPrecision(3)),
  };
}

export function measureCandidates(
  question: Question,
  samples: readonly Sample[],
  inputs: AdvisorInputs,
): Candidate[] {
  return allDesigns(question).flatMap((design) => {
    // The other designs are the single-agent baselines.
    const isTeam = question.designs.includes(design);
    return samples
      .filter((sample) => sample.design === design.id)
      .map((sample) => toCandidate(design, isTeam ? (sample.at ?? 1) : 1, sample, inputs));
  });
}

/** Every simulated design that gets anything done, the most successful first. */
export function listCandidates(
  question: Question,
  samples: readonly Sample[],
  inputs: AdvisorInputs,
): Candidate[] {
  const ranked = measureCandidates(question, samples, inputs)
    .filter(({ stepsCorrect, minutes, dollars }) => stepsCorrect > 0 && Number.isFinite(minutes + dollars))
    .toSorted((a, b) => b.success - a.success || b.stepsCorrect - a.stepsCorrect || a.agents - b.agents);
  // Agents that never get work change nothing, so only the smallest such team is kept.
  return ranked.filter(
    (candidate, i) => !ranked.slice(0, i).some((earlier) => isSameOutcome(earlier, candidate)),
  );
}

const isSameOutcome = (a: Candidate, b: Candidate): boolean =>
  a.design === b.design && isNoWorse(a, b) && isNoWorse(b, a);

const isNoWorse = (a: TradeOff, b: TradeOff): boolean =>
  a.success >= b.success && a.minutes <= b.minutes && a.dollars <= b.dollars;

/** The designs that no other beats in one respect while matching them in the other two. */
export const paretoFront = <T extends TradeOff>(all: readonly T[]): T[] =>
  all.filter((design) => !all.some((other) => isNoWorse(other, design) && !isNoWorse(design, other)));

/** By the Playground's rule, so that a lead is still one when the user opens the two designs there. */
export const relateSuccess = (first: TradeOff, second: TradeOff): Relation =>
  compareOutcomes(first, second, { isPercent: true, better: 'more' });

export const isBehind = (design: TradeOff, other: TradeOff): boolean =>
  relateSuccess(design, other) === 'behind';

const lowest = <T>(designs: readonly T[], measure: (design: T) => number): number =>
  Math.min(...designs.map(measure));

const isNear = (value: number, best: number): boolean =>
  relate({ mean: value - best, half: 0 }, (TIE_PERCENT * best) / 100) !== 'ahead';

const nearLowest = <T>(designs: readonly T[], measure: (design: T) => number): T[] =>
  designs.filter((design) => isNear(measure(design), lowest(designs, measure)));

/** Narrows the Pareto front by success, then cost per success, then time, keeping ties each time, and takes the cheapest left. */
export function recommend<T extends TradeOff>(all: readonly T[]): T | undefined {
  const front = paretoFront(all).toSorted((a, b) => b.success - a.success);
  if (front.length === 0) return undefined;
  const close = front.filter((design) => !isBehind(design, front[0]));
  const minSuccess = lowest(close, ({ success }) => success);
  const reliable = front.filter(({ success }) => success >= minSuccess);
  const finalists = nearLowest(nearLowest(reliable, costPerSuccess), ({ minutes }) => minutes);
  return finalists.toSorted((a, b) => costPerSuccess(a) - costPerSuccess(b))[0];
}

/** Set if the single agent's retries clearly made it worse than one try, by spending tokens that it needed later. */
export function explainWastedBudget(all: readonly Candidate[]): string | undefined {
  // The ids of the single agent that retries with the full budget, and of the one that stops after one try.
  const [full, once] = ['alone', 'stops'].map((id) => all.find(({ design }) => design === id));
  if (!full || !once || !isBehind(full, once) || full.failures[OUT_OF_TOKENS] <= once.failures[OUT_OF_TOKENS])
    return undefined;
  return 'The single agent does worse with the full budget than with one try: its early retries leave too few tokens for the last steps, whose context is longer. Retry less, or raise the token budget.';
}
