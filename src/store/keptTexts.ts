import { del, get, set, update } from 'idb-keyval';
import { atHand, isName, longTextsIn, nameFor } from './longTexts.ts';
import type { Setting } from '../questions/question.ts';

/** Long texts in the browser's database, each under its name: an address that names one opens again, whatever was done since. */
const KEPT = 20;
/** Browsers that keep nothing may never answer. */
const PATIENCE_MS = 10_000;

/** Writes down those that are not there yet. What has been unused for longest makes room. */
export async function keepTexts({ changes }: Setting): Promise<void> {
  for (const text of longTextsIn(changes)) {
    const name = nameFor(text);
    let names = (await get<string[]>('texts')) ?? [];
    if (!names.includes(name)) await set(name, text);
    await update<string[]>('texts', (before = []) => {
      names = [...new Set([name, ...before])];
      return names.slice(0, KEPT);
    });
    for (const old of names.slice(KEPT)) await del(old);
  }
}

/** A setting with texts in the place of their names; null if one is not in this browser. */
export async function withTexts(setting: Setting): Promise<Setting | null> {
  let whole = setting;
  for (const [path, name] of Object.entries(setting.changes ?? {})) {
    if (!isName(name)) continue;
    const text = atHand.get(name) ?? (await kept<string>(name, PATIENCE_MS));
    if (text === undefined) return null;
    whole = { ...whole, changes: { ...whole.changes, [path]: text } };
  }
  return whole;
}

/** What the database has under a name, if it says so in time. */
export const kept = <T>(name: string, milliseconds: number): Promise<T | undefined> =>
  new Promise<T | undefined>((resolve, reject) => {
    setTimeout(resolve, milliseconds);
    get<T>(name).then(resolve, reject);
  }).catch(() => undefined);
