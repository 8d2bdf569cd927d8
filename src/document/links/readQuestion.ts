/**
 * Turns question links, and files saved from a question, into documents. A question compares designs, each a patch to
 * its scenario, and a `setting` holds the reader's choices. A file has both the link (`address`) and the scenario that
 * the link gave, so an edit by hand makes the two differ.
 */
import { catalog } from '../../engine/catalog.ts';
import type { Value } from '../../engine/contract/params.ts';
import { type Scenario, single as singleFamilies } from '../../engine/contract/scenario.ts';
import { checkValue, isObject, type JsonObject } from '../../engine/contract/values.ts';
import { describe } from '../../engine/describe.ts';
import { patched, valueAt } from '../../analysis/studies/patched.ts';
import type { ByPath } from '../../analysis/studies/study.ts';
import type { Question } from '../../content/questions/question.ts';
import { baseScenario, selectedDesign, settingPatch } from '../../content/questions/setting.ts';
import type { LoadedDocument, ViewSettings } from '../../content/schema/document.ts';
import { invalidField } from './fields.ts';
import { isTextReference, longTextsIn, textReference } from './longTexts.ts';
import {
  type ParsedQuestionLink,
  parseQuestionLink,
  type QuestionState,
  STORED_ELSEWHERE,
} from './questionLink.ts';
import { findQuestion } from './questionLookup.ts';
import { readDocument } from './readDocument.ts';
import { FORMAT_VERSION } from './savedFile.ts';
import { sortedJson } from './sortedJson.ts';

/**
 * Parses a question link. In place of a long text, a link has a reference, which is looked up in `texts`. Null if it
 * names no question.
 */
export function resolveQuestionLink(link: string, texts: readonly string[] = []): ParsedQuestionLink | null {
  const question = findQuestion(link, describe());
  if (!question) return null;
  const state = parseQuestionLink(link, question);
  if (!state.setting.changes) return state;
  const changes = { ...state.setting.changes };
  for (const [path, value] of Object.entries(changes)) {
    if (!isTextReference(value)) continue;
    const text = texts.find((candidate) => textReference(candidate) === value);
    if (text === undefined) state.problems.push(`${path}: ${STORED_ELSEWHERE}`);
    else changes[path] = text;
  }
  return { ...state, setting: { ...state.setting, changes } };
}

const scenarioOf = ({ question, setting, seed = question.scenario.seed }: QuestionState): JsonObject =>
  patched(baseScenario(question, setting), { ...settingPatch(question, setting, describe()), seed });

function viewOf({ run, seconds }: Question): ViewSettings {
  const duration = run.seconds ?? seconds;
  return { pace: run.pace, ...(duration !== undefined && { duration }) };
}

/** Null if the link names no question. */
export function readQuestionLink(link: string): LoadedDocument | null {
  const state = resolveQuestionLink(link);
  if (!state) return null;
  if (state.problems.length > 0) throw new RangeError(state.problems.join('\n'));
  const loaded = readDocument({
    scenario: scenarioOf(state),
    commands: state.commands,
    view: viewOf(state.question),
  });
  return { ...loaded, question: { link, texts: [], edited: false } };
}

/**
 * Where the setting replaces a module of the question, a file can still have the original's parameters under the
 * replacement's id. Drops those that the replacement does not accept.
 */
function dropLeftoverParameters(saved: Scenario, { question, setting }: QuestionState): Scenario {
  const scenario = { ...saved };
  const patch = settingPatch(question, setting);
  for (const family of singleFamilies) {
    const choice = saved[family];
    const original = question.scenario[family];
    if (!choice || !original) continue;
    const isReplacement = choice.id !== original.id && choice.id === patch[`${family}.id`];
    if (!isReplacement) continue;
    const params = catalog[family].get(choice.id)?.params ?? {};
    const accepts = (key: string, value: unknown): boolean =>
      Object.hasOwn(params, key) && checkValue(params[key], value, key) === null;
    const kept = Object.entries(choice).filter(
      ([key, value]) => !Object.hasOwn(original, key) || accepts(key, value),
    );
    scenario[family] = { id: choice.id, ...Object.fromEntries(kept) };
  }
  return scenario;
}

/** Question files without a version date from when Independent teams voted by default. */
function restoreDefaultVoting(scenario: Scenario, notices: string[]): Scenario {
  const { architecture } = scenario;
  // `merging` is the former name of `voting`.
  if (architecture?.id !== 'independent' || 'voting' in architecture || 'merging' in architecture)
    return scenario;
  notices.push(
    'Independent teams voted by default when this file was saved, so architecture.voting was set to "alike" (majority vote).',
  );
  return { ...scenario, architecture: { ...architecture, voting: 'alike' } };
}

