/** The line above a replay, which names its task or explains its failure. */
import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import type { TaskReplay } from '../../../engine/contract/replay.ts';
import type { Failure } from '../../session/failures.ts';
import type { RunData } from '../../session/runData.ts';
import { describeFailure } from '../failure/sentences.ts';
import { nameTasks } from './draw/describe.ts';
import type { StagePlayer } from './store/player.ts';

interface TaskTitleProps {
  player: StagePlayer;
  /** Those of the rows that are drawn. */
  replays: readonly (TaskReplay | null)[];
  /** Why this task was chosen. */
  choice?: string;
  /** The footer then says that the run is simulated. */
  hasFlow: boolean;
  isNarrow: boolean;
}

export function TaskTitle({ player, replays, choice, hasFlow, isNarrow }: TaskTitleProps): ReactNode {
  const { isEmpty, isOpening, unmatched } = useStore(player.store);
  const taskName = choice ? `${nameTasks(replays, true)},` : `${nameTasks(replays, isNarrow)}, slowed down`;
  const emptyTitle = isOpening ? '' : 'No task is finished yet';
  return (
    <>
      {!hasFlow && 'One simulated run. '}
      <span>{isEmpty ? emptyTitle : taskName}</span>{' '}
      <span className="stage-outcome">{unmatched ? `(no task “${unmatched.label}” yet)` : choice}</span>
    </>
  );
}

interface FailureTitleProps {
  runName: string;
  data: RunData;
  failure: Failure;
  onEarlier(): void;
  onClose(): void;
}

/** Replaces the title of the task while its failure is being explained. */
export function FailureTitle({ runName, data, failure, onEarlier, onClose }: FailureTitleProps): ReactNode {
  return (
    <>
      <strong>
        {runName} failed task {failure.serial + 1}.
      </strong>{' '}
      {describeFailure(data, failure)}{' '}
      <button type="button" className="link" onClick={onEarlier}>
        Earlier failure
      </button>{' '}
      <button type="button" className="link" onClick={onClose}>
        Close
      </button>
    </>
  );
}
