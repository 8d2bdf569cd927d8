/** How far a reader has got in a lesson, as it is stored in the browser. */
import type { RunSpec } from '../../../content/schema/document.ts';
import { packJson, unpackJson } from '../../../document/links/packedJson.ts';
import { originalId, PACKED_PREFIX } from '../../../teaching/lessons/links.ts';
import { isObject } from '../../../engine/contract/values.ts';
import type { CheckedAttempt } from './attempts.ts';

/** The answer of a reader who revealed the result without choosing. */
export const SKIPPED = -1;

/** A run that embeds a large graph or data set would crowd drafts out of browser storage. */
export const MAX_SOLUTION_LENGTH = 50_000;

export interface Progress {
  /** Index of the latest step. The number of steps stands for the summary. */
  step: number;
  /** The chosen option, by step index. */
  answers: Readonly<Record<number, number | undefined>>;
  solved: Readonly<Record<number, boolean | undefined>>;
  /** The reader's latest successful run, by step index. */
  solutions?: Readonly<Record<number, RunSpec | undefined>>;
  /** The results of Check, by step index. */
  attempts?: Readonly<Record<number, readonly CheckedAttempt[] | undefined>>;
  /** What is handed in. Read it with `workOf`. */
  work?: unknown;
}

export const noProgress: Progress = { step: 0, answers: {}, solved: {}, solutions: {}, attempts: {} };

export function hashText(text: string): string {
  let hash = 0;
  for (let index = 0; index < text.length; index++)
    hash = (Math.imul(hash, 31) + text.charCodeAt(index)) >>> 0;
  return `${text.length}-${hash}`;
}

/** The revision of the models that stored keys were hashed with, whatever the present one. */
const KEY_REVISION = 2;

/** Steps gain their example's display settings when an older lesson is opened, which must not change its key. */
const withoutDisplay = (lesson: object): object =>
  JSON.parse(
    JSON.stringify(lesson, (key, value) => (key === 'display' && isObject(value) ? undefined : value)),
  );

/** A shared lesson is known by a hash of its content, so an edited one starts afresh. `id` must be valid. */
export function progressKey(id: string): string {
  if (!id.startsWith(PACKED_PREFIX)) return originalId(id);
  const json = unpackJson(id.slice(PACKED_PREFIX.length));
  const isLater = isObject(json) && Number(json.models) > KEY_REVISION;
  return hashText(isLater ? PACKED_PREFIX + packJson({ ...withoutDisplay(json), models: KEY_REVISION }) : id);
}

export function withSolution({ solved, solutions }: Progress, step: number, run: RunSpec): Partial<Progress> {
  const fits = JSON.stringify(run).length <= MAX_SOLUTION_LENGTH;
  return { solved: { ...solved, [step]: true }, solutions: { ...solutions, [step]: fits ? run : undefined } };
}
