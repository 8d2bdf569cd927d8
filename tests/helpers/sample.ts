import { createHash } from 'node:crypto';

export type Subject = 'module' | 'example' | 'lesson';

/** What differs from the last full run among the subjects of one kind, by id. */
export interface Changes {
  /** Those with another stored result. */
  results: readonly string[];
  /** Those with an edited file, and how many imports lie between it and the file that declares them. */
  edits: Readonly<Record<string, number>>;
}

/** Slow suites run a fixed sample. `MURMURATION_SAMPLE=all` runs every case; any other value selects another sample. */
const seed = process.env.MURMURATION_SAMPLE ?? 'default';
/** `npm test -- --merge` sets this. */
const changes: Partial<Record<Subject, Changes>> = JSON.parse(process.env.MURMURATION_CHANGES ?? '{}');

/** Without a limit, rewording every example would make the merge check a full run. */
export const MAX_EDITED_CASES = 4;

export const isFullRun = seed === 'all';

let hasLoggedSample = false;

/** Of the cases' names, those that hold the id of a changed result, and the nearest that hold that of an edit. */
export function pickChanged(names: readonly string[], { results, edits }: Changes): string[] {
  const distances = new Map(Object.entries(edits));
  const cases = names.map((name) => {
    const words = name.split(/[^\w-]+/);
    return {
      name,
      hasNewResult: words.some((word) => results.includes(word)),
      distance: Math.min(...words.map((word) => distances.get(word) ?? Infinity)),
    };
  });
  const edited = cases
    .filter(({ hasNewResult, distance }) => !hasNewResult && distance < Infinity)
    .toSorted((a, b) => a.distance - b.distance)
    .slice(0, MAX_EDITED_CASES);
  return [...cases.filter(({ hasNewResult }) => hasNewResult), ...edited].map(({ name }) => name);
}

/**
 * Selects one item in `oneIn`, by a hash of its name, and keeps their order. If the names hold the ids of a `subject`,
 * the merge check adds the items of those that have changed.
 */
export function sampled<T>(
  list: readonly T[],
  nameOf: (item: T) => string,
  oneIn: number,
  subject?: Subject,
): readonly T[] {
  if (isFullRun) return list;
  if (!hasLoggedSample) console.log(`Running sample "${seed}". Use npm test -- --all to run every case.`);
  hasLoggedSample = true;
  // Sweeps of one list at different rates get different items.
  const hash = (name: string): string =>
    createHash('sha256').update(`${seed} ${oneIn} ${name}`).digest('hex');
  const ranked = list
    .map((item) => ({ item, name: nameOf(item), rank: hash(nameOf(item)) }))
    .toSorted((a, b) => (a.rank < b.rank ? -1 : 1));
  const sample = ranked.slice(0, Math.ceil(list.length / oneIn));
  const changed = subject && changes[subject];
  const added = changed
    ? pickChanged(
        ranked.map(({ name }) => name),
        changed,
      )
    : [];
  const chosen = new Set(
    [...sample, ...ranked.filter(({ name }) => added.includes(name))].map(({ item }) => item),
  );
  return list.filter((item) => chosen.has(item));
}

/** `sampled` for a list of modules, examples or lessons themselves. */
export const sampledById = <T extends { id: string }>(
  list: readonly T[],
  oneIn: number,
  subject?: Subject,
): readonly T[] => sampled(list, ({ id }) => id, oneIn, subject);

/** The number of trials to run: `inFullRun` with `MURMURATION_SAMPLE=all`, otherwise `byDefault`. */
export const trialCount = (byDefault: number, inFullRun: number): number =>
  isFullRun ? inFullRun : byDefault;
