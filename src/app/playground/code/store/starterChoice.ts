/** Which starter the Code tab uses for a scenario. A starter is a sample program with a scenario of its own. */
import { type ProgramFamily, programsOf } from '../../../../engine/contract/program.ts';
import type { Scenario } from '../../../../engine/contract/scenario.ts';
import { blankStarter, type Starter, starters } from '../../../../programs/starters.ts';
import { editableFamily, findStarterId } from '../../../../programs/twins.ts';

/** The starter that resembles the scenario's built-in module, or else the first of the family. */
export function suggestStarter(scenario: Scenario, family = editableFamily(scenario)): Starter {
  const candidates = starters.filter((starter) => starter.family === family);
  return candidates.find(({ id }) => id === findStarterId(scenario)) ?? candidates[0];
}

/** The starter whose scenario must replace this one to run a program of the family. Undefined if it can run here. */
export function findReplacingStarter(scenario: Scenario, family: ProgramFamily): Starter | undefined {
  if (programsOf(scenario).some((program) => program.family === family)) return undefined;
  const starter = suggestStarter(scenario, family);
  const hasSameEnvironment = scenario.environment.id === starter.scenario.environment.id;
  if (hasSameEnvironment && family === editableFamily(scenario)) return undefined;
  // A protocol that no starter resembles gets the blank scenario, whose fully linked agents suit most programs.
  const resemblesModule = starter.id === findStarterId(scenario);
  return family === 'protocol' && !resemblesModule ? blankStarter : starter;
}
