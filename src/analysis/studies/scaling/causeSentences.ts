/** Puts into words the cause that `causes.ts` has found. */
import type { Shape } from '../../statistics/scaling/shape.ts';
import { inSentence } from '../sweep/format.ts';
import { findLeadingPart, type MechanismCause, type PartCause, type Parts } from './causes.ts';
import { conjugate, type Subject } from './findings.ts';

type Format = Subject['format'];

const percent: Format = (value) => `${Math.round(value)}%`;
const describeMove = (from: number, to: number, format: Format): string =>
  `from ${format(from)} to ${format(to)}`;

/** "“Queueing” makes up 90% of the rise, going from 0 s to 30 s." */
export function describePart(cause: PartCause, format: Format): string {
  const { breakdown, label, from, to, change, isAfterTurn, largestLoss } = cause;
  const verb = to > from ? 'grows' : 'falls';
  if (breakdown.sum === 'capacity')
    return `“${label}” ${verb} ${describeMove(from, to, percent)} of ${breakdown.total}.`;
  if (breakdown.sum === 'complement') {
    const remainder = largestLoss
      ? `; ${percent(largestLoss.amount)} is still lost to “${largestLoss.label}”`
      : '';
    return `${isAfterTurn ? 'After that, the' : 'The'} loss to “${label}” ${verb} ${describeMove(from, to, percent)}${remainder}.`;
  }
  const share = (100 * (to - from)) / change;
  const after = isAfterTurn ? ' after that' : '';
  return share > 100.5
    ? `The largest change${after} is in “${label}”, ${describeMove(from, to, format)}.`
    : `“${label}” makes up ${percent(share)} of the ${change > 0 ? 'rise' : 'fall'}${after}, going ${describeMove(from, to, format)}.`;
}

/** The part that leads a curve's change, or an empty string if none does. */
export function describeParts(breakdown: Parts, shape: Shape, { format, better }: Subject): string {
  const cause = findLeadingPart(breakdown, shape, better);
  return cause ? describePart(cause, format) : '';
}

/** "A round lasts as long as its slowest worker: waiting grows from 10% to 70%." */
export function describeMechanism({ mechanism, values, course }: MechanismCause, format: Format): string {
  const { text, label, shows } = mechanism;
  const says = (verb: string, rest: string): string =>
    `${text}: ${inSentence(label)} ${conjugate(label, verb)} ${rest}.`;
  const [first, last] = [values[0], values[values.length - 1]];
  const [low, high] = [Math.min(...values), Math.max(...values)];
  const [verb, furthest] = shows === 'rises' ? (['grow', high] as const) : (['fall', low] as const);
  switch (course) {
    case 'moves':
      return says(verb, describeMove(first, last, format));
    case 'turnsBack':
      return says(
        verb,
        `${describeMove(first, furthest, format)}, and ${conjugate(label, 'end')} at ${format(last)}`,
      );
    case 'fallsToFloor':
      return says('fall', `from ${format(high)}, but only to ${format(low)}`);
    case 'ranges':
      return says('range', describeMove(low, high, format));
    case 'stays':
      return says(
        'stay',
        format(low) === format(high) ? `at ${format(low)}` : `between ${format(low)} and ${format(high)}`,
      );
  }
}
