import type { Question, Setting } from '../questions/question.ts';
import { patchOf, worldOf } from '../questions/world.ts';
import type { Runs } from '../worker/runs.ts';
import { KEPT_ELSEWHERE, readAddress } from './address.ts';
import { withTexts } from './keptTexts.ts';
import { questionNamed } from './library.ts';
import type { Page } from './page.ts';
import { inPlainWords } from './plainWords.ts';

/** What is opened: a question, and where in it somebody is. */
export interface Opening {
  question: Question;
  page: Partial<Page>;
}

/** What an address names: a question from its beginning, or a moment of it. It always opens something; `trouble` says what could not be read. */
export async function openingOf(hash: string, questions: readonly Question[], runs: Runs): Promise<Opening> {
  let named: Question | null;
  try {
    named = await questionNamed(hash, questions, () => runs.describe());
    if (!named && hash.replace('#', '') !== '') {
      const { question, trouble } = await (await import('./oldLink.ts')).nearestTo(hash, questions);
      return { question, page: { trouble } };
    }
  } catch {
    // A part of the page that did not come: without a network, or since a new release.
    const trouble = 'The world of this link could not be loaded. Try again when there is a network.';
    return { question: questions[0], page: { trouble } };
  }
  const address = named && readAddress(hash, [named]);
  if (!address) return { question: questions[0], page: { trouble: '' } };
  const { question, scale, follow, rowsBy, deeds, door, isAnswered, problem } = address;
  // A stored world is looked at, not guessed.
  if (!isAnswered && questions.some(({ id }) => id === question.id)) return { question, page: {} };
  const { setting, trouble } = await mended(question, address.setting, runs);
  const page = { setting, scale, follow, rowsBy, deeds, door, stage: 'open' as const };
  return { question, page: { ...page, trouble: `${problem} ${trouble}`.trim() } };
}

/** A setting without the changes that its world cannot take, and what was wrong with them. */
async function mended(
  question: Question,
  named: Setting,
  runs: Runs,
): Promise<{ setting: Setting; trouble: string }> {
  const setting = await withTexts(named);
  const { changes, ...rest } = setting ?? named;
  if (!setting) return { setting: rest, trouble: KEPT_ELSEWHERE };
  if (!changes) return { setting, trouble: '' };
  try {
    const problems = await runs.problems(question.world, patchOf(question, setting));
    if (problems.length === 0) return { setting, trouble: '' };
    const isWrong = (path: string): boolean => problems.some((one) => one.path === path);
    const good = Object.fromEntries(Object.entries(changes).filter(([path]) => !isWrong(path)));
    const left = await runs.problems(question.world, patchOf(question, { ...rest, changes: good }));
    const message = problems.map((one) => one.message).join('\n');
    const trouble = inPlainWords(message, await runs.describe(), worldOf(question, rest));
    return {
      setting: left.length > 0 ? rest : { ...rest, changes: good },
      trouble: `${trouble} It was left out.`,
    };
  } catch (error) {
    if ((error as Error).name !== 'AbortError') throw error;
    return { setting: rest, trouble: 'Stopped: what was changed in this world was left out.' };
  }
}
