import { answerKey, type ShippedAnswers } from '../../../../content/questions/answers.ts';
import type { Question } from '../../../../content/questions/question.ts';
import { presetSettings } from '../../../../content/questions/setting.ts';
import { interactiveStudy } from '../../../../content/questions/study.ts';
import { resultStore } from '../../../results/workers.ts';

/** After this long it is quicker to compute the curve. */
const FETCH_TIMEOUT_MS = 5000;

const requests = new Map<string, Promise<ShippedAnswers | undefined>>();

const fetchAnswers = (id: string): Promise<ShippedAnswers | undefined> =>
  fetch(`./answers/${id}.json`, { signal: AbortSignal.timeout(FETCH_TIMEOUT_MS) })
    .then((response) => response.json())
    .catch(() => undefined);

/** Supplies the precomputed curves of a question's presets. Without them, everything is computed in the page. */
export async function loadAnswers(question: Question): Promise<ShippedAnswers | undefined> {
  // The advisor's question is built from the user's task, so nothing is precomputed.
  if (question.task !== undefined) return undefined;
  if (!requests.has(question.id)) requests.set(question.id, fetchAnswers(question.id));
  const answers = await requests.get(question.id);
  // The curves lack a design that a link has added.
  for (const setting of question.addedDesign === undefined ? presetSettings(question) : []) {
    const curve = answers?.curves[answerKey(question, setting)];
    if (curve) resultStore.provide(interactiveStudy(question, setting), curve.samples);
  }
  return answers;
}
