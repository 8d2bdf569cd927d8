import type { Value } from './params.ts';

/**
 * An intervention in a running simulation. A run is fully determined by scenario, seed and commands. Commands
 * with equal times apply in list order.
 */
export interface Command {
  /** Simulated seconds, >= 0. */
  time: number;
  do:
    | 'set' // path, value: change a live parameter ("protocol.fanout", "network.loss")
    | 'crash' // agent
    | 'restart' // agent
    | 'inject' // agent: create an update, client command or task there, depending on the environment
    | 'act' // agent, action, value?: one of the modules' `actions`, such as "time-out"
    | 'cut' // from, to: both directions
    | 'isolate' // agent: cut all its links
    | 'heal' // from, to: one link; agent: undo its `isolate` and `slow`; neither: everything, including partitions
    | 'slow' // value: latency factor, for one link (from, to) or for an agent's links and work (agent)
    | 'partition' // groups: group of each agent; messages between groups are dropped
    // from, to, value: arrival time of a message in flight; message?: its index among several such messages.
    // Without `from`, `message` is a serial number, which only holds for a recording with as many commands.
    | 'drop'
    | 'delay' // from, to, value, message?: as for `drop`; until: its new arrival time
    | 'duplicate' // as for `delay`, but a copy arrives at `until`
    | 'place' // cell or cells, value: set grid cells to one of `Board.placeable`
    // For learners. Without `agent`, these apply to all agents.
    | 'freeze' // stop learning; value false resumes it
    | 'exploit' // stop exploring; value false resumes it
    | 'forget'; // reset everything learned
  agent?: number;
  /** The name that a module gives `agent`, such as "Inventory #2". A run that has this name acts on that agent. */
  target?: string;
  /** What compared designs call that agent. A run without `target` acts on the first of these names that it has. */
  aliases?: readonly string[];
  /** `agent` was the leader, so the command acts on whichever agent leads when it is due. */
  role?: 'leader';
  /** For `restart` and `heal`: ends only the effect of the command with this time, so that overlapping ones go on. */
  since?: number;
  /** With `since`: the kind of that command, as an agent can be isolated and slowed at one instant. */
  ends?: Command['do'];
  action?: string;
  from?: number;
  to?: number;
  message?: number;
  until?: number;
  cell?: number;
  cells?: readonly number[];
  path?: string;
  value?: Value;
  groups?: readonly number[];
  /** The share of the agents that group 1 was given, if `groups` has been rounded to another size. It affects no run. */
  share?: number;
}

/** Whether a command names one message by its arrival time, which holds only in the run as it was recorded. */
export const namesMessage = ({ do: name }: Pick<Command, 'do'>): boolean =>
  name === 'drop' || name === 'delay' || name === 'duplicate';

/** The commands that are passed to learners. */
export const learnerCommands = ['freeze', 'exploit', 'forget'] as const;
export type LearnerCommand = (typeof learnerCommands)[number];
