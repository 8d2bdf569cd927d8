/** Runs the start of a scenario unseen, so that the Playground can choose charts whose metrics change. */
import type { Command } from '../../engine/contract/command.ts';
import type { Recording } from '../../engine/contract/recording.ts';
import { atOnce } from '../../engine/contract/resumable.ts';
import type { Scenario } from '../../engine/contract/scenario.ts';
import { validateCommand } from '../../engine/kernel/validateCommand.ts';
import { Recorder } from '../../engine/kernel/recording/recorder.ts';
import { openWorld, partsOf } from '../../engine/open.ts';

/** The user waits for a trial, so it gets a few tenths of a second's work. */
const MAX_WORK = 200_000;

export type Trial = Pick<Recording, 'metrics' | 'series' | 'seconds'>;

/** The page leaves out an action that no longer fits, such as the crash of an agent that has gone. */
function validCommands(scenario: Scenario, commands: readonly Command[]): readonly Command[] {
  if (commands.length === 0) return commands;
  const world = openWorld(scenario);
  return commands.filter((command) => validateCommand(world, command) === null);
}

/** The metrics of a run's first seconds, as far as the work limit allows. Null if the run is invalid. */
export function trialRun(scenario: Scenario, commands: readonly Command[], seconds: number): Trial | null {
  try {
    const options = { maxMessagesInFlight: 1, agentHistory: false };
    const recorder = new Recorder(partsOf(scenario), validCommands(scenario, commands), MAX_WORK, options);
    const { metrics, series } = atOnce(recorder.record(seconds, MAX_WORK));
    return { metrics, series, seconds: recorder.world.now };
  } catch (error) {
    if (error instanceof RangeError) return null;
    throw error;
  }
}
