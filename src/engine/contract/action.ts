import type { Host } from './host.ts';
import type { ChoiceParam, NumberParam } from './params.ts';
import type { Resumable } from './resumable.ts';
import type { Scenario } from './scenario.ts';

export type ActionValue = number | string;

/** An action as plain data, for the page and the docs. */
export interface ActionInfo {
  /** Stored in commands, such as "time-out". If several modules of a run offer one id, the first one acts. */
  id: string;
  /** The button's text, in the imperative: "Time out now". */
  label: string;
  /** One sentence, ending in a full stop. */
  help: string;
  /** The timeline's text after the agent's name: "times out". An action's value is appended. */
  event: string;
  /** The value that the user chooses, if the action takes one. */
  value?: NumberParam | ChoiceParam;
  /** Instead of `apply`: restarts the run with the agent's number as the parameter at this path. */
  sets?: string;
  /** Instead of `apply`: sends the `inject` command, which is then offered under this action's label only. */
  injects?: boolean;
}

/**
 * Something that the user can do to one agent. The inspector and the timeline offer it, and the `act` command
 * carries it.
 *
 *     { id: 'time-out', label: 'Time out now', help: 'Expires its timer.', event: 'times out',
 *       needsTimer: 0, apply: (_state, host, _values, agent) => host.after(agent, 0, 0) }
 */
export interface AgentAction<S = unknown, V = unknown> extends ActionInfo {
  /** Return false if the action would have no effect anywhere in this scenario. */
  applies?(state: S, host: Host, values: V, scenario: Scenario): boolean;
  /** It acts on the whole system, even through a crashed agent, and adds its own note to the timeline. */
  isGlobal?: boolean;
  /** The action applies only if a module of the run has this hook. */
  needsHook?: 'share' | 'agree';
  /** Return false if the action would have no effect on this agent now. Crashed agents take no actions. */
  isAvailable?(state: S, host: Host, values: V, agent: number): boolean;
  /** The action is available only while this timer of the agent is pending. */
  needsTimer?: number;
  /** The agent's present value, at which the action's control starts. */
  read?(state: S, host: Host, values: V, agent: number): ActionValue;
  /** Once an agent has taken the action, its label in the network view, such as "dishonest". Called every frame. */
  tag?(state: S, host: Host, values: V, agent: number): string | undefined;
  /** Gives the tag the colour reserved for wrong or malicious behaviour. */
  harmful?: boolean;
  /** The effect. It is called like any other hook, and only while the action is available. */
  apply?(state: S, host: Host, values: V, agent: number, value: ActionValue): void | Resumable;
}

/** An action that an agent can take now. */
export interface ActionOffer extends ActionInfo {
  current?: ActionValue;
}

/** The label of an agent that the user has changed. */
export interface AgentTag {
  agent: number;
  text: string;
  harmful: boolean;
}

export function describeAction({ id, label, help, event, value, sets, injects }: ActionInfo): ActionInfo {
  return {
    id,
    label,
    help,
    event,
    ...(value && { value }),
    ...(sets && { sets }),
    ...(injects && { injects }),
  };
}
