/**
 * The part of Your work that is in IndexedDB: large bodies, and a backup of each item's text in localStorage. Chromium
 * writes localStorage to disk up to a minute late, so after a crash the backup can be the newer of the two.
 */
import { delMany, getMany, keys, setMany } from 'idb-keyval';
import { delay, withTimeout } from '../../delay.ts';

const BACKUP_PREFIX = 'backup ';
const STORAGE_ID_KEY = 'murmuration.storage-id';
/** Safari loses its connection now and then, and the next request opens a new one. */
const RETRY_DELAYS_MS = [0, 150];

/**
 * Backups are filed under an id that localStorage holds. A crash leaves the id, and clearing localStorage takes it, so
 * cleared answers do not return in a lesson. It is written at the start, which Chromium saves within seconds.
 */
function readStorageId(): { id: string; isNew: boolean } {
  const id = crypto.getRandomValues(new Uint32Array(1)).join();
  try {
    const stored = localStorage.getItem(STORAGE_ID_KEY);
    if (stored !== null) return { id: stored, isNew: false };
    localStorage.setItem(STORAGE_ID_KEY, id);
  } catch {
    // Storage is blocked or full, which saving an item reports.
  }
  return { id, isNew: true };
}

const storage = readStorageId();
const ownPrefix = `${BACKUP_PREFIX}${storage.id} `;

async function retry<T>(read: () => Promise<T>): Promise<T> {
  for (let attempt = 0; ; attempt++)
    try {
      return await withTimeout(read());
    } catch (cause) {
      if (attempt === RETRY_DELAYS_MS.length)
        throw new Error(
          'This browser’s storage cannot be read, so some of your work is out of reach for now.',
          { cause },
        );
      await delay(RETRY_DELAYS_MS[attempt]);
    }
}

export const listKeys = async (prefix: string): Promise<string[]> =>
  (await retry(keys)).map(String).filter((key) => key.startsWith(prefix));

/** A missing value is undefined. Rejects only if the database cannot be read. */
export const readValues = async <T>(wanted: string[]): Promise<(T | undefined)[]> =>
  wanted.length === 0 ? [] : retry(() => getMany<T>(wanted));

/** The text of an item, with its key in localStorage. */
export type Backup = [key: string, text: string];

async function readBackups(backupKeys: string[]): Promise<Backup[]> {
  const texts = await readValues<string>(backupKeys);
  return backupKeys.map((key, index) => [key.replace(/^\S+ \S+ /, ''), texts[index] ?? '']);
}

export const readOwnBackups = async (): Promise<Backup[]> =>
  storage.isNew ? [] : readBackups(await listKeys(ownPrefix));

/** Hands over the backups of each id that localStorage has lost, and deletes them if `adopt` has stored them. */
export async function takeStrayBackups(adopt: (backups: Backup[]) => Promise<boolean>): Promise<void> {
  const strayKeys = (await listKeys(BACKUP_PREFIX)).filter((key) => !key.startsWith(ownPrefix));
  const idOf = (key: string): string => key.split(' ')[1];
  for (const id of new Set(strayKeys.map(idOf))) {
    const backupKeys = strayKeys.filter((key) => idOf(key) === id);
    if (await adopt(await readBackups(backupKeys))) await delMany(backupKeys);
  }
}

/** Stores an item's text, and in the same transaction a body that the text refers to. Resolves to whether it did. */
export async function writeBackup(key: string, text: string, body?: [string, unknown]): Promise<boolean> {
  const backup: [string, unknown] = [ownPrefix + key, text];
  try {
    await setMany(body ? [backup, body] : [backup]);
    return true;
  } catch {
    return false;
  }
}

export const eraseBackup = async (key: string, bodyKey?: string): Promise<void> =>
  delMany([ownPrefix + key, ...(bodyKey === undefined ? [] : [bodyKey])]);
