/**
 * Where everything that the user makes is stored: one localStorage key per item, kept in step across tabs.
 * localStorage writes synchronously, so the last keystroke before a reload is kept. It holds only about 5 MB, so a large
 * body then moves to IndexedDB, which also has a backup of every item.
 */
import { createStore } from 'zustand/vanilla';
import { isObject } from '../../../../engine/contract/values.ts';
import { showError } from '../errors.ts';
import { type Backup, eraseBackup, readOwnBackups, readValues, writeBackup } from './database.ts';

/** Of an item's key in localStorage, and of a body's in IndexedDB. */
export const PREFIX = 'murmuration.work.';
const FORMAT = 1;
const MAX_INLINE_LENGTH = 8000;

export const kinds = ['scenario', 'program', 'lesson', 'progress'] as const;
export type WorkKind = (typeof kinds)[number];

/** What Your work shows of an item without reading its body. */
export interface WorkSummary {
  title: string;
  /** Tells apart items with the same title, such as by the name of an imported file. */
  detail?: string;
  /** `minor` work, such as an example with moved sliders, is folded away in the list. `system` marks a table of steps. */
  tag?: 'minor' | 'system';
  /** The tag that minor work has once the user names it. */
  namedTag?: 'system';
}

export interface WorkItem extends WorkSummary {
  kind: WorkKind;
  id: string;
  /** The title that the user gave it in the list. A scenario takes it over when it is opened. Empty: the automatic one. */
  name?: string;
  /** Milliseconds since 1970, or 0 if unknown. */
  updatedAt: number;
  createdAt?: number;
  deletedAt?: number;
  /** Grows with each edit. It follows the clock, so that the edits of two tabs get different numbers. */
  revision: number;
  /** Grows with every write, also one that is no edit, such as a deletion. */
  writtenAt?: number;
  /** For a copy that was added beside an item with its id: the name of the file that it came from, and that id. */
  from?: string;
  formerId?: string;
  /** For an exercise's program: the id of its learner's progress. */
  owner?: string;
  /** For a program that another has replaced in the editor: the id of that one. */
  earlierOf?: string;
  /** Absent while it is only in IndexedDB, and null if it is missing there. */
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

const EXERCISE_PREFIX = 'exercise-';

/** The id under which an exercise saves a learner's program. */
export const exerciseSlot = (learner: string, step: string): string => `${EXERCISE_PREFIX}${learner}-${step}`;

export const keyOf = ({ kind, id }: Pick<WorkItem, 'kind' | 'id'>): string => `${PREFIX}${kind}.${id}`;

/** Progress in which nothing was answered or tried only marks the reader's place, and is no work. */
export const isBookmark = ({ kind, tag }: WorkItem): boolean => kind === 'progress' && tag === 'minor';

const isNewer = (item: WorkItem, other: WorkItem): boolean =>
  (item.revision - other.revision || (item.writtenAt ?? 0) - (other.writtenAt ?? 0)) > 0;

/** Every item by its key, also the deleted and the damaged ones. */
export const itemStore = createStore<ReadonlyMap<string, WorkItem>>(() => new Map());

export const findItem = (kind: WorkKind, id: string): WorkItem | undefined =>
  itemStore.getState().get(keyOf({ kind, id }));

/** A program's scenario has the program's id. It is part of that item, and has no row of its own. */
export const isPartOfProgram = ({ kind, id }: WorkItem): boolean =>
  kind === 'scenario' && findItem('program', id) !== undefined;

/** What belongs to an item: a program's scenario, or a learner's programs. */
export function partsOf({ kind, id }: WorkItem, among = itemStore.getState()): WorkItem[] {
  if (kind === 'progress') return [...among.values()].filter(({ owner }) => owner === id);
  const scenario = kind === 'program' && among.get(keyOf({ kind: 'scenario', id }));
  return scenario ? [scenario] : [];
}

/** Fills in the relations that a stored program has only in its id. It is for items that are read, never for new ones. */
export function withRelations(items: readonly WorkItem[]): WorkItem[] {
  return items.map((item) => {
    const [slot, version] = item.id.split('~');
    const lacksOwner = item.owner === undefined && slot.startsWith(EXERCISE_PREFIX);
    if (item.kind !== 'program' || !(lacksOwner || (version && !item.earlierOf))) return item;
    const earlierOf = version ? slot : undefined;
    if (!lacksOwner) return { ...item, earlierOf };
    // A student can type before their progress is stored.
    const learner = [...items, ...itemStore.getState().values()].find(
      ({ kind, id }) => kind === 'progress' && slot.startsWith(exerciseSlot(id, '')),
    );
    return { ...item, earlierOf, owner: learner?.id ?? slot.split('-')[1] };
  });
}

function setItems(changed: readonly WorkItem[]): void {
  const entries = changed.map((item) => [keyOf(item), item] as const);
  if (changed.length > 0) itemStore.setState(new Map([...itemStore.getState(), ...entries]), true);
}

function forgetItem(key: string): void {
  const items = new Map(itemStore.getState());
  items.delete(key);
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

function parseItem(key: string, text: string | null): WorkItem | undefined {
  const kind = kinds.find((one) => key.startsWith(keyOf({ kind: one, id: '' })));
  if (!kind || text === null) return undefined;
  const id = key.slice(keyOf({ kind, id: '' }).length);
  const blank = { kind, id, title: '', updatedAt: 0, revision: 0 };
  const { format, ...fields } = parseObject(text) ?? {};
  return format === FORMAT ? { ...blank, ...fields, kind, id } : { ...blank, unreadable: text };
}

const readItems = (keys: readonly string[]): WorkItem[] =>
  withRelations(keys.flatMap((key) => parseItem(key, localStorage.getItem(key)) ?? []));

export const isStoredApart = (item: WorkItem): item is WorkItem & { bodyKey: string } =>
  item.body === undefined && item.bodyKey !== undefined;

/** Undefined if the body is missing. Rejects if the storage cannot be read. */
export const readBody = async (item: WorkItem): Promise<unknown> =>
  (isStoredApart(item) ? (await readValues([item.bodyKey]))[0] : item.body) ?? undefined;

/** A scenario's body can have many megabytes, and is read only when it is opened. */
export const awaitsBody = (item: WorkItem): boolean => item.kind !== 'scenario' && isStoredApart(item);

async function loadBody(item: WorkItem): Promise<void> {
  const shown = findItem(item.kind, item.id);
  const body = (await readBody(item)) ?? null;
  const latest = findItem(item.kind, item.id);
  // A change that arrived in the meantime stays.
  if (latest === shown || (latest && latest.revision < item.revision)) setItems([{ ...item, body }]);
}

/** Reads those bodies of programs, lessons and progress that are not in memory yet. Rejects if it cannot. */
export async function loadBodies(isWanted = (_item: WorkItem) => true): Promise<void> {
  await Promise.all([...itemStore.getState().values()].filter(awaitsBody).filter(isWanted).map(loadBody));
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

/** The characters that an item takes in localStorage, once a large body has moved to IndexedDB. */
export function storedLengthOf(item: WorkItem): number {
  const text = item.unreadable ?? encode(item);
  return (keyOf(item) + (text.length > MAX_INLINE_LENGTH ? encode({ ...item, body: undefined }) : text))
    .length;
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

/** Writes an item that is in memory already. Resolves to whether the browser has stored it. */
async function store(item: WorkItem): Promise<boolean> {
  const key = keyOf(item);
  const text = item.unreadable ?? encode(item);
  const isInline = writeText(item, text);
  const isAtRisk = !isInline && !isBookmark(item);
  if (isAtRisk) pendingKeys.add(key);
  else setUnsaved(key, undefined);
  const isLatest = (): boolean => itemStore.getState().get(key) === item;
  let isMoved = false;
  if (item.bodyKey !== undefined && text.length > MAX_INLINE_LENGTH && item.body !== undefined) {
    const header = encode({ ...item, body: undefined });
    // If the item has changed again, that change writes it.
    isMoved =
      (await writeBackup(key, header, [item.bodyKey, item.body])) && isLatest() && writeText(item, header);
  } else void writeBackup(key, text);
  if (isAtRisk && isLatest()) setUnsaved(key, isMoved ? undefined : item);
  return isInline || isMoved;
}

function prepare(item: WorkItem): WorkItem {
  const writtenAt = Math.max(Date.now(), (findItem(item.kind, item.id)?.writtenAt ?? 0) + 1);
  const stamped = { ...item, writtenAt };
  const needsKey = item.bodyKey === undefined && encode(stamped).length > MAX_INLINE_LENGTH;
  return needsKey && item.body !== undefined ? { ...stamped, bodyKey: PREFIX + newWorkId() } : stamped;
}

/** Shows the items at once. Resolves to whether the browser has stored them all. */
export async function writeItems(changed: readonly WorkItem[]): Promise<boolean> {
  const items = changed.map(prepare);
  setItems(items);
  // A listener may have written a later version.
  const latest = items.filter((item) => findItem(item.kind, item.id) === item);
  // A large body passes through localStorage, where it must not take the room of the small ones.
  latest.sort((a, b) => Number(a.bodyKey !== undefined) - Number(b.bodyKey !== undefined));
  return (await Promise.all(latest.map(store))).every(Boolean);
}

export const writeItem = (item: WorkItem): Promise<boolean> => writeItems([item]);

/** Frees an item's space for good. */
export async function eraseItem(item: WorkItem): Promise<void> {
  const key = keyOf(item);
  forgetItem(key);
  setUnsaved(key, undefined);
  if (listStoredKeys().includes(key)) localStorage.removeItem(key);
  await eraseBackup(key, item.bodyKey);
}

const reportUnread = (error: unknown): void =>
  showError(error, { label: 'Reload', run: () => location.reload() });

function followOtherTab(key: string): void {
  if (!key.startsWith(PREFIX)) return;
  const item = readItems([key]).at(0);
  const refused = unsavedStore.getState().get(key);
  // What the browser refused exists only in this tab. It becomes a copy, so that neither version replaces the other.
  if (item && refused?.body !== undefined) {
    void writeItem({ ...refused, id: newWorkId(), bodyKey: undefined });
    setUnsaved(key, undefined);
  }
  if (pendingKeys.has(key)) return;
  if (!item) forgetItem(key);
  else if (awaitsBody(item)) loadBody(item).catch(reportUnread);
  else setItems([item]);
}

export const parseBackups = (backups: readonly Backup[]): WorkItem[] =>
  withRelations(backups.flatMap(([key, text]) => parseItem(key, text) ?? [])).filter(
    ({ unreadable }) => unreadable === undefined,
  );

/** Whether a crash has kept the backup's version from localStorage. */
function isMissed(backup: WorkItem): boolean {
  const item = findItem(backup.kind, backup.id);
  return !item || (item.unreadable === undefined && isNewer(backup, item));
}

const stored = readItems(listStoredKeys());
setItems(stored);
window.addEventListener('storage', ({ key }) => followOtherTab(key ?? ''));

/** Resolves once every item is known, and every program, lesson and progress has its body, or else the page has said so. */
export const bodiesLoaded = readOwnBackups()
  .then((backups) => writeItems(parseBackups(backups).filter(isMissed)))
  .then(() => loadBodies())
  .catch((error: unknown) => {
    // A visitor without stored work, as in a frame that may store nothing, has nothing to miss.
    if (stored.length > 0) reportUnread(error);
  });
