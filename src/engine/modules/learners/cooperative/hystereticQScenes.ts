/** Pictures of how much hysteretic Q-learning learns from good and from bad outcomes. */
import { formatNumber } from '../../../contract/format.ts';
import type { MatrixScene, Scene, SceneStyle } from '../../../contract/scene.ts';
import { changeCell } from '../games/cells.ts';
import type { Context } from '../shared/algorithm.ts';
import { numberCell, textCell, workingsScene } from '../shared/workings.ts';
import {
  defineValueObserver,
  GOOD_OUTCOME,
  isOneStepGame,
  type TracedTable,
  type TracedUpdate,
  traceScene,
} from './valueTrace.ts';

const TRACE_LENGTH = 160;
const DAMPED: SceneStyle = { label: 'Bad reward, damped', colour: 'wrong' };

export const observeValues = defineValueObserver(TRACE_LENGTH);

export const hystereticPictures = {
  scene(table: TracedTable, { play }: Context<unknown>): Scene | Scene[] {
    const updates = updatesScene(table.trace);
    if (!isOneStepGame(play)) return updates;
    const styleOf = ({ target, before }: TracedUpdate): SceneStyle =>
      target < before ? DAMPED : GOOD_OUTCOME;
    return [traceScene(table, play, 'the value rises fast and falls slowly', styleOf), updates];
  },
};

/** The largest surprise of each sign among the traced updates, and how much of it was learned. */
function updatesScene(trace: readonly TracedUpdate[]): MatrixScene {
  const surprise = ({ target, before }: TracedUpdate): number => target - before;
  const sorted = trace.toSorted((a, b) => surprise(a) - surprise(b));
  const extremes = [
    { label: 'Good', update: sorted.findLast((update) => surprise(update) > 0) },
    { label: 'Bad', update: sorted.find((update) => surprise(update) < 0) },
  ];
  return workingsScene({
    label: 'Agent 0’s largest surprises',
    caption: 'good ones are learned at rate α, bad ones at β',
    columns: ['Expected', 'Outcome', 'Learning rate', 'Change in value'],
    rows: extremes.map(({ label, update }) => {
      if (!update) return { label, cells: [] };
      const change = update.after - update.before;
      const rate = formatNumber(change / surprise(update), 2);
      return {
        label,
        cells: [numberCell(update.before), numberCell(update.target), textCell(rate), changeCell(change)],
      };
    }),
  });
}
