import { type Comparison, resultsOf, type Verdict } from '../../../analysis/studies/sweep/comparison.ts';
import {
  axisPhrase,
  formatResult,
  formatMetricValue,
  listDesigns,
} from '../../../analysis/studies/sweep/format.ts';
import { gradeAgainstRange, gradeValue } from '../../../analysis/studies/sweep/guess.ts';
import { allDesigns } from '../../../analysis/studies/sweep/sweep.ts';
import { questionHeadline } from '../../../content/questions/answers.ts';
import type { Question } from '../../../content/questions/question.ts';

const STORAGE_KEY = 'guesses';

/** The field names are those of the stored format. */
export interface Guess {
  /** Index into the axis values. */
  at: number;
  value: number;
  /** The design id, for a design guess. */
  side?: string;
}

function readAll(): Record<string, Guess | undefined> {
  try {
    return { ...JSON.parse(localStorage.getItem(STORAGE_KEY) ?? '{}') };
  } catch {
    return {};
  }
}

export function storedGuess({ id, axis }: Question): Guess | null {
  const guess = readAll()[id];
  return typeof guess?.value === 'number' && typeof guess.at === 'number' && guess.at in axis.values
    ? guess
    : null;
}

export function storeGuess({ id }: Question, guess: Guess): void {
  try {
    localStorage.setItem(STORAGE_KEY, JSON.stringify({ ...readAll(), [id]: guess }));
  } catch {
    // The guess still holds for this visit, and the question can be guessed again.
  }
}

/** The design that the prompt is about. */
export const promptedDesign = ({ guess, designs }: Question): string => guess.design ?? designs[0].id;

export function describeGuess(question: Question, { at, value, side }: Guess): string {
  const { axis, metric, guess } = question;
  const design = allDesigns(question).find(({ id }) => id === side);
  return (
    design?.label ??
    (guess.kind === 'value' ? formatMetricValue(metric, value) : axisPhrase(axis, axis.values[at]))
  );
}

function gradeDesign(side: string, { kind, best }: Verdict): string {
  const others = best.filter(({ design }) => design.id !== side);
  const names = listDesigns(others);
  if (others.length === best.length)
    return `wrong. ${names} ${{ winner: 'did best', tie: 'tied for best', inconclusive: 'were too close to call' }[kind]}.`;
  if (kind === 'winner') return 'right.';
  return kind === 'tie' ? `it tied with ${names}.` : `too close to call against ${names}.`;
}

/** Whether the guess was right. The headline has the figures, except for a guessed value. */
export function guessFeedback(question: Question, guess: Guess, comparison: Comparison): string {
  const { axis, metric } = question;
  const { at, verdict } = comparison.columns[guess.at];
  const design = promptedDesign(question);
  const place = axisPhrase(axis, at);
  const opening = `You guessed ${describeGuess(question, guess)}`;
  if (guess.side !== undefined) {
    if (!verdict) return `${opening}.`;
    return `${opening} with ${place}: ${gradeDesign(guess.side, verdict)}`;
  }
  const isAboutAxis = question.guess.kind === 'axis';
  const result = resultsOf(comparison, design).find((one) => one.at === at);
  const range = isAboutAxis ? questionHeadline(question, comparison, design)?.range : undefined;
  let grade = range && gradeAgainstRange(at, range);
  if (!isAboutAxis && result?.unfinished === 0) grade = gradeValue(metric, guess.value, result);
  const measured = isAboutAxis || !result ? '' : ` The result was ${formatResult(metric, result)}.`;
  return `${opening}${grade ? `: ${grade}` : ''}.${measured}`;
}
