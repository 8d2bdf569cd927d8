/** Helpers for the commands that the engine offers in any scenario, such as crashing an agent or cutting a link. */
import type { Command } from '../../engine/contract/command.ts';
import { PROGRAM_ID } from '../../engine/contract/program.ts';
import type { Recording } from '../../engine/contract/recording.ts';
import type { LiveCommand } from '../../engine/contract/session.ts';

/** The factor by which the Slow down action multiplies durations. */
export const SLOWDOWN = 10;
const NETWORK_COMMANDS = ['cut', 'isolate', 'partition', 'slow'];

/** Whether a command can have an effect in a run. A team's messages, for example, bypass the network. */
export function canTakeEffect(
  { actions, scenario, provides }: Recording,
  command: Pick<Command, 'do' | 'from'>,
): boolean {
  if (!actions.includes(command.do)) return false;
  if (!NETWORK_COMMANDS.includes(command.do)) return true;
  // `provides` lists what the run's modules use. Without it, or with a learner that is a program, anything may matter.
  if (!provides || scenario?.learner?.id === PROGRAM_ID) return true;
  const slowsAgent = command.do === 'slow' && command.from === undefined;
  return provides.includes('messages') || (slowsAgent && provides.includes('timedWork'));
}

/** Splits the agents in two by number. The smaller half, group 1, starts at `first` and wraps around to agent 0. */
export function partitionFrom(n: number, first: number): LiveCommand {
  const smallerSize = Math.floor(n / 2);
  const groups = Array.from({ length: n }, (_, agent) => {
    const placesAfterFirst = (agent - first + n) % n;
    return placesAfterFirst < smallerSize ? 1 : 0;
  });
  return { do: 'partition', groups };
}

/** A command that also names its agent, if a module has named it. A user's graph has one size, so its numbers last. */
export function withAgentName({ names, scenario }: Recording, command: LiveCommand): LiveCommand {
  const target = scenario?.topology.id === 'given' ? undefined : names?.[command.agent ?? -1];
  return target === undefined ? command : { ...command, target };
}
