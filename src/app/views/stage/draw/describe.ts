/**
 * The stage in words: for its heading, tooltips, screen readers and tables. A `Script` is the list of the timed
 * marks of one task's animation (see script.ts).
 */
import type { TaskReplay } from '../../../../engine/contract/replay.ts';
import { RIGHT } from '../../../../engine/contract/work.ts';
import { formatCount, formatNumber } from '../../../common/format.ts';
import type { RunData } from '../../../session/runData.ts';
import type { Point } from '../../drawing/draw/surface.ts';
import type { DataTable } from '../../export/draw/figure.ts';
import { describeFailure } from '../../failure/sentences.ts';
import { type Branch, describeBranch } from './figures.ts';
import { isShown, stateOf } from './paint.ts';
import { type DiscState, isAnswer, type Script, showsOneItem, type TileLook } from './script.ts';

type Names = Pick<RunData, 'agentName'>;

const DISC_STATES: Record<DiscState, string> = {
  waiting: 'Waiting',
  working: 'At work',
  right: 'Its latest result is right',
  wrong: 'Its latest result is wrong',
  crashed: 'Crashed',
};

const TILE_STATES: Record<TileLook['state'], string> = {
  waiting: 'Waiting',
  working: 'In progress',
  right: 'Right',
  wrong: 'Wrong',
  missing: 'Missing',
};

/** "Task 31, the same in both rows", or "Tasks 31 and 18". */
export function nameTasks(replays: readonly (TaskReplay | null)[], isBrief = false): string {
  const serials = replays.flatMap((replay) => (replay ? formatNumber(replay.serial + 1) : []));
  if (new Set(serials).size > 1) return `Tasks ${serials.slice(0, -1).join(', ')} and ${serials.at(-1)}`;
  if (serials.length < 2 || isBrief) return `Task ${serials[0]}`;
  return `Task ${serials[0]}, the same in ${serials.length === 2 ? 'both' : 'all'} rows`;
}

export function describeReplay(names: Names, replay: TaskReplay): string {
  const { serial, agents, attempts, reviews, causes, startedAt, endedAt } = replay;
  const made = attempts.filter(({ cause }) => cause !== 'copied');
  const wrong = made.filter(({ result }) => result !== RIGHT).length;
  const rejected =
    reviews.filter(({ isRejected }) => isRejected).length +
    made.filter((one) => one.hasPassedTests === false).length;
  const work = `${formatCount(agents, 'agent')} made ${formatCount(made.length, 'attempt')} at task ${formatNumber(serial + 1)}`;
  const counts = `${wrong} wrong, ${rejected} rejected`;
  if (causes.length === 0) return `${work}: ${counts}. The task was solved.`;
  const failure = { serial, first: 0, startedAt, endedAt, causes: [...causes], otherSteps: [] };
  return `${work}: ${counts}. The task failed. ${describeFailure(names, failure)}`;
}

/** "Of all tasks: 31% solved, 24% caught by a teammate, 45% wrong." */
export const describeBranches = (branches: readonly Branch[]): string =>
  branches.length > 0 ? `Of all tasks: ${branches.map(describeBranch).join(', ')}.` : '';

export const outcomeTable = (
  rows: readonly { name: string; run: number; branches: readonly Branch[] }[],
): DataTable => ({
  headers: ['Run', 'Outcome', 'Share of tasks (%)'],
  runs: rows.flatMap(({ run, branches }) => branches.map(() => run)),
  rows: rows.flatMap(({ name, branches }) =>
    branches.map(({ outcome }) => [name, outcome.label, outcome.percent]),
  ),
});

export interface StageMark extends Point {
  radius: number;
  /** The text of its tooltip. */
  lines: string[];
  agent?: number;
  /** A wrong or missing result. */
  isFault?: boolean;
}

/** In a task of one step, a tile is the question or an answer, and a small letter names a mistake. */
function describeQuestionTile({ state, text, names }: TileLook): string[] {
  if (state === 'wrong' && names === 'mistake') return ['Answer', `Wrong: mistake “${text}”`];
  return [state === 'waiting' ? 'Question' : 'Answer', TILE_STATES[state]];
}

/** The agents and the resting tiles, for the pointer and the keyboard. */
export function listMarks(
  names: Names,
  replay: TaskReplay | null,
  script: Script,
  time: number,
  alive?: Uint8Array,
): StageMark[] {
  const discs = script.discs.map((disc): StageMark => {
    const { x, y, radius, agent, isDishonest } = disc;
    const lines = [
      names.agentName(agent),
      DISC_STATES[stateOf(disc, time, alive)],
      ...(isDishonest ? ['Dishonest'] : []),
    ];
    return { x, y, radius, agent, lines };
  });
  if (!replay) return discs;
  const resting = script.tiles.filter((tile) => tile.route.length === 1 && isShown(tile, time));
  const tiles = resting.map(({ route: [{ x, y }], size, step, look }): StageMark => {
    const { state } = look;
    const name = showsOneItem(replay) ? 'Item' : `Part ${step + 1}`;
    const lines = replay.steps.length > 1 ? [name, TILE_STATES[state]] : describeQuestionTile(look);
    return { x, y, radius: size / 2, lines, isFault: state === 'wrong' || state === 'missing' };
  });
  return [...discs, ...tiles];
}

export const attemptTable = (
  rows: readonly { name: string; names: Names; replay: TaskReplay }[],
): DataTable => ({
  headers: ['Run', 'Task', 'Step', 'Agent', 'From (s)', 'To (s)', 'Result', 'Adopted from'],
  rows: rows.flatMap(({ name, names, replay }) =>
    replay.attempts.map(({ step, agent, from, to, result, cause, source }) => [
      name,
      replay.serial + 1,
      step + 1,
      names.agentName(agent),
      from,
      to,
      result === RIGHT ? 'Right' : isAnswer(result) ? `Wrong (error ${result})` : 'No answer',
      cause === 'copied' ? names.agentName(source) : '',
    ]),
  ),
});
