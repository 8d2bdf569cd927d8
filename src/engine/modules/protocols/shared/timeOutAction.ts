import type { AgentAction } from '../../../contract/action.ts';

/** "Time out now": expires one of the agent's pending timers. `wake` gets 0 as the timer's value. */
export const timeOutAction = (timer: number, help: string): AgentAction => ({
  id: 'time-out',
  label: 'Time out now',
  help,
  event: 'times out',
  needsTimer: timer,
  apply: (_state, host, _values, agent) => host.after(agent, timer, 0),
});
