/** The same content that is opened twice makes one item. */
import type { PlaygroundDocument } from '../../../content/schema/document.ts';
import { isObject } from '../../../engine/contract/values.ts';
import { isStoredApart, newWorkId } from '../../common/store/work/items.ts';
import type { Work } from './state.ts';
import { bodyOf, readStoredDocument, scenarioWork } from './scenarioWork.ts';

/** Loading a file can reorder its keys. */
const sortKeys = (_key: string, value: unknown): unknown =>
  isObject(value) ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1))) : value;

/** What the user has made of a stored document, without how they look at it. */
function contentOf(body: unknown): string {
  const { scenario, commands, name, pinned, aside, view } = isObject(body) ? body : {};
  const { title, about, headline, measured, table } = isObject(view) ? view : {};
  return JSON.stringify(
    { scenario, commands, name, pinned, aside, title, about, headline, measured, table },
    sortKeys,
  );
}

/** The work that a file's document is: that of an item with the same content, or else a new one. */
export async function workOfFile(
  document: PlaygroundDocument,
  file: string,
): Promise<Work & { itemId: string }> {
  const content = contentOf(bodyOf(document));
  for (const { item, isDamaged } of scenarioWork.list()) {
    // A body in the database can have many megabytes, so it is read only if its row suggests a match.
    const isLikely =
      !isStoredApart(item) || item.detail === file || (item.name || item.title) === document.view.title;
    if (item.deletedAt || isDamaged || !isLikely) continue;
    const stored = await readStoredDocument(item.id).catch(() => undefined);
    if (contentOf(stored) === content) return { itemId: item.id, isBrought: true, file: item.detail };
  }
  return { itemId: newWorkId(), isBrought: true, file };
}
