/** Moves what releases up to 0.14 kept under keys of their own into Your work. Each record keeps its id. */
import {
  findItem,
  listStoredKeys,
  newWorkId,
  parseObject,
  withRelations,
  type WorkKind,
  writeItem,
  writeItems,
} from './items.ts';

/** Scenarios that were too large for a link are in IndexedDB, under this prefix and their id. */
export const FORMER_DOCUMENT_PREFIX = 'playground-document-';

interface FormerStore {
  prefix: string;
  kind: WorkKind;
  /** Fields that the earliest releases did not store. */
  defaults?: object;
}

const formerStores: readonly FormerStore[] = [
  { prefix: 'murmuration.lesson-draft.', kind: 'lesson', defaults: { models: 1 } },
  { prefix: 'murmuration.lesson-progress.', kind: 'progress' },
  { prefix: 'murmuration.program-draft.', kind: 'program' },
];

async function adoptRecord(key: string, { prefix, kind, defaults }: FormerStore): Promise<void> {
  const text = localStorage.getItem(key);
  // Another tab has just adopted it.
  if (text === null) return;
  const record = parseObject(text);
  // A record that is cut short keeps its text, and is listed as damaged.
  const body = record ? { ...defaults, ...record } : text;
  const id = key.slice(prefix.length);
  const item = { kind, id, title: '', revision: 1, updatedAt: Number(record?.savedAt ?? 0), body };
  if (findItem(kind, id) ?? (await writeItems(withRelations([item])))) localStorage.removeItem(key);
}

const FORMER_SYSTEM_KEY = 'murmuration-your-system';

/** Each tab kept the address of Your system: a packed link, or the id of a document in IndexedDB. */
async function adoptSystem(): Promise<void> {
  const link = sessionStorage.getItem(FORMER_SYSTEM_KEY) ?? '';
  const [, packed, storedId] = /^v2\.(.+)|stored=(\w+)/.exec(link) ?? [];
  if (!packed && !storedId) return;
  const content = packed
    ? { id: newWorkId(), body: (await import('../../../../document/links/packedJson.ts')).unpackJson(packed) }
    : { id: storedId, bodyKey: FORMER_DOCUMENT_PREFIX + storedId };
  const header = {
    kind: 'scenario',
    title: 'Your system',
    tag: 'system',
    revision: 1,
    updatedAt: Date.now(),
  } as const;
  if (findItem('scenario', content.id) ?? (await writeItem({ ...header, ...content })))
    sessionStorage.removeItem(FORMER_SYSTEM_KEY);
}

export const adoptFormerRecords = (): Promise<unknown> =>
  Promise.allSettled([
    adoptSystem(),
    ...listStoredKeys().flatMap((key) =>
      formerStores.filter(({ prefix }) => key.startsWith(prefix)).map((store) => adoptRecord(key, store)),
    ),
  ]);
