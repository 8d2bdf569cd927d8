/** Stores in the browser what the reader guessed before a question showed its answer. */
import { answerKey } from '../../../../content/questions/answers.ts';
import type { Question, Setting } from '../../../../content/questions/question.ts';
import { defaultSetting, hasChanges } from '../../../../content/questions/setting.ts';
import type { Guess } from '../../../../findings/sweep/guess.ts';

const STORAGE_KEY = 'guesses';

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
