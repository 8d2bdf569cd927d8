/** How a feature keeps its kind of work. What the user makes is saved as they go, and only they delete it. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import { isObject, type JsonObject } from '../../../../engine/contract/values.ts';
import { downloadFile, fileNameOf } from '../../download.ts';
import { showError } from '../errors.ts';
import { dismissNotice, showNotice } from '../notices.ts';
import type { WorkFile } from './archive.ts';
import { protectWork } from './backup.ts';
import {
  awaitsBody,
  eraseItem,
  findItem,
  hasUnstoredWork,
  isPartOfProgram,
  isStoredApart,
  itemStore,
  keyOf,
  newWorkId,
  partsOf,
  readBody,
  unsavedStore,
  type WorkItem,
  type WorkKind,
  type WorkSummary,
  writeItem,
} from './items.ts';

const UNSAVED_NOTICE = 'unsaved-work';

interface WorkRules<T> {
  /** A body that fails this is listed as damaged. */
  isValid(body: JsonObject): boolean;
  summarize(body: T, id: string): WorkSummary;
  /** The fragment that opens an item, if it can be opened. */
  linkOf(id: string, body: T | undefined): string | undefined;
  /** The file that Download saves. Without one, the item is saved in the way of Download all. */
  toFile(body: T, id: string): WorkFile | undefined | Promise<WorkFile | undefined>;
}

/** A row of Your work. */
export interface WorkRow extends WorkSummary {
  item: WorkItem;
  link?: string;
  isDamaged: boolean;
  download(): Promise<void>;
}

export interface WorkCollection<T> {
  /** The bodies by id, without the deleted and the damaged ones. It follows other tabs. */
  store: StoreApi<ReadonlyMap<string, T>>;
  /** Creates or changes an item. A deleted or damaged one with this id is kept, under another id. */
  save(id: string, body: T, summary?: WorkSummary & Pick<WorkItem, 'name' | 'owner' | 'earlierOf'>): void;
  /** Moves an item to the deleted ones, and offers Undo. */
  remove(id: string): void;
  /** Every item of this kind, newest first. Equal titles are numbered. */
  list(items?: ReadonlyMap<string, WorkItem>): WorkRow[];
  /** Whether the item exists, deleted or not, and is undamaged. */
  isIntact(id: string): boolean;
  /** Whether an item, stored or not, is of this kind and undamaged. */
  canRead(item: WorkItem): boolean;
  /** Makes an item for a body that has lost its own, if the body is of this kind. Returns whether it is. */
  adopt(bodyKey: string, body: unknown): boolean;
}

const collections: Pick<WorkCollection<unknown>, 'list'>[] = [];

export const restoreItem = (item: WorkItem): void => void writeItem({ ...item, deletedAt: undefined });

export function deleteItem(item: WorkItem): void {
  // An unreadable text has no field for the mark, so it becomes the body.
  const body = item.unreadable ?? item.body;
  void writeItem({ ...item, body, unreadable: undefined, deletedAt: Date.now() });
}

/** An item, and the scenario that has no row of its own if the item is a program. */
const withScenario = (item: WorkItem): WorkItem[] => [
  item,
  ...(item.kind === 'program' ? partsOf(item) : []),
];

export const isUnsaved = (item: WorkItem): boolean =>
  withScenario(item).some((one) => unsavedStore.getState().has(keyOf(one)));

const pack = async (...items: WorkItem[]): Promise<WorkFile> =>
  (await import('./archive.ts')).packItems(items);

function retryUnsaved(): void {
  for (const item of unsavedStore.getState().values()) void writeItem(item);
}

/** Erases deleted items for good, and uses their space for whatever could not be saved. */
export function emptyDeleted(items: readonly WorkItem[]): void {
  for (const item of items.flatMap(withScenario).reverse()) eraseItem(item).catch(showError);
  retryUnsaved();
}

