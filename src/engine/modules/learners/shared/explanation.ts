/**
 * What the views show of any reinforcement learner: the rule that an agent followed, and the glyphs on its
 * node.
 */
import type { Glyph } from '../../../contract/explanation.ts';
import type { Host } from '../../../contract/host.ts';
import type { Params, ValuesOf } from '../../../contract/params.ts';
import { maxValue } from './actionSelection.ts';
import type { Context, RlAlgorithm } from './algorithm.ts';
import type { RlParams } from './params.ts';
import type { RlState } from './state.ts';

/** With more states, reading every agent's table in each frame is too slow. */
const MAX_GLYPH_STATES = 200;

/**
 * Logs the rule `explore` if the action just selected was exploratory, and otherwise `select`. Unless the
 * algorithm says so itself, an action is exploratory if it does not have the highest value. Call it only in
 * recorded runs.
 */
export function reportSelection<P extends RlParams & Params, M>(
  algorithm: RlAlgorithm<P, M>,
  memory: M,
  context: Context<ValuesOf<P>>,
  agent: number,
  state: number,
  scratch: Float64Array,
): void {
  const { select, explore } = algorithm.rules;
  if (!explore) {
    context.host.log?.followed(agent, select);
    return;
  }
  algorithm.actionValues?.(memory, context, agent, state, scratch);
  const hasLowerValue = scratch[context.actions[agent]] < maxValue(scratch, 0, scratch.length);
  const isExploring = algorithm.hasExplored?.(memory, context, agent) ?? hasLowerValue;
  context.host.log?.followed(agent, isExploring ? explore : select);
}

export function createRlGlyphs<P extends RlParams & Params, M>(
  algorithm: RlAlgorithm<P, M>,
  createContext: (state: RlState<M>, host: Host, values: ValuesOf<P>) => Context<ValuesOf<P>> | null,
): Glyph<RlState<M>, ValuesOf<P>>[] {
  return [
    {
      kind: 'number',
      label: 'Option just tried',
      applies: (_state, { play }) => play?.stateCount() === 1,
      read: ({ actions }, _host, _values, agent) => (actions[agent] < 0 ? undefined : actions[agent] + 1),
    },
    {
      kind: 'arc',
      label: 'States with a preferred action',
      colour: 'green',
      applies(_state, { play }) {
        const states = play?.stateCount() ?? 0;
        return algorithm.actionValues !== undefined && states > 1 && states <= MAX_GLYPH_STATES;
      },
      read(state, host, values, agent) {
        const context = createContext(state, host, values);
        if (context === null || state.memory === null) return undefined;
        return shareOfStatesLearned(algorithm, state.memory, context, agent);
      },
    },
  ];
}

/** The share of states in which the agent's action values are not all equal. */
function shareOfStatesLearned<P extends RlParams & Params, M>(
  algorithm: RlAlgorithm<P, M>,
  memory: M,
  context: Context<ValuesOf<P>>,
  agent: number,
): number {
  const states = context.play.stateCount();
  const row = new Float64Array(context.play.actionCount());
  let learned = 0;
  for (let state = 0; state < states; state++) {
    algorithm.actionValues?.(memory, context, agent, state, row);
    if (row.some((value) => value !== row[0])) learned += 1;
  }
  return learned / states;
}
