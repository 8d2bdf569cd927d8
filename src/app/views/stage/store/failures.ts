/** Chooses the failed task that the stage replays. */
import { bisectRight, min } from 'd3';
import type { PlaybackClock } from '../../../session/clock.ts';
import {
  explainedFailure,
  explainFailure,
  type Failure,
  findPreviousFailure,
  findTaskRow,
} from '../../../session/failures.ts';
import type { RunData } from '../../../session/runData.ts';

/** By row of the stage. Undefined while a run starts. */
type Runs = readonly (RunData | undefined)[];

/** The serial number of the last task that a run had submitted by `time`. */
function latestFinished({ recording }: RunData, time: number): number | undefined {
  const { submissions, tasks } = recording;
  const lastSubmission = bisectRight(submissions.at, time) - 1;
  const submittedStep = submissions.piece[lastSubmission] ?? -1;
  return tasks.serial[findTaskRow(recording, submittedStep)];
}

/** Explains a failure of one run and none of the others. Without a failure, it ends the explanation. */
export function explainInRow(runs: Runs, clock: PlaybackClock, row: number, failure?: Failure): void {
  for (const [i, data] of runs.entries())
    if (data) explainFailure(data, clock, i === row && failure ? failure : null);
}

/**
 * Explains a run's latest failure, or the one before that on stage. A task that all runs have finished comes first,
 * so that they can be compared on it. Returns whether there was one.
 */
export function explainEarlierFailure(runs: Runs, clock: PlaybackClock, row: number): boolean {
  const data = runs[row];
  if (!data) return false;
  const lastFinishedByAll = min(runs, (run) => run && latestFinished(run, clock.time)) ?? Infinity;
  const latest = findPreviousFailure(data.recording, clock.time, explainedFailure(data).getState());
  let failure = latest;
  while (failure && failure.serial > lastFinishedByAll)
    failure = findPreviousFailure(data.recording, clock.time, failure);
  if (latest) explainInRow(runs, clock, row, failure ?? latest);
  return latest !== undefined;
}
