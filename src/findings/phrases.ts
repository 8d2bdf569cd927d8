/** How the general headline refers to runs and measures. */
import { conjugate, type Subject } from '../analysis/studies/scaling/findings.ts';
import { inSentence } from '../analysis/studies/sweep/format.ts';
import { type DesignResult, named, say, type Wording } from '../content/examples/finding.ts';
import { KEPT, NOW } from './document/shortNames.ts';
import { capitalize } from './format.ts';

/** Two values look far apart if they differ by more than this share of the larger. */
const WIDE_GAP = 0.15;
/** Up to this share, their difference may be called little. */
const SLIGHT_GAP = 0.05;

export type NamedRun = Pick<DesignResult, 'label' | 'colourIndex'>;

type Measured = Pick<Subject, 'label' | 'format'>;

export const lookAlike = (a: number, b: number): boolean =>
  Math.abs(a - b) <= WIDE_GAP * Math.max(Math.abs(a), Math.abs(b));

export const differSlightly = (a: number, b: number): boolean =>
  Math.abs(a - b) <= SLIGHT_GAP * Math.max(Math.abs(a), Math.abs(b));

/** Ends a comparison of two means whose difference may be chance. */
export const wordDoubt = (a: number, b: number): string =>
  differSlightly(a, b) ? ': too close to call' : ', but the gap may be chance';

export const isPlural = (noun: string): boolean => conjugate(noun, 'grow') === 'grow';

/** It speaks of the quoted measure only, since liars can ruin a model and leave its pace alone. */
export const wordLittleEffect = (
  cause: string,
  {
    areSeveral = isPlural(cause),
    scope,
    object = 'this figure',
  }: { areSeveral?: boolean; scope?: string; object?: string } = {},
): Wording =>
  say`${capitalize(cause)} hardly ${areSeveral ? 'affect' : 'affects'} ${scope ? `this for ${scope}` : object}.`;

/** Goes from one figure to another, which "in the kept run" follows. */
export const wordAgainst = (figure: string, other: string): string =>
  figure === other ? 'as' : `against ${other}`;

export const wordWithout = (noun: string): string => `without ${isPlural(noun) ? 'them' : 'it'}`;

/** As "Crashes" and "No crashes" are after crashes. */
export const isNamedAfter = (label: string, fault: string): boolean =>
  label.toLowerCase().endsWith(fault.toLowerCase());

/** Whether a run's name says only that it was kept, and not how it differs. */
export const isNamedAsKept = (label: string): boolean => label.split(/[: ]/)[0] === KEPT;

/** "now", "in the kept run" or "with Gossip". */
export function wordRun(run: NamedRun, preposition = 'with'): Wording {
  if (run.label === NOW) return named(run, 'now');
  if (isNamedAsKept(run.label)) return say`in the ${named(run, 'kept')} run`;
  if (/^(With |Without |Alone$)/.test(run.label)) return named(run, inSentence(run.label));
  // Such a name may be a whole clause, as "The coordinator crashes" is.
  if (/^(The|An?) /.test(run.label)) return say`for “${named(run)}”`;
  // "For 9 liars" would read as if the result were theirs.
  if (/^[\d,]+ /.test(run.label)) return say`with ${named(run)}`;
  return say`${preposition} ${named(run, preposition === 'with' ? run.label.replace(/^No /, 'no ') : run.label)}`;
}

/** "SARSA" for "SARSA: allows for exploring", if such beginnings tell the runs apart. */
export function dropGlosses(runs: readonly NamedRun[]): readonly NamedRun[] {
  const short = runs.map((run) => ({ ...run, label: run.label.split(/: (?=[a-z])/)[0] }));
  const areDistinct = new Set(short.map(({ label }) => label)).size === runs.length;
  return areDistinct ? short : runs;
}

/** "the throughput", "the share of tasks solved" or "the share failed or late". */
export function nameMeasure({ label, format }: Measured): string {
  const name = inSentence(label);
  const isShare = format(1).endsWith('%');
  if (isShare && isPlural(name)) return `the share of ${name}`;
  if (isShare && name.endsWith(' picked')) return `the share with the ${name}`;
  const counted = /^(mean )?((?:messages|steps|rounds|updates|tasks|requests|agents|jobs|patients) .*)/.exec(
    name,
  );
  if (counted) return `the ${counted[1] ?? ''}${isShare ? 'share' : 'number'} of ${counted[2]}`;
  const isParticiple = /^(\w+ly )?(\w+ed|seen|timely)($| (and|or|in|within) )/.test(name);
  return `the ${isShare && isParticiple ? 'share ' : ''}${name}`;
}

/** Whether that name takes a plural verb, as "the tonnes caught" does. */
export const isMeasurePlural = (subject: Measured): boolean =>
  isPlural(nameMeasure(subject).replace('the ', ''));

/** "the throughput is" or "the tonnes caught average". */
export const wordMeasure = (subject: Subject): string =>
  `${nameMeasure(subject)} ${isMeasurePlural(subject) ? 'average' : 'is'}`;
