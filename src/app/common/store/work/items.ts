/**
 * Where everything that the user makes is stored: one localStorage key per item, kept in step across tabs.
 * localStorage writes synchronously, so the last keystroke before a reload is kept. It holds only about 5 MB, so a large
 * body then moves to IndexedDB.
 */
import { del, get, set } from 'idb-keyval';
import { createStore } from 'zustand/vanilla';
import { isObject } from '../../../../engine/contract/values.ts';

const PREFIX = 'murmuration.work.';
const FORMAT = 1;
const MAX_INLINE_LENGTH = 8000;

const kinds = ['scenario', 'program', 'lesson', 'progress'] as const;
export type WorkKind = (typeof kinds)[number];

/** What Your work shows of an item without reading its body. */
export interface WorkSummary {
  title: string;
  /** Tells apart items with the same title, such as by the name of an imported file. */
  detail?: string;
  /** `minor` work, such as an example with moved sliders, is folded away in the list. `system` marks Your system. */
  tag?: 'minor' | 'system';
}

export interface WorkItem extends WorkSummary {
  kind: WorkKind;
  id: string;
  /** The user's name for it, which is shown in place of the title. */
  name?: string;
  /** Milliseconds since 1970, or 0 if unknown. */
  updatedAt: number;
  createdAt?: number;
  deletedAt?: number;
  /** Grows with each edit. It follows the clock, so that the edits of two tabs get different numbers. */
  revision: number;
  /** Absent while it is only in IndexedDB. */
  body?: unknown;
  /** The body's key in IndexedDB, once it has been large. */
  bodyKey?: string;
  /** The stored text of an item that is cut short or has a newer format. It is only ever written back unchanged. */
  unreadable?: string;
}

export const newWorkId = (): string =>
  Array.from(crypto.getRandomValues(new Uint32Array(2)), (word) => word.toString(36).padStart(7, '0')).join(
    '',
  );

export const keyOf = ({ kind, id }: Pick<WorkItem, 'kind' | 'id'>): string => `${PREFIX}${kind}.${id}`;

/** Progress in which nothing was answered or tried only marks the reader's place, and is no work. */
export const isBookmark = ({ kind, tag }: WorkItem): boolean => kind === 'progress' && tag === 'minor';

/** Every item by its key, also the deleted and the damaged ones. */
export const itemStore = createStore<ReadonlyMap<string, WorkItem>>(() => new Map());

export const findItem = (kind: WorkKind, id: string): WorkItem | undefined =>
  itemStore.getState().get(keyOf({ kind, id }));

function setItem(key: string, item: WorkItem | undefined): void {
  const items = new Map(itemStore.getState());
  if (item) items.set(key, item);
  else items.delete(key);
  itemStore.setState(items, true);
}

export function parseObject(text: string): Record<string, unknown> | undefined {
  try {
    const json: unknown = JSON.parse(text);
    return isObject(json) ? json : undefined;
  } catch {
    return undefined;
  }
}

/** None if storage is blocked, as it often is in a third-party frame. */
export function listStoredKeys(): string[] {
  try {
    return Object.keys(localStorage).toSorted();
  } catch {
    return [];
  }
}

function readItem(key: string): WorkItem | undefined {
  const kind = kinds.find((one) => key.startsWith(keyOf({ kind: one, id: '' })));
  const text = kind && localStorage.getItem(key);
  if (!kind || typeof text !== 'string') return undefined;
  const id = key.slice(keyOf({ kind, id: '' }).length);
  const blank = { kind, id, title: '', updatedAt: 0, revision: 0 };
  const { format, ...fields } = parseObject(text) ?? {};
  return format === FORMAT ? { ...blank, ...fields, kind, id } : { ...blank, unreadable: text };
}

/** Undefined if the body is missing. */
export const readBody = async ({ body, bodyKey }: WorkItem): Promise<unknown> =>
  body ?? (bodyKey === undefined ? undefined : get<unknown>(bodyKey));

