/** Pictures of the steps whose rewards n-step SARSA sums into a return. */
import type { Play } from '../../../contract/play.ts';
import type { GridAnnotation, MatrixCell, MatrixScene, SceneStyle } from '../../../contract/scene.ts';
import { describeChange, formatReward, markAction, sourceStyle, UPDATED } from '../shared/latestUpdate.ts';
import { formatValue, numberCell, textCell, workingsScene } from '../shared/workings.ts';

const MAX_STEPS_SHOWN = 6;

const SUMMED: SceneStyle = { label: 'Reward summed', colour: 'cyan', pale: true };
const BOOTSTRAPPED = sourceStyle('Value for the rest');

/** An agent's buffered steps after its latest one. */
export interface StepWindow {
  /** Oldest first. */
  steps: { state: number; action: number; reward: number }[];
  discount: number;
  /** The next action and its value. Absent after a terminal step. */
  next?: { state: number; action: number; value: number };
  /** The update of the oldest step. Absent while the buffer is filling. */
  update?: { target: number; before: number; after: number };
}

const styleOfStep = ({ update }: StepWindow, k: number): SceneStyle => (update && k === 0 ? UPDATED : SUMMED);

export function markWindow(window: StepWindow): GridAnnotation {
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

export function windowScene(play: Play, n: number, window: StepWindow): MatrixScene {
  const { steps, discount, next, update } = window;
  const shown = Array.from({ length: Math.min(n, MAX_STEPS_SHOWN) }, (_, k) => k);
  const weights = [1];
  for (const k of steps.keys()) weights.push(weights[k] * discount);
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
        cells: listCells((k) => numberCell(weights[k]), next && numberCell(weights[steps.length])),
      },
    ],
  });
}
