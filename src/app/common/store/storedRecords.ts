import { createStore, type StoreApi } from 'zustand/vanilla';
import { isObject, type JsonObject } from '../../../engine/contract/values.ts';

export interface StoredRecords<T> {
  store: StoreApi<ReadonlyMap<string, T>>;
  /** Null deletes the record. Returns false if the browser refused, in which case the change lasts until the page closes. */
  write(id: string, record: T | null): boolean;
}

/**
 * Records in localStorage, one key each, kept in step across tabs.
 * Unlike IndexedDB it writes synchronously, so the last keystroke before a reload is kept.
 */
export function storedRecords<T>(prefix: string, isValid: (json: JsonObject) => boolean): StoredRecords<T> {
  const store = createStore<ReadonlyMap<string, T>>(() => new Map());

  function update(id: string, record: T | null): void {
    const records = new Map(store.getState());
    if (record === null) records.delete(id);
    else records.set(id, record);
    store.setState(records, true);
  }

  function read(key: string | null): void {
    if (!key?.startsWith(prefix)) return;
    try {
      const json: unknown = JSON.parse(localStorage.getItem(key) ?? 'null');
      update(key.slice(prefix.length), isObject(json) && isValid(json) ? (json as T) : null);
    } catch {
      // A damaged record stays in storage and does not affect the others.
    }
  }

  function write(id: string, record: T | null): boolean {
    update(id, record);
    try {
      if (record === null) localStorage.removeItem(prefix + id);
      else localStorage.setItem(prefix + id, JSON.stringify(record));
      return true;
    } catch {
      return false;
    }
  }

  try {
    for (const key of Object.keys(localStorage).toSorted()) read(key);
  } catch {
    // Storage is blocked, as it often is in a third-party frame. `write` reports that.
  }
  window.addEventListener('storage', ({ key }) => read(key));
  return { store, write };
}
