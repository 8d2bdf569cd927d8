/** The task in progress, a tile per step, beside the team and above the time that is left. All in a unit square. */
import { formatQuantity } from '../../../../contract/format.ts';
import type { Host } from '../../../../contract/host.ts';
import { drawBlock } from '../../../../contract/plotLayout.ts';
import type { PlotLine, PlotPoint, PlotScene, SceneStyle } from '../../../../contract/scene.ts';
import type { TaskRun } from './state.ts';

const WORKING: SceneStyle = { label: '', colour: 'blue' };
const STARTED: SceneStyle = { label: '', colour: 'blue', pale: true };
const TIME_USED: SceneStyle = { label: '', colour: 'ink' };
const WAITING: SceneStyle = { label: '', colour: 'grey', pale: true };

const MAX_AGENTS_DRAWN = 256;
/** The team stands left of this, and the task right of it. */
export const LEFT = 0.18;
export const TOP = 0.8;
/** Wide enough that compared runs stand in rows, where a longer band is a larger task. */
export const ASPECT = 4.2;
/** Tiles have one size in all runs, unless a band has more steps than places. */
const TILE = { width: 0.022, height: 0.16 };
const PARALLEL = { left: LEFT, columns: 22, rows: 4 };
const IN_ORDER = { left: 0.69, columns: 14, rows: 1 };

export function drawTeam(n: number, isWorking: (agent: number) => boolean): PlotPoint[] {
  const count = Math.min(n, MAX_AGENTS_DRAWN);
  const columns = Math.max(4, Math.ceil(Math.sqrt(count)));
  const [width, height] = [(0.85 * LEFT) / columns, TOP / columns];
  return Array.from({ length: count }, (_, agent) => ({
    name: `Agent ${agent}`,
    agent,
    style: isWorking(agent) ? WORKING : WAITING,
    at: [((agent % columns) + 0.5) * width, TOP - (Math.floor(agent / columns) + 0.5) * height],
    size: 'node',
    room: [0.9 * width, 0.9 * height],
  }));
}

function drawBand(
  steps: number[],
  band: typeof PARALLEL,
  styleOf: (step: number) => SceneStyle,
): PlotPoint[] {
  const { left, columns, rows } = band;
  const width = TILE.width * Math.min(1, columns / Math.ceil(steps.length / rows));
  return steps.map((step, i) => {
    const [x, y] = [left + (Math.floor(i / rows) + 0.5) * width, TOP - ((i % rows) + 1) * TILE.height];
    return drawBlock(`Step ${step + 1}`, styleOf(step), [x, y], [0.85 * width, 0.85 * TILE.height]);
  });
}

/** Under the steps that must go in order. */
function drawOrderArrow(steps: number): PlotLine {
  const ends = [0, Math.min(steps, IN_ORDER.columns) * TILE.width];
  const positions = ends.map((x) => [IN_ORDER.left + x, TOP - 1.5 * TILE.height] as const);
  return { positions, style: TIME_USED, isArrow: true };
}

/** A bar that fills up to the deadline. */
function drawClock(share: number): PlotPoint[] {
  const drawBar = (name: string, style: SceneStyle, width: number): PlotPoint =>
    drawBlock(name, style, [LEFT + width / 2, 0], [width, 0.05]);
  return [drawBar('Time allowed', WAITING, 1 - LEFT), drawBar('Time used', TIME_USED, share * (1 - LEFT))];
}

export function progressScene(run: TaskRun, { n, now, alive }: Host, reportSeconds: number): PlotScene {
  const { steps, arrivedAt, deadline } = run.task;
  const attempts = run.trail?.attempts ?? [];
  // Reading the task and reporting a result count as work.
  const isReading = attempts.length === 0 && run.currentStep.every((step) => step < 0);
  const reporting = new Set(attempts.flatMap(({ agent, to }) => (now < to + reportSeconds ? agent : [])));
  const isWorking = (agent: number): boolean =>
    isReading || run.currentStep[agent] >= 0 || reporting.has(agent);
  const waiting = alive.filter((isAlive, agent) => isAlive && !isWorking(agent)).length;
  const [done, started] = [new Set(attempts.map(({ step }) => step)), new Set(run.currentStep)];
  const styleOf = (step: number): SceneStyle =>
    done.has(step) ? WORKING : started.has(step) ? STARTED : WAITING;

  // The first step of a chain needs no other, but the next one needs only it.
  const isInOrder = (step: number): boolean =>
    steps[step].needs.length > 0 || steps.at(step + 1)?.needs.length === 1;
  const inOrder = [...steps.keys()].filter(isInOrder);
  const parallel = [...steps.keys()].filter((step) => !isInOrder(step));
  const allowed = deadline - arrivedAt;
  const limit = allowed < Infinity ? `Deadline: ${formatQuantity(allowed, 's')}` : 'No deadline';
  return {
    kind: 'plot',
    label: 'Task in progress',
    aspect: ASPECT,
    isLabelled: true,
    hidesLegend: true,
    x: { range: [0, 1] },
    y: { range: [0, 1] },
    lines: inOrder.length > 1 ? [drawOrderArrow(inOrder.length)] : [],
    points: [
      ...drawTeam(n, isWorking),
      ...drawBand(parallel, PARALLEL, styleOf),
      ...drawBand(inOrder, IN_ORDER, styleOf),
      ...drawClock(Math.min(1, (now - arrivedAt) / allowed)),
    ],
    landmarks: [
      {
        at: [0, 0.92],
        text: waiting > 0 ? `${waiting} idle` : 'All busy',
        colour: waiting > 0 ? 'wrong' : 'ink',
        isLarge: true,
        anchor: 'start',
      },
      {
        at: [1, 0.92],
        text: `${formatQuantity(inOrder.length, 'steps')} must go in order`,
        colour: 'ink',
        isLarge: true,
        anchor: 'end',
      },
      { at: [1, 0.2], text: limit, anchor: 'end' },
    ],
    data: [{ Steps: steps.length, 'In order': inOrder.length, Done: done.size, 'Idle agents': waiting }],
  };
}
