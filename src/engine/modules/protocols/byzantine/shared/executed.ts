// Look-ups in the record of what PBFT and HotStuff have executed. The record has one entry per batch of requests.
// Its `number` counts from 1, and is the sequence number in PBFT and the block's height in HotStuff.

import { type History, historyAt } from '../../shared/replicatedLog/history.ts';
import type { Request } from './requests.ts';

/** What both protocols record when the first honest replica executes a batch. */
export interface Executed {
  /** The batch's requests without duplicates of earlier ones. */
  readonly newRequests: readonly Request[];
  /** The number of commands executed up to and including this batch. */
  readonly commandCount: number;
}

export const executedAt = <Entry>(history: History<Entry>, number: number): Entry | undefined =>
  historyAt(history, number - 1);

/** The number of commands in batches 1 to `number`. */
export const countCommandsUpTo = (history: History<Executed>, number: number): number =>
  executedAt(history, number)?.commandCount ?? 0;

export const countCommands = (history: History<Executed>): number =>
  countCommandsUpTo(history, history.length);

/** A request's position in the total order of commands, if it is in one of the batches `oldest` to `newest`. */
export function findPosition(
  history: History<Executed>,
  { client, sequence }: Request,
  oldest: number,
  newest: number,
): number | undefined {
  for (let number = newest; number >= Math.max(1, oldest); number--) {
    const requests = executedAt(history, number)?.newRequests ?? [];
    const offset = requests.findIndex((other) => other.client === client && other.sequence === sequence);
    if (offset >= 0) return countCommandsUpTo(history, number - 1) + offset;
  }
  return undefined;
}