/** A scenario's body can have many megabytes, and is read only when it is opened. */
const awaitsBody = ({ kind, body, bodyKey }: WorkItem): boolean =>
  kind !== 'scenario' && body === undefined && bodyKey !== undefined;

async function loadBody(item: WorkItem): Promise<void> {
  const key = keyOf(item);
  const shown = itemStore.getState().get(key);
  const body = await readBody(item).catch(() => undefined);
  const latest = itemStore.getState().get(key);
  // A change that arrived in the meantime stays.
  if (latest === shown || (latest && latest.revision < item.revision)) setItem(key, { ...item, body });
}

function writeText(item: WorkItem, text: string): boolean {
  try {
    localStorage.setItem(keyOf(item), text);
    return true;
  } catch {
    return false;
  }
}

const encode = (item: WorkItem): string => JSON.stringify({ format: FORMAT, ...item });

async function moveBodyToDatabase(item: WorkItem, bodyKey: string): Promise<boolean> {
  try {
    await set(bodyKey, item.body);
  } catch {
    return false;
  }
  // If the item has changed again, that change writes it.
  return findItem(item.kind, item.id) === item && writeText(item, encode({ ...item, body: undefined }));
}

/** The items that the browser refused, by key. They last until the page closes. */
export const unsavedStore = createStore<ReadonlyMap<string, WorkItem>>(() => new Map());
/** The keys of the items whose latest change is not stored yet. */
const pendingKeys = new Set<string>();

export const hasUnstoredWork = (): boolean => pendingKeys.size > 0;

function setUnsaved(key: string, item: WorkItem | undefined): void {
  const unsaved = new Map(unsavedStore.getState());
  if (item) unsaved.set(key, item);
  else unsaved.delete(key);
  unsavedStore.setState(unsaved, true);
  if (!item) pendingKeys.delete(key);
}

/** Shows the item at once. Resolves to whether the browser has stored it. */
export async function writeItem(changed: WorkItem): Promise<boolean> {
  const key = keyOf(changed);
  const isLarge = changed.body !== undefined && encode(changed).length > MAX_INLINE_LENGTH;
  const item = isLarge ? { ...changed, bodyKey: changed.bodyKey ?? PREFIX + newWorkId() } : changed;
  const isInline = writeText(item, item.unreadable ?? encode(item));
  const isAtRisk = !isInline && !isBookmark(item);
  if (isAtRisk) pendingKeys.add(key);
  else setUnsaved(key, undefined);
  setItem(key, item);
  const isMoved = isLarge && item.bodyKey !== undefined && (await moveBodyToDatabase(item, item.bodyKey));
  if (isAtRisk && itemStore.getState().get(key) === item) setUnsaved(key, isMoved ? undefined : item);
  return isInline || isMoved;
}

/** Frees an item's space for good. */
export async function eraseItem(item: WorkItem): Promise<void> {
  setItem(keyOf(item), undefined);
  setUnsaved(keyOf(item), undefined);
  if (listStoredKeys().includes(keyOf(item))) localStorage.removeItem(keyOf(item));
  if (item.bodyKey !== undefined) await del(item.bodyKey);
}

function followOtherTab(key: string): void {
  if (!key.startsWith(PREFIX)) return;
  const item = readItem(key);
  const refused = unsavedStore.getState().get(key);
  // What the browser refused exists only in this tab. It becomes a copy, so that neither version replaces the other.
  if (item && refused?.body !== undefined) {
    void writeItem({ ...refused, id: newWorkId(), bodyKey: undefined });
    setUnsaved(key, undefined);
  }
  if (pendingKeys.has(key)) return;
  if (item && awaitsBody(item)) void loadBody(item);
  else setItem(key, item);
}

const stored = listStoredKeys().flatMap((key) => readItem(key) ?? []);
itemStore.setState(new Map(stored.map((item) => [keyOf(item), item])), true);
window.addEventListener('storage', ({ key }) => followOtherTab(key ?? ''));

/** Resolves once every program, lesson and progress has its body. */
export const bodiesLoaded = Promise.all(stored.filter(awaitsBody).map(loadBody));
