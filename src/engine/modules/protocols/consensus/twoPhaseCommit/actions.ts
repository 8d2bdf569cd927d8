import type { AgentAction } from '../../../../contract/action.ts';
import { TIME_OUT } from '../../shared/timeOutAction.ts';
import { COORDINATOR, COORDINATOR_TIMER, IN_DOUBT_TIMER, type State } from './state.ts';

/** Lets the user expire an agent's timer, by setting it again with no delay. */
export const timeOut: AgentAction<State> = {
  ...TIME_OUT,
  help: 'The coordinator aborts the transactions whose votes it awaits. A participant in doubt asks for the decision.',
  isAvailable: ({ active: undecided, participants }, _host, _values, agent) =>
    agent === COORDINATOR ? undecided.size > 0 : participants[agent].prepared.size > 0,
  apply({ active: undecided }, host, _values, agent) {
    if (agent !== COORDINATOR) return host.after(agent, IN_DOUBT_TIMER, 0);
    for (const transaction of undecided.values()) transaction.startedAt = -Infinity;
    host.after(agent, COORDINATOR_TIMER, 0);
  },
};
