import type { Command } from '../../../../../../src/engine/contract/command.ts';
import { type Process, type Step, stepDefaults } from '../../../../../../src/engine/contract/processSteps.ts';
import { metricValues } from '../../../../../../src/engine/kernel/outcome.ts';
import type { World } from '../../../../../../src/engine/kernel/world.ts';
import { openWorld } from '../../../../../../src/engine/open.ts';
import { smallScenario } from '../../../../../helpers/layers.ts';

export const scenarioOf = (agents: number, values: object, rest: object = {}) => ({
  ...smallScenario,
  agents,
  environment: { id: 'process', ...values },
  ...rest,
});

export const processOf = (steps: Partial<Step>[], work: Partial<Process> = {}): Process => ({
  arrivalsPerHour: 0,
  tasks: 0,
  startSeconds: 0,
  handOffAfter: 0,
  waves: false,
  agentPrice: 0,
  ...work,
  steps: steps.map((step) => ({ ...stepDefaults, ...step })),
});

/** The environment's metrics, without their prefix. */
export const metricsOf = (world: World): Record<string, number> =>
  Object.fromEntries(
    Object.entries(metricValues(world)).map(([id, value]) => [id.replace('environment.', ''), value]),
  );

export function run(
  agents: number,
  values: object,
  seconds: number,
  commands: Command[] = [],
  rest: object = {},
) {
  const world = openWorld(scenarioOf(agents, values, rest), commands);
  world.advance(seconds);
  return metricsOf(world);
}
