/**
 * Keeps the reader's work on questions in IndexedDB: the link and playback position of each (a place), and the
 * long texts, such as graphs, that a link only refers to.
 */
import { del, get, set, update } from 'idb-keyval';
import { splitFragment } from '../../../content/documents/fragment.ts';
import { longTextsIn, recentTexts, textReference } from '../../../content/documents/longTexts.ts';
import type { Patch } from '../../../content/questions/question.ts';

const WORK_KEY = 'work';
const TEXT_INDEX_KEY = 'texts';
const MAX_TEXTS = 20;
/** With storage disabled, some browsers never answer. */
const TIMEOUT_MS = 10_000;

/** Where the reader left a question. The field names are those of the stored format. */
export interface SavedPlace {
  /** The question link, of any length. */
  address: string;
  time: number;
  playing: boolean;
}

interface SavedWork {
  /** One per question, most recent first. */
  places?: readonly (SavedPlace | null)[];
}

function withTimeout<T>(request: () => Promise<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    setTimeout(() => reject(new Error('The browser’s storage did not respond.')), TIMEOUT_MS);
    request().then(resolve, reject);
  });
}

const read = <T>(key: string): Promise<T | undefined> =>
  withTimeout(() => get<T>(key)).catch(() => undefined);

function validPlaces(work?: SavedWork): SavedPlace[] {
  const places = Array.isArray(work?.places) ? work.places : [];
  return places.filter((place) => typeof place?.address === 'string' && typeof place.time === 'number');
}

export const questionOfPlace = ({ address }: SavedPlace): string => splitFragment(address).name;

export const loadPlaces = async (): Promise<SavedPlace[]> => validPlaces(await read<SavedWork>(WORK_KEY));

/** The graph or data set that a link refers to, if this browser has it. */
export const loadText = async (reference: string): Promise<string | undefined> =>
  recentTexts.get(reference) ?? read<string>(reference);

/** Stores a text, moves it to the front of the index, and deletes the least recently used ones beyond `MAX_TEXTS`. */
async function saveText(text: string): Promise<void> {
  const reference = textReference(text);
  let references = (await get<string[]>(TEXT_INDEX_KEY)) ?? [];
  if (!references.includes(reference)) await set(reference, text);
  await update<string[]>(TEXT_INDEX_KEY, (stored = []) => {
    references = [...new Set([reference, ...stored])];
    return references.slice(0, MAX_TEXTS);
  });
  for (const unused of references.slice(MAX_TEXTS)) await del(unused);
}

/** Stores a place and the long texts among its changes. Rejects if the browser refuses. */
export function savePlace(place: SavedPlace, changes?: Patch): Promise<void> {
  return withTimeout(async () => {
    for (const text of longTextsIn(changes)) await saveText(text);
    await update<SavedWork>(WORK_KEY, (work) => ({
      ...work,
      places: [
        place,
        ...validPlaces(work).filter((other) => questionOfPlace(other) !== questionOfPlace(place)),
      ],
    }));
  });
}
