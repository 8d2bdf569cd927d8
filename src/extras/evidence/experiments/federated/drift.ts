// Client drift: with several local steps per round, each client moves towards its own optimum, and the average of
// their models no longer converges to the optimum of all data.

import { pow } from '../../../../engine/math/index.ts';
import type { JsonObject } from '../../../../engine/contract/values.ts';
import { metricValues } from '../../../../engine/kernel/outcome.ts';
import { openWorld } from '../../../../engine/open.ts';
import type { Experiment } from '../../types.ts';
import {
  CURVATURES,
  federatedCase,
  federatedScenario,
  metricAfter,
  modelState,
  quadratics,
  TARGETS,
} from './runs.ts';

/** A round takes one second, and the runs have converged by this time. */
const SECONDS = 4000;
/** The learning rate η. */
const RATE = 0.1;

/**
 * FedAvg's fixed point with K local steps on quadratics. They move a client from x by w (b − x), with
 * w = 1 − (1 − ηa)^K, and these moves cancel at x = Σ w b / Σ w.
 */
function fedAvgFixedPoint(steps: number): number {
  const weights = CURVATURES.map((a) => 1 - pow(1 - RATE * a, steps));
  return (
    weights.reduce((sum, weight, i) => sum + weight * TARGETS[i], 0) /
    weights.reduce((sum, weight) => sum + weight, 0)
  );
}

/** FedProx's fixed point if clients solve their proximal problems exactly: Σ ab / (a + μ) over Σ a / (a + μ). */
const fedProxFixedPoint = (mu: number): number =>
  CURVATURES.reduce((sum, a, i) => sum + (a * TARGETS[i]) / (a + mu), 0) /
  CURVATURES.reduce((sum, a) => sum + a / (a + mu), 0);

/** The minimum of the sum of all objectives: Σ a b / Σ a. */
const OPTIMUM = 9 / 7.5;

function runToFixedPoint(
  learner: JsonObject,
  seconds = SECONDS,
): { value: number; reps: number; scenario: JsonObject } {
  const scenario = federatedScenario(
    4,
    { weights: 'uniform', rate: RATE, serverTrains: true, ...learner },
    quadratics,
  );
  // SCAFFOLD has no such parameter.
  if (learner.id === 'scaffold') delete (scenario.learner as JsonObject).weights;
  const world = openWorld(scenario);
  world.advance(seconds);
  return { value: modelState(world).models[0], reps: 1, scenario };
}

/** Trains a linear model on skewed data with full gradients (`batch: 0`), and compares it with the exact fit. */
const distanceFromOptimum = (learner: JsonObject) => {
  const environment = {
    id: 'dataset',
    source: 'line',
    model: 'linear',
    features: 5,
    noise: 0.5,
    split: 'labels',
    alpha: 0.3,
    batch: 0,
    samples: 40,
  };
  const scenario = federatedScenario(8, learner, environment);
  return { value: metricAfter(scenario, SECONDS, 'learner.off-optimum'), reps: 1, scenario };
};

const FEDAVG_SOURCE =
  'closed form for quadratics: objective inconsistency of local steps (Wang et al., FedNova, NeurIPS 2020; Li et al. 2020)';
const SCAFFOLD_SOURCE =
  'Karimireddy et al., SCAFFOLD, ICML 2020: control variates remove client drift; theorem III needs no bound on heterogeneity';
const data = 'least squares on label-skewed data (α = 0.3), full gradients';

