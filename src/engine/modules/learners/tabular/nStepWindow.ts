/** Pictures of the steps whose rewards n-step SARSA sums into a return. */
import type { Play } from '../../../contract/play.ts';
import type { GridAnnotation, MatrixCell, MatrixScene, SceneStyle } from '../../../contract/scene.ts';
import type { Context } from '../shared/algorithm.ts';
import {
  defineObserver,
  describeChange,
  formatReward,
  markAction,
  sourceStyle,
  UPDATED,
} from '../shared/latestUpdate.ts';
import type { QTable } from '../shared/qTable.ts';
import { locateEntry } from '../shared/tableLayout.ts';
import { agentDiscount } from '../shared/traits.ts';
import { formatValue, numberCell, textCell, workingsScene } from '../shared/workings.ts';

const MAX_STEPS_SHOWN = 6;

const SUMMED: SceneStyle = { label: 'Reward summed', colour: 'cyan', pale: true };
const BOOTSTRAPPED = sourceStyle('Value for the rest');

/** An agent's buffered steps after its latest one. */
interface StepWindow {
  /** Oldest first. */
  steps: { state: number; action: number; reward: number }[];
  discount: number;
  /** The next action and its value. Absent after a terminal step. */
  next?: { state: number; action: number; value: number };
  /** The update of the oldest step. Absent while the buffer is filling. */
  update?: { target: number; before: number; after: number };
}

export interface ObservedBuffer extends QTable {
  qIndices: Int32Array;
  rewards: Float64Array;
  buffered: Int32Array;
  oldest: Int32Array;
  /** The latest window of each recorded agent. */
  windows: (StepWindow | undefined)[];
}

export const observeWindow = defineObserver(
  (memory: ObservedBuffer, context: Context<{ gamma: number; stepsBack: number }>, agent) => ({
    buffered(): void {
      const { gamma, stepsBack: n } = context.values;
      const steps = Array.from({ length: memory.buffered[agent] }, (_, k) => {
        const slot = agent * n + ((memory.oldest[agent] + k) % n);
        const [state, action] = locateEntry(memory, memory.qIndices[slot]);
        return { state, action, reward: memory.rewards[slot] };
      });
      memory.windows[agent] = { steps, discount: agentDiscount(context, agent, gamma) };
    },
    bootstrapped(state: number, action: number, value: number): void {
      const window = memory.windows[agent];
      if (window) window.next = { state, action, value };
    },
    updated(target: number, before: number, after: number): void {
      const window = memory.windows[agent];
      // At the end of an episode, the updates of the later steps follow at once.
      if (window) window.update ??= { target, before, after };
    },
  }),
);

const styleOfStep = ({ update }: StepWindow, k: number): SceneStyle => (update && k === 0 ? UPDATED : SUMMED);

/** Marks the buffered steps on the grid, numbered from 1 for the oldest. */
function markWindow(window: StepWindow): GridAnnotation {
  const { steps, next, update } = window;
  const marks = steps.flatMap(({ state, action }, k) => {
    const visits = steps.flatMap((step, index) => (step.state === state ? index + 1 : []));
    const text = visits.length > 2 ? `${visits[0]}, …` : visits.join(', ');
    const [highlight, arrow] = markAction(state, action, styleOfStep(window, k), { text });
    // Where the path crosses itself, a state has the look of its oldest step.
    return visits[0] === k + 1 ? [highlight, arrow] : [arrow];
  });
  const isBootstrapShown = next && update && steps.every(({ state }) => state !== next.state);
  return {
    marks: isBootstrapShown ? [...markAction(next.state, next.action, BOOTSTRAPPED), ...marks] : marks,
  };
}

function windowScene(play: Play, n: number, window: StepWindow): MatrixScene {
  const { steps, discount, next, update } = window;
  const shown = Array.from({ length: Math.min(n, MAX_STEPS_SHOWN) }, (_, k) => k);
  const discounts = [1];
  for (const k of steps.keys()) discounts.push(discounts[k] * discount);
  // A row: a cell for each step shown, an ellipsis if some are left out, and `last` for the next state's
  // value.
  const listCells = (read: (k: number) => MatrixCell, last: MatrixCell | undefined): MatrixCell[] => [
    ...shown.map((k) => (k < steps.length ? read(k) : textCell('–'))),
    ...(n > shown.length ? [textCell('…')] : []),
    (update && last) ?? textCell('–'),
  ];
  return workingsScene({
    label: `The ${n}-step return`,
    caption: update
      ? `step 1’s ${describeChange(play, steps[0].action, update.before, update.after)}, towards the discounted sum ${formatValue(update.target)}`
      : `step 1 is updated once step ${n} has its reward`,
    columns: [...shown.map((k) => `Step ${k + 1}`), ...(n > shown.length ? [''] : []), 'Next Q'],
    rows: [
      {
        label: 'Reward or Q',
        cells: listCells(
          (k) => textCell(formatReward(steps[k].reward), styleOfStep(window, k)),
          next && textCell(formatValue(next.value), BOOTSTRAPPED),
        ),
      },
      {
        label: 'Discount',
        cells: listCells((k) => numberCell(discounts[k]), next && numberCell(discounts[steps.length])),
      },
    ],
  });
}

export const nStepPictures = {
  scene(
    { windows }: ObservedBuffer,
    { play, values }: Context<{ stepsBack: number }>,
    agent: number,
  ): MatrixScene | null {
    const window = windows[agent];
    return window ? windowScene(play, values.stepsBack, window) : null;
  },
  annotateGrid({ windows }: ObservedBuffer, _context: unknown, agent: number): GridAnnotation | null {
    const window = windows[agent];
    return window ? markWindow(window) : null;
  },
};
