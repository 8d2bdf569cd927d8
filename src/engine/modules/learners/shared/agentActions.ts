/** What a user can do to a learning agent during a run: make it lie, or change how selfish it is. */
import type { AgentAction } from '../../../contract/action.ts';
import type { Host } from '../../../contract/host.ts';
import { honestyActions, selfishnessActions } from '../../actions/traitActions.ts';

/** Whether the two players of a game can earn different rewards. Otherwise selfishness changes nothing. */
function hasConflictingRewards({ play, n }: Host): boolean {
  if (!play?.payoff || n < 2) return false;
  // The game of agent 0 stands for all. If it has no partner now (-1), agent 1 takes that role.
  const partner = Math.max(1, play.partner?.(0) ?? 1);
  for (let own = 0; own < play.actionCount(); own++)
    for (let other = 0; other < play.actionCount(); other++)
      if (play.payoff(0, own, other) !== play.payoff(partner, other, own)) return true;
  return false;
}

/** The user's actions on an agent. `communicates` says whether the agents send each other anything. */
export const rlActions = <V>(communicates: (values: V) => boolean): AgentAction<unknown, V>[] => [
  ...honestyActions<V>({
    help: 'From now on it falsifies everything that it shares.',
    applies: (_state, { play, n }, values) => play !== null && n > 1 && communicates(values),
  }),
  ...selfishnessActions({
    selfishHelp: 'From now on it learns from its own reward only.',
    cooperativeHelp: 'From now on it learns from the mean of its own and its partner’s reward.',
    applies: (_state, host) => hasConflictingRewards(host),
    // `concern` is the weight that an agent gives to the mean reward, so selfishness is its complement.
    read: ({ traits }, agent) => 1 - traits.concern[agent],
    write(_state, { traits }, agent, selfishness) {
      traits.concern[agent] = 1 - selfishness;
    },
  }),
];
