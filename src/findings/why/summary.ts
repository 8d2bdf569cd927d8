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

/** "Biggest effect on Monolith: Memory per machine 32 GB". Empty if trials are missing that might show an effect. */
export function wordCause(causes: Causes, { place }: Pick<TrialSetup, 'place'>): Wording {
  const { designs, leading, changes } = causes;
  const biggest = listBiggest(causes);
  if (biggest.length === 0) {
    if (changes.some(({ alone, undone }) => !alone || !undone)) return [];
    if (leading.isGapClear) return say`No single change has a clear effect`;
    return say`${changes.length > 1 ? 'Your changes have' : 'Your change has'} no clear effect at ${place}`;
  }
  const names = dropGlosses(designs.map(({ label = '', colourIndex }) => ({ label, colourIndex })));
  const name = names[designs.indexOf(leading)];
  // A design may be named after the change, which would give "on Grid: Grid".
  const design = designs.length > 1 && name.label !== biggest[0].change.label && named(name);
  const list = (some: readonly RankedChange[]): string =>
    some.map(({ change }) => change.label).join(' and ');
  const stopsRuns =
    leading.basis === 'finished' && countFinished(leading.now) < countFinished(leading.before);
  const harmful = biggest.filter(({ effect }) => effect > 0);
  return stopsRuns && harmful.length > 0
    ? say`Fewer runs${design && say` of ${design}`} have a result with ${list(harmful)}`
    : say`Biggest effect${biggest.length > 1 && 's'}${design && say` on ${design}`}: ${list(biggest)}`;
}
