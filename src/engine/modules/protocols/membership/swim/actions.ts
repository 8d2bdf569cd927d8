import type { AgentAction } from '../../../../contract/action.ts';
import { TIME_OUT } from '../../shared/timeOutAction.ts';
import { PERIOD_TIMER, type SwimState } from './state.ts';

export const timeOut: AgentAction<SwimState> = {
  ...TIME_OUT,
  help: 'Ends its current probe as if no Ack had arrived, so that it suspects the target.',
  isAvailable: ({ target }, _host, _values, agent) => target[agent] >= 0,
  apply({ acked, target, hasMissedProbe }, host, _values, agent) {
    acked[agent] = 0;
    hasMissedProbe[target[agent]] = 1;
    host.after(agent, PERIOD_TIMER, 0);
  },
};
