/**
 * Pictures of the last n steps (the window) whose rewards n-step SARSA sums into a return: marks on the grid, and
 * a table of the sum. nStepSarsa.ts reports each step to `observeWindow`, which keeps a copy for the pictures.
 */
import { formatFixed, formatRounded } from '../../../contract/format.ts';
import type { Play } from '../../../contract/play.ts';
import type { GridAnnotation, MatrixCell, MatrixScene, SceneStyle } from '../../../contract/scene.ts';
import type { Context } from '../shared/algorithm.ts';
import {
  defineObserver,
  describeChange,
  markAction,
  sourceStyle,
  type StateMark,
  UPDATED,
} from '../shared/latestUpdate.ts';
import type { QTable } from '../shared/qTable.ts';
import { locateEntry } from '../shared/tableLayout.ts';
import { agentDiscount } from '../shared/traits.ts';
import { numberCell, textCell, workingsScene } from '../shared/workings.ts';

const MAX_STEPS_SHOWN = 6;

const SUMMED: SceneStyle = { label: 'Reward summed', colour: 'cyan', pale: true };
const BOOTSTRAPPED = sourceStyle('Value for the rest');

/** The steps in an agent's buffer, including the one that it has just taken. */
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
  /** A ring buffer of each agent's last n steps: their indices in `q` and their rewards. */
  qIndices: Int32Array;
  rewards: Float64Array;
  /** By agent: the number of steps in the buffer, and the position of the oldest. */
  buffered: Int32Array;
  oldest: Int32Array;
  /** The latest window of each recorded agent. */
  windows: (StepWindow | undefined)[];
}

export const observeWindow = defineObserver(
  (memory: ObservedBuffer, context: Context<{ gamma: number; stepsBack: number }>, agent) => ({
    /** A step has entered the buffer. This starts a new window, which the other two methods complete. */
    buffered(): void {
      const { gamma, stepsBack } = context.values;
      const steps = readBuffer(memory, agent, stepsBack);
      memory.windows[agent] = { steps, discount: agentDiscount(context, agent, gamma) };
    },
    bootstrapped(state: number, action: number, value: number): void {
      const window = memory.windows[agent];
      if (window) window.next = { state, action, value };
    },
    updated(target: number, before: number, after: number): void {
      const window = memory.windows[agent];
      // At the end of an episode all buffered steps are updated in turn. Only the first update is shown.
      if (window) window.update ??= { target, before, after };
    },
  }),
);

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

/** Copies an agent's ring buffer of `n` entries, oldest first. */
function readBuffer(memory: ObservedBuffer, agent: number, n: number): StepWindow['steps'] {
  return Array.from({ length: memory.buffered[agent] }, (_, position) => {
    const index = agent * n + ((memory.oldest[agent] + position) % n);
    const [state, action] = locateEntry(memory, memory.qIndices[index]);
    return { state, action, reward: memory.rewards[index] };
  });
}

/** Only the oldest step, at position 0, is updated. The others contribute their rewards. */
const styleOfStep = ({ update }: StepWindow, position: number): SceneStyle =>
  update && position === 0 ? UPDATED : SUMMED;

/** Marks the buffered steps on the grid, and the next action if the update has used its value. */
function markWindow(window: StepWindow): GridAnnotation {
  const { steps, next, update } = window;
  const marks = steps.flatMap((_, position) => markStep(window, position));
  if (!next || !update) return { marks };
  const isNextMarked = steps.some(({ state }) => state === next.state);
  return { marks: isNextMarked ? marks : [...markAction(next.state, next.action, BOOTSTRAPPED), ...marks] };
}

/** An arrow for a step's action, and a highlight with the numbers of all steps taken from its state. */
function markStep(window: StepWindow, position: number): StateMark[] {
  const { state, action } = window.steps[position];
  const visits = [...window.steps.keys()].filter((other) => window.steps[other].state === state);
  const stepNumbers = visits.map((visit) => visit + 1);
  const text = stepNumbers.length > 2 ? `${stepNumbers[0]}, …` : stepNumbers.join(', ');
  const [highlight, arrow] = markAction(state, action, styleOfStep(window, position), { text });
  // Where the path crosses itself, only the first visit highlights the state.
  return position === visits[0] ? [highlight, arrow] : [arrow];
}

/** A column of the table: one term of the return, which is a value times its discount. */
interface Term {
  heading: string;
  value: MatrixCell;
  discount: MatrixCell;
}

const placeholderTerm = (heading: string, text: string): Term => ({
  heading,
  value: textCell(text),
  discount: textCell(text),
});

/** The rewards of the first steps, an ellipsis if there are more, and the value of the next action. */
function listTerms(window: StepWindow, n: number): Term[] {
  const { steps, discount, next, update } = window;
  // discounts[k] is γᵏ.
  const discounts = [1];
  for (const k of steps.keys()) discounts.push(discounts[k] * discount);

  const terms = Array.from({ length: Math.min(n, MAX_STEPS_SHOWN) }, (_, position): Term => {
    const heading = `Step ${position + 1}`;
    if (position >= steps.length) return placeholderTerm(heading, '–');
    const value = textCell(formatRounded(steps[position].reward), styleOfStep(window, position));
    return { heading, value, discount: numberCell(discounts[position]) };
  });
  if (n > MAX_STEPS_SHOWN) terms.push(placeholderTerm('', '…'));
  if (update && next) {
    const value = textCell(formatFixed(next.value), BOOTSTRAPPED);
    terms.push({ heading: 'Next Q', value, discount: numberCell(discounts[steps.length]) });
  } else terms.push(placeholderTerm('Next Q', '–'));
  return terms;
}

function describeWindow(play: Play, n: number, { steps, update }: StepWindow): string {
  if (!update) return `step 1 is updated once step ${n} has its reward`;
  const change = describeChange(play, steps[0].action, update.before, update.after);
  return `step 1’s ${change}, towards the discounted sum ${formatFixed(update.target)}`;
}

function windowScene(play: Play, n: number, window: StepWindow): MatrixScene {
  const terms = listTerms(window, n);
  return workingsScene({
    label: `The ${n}-step return`,
    caption: describeWindow(play, n, window),
    columns: terms.map(({ heading }) => heading),
    rows: [
      { label: 'Reward or Q', cells: terms.map(({ value }) => value) },
      { label: 'Discount', cells: terms.map(({ discount }) => discount) },
    ],
  });
}
