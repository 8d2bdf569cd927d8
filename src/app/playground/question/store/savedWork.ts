/** Reads what releases up to 0.6 kept in IndexedDB, because it was too long for a question's link. */
import { get } from 'idb-keyval';
import { splitFragment } from '../../../../document/links/fragment.ts';
import { recentTexts } from '../../../../document/links/longTexts.ts';
import { withTimeout } from '../../../common/delay.ts';

const read = <T>(key: string): Promise<T | undefined> =>
  withTimeout(Promise.resolve().then(() => get<T>(key))).catch(() => undefined);

/** The link at which the reader left a question, of any length. */
export async function loadKeptLink(id: string): Promise<string | undefined> {
  const { places } = (await read<{ places?: readonly ({ address?: unknown } | null)[] }>('work')) ?? {};
  const links = (Array.isArray(places) ? places : []).map((place) => String(place?.address));
  return links.find((link) => splitFragment(link).name === id);
}

/** The graph or data set that a link refers to, if this browser has it. */
export const loadText = async (reference: string): Promise<string | undefined> =>
  recentTexts.get(reference) ?? read<string>(reference);
