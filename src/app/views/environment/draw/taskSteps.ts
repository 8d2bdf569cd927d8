/**
 * Reads from a recording the state of each step of recent tasks, for the panel in `steps.ts`. The recording numbers
 * the steps of all tasks in one sequence, and calls such a number a piece.
 */
import { bisectLeft, bisectRight, range } from 'd3';
import { OPEN, WORKING } from '../../../../engine/contract/work.ts';
import { type Failure, findFailure } from '../../../session/failures.ts';
import type { RunData } from '../../../session/runData.ts';
import { resultStyle, type TileStyle, WORKING_STYLE } from '../../timeline/activities.ts';
import type { PanelContext } from './panel.ts';

export interface TaskSteps {
  serial: number;
  startedAt: number;
  /** The piece of the task's first step. */
  first: number;
  steps: TileStyle[];
  /** By step: the agent that has worked on it, or undefined if none or several have. */
  authors: (number | undefined)[];
  /** By step: the attempts that have started. */
  attempts: number[];
  isSubmitted: boolean;
  failure?: Failure;
}

/** The work on one step. */
interface StepWork {
  /** Undefined if several agents have worked on it. */
  author?: number;
  attempts: number;
  /** The look of the latest attempt that is under way or has a result. */
  style?: TileStyle;
}

/** The work between two times, by piece. */
function readWork(data: RunData, since: number, until: number): Map<number, StepWork> {
  const { account, piece, agent, from, to, result } = data.recording.activities;
  const workByPiece = new Map<number, StepWork>();
  data.forEachActivity(since, until, (row) => {
    // An activity's account says what the time was spent on.
    if (account[row] !== WORKING) return;
    const work = workByPiece.get(piece[row]) ?? { author: agent[row], attempts: 0 };
    workByPiece.set(piece[row], work);
    if (work.author !== agent[row]) work.author = undefined;
    if (from[row] <= until) work.attempts++;
    if (to[row] > until) work.style = WORKING_STYLE;
    else if (result[row] !== OPEN) work.style = resultStyle(result[row]);
  });
  return workByPiece;
}

/** The looks of the results that were submitted between two times, by piece. */
function readSubmissions(data: RunData, since: number, until: number): Map<number, TileStyle> {
  const { at, piece, result } = data.recording.submissions;
  const styles = new Map<number, TileStyle>();
  for (let row = bisectLeft(at, since); at[row] <= until; row++)
    styles.set(piece[row], resultStyle(result[row]));
  return styles;
}

/** The latest tasks, newest first. A step shows its submitted result, or else the latest work on it. */
export function recentTasks(
  { data, until }: Pick<PanelContext, 'data' | 'until'>,
  count: number,
): TaskSteps[] {
  const { tasks } = data.recording;
  const end = bisectRight(tasks.at, until);
  const rows = range(Math.max(0, end - count), end);
  const since = tasks.at[rows[0]] ?? until;
  const work = readWork(data, since, until);
  const submitted = readSubmissions(data, since, until);
  return rows.reverse().map((row) => {
    const first = tasks.first[row];
    const pieces = range(first, first + tasks.steps[row]);
    const isSubmitted = submitted.has(first);
    return {
      serial: tasks.serial[row],
      startedAt: tasks.at[row],
      first,
      steps: pieces.map((piece) => submitted.get(piece) ?? work.get(piece)?.style ?? resultStyle(OPEN)),
      authors: pieces.map((piece) => work.get(piece)?.author),
      attempts: pieces.map((piece) => work.get(piece)?.attempts ?? 0),
      isSubmitted,
      failure: isSubmitted ? findFailure(data.recording, first, until) : undefined,
    };
  });
}

/** The steps of the same task that a step depends on. */
export const listInputs = ({ recording }: RunData, { first }: TaskSteps, step: number): number[] =>
  (recording.needs[first + step] ?? []).map((piece) => piece - first);

/** Whether a step continues from the one before it, and another agent did that one. */
export function isHandoff(data: RunData, task: TaskSteps, step: number): boolean {
  const previousAuthor = task.authors[step - 1];
  const author = task.authors[step];
  if (previousAuthor === undefined || author === undefined || previousAuthor === author) return false;
  const inputs = listInputs(data, task, step);
  return inputs.length === 1 && inputs[0] === step - 1;
}
