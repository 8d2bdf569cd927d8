/**
 * The data from which the page draws a workflow's current run. A node makes one or more calls side by side,
 * which are its copies. The provider is the model service that they all call.
 */
import { formatNumber } from './format.ts';
import type { Meeting } from './workflow.ts';

/** 'rejected' and 'retryWait' are the waits after a 429 and after a failed attempt. */
export type CopyState = 'idle' | 'queued' | 'rejected' | 'running' | 'retryWait' | 'failed' | 'done';

/** Shared by the graph and its Gantt chart. */
export const copyStyles = {
  idle: { label: '', colour: 'grey', pale: true },
  running: { label: 'Running', colour: 'blue', pale: true },
  done: { label: 'Done', colour: 'blue' },
  critical: { label: 'On the critical path', colour: 'ink' },
  early: { label: 'Waiting for the slowest', colour: 'grey', pale: true },
  queued: { label: 'Queued', colour: 'grey' },
  rejected: { label: 'Backing off after a 429', colour: 'wrong', glyph: '↻' },
  right: { label: 'Right', colour: 'blue', glyph: '✓' },
  wrong: { label: 'Wrong', colour: 'wrong', glyph: '!' },
  stillWrong: { label: 'Still wrong', colour: 'wrong', glyph: '≠' },
  checked: { label: 'Checked', colour: 'ink' },
  caught: { label: 'Caught and redone', colour: 'wrong', pale: true, glyph: '↻' },
  doubted: { label: 'Right, but redone', colour: 'grey', pale: true, glyph: '↻' },
  failed: { label: 'Failed', colour: 'wrong', glyph: '×' },
  retryWait: { label: 'Waiting to retry', colour: 'wrong', pale: true },
} as const;

/** Shares are of the time that the whole node takes, so that its copies have one scale. */
export interface PicturedCopy {
  state: CopyState;
  /** The share at which its latest attempt ended, or which it has reached. */
  progress?: number;
  isCritical?: boolean;
  /** Once it is done, if its node has an accuracy. */
  result?: 'right' | 'wrong';
  /** Its earlier results in this run, which a check has sent back. */
  redone?: readonly ('caught' | 'doubted')[];
  /** Once it is done, if its node has a check: how many parts it rejected. */
  rejects?: number;
  /** The share that it waited at the provider's limit. */
  waitShare?: number;
  /** Once it is done: the share that it has since waited for slower copies, and the time that it took. */
  idleShare?: number;
  seconds?: number;
}

export interface PicturedNode {
  name: string;
  /** The name of its model, if the workflow tells two apart. */
  model?: string;
  /** Of its latest visit. */
  copies: readonly PicturedCopy[];
  /** The mean time until its first, second, … copy finishes. If given, `copies` are in finishing order too. */
  meanSeconds?: readonly number[];
  visits: number;
  isCritical: boolean;
  /** It stands for no work. */
  isInstant?: boolean;
  /** What becomes of the results of the paths that meet at it. "open" is still to be asked. */
  meeting?: Meeting | 'open';
  /** Present if its call failed the latest run by needing more tokens than the context window holds. */
  overflow?: { tokens: number; window: number };
  /** Some of its numbers are neither measured nor given by the user. */
  isAssumed: boolean;
}

export interface PicturedEdge {
  /** 0 is the start, `nodes[i]` is i + 1, and the next number is the end. */
  from: number;
  to: number;
  /** The chart's own words on it. */
  label: string;
  /** When it is taken, and how its path ends, with what matters most first. Empty if it is always taken. */
  meaning: string;
  /** No branch stands for it: the run ends here once all branches are used up. */
  isImplied?: boolean;
  /** Since the run last took it. */
  secondsAgo?: number;
  isCritical: boolean;
}

export interface BucketLevel {
  tokens: number;
  size: number;
}

export interface ProviderLoad {
  /** The limit on concurrent calls, or 0. */
  slots: number;
  running: number;
  waiting: number;
  waitsAs: 'queued' | 'rejected';
  bucket?: BucketLevel;
  /** Its tokens are requests. */
  requestBucket?: BucketLevel;
  /** On a shared server: how fast each call now writes, as a share of its speed alone. */
  speed?: number;
}

export interface WorkflowPicture {
  nodes: readonly PicturedNode[];
  edges: readonly PicturedEdge[];
  /** Present if it has a limit, or is a shared server. */
  provider?: ProviderLoad;
  /** The workflow as JSON. The layout is computed again when it changes. */
  source: string;
}

export const describeOverflow = (tokens: number, window: number): string =>
  `needs ${formatNumber(Math.ceil(tokens))} tokens, but the context window holds ${formatNumber(window)}`;

/** A node's name with its number of copies, which takes the place of a closing "×N". */
export const countCopies = (name: string, copies: number): string =>
  `${name.replace(/(?: ?×| x) ?[nk]$| \([×x] ?[nk]\)$/i, '')} ×${copies}`;
