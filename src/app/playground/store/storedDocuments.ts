/** Documents that are too large for a link are kept in IndexedDB, and the URL names them. */
import { delMany, get, set, update } from 'idb-keyval';
import type { PlaygroundDocument } from '../../../content/schema/document.ts';
import { MODEL_REVISION } from '../../../document/links/savedFile.ts';

const INDEX_KEY = 'playground-documents';
const MAX_DOCUMENTS = 20;
/** A browser that blocks storage may never answer. */
const TIMEOUT_MS = 10_000;

const keyOf = (id: string): string => `playground-document-${id}`;

export function withTimeout<T>(request: Promise<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    setTimeout(() => reject(new Error('browser storage did not respond')), TIMEOUT_MS);
    request.then(resolve, reject);
  });
}

/** Rejects if the browser does not store it. The least recently written documents make room. */
export async function storeDocument(id: string, document: PlaygroundDocument): Promise<void> {
  await withTimeout(set(keyOf(id), { ...document, models: MODEL_REVISION }));
  let ids: string[] = [];
  await update<string[]>(INDEX_KEY, (known = []) => {
    ids = [...new Set([id, ...known])];
    return ids.slice(0, MAX_DOCUMENTS);
  });
  await delMany(ids.slice(MAX_DOCUMENTS).map(keyOf));
}

export async function readStoredDocument(id: string): Promise<unknown> {
  const document = await withTimeout(get<unknown>(keyOf(id)));
  if (document) return document;
  throw new RangeError(
    'This scenario was too large for a link and is not stored in this browser. Save it as a file where it was made, then open that file.',
  );
}
