/** Gives the runs that an author puts side by side their ids and colours. */
import type { PinnedRun, PlaygroundDocument } from './document.ts';

/** The id of a run that is none of an author's designs. */
export const numberRun = (number: number): string => `run ${number}`;

export const isRunNumber = (id: string): boolean => /^run \d+$/.test(id);

type Rival = PinnedRun & Required<Pick<PinnedRun, 'own'>>;

/**
 * A document's runs. Those without a `design` are numbered. `winner` is the position of the run that takes the first
 * colour, where 0 is `first`.
 */
export function compareRuns(
  first: PinnedRun,
  rivals: readonly Rival[],
  winner = 0,
): PinnedRun & Pick<PlaygroundDocument, 'pinned'> {
  if (rivals.length === 0) return { ...first, pinned: [] };
  const [current, ...pinned] = [first, ...rivals].map((run, position) => ({
    ...run,
    design: run.design ?? numberRun(position + 1),
    colour: position === winner ? 0 : position < winner ? position + 1 : position,
    own: run.own ?? [],
  }));
  return { ...current, pinned };
}