/** Reads `{ version, address, scenario, commands, texts }`. The scenario and commands take precedence over the address. */
export function readQuestionFile({
  version,
  address,
  texts: otherTexts,
  ...json
}: JsonObject): LoadedDocument {
  if (version !== undefined && version !== FORMAT_VERSION)
    throw invalidField('version', version, `${FORMAT_VERSION} (the file may need a newer release)`);
  const link = String(address);
  if (json.scenario === undefined) return readQuestionLink(link) ?? readDocument(json);
  const { document, notices } = readDocument(json);
  if (version === undefined) document.scenario = restoreDefaultVoting(document.scenario, notices);
  const texts = longTextsIn([json.scenario, otherTexts]);
  const state = resolveQuestionLink(link, texts);
  if (!state) return { document, notices };

  const scenario = dropLeftoverParameters(document.scenario, state);
  const commands = json.commands === undefined ? state.commands : document.commands;
  const edited = sortedJson([scenario, commands]) !== sortedJson([scenarioOf(state), state.commands]);
  if (edited) {
    notices.push(
      `The file differs from the question "${state.question.id}" it was saved from; the file's scenario is used.`,
    );
  }
  return {
    document: { ...document, scenario, commands, view: viewOf(state.question) },
    notices,
    question: { link, texts, edited },
  };
}

/**
 * Not every architecture accepts `voting`, so an edit of it moves from the scenario to the design that the file
 * holds.
 */
function moveVotingEdit(
  { question, setting }: QuestionState,
  edits: JsonObject,
): { designs: Question['designs']; sharedEdits: JsonObject } {
  const savedDesign = selectedDesign(question, setting);
  const { 'architecture.voting': voting, ...otherEdits } = edits;
  if (typeof voting !== 'string' || !('architecture.id' in savedDesign.patch))
    return { designs: question.designs, sharedEdits: edits };
  const patch = { ...savedDesign.patch, 'architecture.voting': voting };
  const designs = question.designs.map((design) => (design === savedDesign ? { ...design, patch } : design));
  return { designs, sharedEdits: otherEdits };
}

/** An edit of a whole module, such as "network", also covers its parameters, such as "network.loss". */
const isEdited = (path: string, edits: JsonObject): boolean =>
  Object.keys(edits).some((edited) => path === edited || path.startsWith(`${edited}.`));

/** The question and setting that a document came from, with any edits to its file applied. Null if there is none. */
export function sourceQuestion({
  document,
  question: source,
}: LoadedDocument): Pick<QuestionState, 'question' | 'setting'> | null {
  const state = source && resolveQuestionLink(source.link, source.texts);
  if (!state) return null;
  if (!source.edited) return state;

  const { question, setting } = state;
  // The link's own changes and the file's edits both move into the question's scenario, where the edits win.
  const edits = editsBetween(scenarioOf(state), { ...document.scenario });
  const linkChanges = Object.entries(setting.changes ?? {}).filter(([path]) => !isEdited(path, edits));
  const values = Object.fromEntries(
    question.parameters.map(({ id, path }) => [
      id,
      (valueAt(document.scenario, path) ?? setting.values[id]) as Value,
    ]),
  );
  const { designs, sharedEdits } = moveVotingEdit(state, edits);
  const edited = patched(question.scenario, {
    ...Object.fromEntries(linkChanges),
    ...(sharedEdits as ByPath),
  });
  // A round trip through JSON removes the fields that the edits set to undefined.
  const scenario: Scenario = JSON.parse(JSON.stringify(edited));
  return { question: { ...question, scenario, designs }, setting: { ...setting, values, changes: {} } };
}

/** The values of `after` that differ from `before`, by path. Lists and replaced modules count as one value. */
function editsBetween(before: JsonObject, after: JsonObject, prefix = ''): JsonObject {
  const edits: JsonObject = {};
  for (const key of Object.keys({ ...before, ...after })) {
    const [old, now] = [before[key], after[key]];
    if (isObject(old) && isObject(now) && old.id === now.id)
      Object.assign(edits, editsBetween(old, now, `${prefix}${key}.`));
    else if (sortedJson(old) !== sortedJson(now)) edits[prefix + key] = now;
  }
  return edits;
}
