import { formatFixed } from '../../../../contract/format.ts';
import type { Scene } from '../../../../contract/scene.ts';
import type { Context } from '../../shared/algorithm.ts';
import { actionNames, numberCell, textCell, workingsScene } from '../../shared/workings.ts';
import { activeTeams, positionInTeam } from '../teams.ts';
import { advantage, type ComaMemory, jointKey, type Values } from './credit.ts';
import { valueIndex } from './critic.ts';

const MAX_MEMBERS_SHOWN = 4;

/** The counterfactual advantages of the latest joint action of the agent's team. */
export function creditScene(
  memory: ComaMemory,
  context: Context<Values>,
  shown: number,
  observations: Int32Array,
): Scene | null {
  const { play, actions, frozen, values } = context;
  // Central-V ('surprise') has no counterfactual advantages.
  if (values.credit === 'surprise') return null;
  const teams = [...activeTeams(play, { action: actions }, frozen)];
  const shownTeam = teams.find(({ members }) => members.includes(shown));
  if (!shownTeam) return null;
  const { members, team } = shownTeam;
  const key = jointKey(memory.critic, context, team, members, observations, actions);
  const value = memory.critic.value[valueIndex(memory.critic, team, key)];
  // The scratch space in `memory` is part of the simulation's state, which a view must not change.
  const copy = { ...memory, probabilities: new Float64Array(memory.actions) };
  return workingsScene({
    label: 'Critic',
    caption: 'credit = joint action − average over the agent’s own actions',
    columns: ['Joint action', 'Counterfactual', 'Credit'],
    rows: members.slice(0, MAX_MEMBERS_SHOWN).map((agent) => {
      const position = positionInTeam(play, team, agent);
      const credit = advantage(copy, team, key, {
        agent,
        position,
        state: observations[agent],
        action: actions[agent],
      });
      return {
        agent,
        note: `for ${actionNames(play)[actions[agent]]}`,
        cells: [
          numberCell(value),
          numberCell(value - credit),
          textCell(formatFixed(credit), { label: '', colour: credit < 0 ? 'wrong' : 'green', pale: true }),
        ],
      };
    }),
  });
}
