/** Reads from a run's recording which of its commands did nothing, such as the crash of a leader during an election. */
import { type Command, namesMessage } from '../../engine/contract/command.ts';
import type { Note } from '../../engine/contract/frame.ts';
import type { Recording } from '../../engine/contract/recording.ts';
import { withAgentNames } from './agentNames.ts';

export const reportsNoEffect = ({ kind }: Note): boolean => kind === 'no effect';

/**
 * Returns a function that says in the run's words why a command did nothing: "There was no leader to crash". That gives
 * undefined if the command took effect, or if the run has yet to reach it.
 */
export function readFailures({ notes, names }: Recording): (command: Command) => string | undefined {
  const failures = notes.filter(reportsNoEffect);
  return (command) => {
    const { time, agent, role } = command;
    // The note about a missing leader or message names no agent.
    const isAbout = (note: Note): boolean =>
      note.agent === undefined ? role !== undefined || namesMessage(command) : note.agent === agent;
    const failure = failures.find((note) => note.time === time && isAbout(note));
    if (!failure) return undefined;
    // The failure may be that of another command at the same instant.
    const tookEffect = notes.some(
      (note) => note.time === time && note.kind === command.do && note.agent === agent,
    );
    return tookEffect ? undefined : withAgentNames(failure.text, names).replace(/\.$/, '');
  };
}

export const listFailedCommands = (recording: Recording): Command[] =>
  recording.commands?.length ? recording.commands.filter(readFailures(recording)) : [];
