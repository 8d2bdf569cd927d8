import type { Command } from '../../../../src/engine/contract/command.ts';
import type { TaskReplay } from '../../../../src/engine/contract/replay.ts';
import type { Scenario } from '../../../../src/engine/contract/scenario.ts';
import { TEAM_DESIGNS, type TeamOverrides, teamScenario } from '../../../helpers/teams.ts';
import { drive } from '../../session/helpers.ts';

export const TASKS = 8;

export const team = (
  id: string,
  agents: number,
  { architecture, environment, ...rest }: TeamOverrides = {},
): Scenario =>
  teamScenario(id, {
    agents,
    architecture: { budget: 100_000, tests: false, ...architecture },
    environment: {
      limit: TASKS,
      steps: 6,
      parallelShare: id === 'chain' ? 0 : 1,
      difficulty: 0.5,
      ...environment,
    },
    ...rest,
  });

export const attempts = (strategy: string, agents: number, values: object = {}): Scenario => ({
  ...teamScenario('sampling', { agents, architecture: { strategy, ...values } }),
  environment: { id: 'attempts', preset: 'cruxeval', limit: TASKS },
});

/** Every way of working together, by name. */
export const everyDesign = (agents: number): [string, Scenario][] => [
  ...TEAM_DESIGNS.map((id): [string, Scenario] => [id, team(id, agents)]),
  ...['vote', 'lead', 'checker', 'debate', 'cascade'].map((id): [string, Scenario] => [
    id,
    attempts(id, agents),
  ]),
];

export function runTasks(scenario: Scenario, commands: readonly Command[] = []) {
  const { session, data, seek } = drive(scenario, commands);
  seek(1e5);
  const replays: TaskReplay[] = [];
  for (let serial = 0; serial < TASKS; serial++) {
    const replay = session.replays.find(Infinity, serial);
    if (replay?.serial === serial) replays.push(replay);
  }
  return { data, replays };
}
