/** How the tasks before the one on stage ended. They show how typical it is. */
import { bisectLeft } from 'd3';
import type { CauseKind } from '../../../../engine/contract/causes.ts';
import type { Recording } from '../../../../engine/contract/recording.ts';
import { findFailure } from '../../../session/failures.ts';

export type Outcome = 'right' | 'wrong' | 'missing';

/** These leave a part missing instead of wrong. */
const OMISSIONS: readonly CauseKind[] = ['overlooked', 'deadline', 'budget', 'crash'];

/** The last `count` tasks up to `serial` that had ended by `until`, oldest first. */
export function listOutcomes(recording: Recording, serial: number, until: number, count: number): Outcome[] {
  const { tasks, submissions } = recording;
  const outcomes: Outcome[] = [];
  for (let task = tasks.serial.lastIndexOf(serial); task >= 0 && outcomes.length < count; task--) {
    const first = tasks.first[task];
    const submission = submissions.piece.indexOf(first, bisectLeft(submissions.at, tasks.at[task]));
    if (submission < 0 || submissions.at[submission] > until) continue;
    const root = findFailure(recording, first, until)?.causes[0];
    outcomes.unshift(root ? (OMISSIONS.includes(root.kind) ? 'missing' : 'wrong') : 'right');
  }
  return outcomes;
}
