/** Pictures of WoLF-PHC: who is winning, and the path of one agent's policy, coloured by its step size. */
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
  lead: number;
}

export interface ObservedClimb {
  states: number;
  actions: number;
  policy: Float64Array;
  average: Float64Array;
  /** How agent 0's policy in the first state has moved, oldest first. */
  climb: Segment[];
}

const SEGMENT_STEPS = 25;
const MAX_SEGMENTS = 400;

const WINNING: SceneStyle = { label: 'Mostly winning: small steps', colour: 'green' };
const LOSING: SceneStyle = { label: 'Mostly losing: large steps', colour: 'wrong' };

const SLOW = textCell('Winning: slow', { label: '', colour: 'green', pale: true });
const FAST = textCell('Losing: fast', { label: '', colour: 'wrong', pale: true });

/** Observes agent 0 only, and extends its path after each update in the first state. */
export const observeClimb = defineObserver(
  ({ climb, policy }: ObservedClimb, { time }: Context<unknown>) => ({
    climbed(state: number, isWinning: boolean): void {
      if (state !== 0) return;
      const at: PlotPosition = [time, 100 * policy[0]];
      let last = climb.at(-1);
      if (!last || last.to[0] - last.from[0] >= SEGMENT_STEPS) {
        last = { from: last?.to ?? at, to: at, lead: 0 };
        if (climb.push(last) > MAX_SEGMENTS) climb.shift();
      }
      last.to = at;
      last.lead += isWinning ? 1 : -1;
    },
  }),
  1,
);

function climbScene(climb: readonly Segment[], action: string): PlotScene {
  const firstStep = climb.at(0)?.from[0] ?? 0;
  const latest = climb.at(-1)?.to;
  const lastStep = Math.max(latest?.[0] ?? 0, firstStep + SEGMENT_STEPS);
  const lines = climb.map(
    ({ from, to, lead }): PlotLine => ({ positions: [from, to], style: lead > 0 ? WINNING : LOSING }),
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

export const createWolfPictures = <M extends ObservedClimb>(
  expectedValue: (memory: M, policy: Float64Array, row: number) => number,
) => ({
  scene(memory: M, { play }: Context<unknown>, shown: number, observations: Int32Array): Scene | Scene[] {
    // The shown agent and its partner, if they have acted.
    const agents = [shown, play.partner?.(shown) ?? -1].filter((agent) => observations[agent] >= 0);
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
          label: `Agent ${agent}`,
          agent,
          cells: [numberCell(policyValue), numberCell(averageValue), step],
        };
      }),
    });
    return memory.states === 1 && play.partner
      ? [climbScene(memory.climb, actionNames(play)[0]), table]
      : table;
  },
});
