import type { FullName } from '../../src/engine/contract/metric.ts';
import type { Scenario } from '../../src/engine/contract/scenario.ts';
import { openWorld } from '../../src/engine/open.ts';
import { expect } from 'vitest';
import type { Command } from '../../src/engine/contract/command.ts';
import { metricValues, verdictOf } from '../../src/engine/kernel/outcome.ts';
import { architectures } from '../../src/engine/modules/architectures/index.ts';
import type { World } from '../../src/engine/kernel/world.ts';
import type { TasksState } from '../../src/engine/modules/environments/workloads/tasks/state.ts';

/** Every team architecture, including any added later. Service architectures have no token budget. */
export const TEAM_DESIGNS = [...architectures.values()]
  .filter(({ params }) => 'budget' in params)
  .map(({ id }) => id);

/** Overrides of the default: five agents and twenty tasks. */
export interface TeamOverrides {
  agents?: number;
  network?: object;
  protocol?: object;
  environment?: object;
  population?: object;
  architecture?: object;
}

/** One architecture on a closed loop of tasks. */
export const teamScenario = (id: string, overrides: TeamOverrides = {}): Scenario => ({
  version: 1,
  seed: 5,
  agents: overrides.agents ?? 5,
  topology: { id: 'complete' },
  network: { id: 'constant', meanSeconds: 0.2, ...overrides.network },
  protocol: { id: 'broadcast', ...overrides.protocol },
  environment: { id: 'tasks', arrivals: 'one', limit: 20, ...overrides.environment },
  population: { id: 'alike', ...overrides.population },
  architecture: { id, ...overrides.architecture },
});

export const openTeam = (id: string, overrides: TeamOverrides = {}, commands: Command[] = []): World =>
  openWorld(teamScenario(id, overrides), commands);

/** Runs until all tasks are answered, and returns all metrics. */
export function runToEnd(world: World): Record<FullName, number> {
  world.advance(1e6, 2e6, () => verdictOf(world).state !== 'running');
  expect(verdictOf(world).state).toBe('done');
  return metricValues(world);
}

/** The mean tokens of all answered tasks. Unlike the metric, it has a value even if all were given up. */
export function tokensPerAnswer(world: World): number {
  const { tokens, answered } = world.layer('environment')!.state as TasksState;
  return tokens / answered;
}
