/** Scenarios in Your work. The body is a document as its link holds it. */
import { del, get, keys } from 'idb-keyval';
import { FORMAT_NAME, FORMAT_VERSION } from '../../../../document/links/savedFile.ts';
import { isObject, type JsonObject } from '../../../../engine/contract/values.ts';
import { withTimeout } from '../../../common/delay.ts';
import { openCollection } from '../../../common/store/work/collection.ts';
import { FORMER_DOCUMENT_PREFIX } from '../../../common/store/work/formerRecords.ts';
import { findItem, itemStore, readBody, writeItem } from '../../../common/store/work/items.ts';

/** The address of an item. It works only in this browser. */
export const storedLink = (id: string): string => `playground?stored=${id}`;

/** The heading needs the catalog, so `WorkKeeper` supplies it. This is for the scenarios of earlier releases. */
function findTitle({ view, scenario, example }: JsonObject): string {
  const titles = [isObject(view) && view.title, isObject(scenario) && scenario.title, example];
  return titles.find((title) => typeof title === 'string') ?? 'Scenario';
}

export const scenarioWork = openCollection<JsonObject>('scenario', {
  isValid: ({ scenario }) => isObject(scenario),
  summarize: (body) => ({ title: findTitle(body) }),
  linkOf: storedLink,
  toFile: (body) => ({
    extension: '.json',
    text: `${JSON.stringify({ format: FORMAT_NAME, version: FORMAT_VERSION, ...body }, null, 2)}\n`,
  }),
});

/** The id of the system that the user changed last. */
export const findLatestSystem = (): string | undefined =>
  scenarioWork.list().find(({ item, tag, isDamaged }) => tag === 'system' && !item.deletedAt && !isDamaged)
    ?.item.id;

const FORMER_INDEX = 'playground-documents';

/** Releases up to 0.14 kept scenarios that were too large for a link in IndexedDB. Each gets an item that points to it. */
export async function adoptFormerScenarios(): Promise<void> {
  const formerKeys = (await keys()).map(String).filter((key) => key.startsWith(FORMER_DOCUMENT_PREFIX));
  for (const bodyKey of formerKeys) {
    if ([...itemStore.getState().values()].some((item) => item.bodyKey === bodyKey)) continue;
    const id = bodyKey.slice(FORMER_DOCUMENT_PREFIX.length);
    const title = findTitle((await get<JsonObject>(bodyKey)) ?? {});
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
  // With its index, a tab of such a release would go on deleting the oldest.
  await del(FORMER_INDEX);
}

export async function readStoredDocument(id: string): Promise<unknown> {
  if (!findItem('scenario', id)) await withTimeout(adoptFormerScenarios());
  const item = findItem('scenario', id);
  const document = item && (await withTimeout(readBody(item)));
  if (isObject(document)) return document;
  throw new RangeError(
    item
      ? 'The stored scenario is damaged. Your work lets you download what is left of it.'
      : 'This scenario is not stored in this browser. Save it as a file where it was made, then open that file.',
  );
}
