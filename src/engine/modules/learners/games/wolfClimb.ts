/** The path of one agent's policy under WoLF, coloured by the step size that it took. */
import type { PlotLine, PlotPosition, PlotScene, SceneStyle } from '../../../contract/scene.ts';

/** Positions are a step and the probability of the first action, in percent. */
export interface Stretch {
  from: PlotPosition;
  to: PlotPosition;
  /** Winning updates less losing ones. */
  lead: number;
}

const STRETCH_STEPS = 25;
const MAX_STRETCHES = 400;

const WINNING: SceneStyle = { label: 'Mostly winning: small steps', colour: 'green' };
const LOSING: SceneStyle = { label: 'Mostly losing: large steps', colour: 'wrong' };

export function recordClimb(climb: Stretch[], step: number, probability: number, isWinning: boolean): void {
  const at: PlotPosition = [step, 100 * probability];
  let last = climb.at(-1);
  if (!last || last.to[0] - last.from[0] >= STRETCH_STEPS) {
    last = { from: last?.to ?? at, to: at, lead: 0 };
    if (climb.push(last) > MAX_STRETCHES) climb.shift();
  }
  last.to = at;
  last.lead += isWinning ? 1 : -1;
}

export function climbScene(climb: readonly Stretch[], action: string): PlotScene {
  const first = climb.at(0)?.from[0] ?? 0;
  const now = climb.at(-1)?.to;
  const lines = climb.map(
    ({ from, to, lead }): PlotLine => ({ positions: [from, to], style: lead > 0 ? WINNING : LOSING }),
  );
  return {
    kind: 'plot',
    label: 'Agent 0’s policy',
    caption: 'it changes faster while losing',
    main: true,
    x: { label: 'Step', range: [first, Math.max(now?.[0] ?? 0, first + STRETCH_STEPS)] },
    y: { label: `Probability of ${action}`, unit: '%', range: [0, 100] },
    lines,
    points: now ? [{ name: 'Agent 0', at: now, style: { label: '', colour: 'ink' }, size: 'small' }] : [],
  };
}
