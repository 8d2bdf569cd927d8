/** How sentences refer to runs and measures. */
import type { Subject } from '../analysis/studies/scaling/findings.ts';
import { inSentence } from '../analysis/studies/sweep/format.ts';
import { formatCount, isPlural } from '../document/format.ts';

/** Two values look far apart if they differ by more than this share of the larger. */
const WIDE_GAP = 0.15;

type Measured = Pick<Subject, 'label' | 'format'>;

export const lookAlike = (a: number, b: number): boolean =>
  Math.abs(a - b) <= WIDE_GAP * Math.max(Math.abs(a), Math.abs(b));

/** "SARSA" for "SARSA: allows for exploring", if such beginnings tell the runs apart. */
export function dropGlosses<Run extends { label: string }>(runs: readonly Run[]): readonly Run[] {
  const short = runs.map((run) => ({ ...run, label: run.label.split(/: (?=[a-z])/)[0] }));
  const areDistinct = new Set(short.map(({ label }) => label)).size === runs.length;
  return areDistinct ? short : runs;
}

/** The words that make a label a phrase, which cannot stand before or after a number as a noun can. */
const LINKING_WORD =
  /[,:(]| (a|after|an|at|below|between|every|for|from|in|of|on|per|that|to|when|with)( |$)/;
/** The marks of a label that is a clause, and so takes no article: "Failed: crash" or "Found but not chosen". */
const CLAUSE = /[,:]| (after|at|every|it|picked|to)$| not |^Some /;

export const quote = (label: string): string => `“${label}”`;

/** Whether a name is a label in quotes, which takes no article and counts as a singular. */
export const isQuoted = (name: string): boolean => name.startsWith('“');

/** A parameter's label for use beside its value: "packet loss", "steps per task" or “Each agent crashes every”. */
export function nameSettingLabel(label: string): string {
  const noun = label.replace(/s per \w+$/, 's');
  return LINKING_WORD.test(noun) || CLAUSE.test(noun) ? quote(label) : inSentence(label);
}

/** "the throughput", "the share of tasks solved" or "the share failed or late". */
export function nameMeasure({ label, format }: Measured): string {
  if (isQuoted(label)) return label;
  if (CLAUSE.test(label)) return quote(label);
  const name = inSentence(label);
  const isShare = format(1).endsWith('%');
  if (isShare && isPlural(name)) return `the share of ${name}`;
  const counted = /^(mean )?((?:messages|steps|rounds|updates|tasks|requests|agents|jobs|patients) .*)/.exec(
    name,
  );
  if (counted) return `the ${counted[1] ?? ''}${isShare ? 'share' : 'number'} of ${counted[2]}`;
  const isParticiple = /^(\w+ly )?(\w+ed|seen|timely)($| (and|or|in|within) )/.test(name);
  return `the ${isShare && isParticiple ? 'share ' : ''}${name}`;
}

/** Whether that name takes a plural verb, as "the tonnes caught" does. */
export function isMeasurePlural(subject: Measured): boolean {
  const name = nameMeasure(subject);
  return !isQuoted(name) && isPlural(name.replace('the ', ''));
}

/** "the throughput is" or "the tonnes caught average". */
export const wordMeasure = (subject: Subject): string =>
  `${nameMeasure(subject)} ${isMeasurePlural(subject) ? 'average' : 'is'}`;

/** Follows the name of a design whose topology has rounded its size: " with 128 agents". Otherwise it is empty. */
export const wordRanWith = ({ ranWith }: { ranWith?: number } = {}): string =>
  ranWith === undefined ? '' : ` with ${formatCount(ranWith, 'agent')}`;
