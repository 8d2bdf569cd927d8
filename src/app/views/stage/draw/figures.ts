/** A run's figures over all its tasks: those of its header, and the shares at the ends of its river. */
import type { OutcomeFilter } from '../../../../engine/contract/replay.ts';
import type { HeaderFigure } from '../../drawing/LargeFigure.tsx';

/** The tasks of a run that ended in one way. */
export interface Outcome extends OutcomeFilter {
  label: string;
  /** A whole percentage of all tasks. */
  percent: number;
}

/** One arm of the river. */
export interface Branch {
  kind: 'right' | 'saved' | 'lost' | 'other';
  outcome: Outcome;
  /** Takes the place of "Solved" at the end of the branch that went right. */
  name?: string;
  /** The header counts something else, such as steps, so its end says that its share is one of tasks. */
  namesTasks?: boolean;
  hidesShare?: boolean;
}

export interface StageFigures {
  score?: HeaderFigure;
  cost?: HeaderFigure;
  branches: readonly Branch[];
  /** The header has only the run's name. */
  hidesRates?: boolean;
}

/** For a run that only illustrates a measured result. */
export const withoutRates = ({ branches }: StageFigures): StageFigures => ({
  branches: branches.map((branch) => ({ ...branch, namesTasks: false, hidesShare: true })),
  hidesRates: true,
});

export const namesCause = ({ kind }: Branch): boolean => kind === 'saved' || kind === 'lost';

export const describeBranch = ({ outcome: { percent, label }, hidesShare }: Branch): string =>
  hidesShare ? label[0].toUpperCase() + label.slice(1) : `${percent}% ${label}`;
