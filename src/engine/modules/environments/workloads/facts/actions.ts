import type { AgentAction } from '../../../../contract/action.ts';

/** Protocols whose updates are not rumours, such as epidemics, declare these two ids with their own words. */
export const rumourActions: readonly AgentAction[] = [
  {
    id: 'start-here',
    label: 'Start the rumour here',
    help: 'Restarts the run with this agent as the first source.',
    event: 'is the first source',
    sets: 'environment.origin',
    needsHook: 'share',
    applies: (_state, _host, _values, { environment }) =>
      environment.id === 'facts' && environment.updates === true && environment.own === 0,
  },
  {
    id: 'inject',
    label: 'Add a rumour',
    help: 'Creates a further update at this agent now.',
    event: 'starts a new rumour',
    injects: true,
    needsHook: 'share',
  },
];
