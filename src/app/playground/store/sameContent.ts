/** The same content that is opened twice makes one item. */
import type { PlaygroundDocument } from '../../../content/schema/document.ts';
import { sortedJson } from '../../../document/links/sortedJson.ts';
import { isSameValue } from '../../../document/parameters.ts';
import { isObject } from '../../../engine/contract/values.ts';
import { findItem, isStoredApart, newWorkId } from '../../common/store/work/items.ts';
import type { Work } from './state.ts';
import { bodyOf, readStoredDocument, scenarioWork } from './scenarioWork.ts';

/** What the user has made of a document or of its stored body, without how they look at it. */
function substanceOf(document: unknown): unknown[] {
  const { scenario, commands, name, pinned, aside, display, view } = isObject(document) ? document : {};
  const { title, about, headline, measured, table } = isObject(view) ? view : {};
  return [scenario, commands, name, pinned, aside, display, title, about, headline, measured, table];
}

export function hasSameSubstance(a: PlaygroundDocument, b: PlaygroundDocument): boolean {
  const others = substanceOf(b);
  return substanceOf(a).every((part, index) => isSameValue(part, others[index]));
}

export const contentOf = (body: unknown): string => sortedJson(substanceOf(body));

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
    // A small change becomes the user's own work once they bring it as a file.
    if (contentOf(stored) === content)
      return { itemId: item.id, isBrought: item.tag === 'minor', file: item.detail };
  }
  return { itemId: newWorkId(), isBrought: true, file };
}

/**
 * Keeps a document that was made from the user's data, and returns its item's id. Unless an item has that content, it
 * replaces the one that the same reading of the data has made before, which `made` remembers by title.
 */
export async function keepDocument(
  document: PlaygroundDocument,
  file: string,
  made = new Map<string, string>(),
): Promise<string> {
  const { itemId } = await workOfFile(document, file);
  if (findItem('scenario', itemId)) return itemId;
  const title = document.view.title ?? document.scenario.title ?? file;
  const id = made.get(title) ?? itemId;
  made.set(title, id);
  scenarioWork.save(id, bodyOf(document), { title, detail: file });
  return id;
}
