import { longTextsIn, nameFor } from './longTexts.ts';
import { show } from '../engine/contract/values.ts';

/** Enough for the longest table and graph together; whoever has a larger file has taken another. */
const BYTES_AT_MOST = 100e6;

type Saved = Partial<Record<'scenario' | 'texts', unknown>>;

/** The address in a file that `fileOf` has written; the texts that it names are then at hand. Throws a RangeError in words if it is none. */
export async function addressIn(file: File): Promise<string> {
  const expected = 'expected a file that this page has saved.';
  const fail = (text: string): never => {
    throw new RangeError(`“${file.name.slice(0, 60)}”: ${text}; ${expected}`);
  };
  if (file.size > BYTES_AT_MOST) fail(`${Math.round(file.size / 1e6)} MB`);
  let json: unknown;
  try {
    json = JSON.parse(await file.text());
    for (const text of longTextsIn([(json as Saved | null)?.scenario, (json as Saved | null)?.texts]))
      nameFor(text);
  } catch {
    fail('no JSON');
  }
  const address: unknown =
    typeof json === 'object' && json !== null && 'address' in json ? json.address : undefined;
  if (typeof address === 'string') return address;
  return fail(json === undefined || typeof json !== 'object' ? show(json) : 'it names no world of this page');
}
