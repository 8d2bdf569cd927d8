/** What the trials of a visitor's changes come to: the line under the headline. */
import { named, say, type Wording } from '../../content/examples/finding.ts';
import { dropGlosses } from '../phrases.ts';
import { type Causes } from './causes.ts';
import { hasEffect, type RankedChange } from './ranking.ts';
import { countFinished, type TrialSetup } from './trials.ts';

const MAX_NAMED = 2;
/** A change is named only if its effect reaches this share of the largest. */
const MIN_SHARE_OF_LARGEST = 0.2;

/** Where each of two changes is enough by itself, undoing either does nothing, and their effects alone count. */
function listBiggest({ changes }: Causes): RankedChange[] {
  const undoable = changes.filter(({ added }) => added !== undefined);
  const biggest = (undoable.length > 0 ? undoable : changes.filter(hasEffect)).slice(0, MAX_NAMED);
  const sizeOf = ({ added, effect }: RankedChange): number => Math.abs(added ?? effect);
  return biggest.filter((one) => sizeOf(one) >= MIN_SHARE_OF_LARGEST * sizeOf(biggest[0]));
}

/** "No clear effect" must hold for every design, so a mean that has moved by a doubtful amount rules it out. */
function wordNoEffect({ designs, changes }: Causes, place: string): Wording {
  if (designs.some(({ isGapClear }) => isGapClear))
    return changes.length > 1 ? say`No single change has a clear effect` : [];
  const isHarmless = designs.every((design) =>
    design.changes.every(({ alone, undone, isSlight }) => alone && undone && isSlight),
  );
  return isHarmless
    ? say`${changes.length > 1 ? 'Your changes have' : 'Your change has'} no clear effect at ${place}`
    : [];
}

/**
 * "Biggest effect on Monolith: Memory per machine 32 GB". Empty for a single change that has an effect, since there is
 * nothing to rank, and where missing or noisy trials might hide one.
 */
export function wordCause(causes: Causes, { place }: Pick<TrialSetup, 'place'>): Wording {
  const { designs, leading, changes } = causes;
  const biggest = listBiggest(causes);
  if (biggest.length === 0)
    return changes.every(({ alone, undone }) => alone && undone) ? wordNoEffect(causes, place) : [];
  const names = dropGlosses(designs.map(({ label = '', colourIndex }) => ({ label, colourIndex })));
  const name = names[designs.indexOf(leading)];
  // A design may be named after the change, which would give "on Grid: Grid".
  const design = designs.length > 1 && name.label !== biggest[0].change.label && named(name);
  const list = (some: readonly RankedChange[]): string =>
    some.map(({ change }) => change.label).join(' and ');
  const stopsRuns =
    leading.basis === 'finished' && countFinished(leading.now) < countFinished(leading.before);
  const harmful = biggest.filter(({ effect }) => effect > 0);
  if (stopsRuns && harmful.length > 0)
    return say`Fewer runs${design && say` of ${design}`} have a result with ${list(harmful)}`;
  if (changes.length === 1) return [];
  return say`Biggest effect${biggest.length > 1 && 's'}${design && say` on ${design}`}: ${list(biggest)}`;
}
