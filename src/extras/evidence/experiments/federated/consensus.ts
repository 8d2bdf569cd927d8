import type { JsonObject } from '../../../../engine/contract/values.ts';
import { openWorld } from '../../../../engine/open.ts';
import type { Experiment } from '../../types.ts';
import { federatedCase, federatedScenario, modelState } from './runs.ts';

const NOISY_SECONDS = 20;

/** Root mean square distance of models from their mean. */
function consensusDistance({ models }: { models: Float64Array }): number {
  const mean = models.reduce((sum, x) => sum + x, 0) / models.length;
  return Math.sqrt(models.reduce((sum, x) => sum + (x - mean) * (x - mean), 0) / models.length);
}

/**
 * Gradient noise first spreads the models out and is then turned off, which leaves x ← W x. Once the faster
 * modes have decayed, the consensus distance shrinks by |λ₂(W)| per round.
 */
function contraction(
  agents: number,
  topology: JsonObject,
  rounds: number,
): { value: number; scenario: JsonObject } {
  const scenario = federatedScenario(
    agents,
    { id: 'decentralized-sgd', rate: 1 },
    { id: 'quadratics', curvature: [[0]], target: [[0]], noise: 1, start: 0 },
    { topology },
  );
  const world = openWorld(scenario, [
    { time: NOISY_SECONDS, do: 'set', path: 'environment.noise', value: 0 },
  ]);
  world.advance(NOISY_SECONDS + rounds);
  const before = consensusDistance(modelState(world));
  world.advance(NOISY_SECONDS + rounds + 1);
  return { value: before === 0 ? 0 : consensusDistance(modelState(world)) / before, scenario };
}

const SOURCE =
  'Lian et al., NeurIPS 2017, assumption 1 (spectral gap); Xiao & Boyd, Systems & Control Letters 53, 2004: the factor is |λ₂(W)|';

interface Spectrum {
  /** The topology's id. */
  name: string;
  agents: number;
  /** |λ₂(W)|, and the expression that gives it. */
  factor: number;
  eigenvalue: string;
  /** The rounds after which the faster modes have decayed. */
  rounds: number;
}

function contractionCase({ name, agents, factor, eigenvalue, rounds }: Spectrum): Experiment {
  const scenario = { graph: `${name} n=${agents}`, weights: 'Metropolis', lambda2: eigenvalue };
  const metric = 'contraction of the consensus distance per round, without gradients';
  return federatedCase({
    id: `DPSGD-contraction-${name}-${agents}`,
    scenario,
    metric,
    expected: factor,
    tol: { type: 'abs', value: 1e-6 },
    source: SOURCE,
    run: () => ({
      ...contraction(agents, { id: name }, rounds),
      reps: 1,
      reading: `run in the engine: noise for ${NOISY_SECONDS} rounds, then ${rounds} rounds of averaging alone`,
    }),
  });
}

/** Decentralized SGD reaches consensus at the rate given by the spectral gap. */
export const consensusCases: readonly Experiment[] = [
  contractionCase({
    name: 'ring',
    agents: 16,
    factor: (1 + 2 * Math.cos(Math.PI / 8)) / 3,
    eigenvalue: '(1 + 2 cos(2π/16)) / 3',
    rounds: 200,
  }),
  contractionCase({
    name: 'torus',
    agents: 36,
    factor: (3 + 2 * Math.cos(Math.PI / 3)) / 5,
    eigenvalue: '(3 + 2 cos(2π/6)) / 5',
    rounds: 60,
  }),
  contractionCase({ name: 'hypercube', agents: 16, factor: 3 / 5, eigenvalue: '1 − 2/5', rounds: 20 }),
  contractionCase({ name: 'complete', agents: 16, factor: 0, eigenvalue: '0', rounds: 0 }),
];