/** Client drift: FedAvg, FedProx and SCAFFOLD against the centralized optimum. */
export const driftCases: readonly Experiment[] = [
  ...[2, 20].map((steps) =>
    federatedCase({
      id: `FEDAVG-K${steps}-engine`,
      scenario: { algorithm: 'FedAvg', a: CURVATURES, b: TARGETS, local_steps: steps, lr: RATE },
      metric: 'fixed point',
      expected: fedAvgFixedPoint(steps),
      tol: { type: 'abs', value: 1e-9 },
      source: FEDAVG_SOURCE,
      run: () => runToFixedPoint({ id: 'fedavg', localSteps: steps }),
    }),
  ),
  ...[1, 5, 20].map((steps) =>
    federatedCase({
      id: `SCAFFOLD-K${steps}`,
      scenario: { algorithm: 'SCAFFOLD, option II', a: CURVATURES, b: TARGETS, local_steps: steps, lr: RATE },
      metric: 'fixed point: the optimum',
      expected: OPTIMUM,
      tol: { type: 'abs', value: 1e-9 },
      source: SCAFFOLD_SOURCE,
      run: () => runToFixedPoint({ id: 'scaffold', localSteps: steps }),
    }),
  ),
  ...[0.5, 5].map((mu) =>
    federatedCase({
      id: `FEDPROX-mu${mu}`,
      scenario: { algorithm: 'FedProx, local problems solved', a: CURVATURES, b: TARGETS, mu },
      metric: 'fixed point',
      expected: fedProxFixedPoint(mu),
      tol: { type: 'abs', value: 1e-9 },
      source:
        'Li et al., FedProx, MLSys 2020, eq. 2: each client goes to (ab + μx) / (a + μ), and the mean has its fixed point at Σ ab/(a+μ) / Σ a/(a+μ)',
      run: () => runToFixedPoint({ id: 'fedavg', localSteps: 300, proximal: mu }, 600),
    }),
  ),
  federatedCase({
    id: 'FEDAVG-central',
    scenario: { algorithm: 'FedAvg, one local step, weights by samples', data },
    metric: 'distance from the centralized least-squares solution',
    expected: 0,
    tol: { type: 'abs', value: 1e-9 },
    source:
      'McMahan et al., AISTATS 2017: with one full-batch step per round FedAvg is gradient descent on all data',
    run: () => distanceFromOptimum({ id: 'fedavg', localSteps: 1, rate: 0.2 }),
  }),
  federatedCase({
    id: 'FEDAVG-central-K20',
    scenario: { algorithm: 'FedAvg, 20 local steps', data },
    metric: 'distance from the centralized least-squares solution: not 0',
    expected: 0,
    tol: { type: 'ge', value: 0.05 },
    source: FEDAVG_SOURCE,
    run: () => distanceFromOptimum({ id: 'fedavg', localSteps: 20, rate: 0.2, weights: 'uniform' }),
  }),
  federatedCase({
    id: 'SCAFFOLD-central-K20',
    scenario: { algorithm: 'SCAFFOLD, 20 local steps', data },
    metric: 'distance from the centralized least-squares solution',
    expected: 0,
    tol: { type: 'abs', value: 1e-9 },
    source: SCAFFOLD_SOURCE,
    run: () => distanceFromOptimum({ id: 'scaffold', localSteps: 20, rate: 0.05 }),
  }),
  federatedCase({
    id: 'FEDAVG-fewer-rounds',
    scenario: { algorithm: 'FedAvg', local_steps: [1, 5, 20], data: '4 Gaussian clusters, IID split' },
    metric: 'rounds to 95% accuracy more than halve with each increase in local steps',
    expected: true,
    tol: { type: 'exact' },
    source: 'McMahan et al., AISTATS 2017, table 2: more computation by clients, fewer rounds',
    how: 'order',
    run: fewerRounds,
  }),
];

/** Rounds until the global model reaches 95% test accuracy. */
function roundsTo95(localSteps: number): number {
  const world = openWorld(clusterScenario(localSteps));
  for (let rounds = 1; rounds <= 400; rounds++) {
    world.advance(rounds);
    if (metricValues(world)['learner.accuracy'] >= 95) return rounds;
  }
  return Infinity;
}

const clusterScenario = (localSteps: number): JsonObject =>
  federatedScenario(10, { id: 'fedavg', localSteps, rate: 0.02 }, { id: 'dataset', split: 'alike' });

function fewerRounds() {
  const rounds = [1, 5, 20].map(roundsTo95);
  const isHalving = rounds[0] > 2 * rounds[1] && rounds[1] > 2 * rounds[2];
  return {
    value: isHalving,
    reps: 1,
    scenario: clusterScenario(20),
    reading: `rounds: ${rounds.join(', ')} with 1, 5 and 20 local steps`,
  };
}
