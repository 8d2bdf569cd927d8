import type { AgentAction } from '../../contract/action.ts';

/** Moves the first update of the spreading workload to an agent. A protocol may give it another label. */
export const firstSourceAction: AgentAction = {
  id: 'start-here',
  label: 'Start the rumour here',
  help: 'Restarts the run with this agent as the first source.',
  event: 'is the first source',
  sets: 'environment.origin',
  needsHook: 'share',
  // 'facts' is the spreading workload. It has one first source only if no agents start with their `own` updates.
  applies: (_state, _host, _values, { environment }) =>
    environment.id === 'facts' && environment.updates === true && environment.own === 0,
};
