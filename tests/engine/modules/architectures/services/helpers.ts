import type { FullName } from '../../../../../src/engine/contract/metric.ts';
import { metricValues } from '../../../../../src/engine/kernel/outcome.ts';
import type { World } from '../../../../../src/engine/kernel/world.ts';
import type { DeploymentState } from '../../../../../src/engine/modules/architectures/services/state.ts';
import type { RequestState } from '../../../../../src/engine/modules/environments/workloads/requests/metrics.ts';
import { openWorld } from '../../../../../src/engine/open.ts';
import { layerState } from '../../../../../src/extras/evidence/layerState.ts';

type Settings = Record<string, unknown>;

/** Service requests on a complete network with a latency of 10 ms. `extra` overrides top-level fields. */
export const scenario = (
  agents: number,
  environment: Settings,
  architecture: Settings,
  extra: Settings = {},
) => ({
  version: 1,
  seed: 5,
  agents,
  topology: { id: 'complete' },
  network: { id: 'constant', meanSeconds: 0.01 },
  protocol: { id: 'flooding' },
  environment: { id: 'requests', ...environment },
  architecture,
  ...extra,
});

/** Workload settings that remove all randomness from arrivals and service times. */
export const regular = { arrivals: 'regular', distribution: 'deterministic' };

export const requestState = (world: World) => layerState<RequestState>(world, 'environment');
export const deploymentState = (world: World) => layerState<DeploymentState>(world, 'architecture');

/** A fault that crashes one agent at a given time. A duration of 0 is permanent. */
export const crashAt = (atSeconds: number, agent: number, lastsSeconds = 0) => ({
  id: 'crash',
  law: 'once',
  atSeconds,
  lastsSeconds,
  who: 'named',
  named: String(agent),
});

/** Runs a scenario for `seconds` and returns all metrics. */
export function run(seconds: number, ...args: Parameters<typeof scenario>): Record<FullName, number> {
  const world = openWorld(scenario(...args));
  world.advance(seconds);
  return metricValues(world);
}
