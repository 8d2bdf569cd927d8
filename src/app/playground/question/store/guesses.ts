/**
 * Before a question shows its answer, the reader guesses a value, a point on the axis or the best design. This
 * file stores that guess in the browser, and says how good it was.
 */
import { type Comparison, resultsOf, type Verdict } from '../../../../analysis/studies/sweep/comparison.ts';
import { axisPhrase, formatMetricValue, listDesigns } from '../../../../analysis/studies/sweep/format.ts';
import { quoteResult } from '../../../../analysis/studies/sweep/guessHeadline.ts';
import { gradeAgainstRange, gradeValue } from '../../../../analysis/studies/sweep/guess.ts';
import { allDesigns } from '../../../../analysis/studies/sweep/sweep.ts';
import { answerKey, questionHeadline } from '../../../../content/questions/answers.ts';
import type { Question, Setting } from '../../../../content/questions/question.ts';
import { defaultSetting, hasChanges } from '../../../../content/questions/setting.ts';

const STORAGE_KEY = 'guesses';

/** The field names are those of the stored format. */
export interface Guess {
  /** Index into the axis values. */
  at: number;
  /** The metric's value, for a value guess. */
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

/** The guesses made in each workspace since the page was loaded, by question id. */
const recentGuesses = new WeakMap<object, Readonly<Record<string, Guess | undefined>>>();

export function findGuess(
  workspace: object,
  { id, axis }: Question,
  includesStored: boolean,
): Guess | undefined {
  const guess = recentGuesses.get(workspace)?.[id] ?? (includesStored ? readAll()[id] : undefined);
  const isValid = typeof guess?.value === 'number' && typeof guess.at === 'number' && guess.at in axis.values;
  return isValid ? guess : undefined;
}

export function rememberGuess(workspace: object, { id }: Question, guess: Guess): void {
  recentGuesses.set(workspace, { ...recentGuesses.get(workspace), [id]: guess });
  try {
    localStorage.setItem(STORAGE_KEY, JSON.stringify({ ...readAll(), [id]: guess }));
  } catch {
    // The guess still holds for this visit, and the question can be guessed again.
  }
}

/** Whether the parameters are those that the prompt was about. */
export const isAsAsked = (question: Question, setting: Setting): boolean =>
  !hasChanges(setting) && answerKey(question, setting) === answerKey(question, defaultSetting(question));

/** The design that the prompt is about. */
export const promptedDesign = ({ guess, designs }: Question): string => guess.design ?? designs[0].id;

/** The question asked at another axis value, unless its answer is such a value or has nothing to compare there. */
export function askAt(question: Question, at: number): Question {
  const { guess, axis, headline } = question;
  const isReference =
    !axis.values.includes(at) || at === axis.baselineAt || (headline === 'trend' && at === axis.values[0]);
  return guess.kind === 'axis' || isReference ? question : { ...question, guess: { ...guess, at } };
}

export function describeGuess(question: Question, { at, value, side }: Guess): string {
  const { axis, metric, guess } = question;
  const design = allDesigns(question).find(({ id }) => id === side);
  if (design) return design.label;
  return guess.kind === 'value' ? formatMetricValue(metric, value) : axisPhrase(axis, axis.values[at]);
}

function gradeDesign(guessedId: string, { kind, best }: Verdict, score: string): string {
  const others = best.filter(({ design }) => design.id !== guessedId);
  const names = listDesigns(others);
  const isAmongBest = others.length < best.length;
  if (!isAmongBest) return `wrong. It ${score}.`;
  if (kind === 'winner') return 'right.';
  return kind === 'tie' ? `it tied with ${names}.` : `too close to call against ${names}.`;
}

/** Whether the guess was right. */
export function guessFeedback(question: Question, guess: Guess, comparison: Comparison): string {
  const { axis, metric } = question;
  // `guess.at` is an index into the axis values, and `at` the value itself, such as 6 agents.
  const { at, verdict, results } = comparison.columns[guess.at];
  const opening = `You guessed ${describeGuess(question, guess)}`;
  const withGrade = (grade: string | undefined): string => (grade ? `${opening}: ${grade}.` : `${opening}.`);

  if (guess.side !== undefined) {
    const guessed = results.find(({ design }) => design.id === guess.side);
    if (!verdict || !guessed) return `${opening}.`;
    return `${opening} with ${axisPhrase(axis, at)}: ${gradeDesign(guess.side, verdict, quoteResult(comparison, guessed))}`;
  }
  const design = promptedDesign(question);
  if (question.guess.kind === 'axis') {
    const range = questionHeadline(question, comparison, design)?.range;
    return withGrade(range && gradeAgainstRange(at, range));
  }
  const result = resultsOf(comparison, design).find((one) => one.at === at);
  if (!result) return `${opening}.`;
  const grade = result.unfinished === 0 ? gradeValue(metric, guess.value, result) : undefined;
  return `${opening} with ${axisPhrase(axis, at)}${grade ? `: ${grade}` : ''}.`;
}
