/** Moves what releases up to 0.14 kept under keys of their own into Your work. Each record keeps its id. */
import {
  findItem,
  listStoredKeys,
  newWorkId,
  parseObject,
  readBody,
  type WorkKind,
  writeItem,
} from './items.ts';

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
  const text = localStorage.getItem(key) ?? '';
  const record = parseObject(text);
  // A record that is cut short keeps its text, and is listed as damaged.
  const body = record ? { ...defaults, ...record } : text;
  const id = key.slice(prefix.length);
  const item = { kind, id, title: '', revision: 1, updatedAt: Number(record?.savedAt ?? 0), body };
  const taken = findItem(kind, id);
  const isCopied = taken && JSON.stringify(await readBody(taken)) === JSON.stringify(body);
  // A tab of an earlier release may have written the key again since it was copied. Then both versions are kept.
  if (isCopied || (await writeItem(taken ? { ...item, id: newWorkId() } : item)))
    localStorage.removeItem(key);
}

export const adoptFormerRecords = (): Promise<unknown> =>
  Promise.allSettled(
    listStoredKeys().flatMap((key) =>
      formerStores.filter(({ prefix }) => key.startsWith(prefix)).map((store) => adoptRecord(key, store)),
    ),
  );
