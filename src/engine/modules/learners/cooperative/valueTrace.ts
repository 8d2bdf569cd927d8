/** A plot of agent 0's latest updates (the trace), which shows how hysteretic and lenient learners treat bad rewards. */
import type { Play } from '../../../contract/play.ts';
import type { PlotPosition, PlotScene, SceneStyle } from '../../../contract/scene.ts';
import { argmax } from '../shared/actionSelection.ts';
import type { Context } from '../shared/algorithm.ts';
import { defineObserver } from '../shared/latestUpdate.ts';
import type { QTable } from '../shared/qTable.ts';
import { actionNames } from '../shared/workings.ts';

export interface TracedUpdate {
  step: number;
  /** The entry of the Q-table. */
  index: number;
  target: number;
  /** The entry's value before and after the update. */
  before: number;
  after: number;
}

export interface TracedTable extends QTable {
  /** Oldest first. */
  trace: TracedUpdate[];
}

const AGENTS_RECORDED = 1;
const MIN_STEPS_SHOWN = 50;
/** The space above and below the plotted values, as a share of their range. */
const MARGIN_SHARE = 0.08;

export const GOOD_OUTCOME: SceneStyle = { label: 'Good reward', colour: 'green' };

/** The observer keeps the last `length` updates of agent 0. */
export const defineValueObserver = (length: number) =>
  defineObserver(
    ({ trace, q }: TracedTable, { time: step }: Context<unknown>) => ({
      /** Call it after the entry `index` has moved from `before` towards `target`. */
      updated(index: number, target: number, before: number): void {
        trace.push({ step, index, target, before, after: q[index] });
        if (trace.length > length) trace.shift();
      },
    }),
    AGENTS_RECORDED,
  );

/** A range that holds all targets and values, and at least 0 to 1. */
function rewardRange(trace: readonly TracedUpdate[]): [number, number] {
  const numbers = trace.flatMap(({ target, after }) => [target, after]);
  const low = Math.min(0, ...numbers);
  const high = Math.max(1, ...numbers);
  const margin = MARGIN_SHARE * (high - low);
  return [low - margin, high + margin];
}

/** The rewards of agent 0's best action, and the value that it has learned from them. Only for a one-step game. */
export function traceScene(
  { trace, q, actions }: TracedTable,
  play: Play,
  caption: string,
  styleOf: (update: TracedUpdate) => SceneStyle,
): PlotScene {
  const action = argmax(q, 0, actions);
  // The table starts with agent 0's values in the only state, so there an entry's index is its action.
  const updates = trace.filter(({ index }) => index === action);
  const first = trace.at(0)?.step ?? 0;
  const last = trace.at(-1)?.step ?? 0;
  const path = updates.flatMap(({ step, before, after }): PlotPosition[] => [
    [step, before],
    [step, after],
  ]);
  return {
    kind: 'plot',
    label: `Agent 0’s rewards for ${actionNames(play)[action]}`,
    caption,
    main: true,
    x: { label: 'Step', range: [first, Math.max(last, first + MIN_STEPS_SHOWN)] },
    y: { label: 'Reward', range: rewardRange(trace) },
    lines: [{ positions: [...path, [last, q[action]]], style: { label: 'Learned value', colour: 'ink' } }],
    points: updates.map((update) => ({
      name: styleOf(update).label,
      at: [update.step, update.target],
      style: styleOf(update),
      size: 'small',
    })),
  };
}

/** In a game of one step, the target of an update is its reward, and all updates concern one state. */
export const isOneStepGame = (play: Play): boolean => play.payoff !== null && play.stateCount() === 1;
