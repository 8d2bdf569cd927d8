/** A run as the stage receives it, and in words. */
import type { ReactNode } from 'react';
import type { TaskFlow, TaskReplay } from '../../../engine/contract/replay.ts';
import { formatCount } from '../../common/format.ts';
import { describeBranches, describeReplay } from './draw/describe.ts';
import type { StageFigures } from './draw/figures.ts';
import type { FlowSource } from './store/flowFeed.ts';
import type { ReplaySource } from './store/player.ts';
import type { RowOutcome } from './store/turns.ts';

export interface StageRun {
  /** Its index among the compared runs, which gives it its colour. */
  run: number;
  name: string;
  agents: number;
  /** Undefined while the run starts, and if it cannot be shown. */
  source?: ReplaySource & FlowSource;
  /** Why it cannot be shown. */
  problem?: string;
  selected?: number;
  heading: ReactNode;
  /** Its design, and what is assumed of it. */
  note?: string;
  /** Both lists are by row. */
  readFigures(
    replays: readonly (TaskReplay | null)[],
    flows: readonly (TaskFlow | undefined)[],
  ): StageFigures;
}

/** Says that the task on stage is not a random one. */
export function explainChoice(runs: readonly StageRun[], { row, has }: RowOutcome): string {
  const isSolved = has === 'solved' || has === 'saved' || has === 'caught';
  return `an example of how ${runs[row] ? `“${runs[row].name}”` : 'a run'} ${isSolved ? 'succeeds' : 'fails'}`;
}

/** A row in words. Its first number of agents is that of the team as drawn. */
export function describeRow(
  run: StageRun,
  team: TaskReplay | null,
  showsTask: boolean,
  { branches }: StageFigures,
): string {
  const { name, source, agents, note } = run;
  const work =
    showsTask && source && team
      ? describeReplay(source.data, team)
      : `${formatCount(team?.agents ?? agents, 'agent')}.`;
  return [`${name}: ${work}`, describeBranches(branches), note && `(${note})`].filter(Boolean).join(' ');
}
