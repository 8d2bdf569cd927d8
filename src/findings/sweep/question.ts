/** Takes a question's comparison to its curves and its finding. */
import { createCurve, type ScalingCurve } from '../../analysis/studies/scaling/curve.ts';
import { type DesignLabel, sweptValues } from '../../analysis/studies/sweep/sweep.ts';
import type { DesignResult, Finding } from '../../content/examples/finding.ts';
import type { Question } from '../../content/questions/question.ts';
import { type Line, readFinding } from '../finding.ts';
import { type SweepTable, findResult, rankResults, type Result, resultsOf, rulesFor } from './comparison.ts';

export const curveOf = (label: string, results: readonly Pick<Result, 'at' | 'outcomes'>[]): ScalingCurve =>
  createCurve(
    label,
    results.flatMap(({ at, outcomes }) => outcomes.map((value) => [at, value] as const)),
  );

/** A design's results where all designs run. */
export function sweptResults(comparison: SweepTable, { id }: DesignLabel): Result[] {
  const values = sweptValues(comparison.sweep.axis);
  return resultsOf(comparison, id).filter(({ at }) => values.includes(at));
}

/** Those of some designs that have a result at an axis value, the best first. */
function rankDesigns(comparison: SweepTable, designs: readonly DesignLabel[], at: number): DesignLabel[] {
  const results = designs.flatMap(({ id }) => findResult(comparison, id, at) ?? []);
  return rankResults(comparison.sweep.metric, results)
    .filter(({ unfinished }) => unfinished === 0)
    .map(({ design }) => design);
}

/** A question whose axis starts with a single agent asks whether the best team beats the stronger such agent. */
export function findDuel(
  question: Question,
  comparison: SweepTable,
  present: number,
): DesignLabel[] | undefined {
  const { axis, designs, baselines = [], guess } = question;
  if (axis.baselineAt === undefined) return undefined;
  const at = sweptValues(axis).includes(present) ? present : guess.at;
  const duel = [designs, baselines].flatMap((some) => rankDesigns(comparison, some, at).slice(0, 1));
  return duel.length === 2 ? duel : undefined;
}

/** The id of the design that the guess is about. A lesson may show only another. */
export const promptedDesign = ({ guess, designs }: Question): string => guess.design ?? designs[0].id;

export interface QuestionReading {
  /** The designs that compete for the lead. */
  contest: Finding;
  /** The line of a design, by its id. Baselines do not change along the axis, and have none. */
  line: (id: string) => DesignResult | undefined;
}

/**
 * Undefined until every design has been measured. `present` is the visitor's value of the axis, and `runs` has the ids
 * of the designs on screen, whose colours their names take.
 */
export function readQuestionFinding(
  question: Question,
  comparison: SweepTable,
  present: number,
  runs: readonly (string | undefined)[] = [],
): QuestionReading | undefined {
  if (!comparison.columns.every(({ isComplete }) => isComplete)) return undefined;
  const { designs, baselines = [], metric } = question;
  const rules = rulesFor(metric);
  function read(some: readonly DesignLabel[]): Finding {
    const lines = some.map((design): Line => {
      const results = sweptResults(comparison, design);
      return {
        ...curveOf(design.label, results),
        colourIndex: runs.indexOf(design.id),
        setting: () => undefined,
        samples: results.map(({ at, sample }) => ({ at, means: sample.means })),
      };
    });
    const drawn = lines.filter(({ points }) => points.length > 0);
    return readFinding(drawn, rules, present);
  }
  const duel = findDuel(question, comparison, present);
  const contest = read(duel ?? [...designs, ...baselines.filter(({ unranked }) => !unranked)]);
  const swept = read(designs);
  const line = (id: string): DesignResult | undefined =>
    swept.designs.find(({ label }) => label === designs.find((design) => design.id === id)?.label);
  return { contest, line };
}
