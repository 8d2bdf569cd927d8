import type { FullName } from '../../../../engine/contract/metric.ts';
import type { JsonObject } from '../../../../engine/contract/values.ts';
import { metricValues } from '../../../../engine/kernel/outcome.ts';
import type { World } from '../../../../engine/kernel/world.ts';
import type { ModelState } from '../../../../engine/modules/learners/federated/shared/models.ts';
import { openWorld } from '../../../../engine/open.ts';
import { layerState } from '../../layerState.ts';
import type { Experiment } from '../../types.ts';
import { rlScenario } from '../learning/runs.ts';

/** Agents on a complete graph with a latency of 0.1 s. */
export const federatedScenario = (
  agents: number,
  learner: JsonObject,
  environment: JsonObject,
  overrides: JsonObject = {},
): JsonObject => ({ ...rlScenario(environment, learner, agents, 1), ...overrides });

/** Client i minimizes ½ aᵢ (x − bᵢ)². These are the curvatures a and the targets b. */
export const CURVATURES = [1, 4, 0.5, 2];
export const TARGETS = [0, 1, -2, 3];

/** The quadratic objectives of the bundled cases, one per agent. */
export const quadratics: JsonObject = {
  id: 'quadratics',
  curvature: [CURVATURES],
  target: [TARGETS],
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

type CaseFields = Omit<Experiment, 'family' | 'kind' | 'how'> & Partial<Pick<Experiment, 'how'>>;

/** Fills in the fields that all federated learning cases share. */
export const federatedCase = (fields: CaseFields): Experiment => ({
  family: 'fed',
  kind: 'closed',
  how: 'engine',
  ...fields,
});
