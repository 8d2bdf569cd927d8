import type { AgentAction } from '../../../contract/action.ts';
import { firstSourceAction } from '../../actions/firstSource.ts';
import { type EpidemicState, SUSCEPTIBLE } from './compartments.ts';

/**
 * What the user can do to an agent in an epidemic. An outbreak is an update of the 'facts' workload, so these are
 * that workload's actions, relabelled in the words of epidemiology.
 */
export const epidemicActions: readonly AgentAction<EpidemicState>[] = [
  {
    ...firstSourceAction,
    label: 'Start the outbreak here',
    help: 'Restarts the run with this agent as the first case.',
  },
  {
    id: 'inject',
    label: 'Infect',
    help: 'Starts a further outbreak at this agent now.',
    event: 'is infected',
    injects: true,
    applies: (_state, _host, _values, { environment }) => environment.id === 'facts',
    isAvailable: ({ compartment }, _host, _values, agent) => compartment[agent] === SUSCEPTIBLE,
  },
];
