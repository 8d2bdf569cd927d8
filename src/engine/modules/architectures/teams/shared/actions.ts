import type { AgentAction } from '../../../../contract/action.ts';
import { honestyActions, selfishnessActions, setSkill } from '../../../actions/traitActions.ts';
import { type EffortLearner, forgetEffort } from '../incentives/effort.ts';

export const teamActions: readonly AgentAction<{ effort: EffortLearner }>[] = [
  setSkill,
  ...honestyActions({
    help: 'From now on it reports a wrong result for every step.',
    // An agent that works alone reports to nobody.
    applies: (_state, { n }, _values, { architecture }) => n > 1 && architecture?.id !== 'single',
  }),
  ...selfishnessActions<{ effort: EffortLearner }>({
    selfishHelp: 'From now on it learns how much effort pays for itself, and may free-ride.',
    cooperativeHelp: 'From now on it always makes the full effort.',
    read: ({ traits }, agent) => traits.selfishness[agent],
    write({ effort }, { traits }, agent, selfishness) {
      traits.selfishness[agent] = selfishness;
      forgetEffort(effort, agent);
    },
  }),
];
