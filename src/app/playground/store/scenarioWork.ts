/** Scenarios in Your work. The body is a document as its link holds it. */
import type { PlaygroundDocument } from '../../../content/schema/document.ts';
import { omitDefaultDisplay } from '../../../document/links/exampleLink.ts';
import { splitFragment } from '../../../document/links/fragment.ts';
import { documentToJson, FORMAT_NAME, FORMAT_VERSION } from '../../../document/links/savedFile.ts';
import { isObject, type JsonObject } from '../../../engine/contract/values.ts';
import { openCollection } from '../../common/store/work/collection.ts';
import { listKeys, readValues } from '../../common/store/work/database.ts';
import { FORMER_DOCUMENT_PREFIX } from '../../common/store/work/formerRecords.ts';
import { findItem, itemStore, readBody, writeItem } from '../../common/store/work/items.ts';

/** The address of an item. It works only in this browser. */
export const storedLink = (id: string): string => `playground?stored=${id}`;

export const itemOfLink = (link: string): string | undefined =>
  splitFragment(link).query?.get('stored') ?? undefined;

/** The heading needs the catalog, so `WorkKeeper` supplies it. This is for a scenario that is stored without one. */
function findTitle({ view, scenario, example }: JsonObject): string {
  const titles = [isObject(view) && view.title, isObject(scenario) && scenario.title, example];
  return titles.find((title) => typeof title === 'string') ?? 'Scenario';
}

/** Until the worker has accepted an edit, the body also holds the `accepted` document, in case the edit is invalid. */
export const bodyOf = (document: PlaygroundDocument, accepted = document): JsonObject => ({
  ...documentToJson(omitDefaultDisplay(document)),
  accepted: accepted === document ? undefined : bodyOf(accepted),
});

/** A body as the content of a saved file. */
export const asFile = ({ accepted: _accepted, ...body }: JsonObject): JsonObject => ({
  format: FORMAT_NAME,
  version: FORMAT_VERSION,
  ...body,
});

/** The title that was given in the list to a scenario, or to the program whose scenario it is. */
export const givenTitleOf = (id: string): string | undefined =>
  (findItem('program', id) ?? findItem('scenario', id))?.name;

function withGivenTitle(body: JsonObject, id: string): JsonObject {
  const title = givenTitleOf(id);
  if (title === undefined) return body;
  const { title: _former, ...view } = isObject(body.view) ? body.view : {};
  return { ...body, view: title ? { ...view, title } : view };
}

export const scenarioWork = openCollection<JsonObject>('scenario', {
  isValid: ({ scenario }) => isObject(scenario),
  summarize: (body) => ({ title: findTitle(body) }),
  linkOf: storedLink,
  toFile: (body, id) => ({
    extension: '.json',
    text: `${JSON.stringify(asFile(withGivenTitle(body, id)), null, 2)}\n`,
  }),
});

/** The id of the user's own system that they changed last, or else of the example of a system that they did. */
export function findLatestSystem(): string | undefined {
  const rows = scenarioWork.list().filter(({ item, isDamaged }) => !item.deletedAt && !isDamaged);
  return (rows.find(({ tag }) => tag === 'system') ?? rows.find(({ item }) => item.namedTag === 'system'))
    ?.item.id;
}

/** Gives an item to each scenario in IndexedDB that none points to. */
export async function adoptFormerScenarios(): Promise<void> {
  const formerKeys = await listKeys(FORMER_DOCUMENT_PREFIX);
  for (const bodyKey of formerKeys) {
    if ([...itemStore.getState().values()].some((item) => item.bodyKey === bodyKey)) continue;
    const id = bodyKey.slice(FORMER_DOCUMENT_PREFIX.length);
    const title = findTitle((await readValues<JsonObject>([bodyKey]))[0] ?? {});
    // The id was the time of the first write.
    await writeItem({
      kind: 'scenario',
      id,
      title,
      bodyKey,
      revision: 1,
      updatedAt: Number.parseInt(id, 36) || 0,
    });
  }
}

export async function readStoredDocument(id: string): Promise<JsonObject> {
  if (!findItem('scenario', id)) await adoptFormerScenarios();
  const item = findItem('scenario', id);
  const document = item && (await readBody(item));
  if (isObject(document)) return withGivenTitle(document, id);
  throw new RangeError(
    item
      ? 'The stored scenario is damaged. Your work lets you download what is left of it.'
      : 'This scenario is not stored in this browser. Ask whoever sent its address for a link from Share, or for a file.',
  );
}