/** Call this once for each kind. */
export function openCollection<T>(kind: WorkKind, rules: WorkRules<T>): WorkCollection<T> {
  const isBody = (body: unknown): body is T => isObject(body) && rules.isValid(body);

  const listBodies = (): ReadonlyMap<string, T> =>
    new Map(
      [...itemStore.getState().values()].flatMap(({ kind: other, id, body, deletedAt }) =>
        other === kind && !deletedAt && isBody(body) ? [[id, body]] : [],
      ),
    );
  const store = createStore(listBodies);
  itemStore.subscribe(() => {
    const [bodies, known] = [listBodies(), store.getState()];
    if (bodies.size !== known.size || [...bodies].some(([id, body]) => known.get(id) !== body))
      store.setState(bodies, true);
  });

  function describe(item: WorkItem): WorkRow {
    try {
      return toRow(item, isBody(item.body) ? item.body : undefined);
    } catch {
      // `isValid` checks only the outline of a body, and one bad row must not take the list with it.
      return toRow(item, undefined);
    }
  }

  function toRow(item: WorkItem, body: T | undefined): WorkRow {
    const isDamaged = body === undefined && !isStoredApart(item);
    // Summarizing fails for a damaged body. An adopted record has no title of its own.
    const summary = body && rules.summarize(body, item.id);
    const { title, detail, tag } = item.title || !summary ? item : summary;
    const link = isDamaged || awaitsBody(item) ? undefined : rules.linkOf(item.id, body);
    const row: WorkRow = {
      item,
      title: `${item.name || title || 'Untitled'}${item.from ? ` (from ${item.from})` : ''}`,
      detail,
      tag: item.name && tag === 'minor' ? item.namedTag : tag,
      link,
      isDamaged,
      download: () => download(row),
    };
    return row;
  }

  function list(items = itemStore.getState()): WorkRow[] {
    const own = [...items.values()].filter((item) => item.kind === kind && !isPartOfProgram(item));
    const rows = own.sort((a, b) => (a.createdAt ?? 0) - (b.createdAt ?? 0)).map(describe);
    const counts = new Map<string, number>();
    for (const row of rows) {
      const key = JSON.stringify([row.title, row.detail, row.tag]);
      const count = (counts.get(key) ?? 0) + 1;
      counts.set(key, count);
      if (count > 1) row.title += ` (${count})`;
    }
    return rows.sort((a, b) => b.item.updatedAt - a.item.updatedAt);
  }

  function save(id: string, body: T, summary = rules.summarize(body, id)): void {
    let earlier = findItem(kind, id);
    if (earlier && (earlier.deletedAt || awaitsBody(earlier) || describe(earlier).isDamaged)) {
      void writeItem({ ...earlier, id: newWorkId() });
      earlier = undefined;
    }
    const updatedAt = Date.now();
    const item = earlier ?? { kind, id, createdAt: updatedAt, revision: 0 };
    const revision = Math.max(item.revision + 1, updatedAt);
    void writeItem({
      ...item,
      detail: undefined,
      tag: undefined,
      namedTag: undefined,
      ...summary,
      body,
      updatedAt,
      revision,
    });
    if (summary.tag !== 'minor') protectWork();
  }

  function adopt(bodyKey: string, body: unknown): boolean {
    if (!isBody(body)) return false;
    const id = newWorkId();
    void writeItem({ kind, id, ...rules.summarize(body, id), body, bodyKey, revision: 1, updatedAt: 0 });
    return true;
  }

  function remove(id: string): void {
    const item = findItem(kind, id);
    if (!item) return;
    deleteItem(item);
    const undo = (): void => {
      const latest = findItem(kind, id);
      if (latest) restoreItem(latest);
    };
    const text = `Deleted “${describe(item).title}”.`;
    showNotice({ id: `deleted-${id}`, text, action: { label: 'Undo', run: undo } });
  }

  async function fileOf(item: WorkItem, body: T): Promise<WorkFile> {
    // A program's own file has no room for its scenario.
    const items = withScenario(item);
    return (items.length === 1 && (await rules.toFile(body, item.id))) || pack(...items);
  }

  async function download({ item, title }: WorkRow): Promise<void> {
    const body = item.unreadable ?? (await readBody(item));
    if (body === undefined) throw new Error(`This browser no longer has the content of “${title}”.`);
    const { name, extension, text }: WorkFile = isBody(body)
      ? await fileOf(item, body)
      : { extension: '.damaged.txt', text: typeof body === 'string' ? body : JSON.stringify(body) };
    downloadFile((name || fileNameOf(title)) + extension, 'application/octet-stream', text);
  }

  const canRead = (item?: WorkItem): boolean => item?.kind === kind && !describe(item).isDamaged;
  const isIntact = (id: string): boolean => canRead(findItem(kind, id));

  collections.push({ list });
  return { store, save, remove, list, isIntact, canRead, adopt };
}

function downloadUnsaved(): void {
  for (const { list } of collections)
    for (const row of list()) if (isUnsaved(row.item)) row.download().catch(showError);
}

unsavedStore.subscribe((unsaved, previous) => {
  if (unsaved.size === 0 && previous.size > 0) dismissNotice(UNSAVED_NOTICE);
  if (unsaved.size === 0 || previous.size > 0) return;
  showNotice({
    id: UNSAVED_NOTICE,
    tone: 'error',
    text: 'This browser cannot save your work, because its storage is full or blocked. Download the work before you close this page.',
    action: { label: 'Download', run: downloadUnsaved },
  });
});

/** Makes the browser ask before a reload, an update or closing the tab, whenever that would discard something. iOS never asks. */
export const askBeforeUnload = (wouldDiscard: () => boolean): void =>
  window.addEventListener('beforeunload', (event) => {
    if (wouldDiscard()) event.preventDefault();
  });

window.addEventListener('pagehide', retryUnsaved);
askBeforeUnload(() => {
  // The storage may have room again.
  retryUnsaved();
  return hasUnstoredWork();
});
