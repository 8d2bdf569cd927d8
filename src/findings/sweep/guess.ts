/** Before a question shows its answer, the reader guesses a value, a point on the axis or the best design. */
import { defaultMargin } from '../../analysis/statistics/relation.ts';
import { axisPhrase, formatMetricValue } from '../../analysis/studies/sweep/format.ts';
import { allDesigns, type SweepMetric } from '../../analysis/studies/sweep/sweep.ts';
import type { Question } from '../../content/questions/question.ts';
import { formatReading } from '../../document/format.ts';
import { beats, type Column, type SweepTable, findResult, rankResults, type Result } from './comparison.ts';
import { promptedDesign, readQuestionFinding } from './question.ts';

/** The field names are those of the stored format. */
export interface Guess {
  /** Index into the axis values. */
  at: number;
  /** The metric's value, for a value guess. */
  value: number;
  /** The design id, for a design guess. */
  side?: string;
}

export function describeGuess(question: Question, { at, value, side }: Guess): string {
  const { axis, metric, guess } = question;
  const design = allDesigns(question).find(({ id }) => id === side);
  if (design) return design.label;
  return guess.kind === 'value' ? formatMetricValue(metric, value) : axisPhrase(axis, axis.values[at]);
}

/** The axis value that answers a guess of one: where the prompted design peaks, levels off or breaks down. */
export function findTurn(question: Question, comparison: SweepTable): number | undefined {
  const line = readQuestionFinding(question, comparison, question.guess.at)?.line(promptedDesign(question));
  const { peak, bend, holdsTo = Infinity } = line?.shape ?? {};
  return peak ?? bend ?? line?.points.find(({ at }) => at > holdsTo)?.at;
}

const nameError = (guess: number, answer: number): string => (guess < answer ? 'too low' : 'too high');

/** A value is right if it is within the result's confidence interval, or would tie with it. */
function gradeValue({ margin, unit }: SweepMetric, guess: number, { mean, half }: Result): string {
  const tolerance = Math.max(half, margin ?? defaultMargin(mean, mean, unit === '%'));
  const grade = Math.abs(guess - mean) <= tolerance ? 'right' : nameError(guess, mean);
  return `${grade}. The mean is ${formatReading(mean, unit)}`;
}

/** An axis value is right if it is the turn, or if its result cannot be told from the turn's. */
function gradeTurn(question: Question, comparison: SweepTable, at: number): string | undefined {
  const turn = findTurn(question, comparison);
  if (turn === undefined) return undefined;
  const { values } = question.axis;
  const [guessed, answer] = [at, turn].map((one) => findResult(comparison, promptedDesign(question), one));
  const isNeighbour = Math.abs(values.indexOf(at) - values.indexOf(turn)) === 1;
  const isAlike =
    guessed && answer && !beats(question.metric, guessed, answer) && !beats(question.metric, answer, guessed);
  if (at === turn) return 'right';
  return isNeighbour && isAlike ? 'close' : nameError(at, turn);
}

function gradeDesign(metric: SweepMetric, { results }: Column, id: string): string | undefined {
  const ranked = rankResults(
    metric,
    results.filter(({ design }) => !design.unranked),
  );
  const guessed = ranked.find(({ design }) => design.id === id);
  if (!guessed) return undefined;
  const better = ranked.find((other) => beats(metric, other, guessed));
  if (better) return `wrong. ${better.design.label} does better`;
  const equal = ranked.find((other) => other !== guessed && !beats(metric, guessed, other));
  return equal ? `it is among the best, with ${equal.design.label}` : 'right';
}

/** Whether the guess was right. */
export function gradeGuess(question: Question, guess: Guess, comparison: SweepTable): string {
  const { axis, metric } = question;
  // `guess.at` is an index into the axis values, and `at` the value itself, such as 6 agents.
  const column = comparison.columns[guess.at];
  const { at } = column;
  const write = (place: string, grade: string | undefined): string =>
    `You guessed ${describeGuess(question, guess)}${place}${grade ? `: ${grade}` : ''}.`;
  const place = ` with ${axisPhrase(axis, at)}`;
  if (guess.side !== undefined) return write(place, gradeDesign(metric, column, guess.side));
  if (question.guess.kind === 'axis') return write('', gradeTurn(question, comparison, at));
  const result = findResult(comparison, promptedDesign(question), at);
  return write(place, result?.unfinished === 0 ? gradeValue(metric, guess.value, result) : undefined);
}
