import type { FullName } from '../../../engine/contract/metric.ts';
import type { JsonObject } from '../../../engine/contract/values.ts';
import { metricValues } from '../../../engine/kernel/outcome.ts';
import type { World } from '../../../engine/kernel/world.ts';
import type { ModelState } from '../../../engine/modules/learners/federated/shared/models.ts';
import { openWorld } from '../../../engine/open.ts';
import { layerState } from '../../layerState.ts';
import type { Case } from '../../types.ts';

/** Agents on a complete graph with a latency of 0.1 s. */
export const federatedScenario = (
  agents: number,
  learner: JsonObject,
  environment: JsonObject,
  overrides: JsonObject = {},
): JsonObject => ({
  version: 1,
  seed: 1,
  agents,
  topology: { id: 'complete' },
  network: { id: 'constant', meanSeconds: 0.1 },
  protocol: { id: 'broadcast' },
  environment,
  learner,
  ...overrides,
});

/** The quadratic objectives of the bundled cases, one per agent. */
export const quadratics: JsonObject = {
  id: 'quadratics',
  curvature: [[1, 4, 0.5, 2]],
  target: [[0, 1, -2, 3]],
  noise: 0,
  start: 10,
};

export const modelState = (world: World): ModelState => layerState<ModelState>(world, 'learner');

/** A metric at the end of a run. */
export function metricAfter(scenario: JsonObject, seconds: number, id: FullName): number {
  const world = openWorld(scenario);
  world.advance(seconds);
  return metricValues(world)[id];
}

type CaseFields = Pick<Case, 'id' | 'scenario' | 'metric' | 'expected' | 'tol' | 'source'> & {
  how?: Case['how'];
};

/** Fills in the fields that all federated learning cases share. */
export const federatedCase = ({ how = 'engine', ...fields }: CaseFields): Case => ({
  ...fields,
  family: 'fed',
  kind: 'closed',
  how,
});
