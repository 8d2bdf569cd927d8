/** Pictures of the rewards that lenient Q-learning ignores, and of how lenient it still is. */
import { formatShare } from '../../../contract/format.ts';
import type { Scene, SceneStyle } from '../../../contract/scene.ts';
import { maxValue } from '../shared/actionSelection.ts';
import type { Context } from '../shared/algorithm.ts';
import { qRow } from '../shared/qTable.ts';
import { actionNames, MAX_ACTIONS_SHOWN, numberCell, textCell, workingsScene } from '../shared/workings.ts';
import {
  defineValueObserver,
  GOOD_OUTCOME,
  isOneStepGame,
  type TracedTable,
  type TracedUpdate,
  traceScene,
} from './valueTrace.ts';

/** Long enough to keep the lenient phase in view after it has ended. */
const TRACE_LENGTH = 600;
const IGNORED: SceneStyle = { label: 'Bad reward, ignored', colour: 'purple' };
const ACCEPTED: SceneStyle = { label: 'Bad reward, learned', colour: 'wrong' };

function styleUpdate({ target, before, after }: TracedUpdate): SceneStyle {
  if (target >= before) return GOOD_OUTCOME;
  return after === before ? IGNORED : ACCEPTED;
}

export const observeValues = defineValueObserver(TRACE_LENGTH);

/** The learner's drawing hook. It passes in its formula for the probability that a bad reward is learned. */
export const createLenientPictures = (
  negativeUpdateProbability: (theta: number, temperature: number) => number,
) => ({
  scene(
    memory: TracedTable & { temperatures: Float64Array },
    { play, values }: Context<{ moderation: number }>,
    agent: number,
    observations: Int32Array,
  ): Scene | Scene[] | null {
    const { q, temperatures, actions } = memory;
    if (actions > MAX_ACTIONS_SHOWN) return null;
    const row = qRow(memory, agent, observations[agent]);
    const bestValue = maxValue(q, row, actions);
    const { moderation: theta } = values;
    const leniency = workingsScene({
      label: `Agent ${agent}’s leniency`,
      caption: 'each try cools an action, and a cold one forgives less',
      columns: ['Value', 'Temperature', 'Chance to ignore'],
      rows: actionNames(play).map((label, action) => {
        const value = q[row + action];
        const temperature = temperatures[row + action];
        const ignoreProbability = 1 - negativeUpdateProbability(theta, temperature);
        return {
          label,
          cells: [
            numberCell(value, value === bestValue),
            numberCell(temperature),
            textCell(formatShare(ignoreProbability)),
          ],
        };
      }),
    });
    if (!isOneStepGame(play)) return leniency;
    return [traceScene(memory, play, 'bad ones are ignored while it is lenient', styleUpdate), leniency];
  },
});
