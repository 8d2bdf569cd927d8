/** Turns a question's link into the model of its page, and loads what that needs. */
import { splitFragment } from '../../../content/documents/fragment.ts';
import { isTextReference } from '../../../content/documents/longTexts.ts';
import { parseQuestionLink, STORED_ELSEWHERE } from '../../../content/documents/questionLink.ts';
import { findQuestion } from '../../../content/documents/questionLookup.ts';
import { allDesigns } from '../../../analysis/studies/sweep/sweep.ts';
import { answerKey, type ShippedAnswers } from '../../../content/questions/answers.ts';
import type { Patch, Question, Setting } from '../../../content/questions/question.ts';
import { type Catalog, presetSettings, previewAt } from '../../../content/questions/setting.ts';
import { interactiveStudy } from '../../../content/questions/study.ts';
import { provideSamples } from '../../views/sweep/store/measurements.ts';
import { loadCatalog } from '../../views/sweep/store/workers.ts';
import { describeChanges, hasChanges, siblingPath, withoutChange } from './changes.ts';
import { storedGuess } from './guesses.ts';
import { QuestionModel } from './model.ts';
import { loadPlaces, loadText, questionOfPlace } from './savedWork.ts';
import { findProblems } from './scenarios.ts';

/** After this long it is quicker to compute the curve. */
const FETCH_TIMEOUT_MS = 5000;

/** Null if there are no precomputed answers, in which case everything is computed in the page. */
async function loadAnswers(question: Question): Promise<ShippedAnswers | null> {
  // Only the advisor's question has a `task`. It is built from the user's inputs, so nothing is precomputed.
  if (question.task !== undefined) return null;
  try {
    const response = await fetch(`./answers/${question.id}.json`, {
      signal: AbortSignal.timeout(FETCH_TIMEOUT_MS),
    });
    const answers: ShippedAnswers = await response.json();
    for (const setting of presetSettings(question)) {
      const curve = answers.curves[answerKey(question, setting)];
      if (curve) provideSamples(interactiveStudy(question, setting), curve.samples);
    }
    return answers;
  } catch {
    return null;
  }
}

/** A link holds only references to long texts. Loads those from this browser. Null if one is not stored here. */
async function withStoredTexts(changes: Patch): Promise<Patch | null> {
  let loaded = changes;
  for (const [path, value] of Object.entries(changes)) {
    if (!isTextReference(value)) continue;
    const text = await loadText(value);
    if (text === undefined) return null;
    loaded = { ...loaded, [path]: text };
  }
  return loaded;
}

/** Loads referenced texts and removes the changes that cannot apply, adding the reasons to `notices`. */
async function usableChanges(
  catalog: Catalog,
  question: Question,
  setting: Setting,
  notices: string[],
): Promise<Patch> {
  const loaded = await withStoredTexts(setting.changes ?? {});
  if (!loaded) {
    notices.push(STORED_ELSEWHERE);
    return {};
  }
  let changes: Patch = loaded;
  // Each pass drops the change behind the first problem, until the rest are valid.
  while (Object.keys(changes).length > 0) {
    const [problem] = await findProblems(question, { ...setting, changes });
    if (!problem) break;
    const isChangedValue = problem.path in changes;
    const modulePath = siblingPath(problem.path, 'id');
    if (!isChangedValue && modulePath in changes) {
      // The cause is a module that the link chose.
      const [{ label }] = describeChanges(catalog, question, { [modulePath]: changes[modulePath] });
      notices.push(
        `${label} was left out, because it lacks a parameter or metric that this question compares. You can use it in the Playground.`,
      );
      changes = withoutChange(changes, modulePath);
    } else {
      notices.push(`${problem.message.replace(/\.$/, '')}. This change was left out.`);
      // If no single change can be blamed, all are dropped.
      changes = isChangedValue ? withoutChange(changes, problem.path) : {};
    }
  }
  return changes;
}

/** Opens as much of a link as is valid. Rejects only if it names no question. */
export async function openLink(link: string): Promise<QuestionModel> {
  const { name, query } = splitFragment(link);
  // "?kept" stands for a link that was too long for the address bar, and is stored in this browser.
  if (query?.has('kept')) {
    const place = (await loadPlaces()).find((one) => questionOfPlace(one) === name);
    if (place && !splitFragment(place.address).query?.has('kept')) return openLink(place.address);
  }
  // The question as it ships. Loading the catalog starts the engine, so that is done only if the link needs it.
  const plain = findQuestion(link, []);
  if (!plain) throw new RangeError(`There is no question “${name.slice(0, 40)}”.`);
  // The keys `rival` and `side` both name a design. One that the question lacks may be a module from the catalog.
  const design = query?.get('rival') ?? query?.get('side') ?? plain.designs[0].id;
  const needsCatalog =
    hasChanges(parseQuestionLink(link, plain).setting) || !allDesigns(plain).some(({ id }) => id === design);
  const [answers, catalog] = await Promise.all([loadAnswers(plain), needsCatalog ? loadCatalog() : []]);
  const { problems, hasQuery, ...state } = parseQuestionLink(link, findQuestion(link, catalog) ?? plain);
  const changes = await usableChanges(catalog, state.question, state.setting, problems);
  return new QuestionModel({
    ...state,
    setting: { ...state.setting, changes, at: hasQuery ? state.setting.at : previewAt(plain) },
    // A bare question id starts with the guess, and any other link shows the answer.
    isRevealed: hasQuery,
    guess: hasQuery ? storedGuess(plain) : null,
    answers,
    catalog,
    previous: null,
    notice: problems.join(' '),
  });
}
