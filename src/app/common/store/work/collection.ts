/** How a feature keeps its kind of work. What the user makes is saved as they go, and only they delete it. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import { isObject, type JsonObject } from '../../../../engine/contract/values.ts';
import { downloadFile, fileNameOf } from '../../download.ts';
import { showError } from '../errors.ts';
import { dismissNotice, showNotice } from '../notices.ts';
import {
  findItem,
  hasUnstoredWork,
  itemStore,
  newWorkId,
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
  /** The file that Download saves. `extension` starts with its dot. */
  toFile(body: T, id: string): { extension: string; text: string };
}

/** A row of Your work. */
export interface WorkRow extends WorkSummary {
  item: WorkItem;
  link?: string;
  isDamaged: boolean;
}

export interface WorkCollection<T> {
  /** The bodies by id, without the deleted and the damaged ones. It follows other tabs. */
  store: StoreApi<ReadonlyMap<string, T>>;
  /** Creates or changes an item. A deleted or damaged one with this id is kept, under another id. */
  save(id: string, body: T): void;
  /** Moves an item to the deleted ones, and offers Undo. */
  remove(id: string): void;
  describe(item: WorkItem): WorkRow;
  download(item: WorkItem): Promise<void>;
}

const collections = new Map<WorkKind, Pick<WorkCollection<unknown>, 'download'>>();

export const restoreItem = (item: WorkItem): void => void writeItem({ ...item, deletedAt: undefined });

export function deleteItem(item: WorkItem): void {
  // An unreadable text has no field for the mark, so it becomes the body.
  const body = item.unreadable ?? item.body;
  void writeItem({ ...item, body, unreadable: undefined, deletedAt: Date.now() });
}

/** Asks the browser not to clear this site's storage when the disk runs low. Firefox asks the user. */
let hasAskedToPersist = false;
function askToPersist(): void {
  // A page that is served without HTTPS has no `navigator.storage`.
  if (!hasAskedToPersist) navigator.storage?.persist().catch(() => false);
  hasAskedToPersist = true;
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
    const body = isBody(item.body) ? item.body : undefined;
    const isStoredApart = kind === 'scenario' && item.body === undefined && item.bodyKey !== undefined;
    const isDamaged = body === undefined && !isStoredApart;
    const { title, tag } = body === undefined ? item : rules.summarize(body, item.id);
    const link = isDamaged ? undefined : rules.linkOf(item.id, body);
    return { item, title: item.name || title || 'Untitled', tag, link, isDamaged };
  }

  function save(id: string, body: T): void {
    let earlier = findItem(kind, id);
    if (earlier && (earlier.deletedAt || describe(earlier).isDamaged)) {
      void writeItem({ ...earlier, id: newWorkId() });
      earlier = undefined;
    }
    const { title, tag } = rules.summarize(body, id);
    const revision = (earlier?.revision ?? 0) + 1;
    void writeItem({ ...earlier, kind, id, title, tag, body, revision, updatedAt: Date.now() });
    if (tag !== 'minor') askToPersist();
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

  async function download(item: WorkItem): Promise<void> {
    const body = item.unreadable ?? (await readBody(item));
    const { title } = describe(item);
    if (body === undefined) throw new Error(`This browser no longer has the content of “${title}”.`);
    const { extension, text } = isBody(body)
      ? rules.toFile(body, item.id)
      : { extension: '.damaged.txt', text: typeof body === 'string' ? body : JSON.stringify(body) };
    downloadFile(fileNameOf(title) + extension, 'application/octet-stream', text);
  }

  collections.set(kind, { download });
  return { store, save, remove, describe, download };
}

function downloadUnsaved(): void {
  for (const item of unsavedStore.getState().values())
    collections.get(item.kind)?.download(item).catch(showError);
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

/** Makes the browser ask before a reload, an update or closing the tab, whenever that would discard something. */
export const askBeforeUnload = (wouldDiscard: () => boolean): void =>
  addEventListener('beforeunload', (event) => {
    if (wouldDiscard()) event.preventDefault();
  });

askBeforeUnload(hasUnstoredWork);
