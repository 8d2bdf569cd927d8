/**
 * Chooses the seed of the single run that a question displays beside its means, so that the run is typical of them.
 * A column holds the results of all designs at one value of the question's axis.
 */
import { cross } from 'd3';
import { meanOf } from '../../analysis/statistics/interval.ts';
import type { SweepMetric } from '../../analysis/studies/sweep/sweep.ts';
import { answerKey, type ShippedAnswers } from '../../content/questions/answers.ts';
import type { Question } from '../../content/questions/question.ts';
import { defaultSetting } from '../../content/questions/setting.ts';
import { questionStudy } from '../../content/questions/study.ts';
import { beats, type Column, compareDesigns, type Result } from '../../findings/sweep/comparison.ts';
import { computeSamples } from '../tools/computeSamples.ts';

const CANDIDATE_SEEDS = 12;
/** For a question whose `run.patch` shortens the displayed run, which is then cheaper and varies more. */
const PATCHED_CANDIDATE_SEEDS = 120;

/** The final value of the question's metric in each displayed run, by design id. NaN if it has none. */
type RunOutcomes = Readonly<Record<string, number>>;

/** Whether the outcome of the design that is ahead on average is worse. A missing outcome is the worst. */
function isReversed({ better }: SweepMetric, ahead: number, behind: number): boolean {
  if (Number.isNaN(ahead)) return !Number.isNaN(behind);
  return better === 'more' ? ahead < behind : ahead > behind;
}

/** The pairs of a winner and a loser that these runs contradict. Designs without a run are ignored. */
export function findReversedLeads(
  metric: SweepMetric,
  { results }: Column,
  outcomes: RunOutcomes,
): [winner: Result, loser: Result][] {
  const shown = results.filter(({ design }) => !design.unranked && design.id in outcomes);
  return cross(shown, shown).filter(
    ([winner, loser]) =>
      beats(metric, winner, loser) &&
      isReversed(metric, outcomes[winner.design.id], outcomes[loser.design.id]),
  );
}

/** The shipped results at the axis value that the question opens on, and at that of its guess. */
export function featuredColumns(question: Question, curves: ShippedAnswers['curves']): Column[] {
  const setting = defaultSetting(question);
  const { columns } = compareDesigns(question, curves[answerKey(question, setting)].samples);
  return columns.filter(
    ({ at }) => (at === setting.at || at === question.guess.at) && at !== question.axis.baselineAt,
  );
}

/** How the displayed runs end at one axis value, for `seeds` consecutive seeds. */
export function simulateDisplayedRuns(
  question: Question,
  at: number,
  firstSeed: number,
  seeds: number,
): RunOutcomes[] {
  const { axis, run } = question;
  const study = questionStudy(question, defaultSetting(question));
  const designs = Object.entries(study.designs).map(([id, patch]) => [id, { ...patch, ...run.patch }]);
  const samples = computeSamples(
    {
      ...study,
      designs: Object.fromEntries(designs),
      vary: { [axis.path]: [at] },
      seconds: run.seconds ?? study.seconds,
      seeds,
    },
    firstSeed,
  );
  return Array.from({ length: seeds }, (_, index) =>
    Object.fromEntries(samples.map(({ design, outcomes }) => [design, outcomes[index] ?? Number.NaN])),
  );
}

/** Each run's squared distance from the mean run, in standard deviations and summed over the designs. */
function distancesFromMean(runs: readonly RunOutcomes[]): number[] {
  const distances = runs.map(() => 0);
  for (const design of Object.keys(runs[0])) {
    const mean = meanOf(runs.map((run) => run[design]));
    const squares = runs.map((run) => (run[design] - mean) ** 2);
    const variance = meanOf(squares);
    if (variance > 0) for (const [index, square] of squares.entries()) distances[index] += square / variance;
  }
  return distances;
}

/**
 * The seed whose displayed runs are closest to the mean in the featured columns, among the seeds that reverse
 * the fewest significant leads.
 */
export function typicalSeed(question: Question, curves: ShippedAnswers['curves']): number {
  const { metric, run, scenario } = question;
  const candidates = Array.from(
    { length: run.patch ? PATCHED_CANDIDATE_SEEDS : CANDIDATE_SEEDS },
    (_, index) => ({ seed: scenario.seed + index, reversals: 0, distance: 0 }),
  );
  for (const column of featuredColumns(question, curves)) {
    const runs = simulateDisplayedRuns(question, column.at, scenario.seed, candidates.length);
    const distances = distancesFromMean(runs);
    for (const [index, candidate] of candidates.entries()) {
      candidate.reversals += findReversedLeads(metric, column, runs[index]).length;
      candidate.distance += distances[index];
    }
  }
  return candidates.toSorted((a, b) => a.reversals - b.reversals || a.distance - b.distance)[0].seed;
}
