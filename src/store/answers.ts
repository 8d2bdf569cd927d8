import { briefly } from './longTexts.ts';
import type { Study } from '../lab/study/study.ts';
import type { Point } from '../questions/point.ts';
import type { Question, Setting } from '../questions/question.ts';
import { isFinal } from '../questions/words/lines.ts';
import type { Sure } from '../questions/words/sure.ts';
import { ALONE, patched, wayOf } from '../questions/world.ts';

export { ALONE } from '../questions/world.ts';

/** What a curve depends on: all but its size and side. */
export type Place = Pick<Setting, 'dials' | 'changes'>;

/** The curves of a question by their places. */
export type Answers = ReadonlyMap<string, readonly Point[]>;

/** What a question ships with: curves measured beforehand, and the seed of a typical run to watch. */
export interface Ready {
  seed: number;
  curves: Readonly<Record<string, readonly Point[]>>;
  /** Paths of its dials, what matters most first. */
  dials?: readonly string[];
  sure?: Certainty;
}

/** What the page knows of its question with what was measured beforehand; what it has measured itself counts for more. */
export const withReady = (page: { answers: Answers }, { curves, sure = {}, seed }: Ready) => ({
  answers: new Map([...Object.entries(curves), ...page.answers]),
  ...{ sure, seed },
});

/** How far conclusions can be trusted, by their places and sides; what is not there was not measured. */
export type Certainty = Readonly<Record<string, Readonly<Record<string, Sure>>>>;

export const keyOf = ({ dials, changes = {} }: Place): string =>
  briefly([dials, Object.entries(changes).toSorted(([a], [b]) => (a < b ? -1 : 1))]);

/** The study that gives a whole curve: every size and side at one place, each as it does best or as it stands. */
export function studyOf(question: Question, { dials, changes }: Place, isBest = true): Study {
  const { axis, sides, outcome, cause, replicates, world, seconds } = question;
  // What has been changed by hand counts for more than what was found by trial.
  const way = (side: string) => ({ ...(isBest && wayOf(question, side, dials)), ...changes });
  const alone = axis.alone ? { ...axis.alone.patch, [axis.path]: axis.alone.at } : question.opponent?.patch;
  const measures = [
    ...(cause.spent?.accounts ?? []).map(({ measure }) => measure),
    ...(cause.ends ?? []).map(({ measure }) => measure),
    ...(cause.time ? [cause.time.measure] : []),
    // What explains one side may be unknown in the worlds of the others.
    ...(cause.facts ?? [])
      .flatMap((fact) => (fact.also ? [fact, fact.also] : [fact]))
      .filter(({ side }) => side === undefined || sides.some(({ id }) => id === side))
      .map(({ measure }) => measure),
  ];
  const called = sides.flatMap(({ id, measure }) => (measure ? [[id, measure]] : []));
  return {
    scenario: patched(world, Object.fromEntries(question.dials.map(({ path }, i) => [path, dials[i]]))),
    vary: { [axis.path]: axis.values.filter((at) => at !== axis.alone?.at) },
    // Changes go with the designs: a part that is put in there leaves behind what only the old one had.
    designs: {
      ...Object.fromEntries(sides.map(({ id, patch }) => [id, { ...way(id), ...patch }])),
      ...(alone && { [ALONE]: { ...way(ALONE), ...alone } }),
    },
    seeds: replicates,
    measure: [...new Set([outcome.measure, ...measures])],
    ...(called.length > 0 ? { called: Object.fromEntries(called) } : {}),
    ...(seconds === undefined ? {} : { seconds }),
  };
}

/**
 * The same while somebody waits for it. A point that can be told from one that leads it by as much as counts needs no more seeds: most have enough
 * with 12 of 20.
 */
export const hastyStudyOf = (question: Question, place: Place): Study => ({
  ...studyOf(question, place),
  ...(question.outcome.lead === 'times' ? {} : { until: question.outcome.counts }),
});

/** The rows of the map: one dial takes all its values, all else stays. */
export const rowsOf = <P extends Place>({ dials }: Question, now: P, by: number): P[] =>
  dials[by].values.map((value) => ({ ...now, dials: now.dials.map((old, i) => (i === by ? value : old)) }));

/** All points of a map, each with the value of its row. */
export const pointsOfMap = (question: Question, answers: Answers, now: Place, by: number): Point[] =>
  rowsOf(question, now, by).flatMap((place) =>
    (answers.get(keyOf(place)) ?? []).map((point) => ({ ...point, row: place.dials[by] })),
  );

/** A curve with one more point, or a better one in its place. */
export const withPoint = (points: readonly Point[], fresh: Point): Point[] => [
  ...points.filter(({ at, side }) => at !== fresh.at || side !== fresh.side),
  fresh,
];

/** Sides that are not known well enough at every size. */
export const sidesLeft = (question: Question, points: readonly Point[]): Question['sides'] => {
  const { axis, sides } = question;
  const whole = points.filter((point) => isFinal(question, point) && point.at !== axis.alone?.at);
  const sizes = axis.values.length - (axis.alone ? 1 : 0);
  return sides.filter(({ id }) => whole.filter(({ side }) => side === id).length < sizes);
};
