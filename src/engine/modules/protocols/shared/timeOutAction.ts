import type { AgentAction } from '../../../contract/action.ts';

/** The id and words that every protocol's time-out action shares. */
export const TIME_OUT = { id: 'time-out', label: 'Time out now', event: 'times out' };

/** Expires one of the agent's timers, whether or not it is pending. `onTimer` gets 0 as the timer's value. */
export const forcedTimeOutAction = (timer: number, help: string): AgentAction => ({
  ...TIME_OUT,
  help,
  apply: (_state, host, _values, agent) => host.after(agent, timer, 0),
});

/** Expires one of the agent's timers while it is pending. */
export const timeOutAction = (timer: number, help: string): AgentAction => ({
  ...forcedTimeOutAction(timer, help),
  needsTimer: timer,
});
