/** Pictures of WoLF-PHC: who is winning, and the path of one agent's policy, coloured by its step size. */
import { NO_AGENT } from '../../../contract/host.ts';
import type { PlotLine, PlotPosition, PlotScene, Scene, SceneStyle } from '../../../contract/scene.ts';
import type { Context } from '../shared/algorithm.ts';
import { defineObserver } from '../shared/latestUpdate.ts';
import { rowIndex } from '../shared/tableLayout.ts';
import { actionNames, numberCell, textCell, workingsScene } from '../shared/workings.ts';

/**
 * One segment of the plotted path, about `SEGMENT_STEPS` long. A position is [step, probability of the first
 * action in percent].
 */
interface Segment {
  from: PlotPosition;
  to: PlotPosition;
  /** The number of updates in which the agent was winning, minus those in which it was losing. */
  netWins: number;
}

/** The part of the learner's memory that the pictures read. wolfPhc.ts explains the tables. */
export interface ObservedClimb {
  states: number;
  actions: number;
  policy: Float64Array;
  average: Float64Array;
  /** How agent 0's policy in the first state has moved, oldest first. */
  climb: Segment[];
}

const OBSERVED_AGENTS = 1;
const SEGMENT_STEPS = 25;
const MAX_SEGMENTS = 400;

const WINNING: SceneStyle = { label: 'Mostly winning: small steps', colour: 'green' };
const LOSING: SceneStyle = { label: 'Mostly losing: large steps', colour: 'wrong' };

const SLOW = textCell('Winning: slow', { label: '', colour: 'green', pale: true });
const FAST = textCell('Losing: fast', { label: '', colour: 'wrong', pale: true });

const countSteps = ({ from: [firstStep], to: [lastStep] }: Segment): number => lastStep - firstStep;

/** Moves the end of the last segment to `end`, or starts a new segment if the last is long enough. */
function extendPath(path: Segment[], end: PlotPosition, isWinning: boolean): void {
  let last = path.at(-1);
  if (!last || countSteps(last) >= SEGMENT_STEPS) {
    last = { from: last?.to ?? end, to: end, netWins: 0 };
    path.push(last);
    if (path.length > MAX_SEGMENTS) path.shift();
  }
  last.to = end;
  last.netWins += isWinning ? 1 : -1;
}

/** Observes agent 0 only, and extends its path after each update in the first state. */
export const observeClimb = defineObserver(
  ({ climb, policy }: ObservedClimb, { time }: Context<unknown>) => ({
    climbed(state: number, isWinning: boolean): void {
      if (state !== 0) return;
      // The table begins with agent 0's probability of the first action in the first state.
      extendPath(climb, [time, 100 * policy[0]], isWinning);
    },
  }),
  OBSERVED_AGENTS,
);

function climbScene(climb: readonly Segment[], action: string): PlotScene {
  const firstStep = climb.at(0)?.from[0] ?? 0;
  const latest = climb.at(-1)?.to;
  const lastStep = Math.max(latest?.[0] ?? 0, firstStep + SEGMENT_STEPS);
  const lines = climb.map(
    ({ from, to, netWins }): PlotLine => ({ positions: [from, to], style: netWins > 0 ? WINNING : LOSING }),
  );
  return {
    kind: 'plot',
    label: 'Agent 0’s policy',
    caption: 'it changes faster while losing',
    main: true,
    x: { label: 'Step', range: [firstStep, lastStep] },
    y: { label: `Probability of ${action}`, unit: '%', range: [0, 100] },
    lines,
    points: latest
      ? [{ name: 'Agent 0', at: latest, style: { label: '', colour: 'ink' }, size: 'small' }]
      : [],
  };
}

/** The learner's `scene` hook. `expectedValue` is Σ π(a) Q(a) in the state whose entries start at `row`. */
export const createWolfPictures = <M extends ObservedClimb>(
  expectedValue: (memory: M, policy: Float64Array, row: number) => number,
) => ({
  scene(memory: M, { play }: Context<unknown>, shown: number, observations: Int32Array): Scene | Scene[] {
    const hasActed = (agent: number): boolean => agent !== NO_AGENT && observations[agent] >= 0;
    const agents = [shown, play.partner?.(shown) ?? NO_AGENT].filter(hasActed);
    const table = workingsScene({
      label: 'Win or learn fast',
      caption: 'winning means beating your own average policy',
      columns: ['Value of policy', 'Value of average', 'Policy step'],
      rows: agents.map((agent) => {
        const row = rowIndex(memory, agent, observations[agent]);
        const policyValue = expectedValue(memory, memory.policy, row);
        const averageValue = expectedValue(memory, memory.average, row);
        const step = policyValue > averageValue ? SLOW : FAST;
        return {
          agent,
          cells: [numberCell(policyValue), numberCell(averageValue), step],
        };
      }),
    });
    const isStatelessGame = memory.states === 1 && play.partner !== null;
    return isStatelessGame ? [climbScene(memory.climb, actionNames(play)[0]), table] : table;
  },
});
