/**
 * Finds out why a team's task failed, from the recording's tables of tasks, results (`submissions`) and causes. Also
 * holds the failure that the views are explaining. A piece is a step of a task, numbered across the whole recording.
 */
import { bisectLeft, bisectRight, range } from 'd3';
import { createStore, type StoreApi } from 'zustand/vanilla';
import { type Cause, causeKinds } from '../../engine/contract/causes.ts';
import type { Recording } from '../../engine/contract/recording.ts';
import { isWrong, OVERLOOKED, PROPAGATED } from '../../engine/contract/results.ts';
import type { PlaybackClock } from './clock.ts';
import type { RunData } from './runData.ts';

export interface Failure {
  /** The task's serial number, and the recording's number for its first step. */
  serial: number;
  first: number;
  startedAt: number;
  endedAt: number;
  /** The root cause comes first. */
  causes: Cause[];
  /** Steps outside that chain that failed for reasons of their own. */
  otherSteps: number[];
}

/** The row of `recording.tasks` that contains a step, or -1. `piece` is the step's number in the whole recording. */
export const findTaskRow = ({ tasks }: Recording, piece: number): number =>
  piece < 0 ? -1 : bisectRight(tasks.first, piece) - 1;

/** The causes of one failure, which are consecutive rows from `start`. */
function readCauses({ causes: table }: Recording, start: number): Cause[] {
  const causes: Cause[] = [];
  for (let row = start; table.first[row] === table.first[start]; row++)
    causes.push({
      kind: causeKinds[table.kind[row]],
      agent: table.agent[row],
      source: table.source[row],
      step: table.step[row],
      from: table.from[row],
      to: table.to[row],
    });
  return causes;
}

/** The steps of a task that were overlooked, or were wrong although their inputs were not to blame. */
function listFailedSteps({ tasks, submissions }: Recording, task: number, endedAt: number): number[] {
  // A task's results are consecutive rows of `submissions`, one per step.
  const firstRow = submissions.piece.indexOf(tasks.first[task], bisectLeft(submissions.at, endedAt));
  if (firstRow < 0) return [];
  return range(tasks.steps[task]).filter((step) => {
    const result = submissions.result[firstRow + step];
    return result === OVERLOOKED || (isWrong(result) && result !== PROPAGATED);
  });
}

/** Why the task that contains a step failed, if it has failed by `until`. */
export function findFailure(recording: Recording, piece: number, until: number): Failure | undefined {
  const task = findTaskRow(recording, piece);
  if (task < 0) return undefined;
  const { tasks, causes: table } = recording;
  const first = tasks.first[task];
  const startedAt = tasks.at[task];
  // Causes name their task by its first piece, and are recorded when it ends.
  const causeRow = table.first.indexOf(first, bisectLeft(table.at, startedAt));
  if (causeRow < 0 || table.at[causeRow] > until) return undefined;
  const endedAt = table.at[causeRow];
  const causes = readCauses(recording, causeRow);
  const otherSteps = listFailedSteps(recording, task, endedAt).filter(
    (step) => !causes.some((cause) => cause.step === step),
  );
  return { serial: tasks.serial[task], first, startedAt, endedAt, causes, otherSteps };
}

/** Why the task with a serial number failed, if it has failed by `until`. */
export function findFailureOfTask(recording: Recording, serial: number, until: number): Failure | undefined {
  const { tasks } = recording;
  return findFailure(recording, tasks.first[tasks.serial.lastIndexOf(serial)] ?? -1, until);
}

/** The latest failure up to `until`, or the one before `later`. */
export function findPreviousFailure(
  recording: Recording,
  until: number,
  later?: Failure | null,
): Failure | undefined {
  const { at, first } = recording.causes;
  const nextRow = later ? first.indexOf(later.first) : bisectRight(at, until);
  const row = nextRow - 1;
  return row < 0 ? undefined : findFailure(recording, first[row], until);
}

const stores = new WeakMap<RunData, StoreApi<Failure | null>>();

/** The failure that all views of a run highlight. */
export function explainedFailure(data: RunData): StoreApi<Failure | null> {
  const store = stores.get(data) ?? createStore<Failure | null>(() => null);
  stores.set(data, store);
  return store;
}

/** Pauses and explains a failure, until playback resumes or goes back before it. Null ends the explanation. */
export function explainFailure(data: RunData, clock: PlaybackClock, failure: Failure | null): void {
  const store = explainedFailure(data);
  if (failure) clock.pause();
  store.setState(failure, true);
  if (!failure) return;
  const unsubscribe = clock.status.subscribe(({ playing, time }) => {
    const isExplained = store.getState() === failure;
    if (isExplained && !playing && time >= failure.endedAt) return;
    unsubscribe();
    if (isExplained) store.setState(null, true);
  });
}
