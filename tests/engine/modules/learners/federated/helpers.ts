import type { FullName } from '../../../../../src/engine/contract/metric.ts';
import { metricValues } from '../../../../../src/engine/kernel/outcome.ts';
import type { World } from '../../../../../src/engine/kernel/world.ts';
import type { ModelState } from '../../../../../src/engine/modules/learners/federated/shared/models.ts';
import { openWorld } from '../../../../../src/engine/open.ts';
import { layerState } from '../../../../../src/extras/evidence/layerState.ts';

/** By default, four agents with the quadratic objectives of the evidence cases. */
export const federatedWorld = (learner: object, overrides: object = {}): World =>
  openWorld({
    version: 1,
    seed: 5,
    agents: 4,
    topology: { id: 'complete' },
    network: { id: 'constant', meanSeconds: 0.1 },
    protocol: { id: 'broadcast' },
    environment: { id: 'quadratics', noise: 0 },
    learner,
    ...overrides,
  });

export const modelState = (world: World): ModelState => layerState<ModelState>(world, 'learner');

/** Advances the world and reads a metric. */
export function metricAt(world: World, seconds: number, id: FullName): number {
  world.advance(seconds);
  return metricValues(world)[id];
}

export const federatedLearners = [
  'fedavg',
  'scaffold',
  'parameter-server',
  'decentralized-sgd',
  'gossip-learning',
] as const;
