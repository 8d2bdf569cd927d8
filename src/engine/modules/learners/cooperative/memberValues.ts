import type { Scene } from '../../../contract/scene.ts';
import { maxValue } from '../shared/actionSelection.ts';
import type { Context } from '../shared/algorithm.ts';
import { qRow, type QTable } from '../shared/qTable.ts';
import { MAX_ACTIONS_SHOWN, nameActions, numberCell, workingsScene } from '../shared/workings.ts';

/**
 * The values that a pair's team value is made from. They cover all states if those fit, and otherwise each
 * agent's latest state.
 */
export function memberValuesScene(
  table: QTable,
  { play }: Context<unknown>,
  shown: number,
  observations: Int32Array,
): Scene | null {
  const { q, states, actions } = table;
  if (actions > MAX_ACTIONS_SHOWN) return null;
  const agents = [shown, play.partner?.(shown) ?? -1].filter((agent) => observations[agent] >= 0);
  const showsAll = states > 1 && states * actions <= MAX_ACTIONS_SHOWN;
  const statesOf = (agent: number): number[] =>
    showsAll ? Array.from({ length: states }, (_, state) => state) : [observations[agent]];
  const names = nameActions(actions);
  return workingsScene({
    label: 'Each agent’s own Q-values',
    caption: 'the best action in each state is shaded',
    columns: showsAll
      ? statesOf(shown).flatMap((state) => names.map((_, action) => `Q(s${state + 1}, a${action + 1})`))
      : names,
    rows: agents.map((agent) => ({
      label: `Agent ${agent}`,
      agent,
      cells: statesOf(agent).flatMap((state) => {
        const row = qRow(table, agent, state);
        const best = maxValue(q, row, actions);
        return names.map((_, action) => numberCell(q[row + action], q[row + action] === best));
      }),
    })),
  });
}
