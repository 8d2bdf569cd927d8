/**
 * Compares gradient compression and differential privacy with their published bounds. QSGD, written Q(v), rounds each
 * of the d coordinates of v / ‖v‖ at random to a multiple of 1/s, where s is `levels`. Top-k keeps the k largest.
 */
import { Chance } from '../../../../engine/math/chance.ts';
import { qsgd, varianceBound } from '../../../../engine/modules/learners/federated/compression/qsgd.ts';
import { topK } from '../../../../engine/modules/learners/federated/compression/topK.ts';
import { privacyLoss } from '../../../../engine/modules/learners/federated/shared/privacy.ts';
import { openWorld } from '../../../../engine/open.ts';
import type { Experiment } from '../../types.ts';
import { federatedCase, federatedScenario, metricAfter, quadratics } from './runs.ts';

const squaredNorm = (vector: Float64Array): number => vector.reduce((sum, x) => sum + x * x, 0);

function normalVector(d: number, seed: number): Float64Array {
  const chance = new Chance(seed, 'vector');
  return Float64Array.from({ length: d }, () => chance.normal(0, 1));
}

/** QSGD rounds one fixed vector this many times. Top-k is deterministic, so it gets many vectors instead. */
const DRAWS = 20_000;
const FIXED_VECTOR_SEED = 3;
const RANDOM_VECTORS = 200;

/**
 * Measures E‖Q(v) − v‖² / ‖v‖² (`variance`) and the largest bias of a coordinate, in standard errors. `exact`
 * is the variance in closed form.
 */
function measureQsgd(
  d: number,
  levels: number,
  seed: number,
): { variance: number; largestBias: number; exact: number } {
  const vector = normalVector(d, FIXED_VECTOR_SEED);
  const chance = new Chance(seed, 'rounding');
  const compressed = new Float64Array(d);
  const sum = new Float64Array(d);
  const squares = new Float64Array(d);
  let variance = 0;
  for (let draw = 0; draw < DRAWS; draw++) {
    qsgd.compress(vector, { compression: 'qsgd', kept: 1, levels }, chance, compressed);
    for (let i = 0; i < d; i++) {
      const error = compressed[i] - vector[i];
      sum[i] += error;
      squares[i] += error * error;
      variance += error * error;
    }
  }
  const norm = Math.sqrt(squaredNorm(vector));
  let largestBias = 0;
  let exact = 0;
  for (let i = 0; i < d; i++) {
    // The mean error is sum / DRAWS and its standard error is √squares / DRAWS, so DRAWS cancels.
    largestBias = Math.max(largestBias, Math.abs(sum[i]) / Math.sqrt(squares[i]));
    const scaled = (Math.abs(vector[i]) / norm) * levels;
    const roundUpProbability = scaled - Math.floor(scaled);
    exact += (roundUpProbability * (1 - roundUpProbability)) / (levels * levels);
  }
  return { variance: variance / DRAWS / squaredNorm(vector), largestBias, exact };
}

/**
 * The largest relative squared error of top-k, over random vectors and the worst case of equal coordinates.
 */
function largestTopKError(d: number, k: number): number {
  const compressed = new Float64Array(d);
  const randomVectors = Array.from({ length: RANDOM_VECTORS }, (_, seed) => normalVector(d, seed));
  const errors = [new Float64Array(d).fill(1), ...randomVectors].map((vector) => {
    topK.compress(
      vector,
      { compression: 'top-k', kept: k / d, levels: 1 },
      new Chance(1, 'none'),
      compressed,
    );
    return squaredNorm(vector.map((x, i) => x - compressed[i])) / squaredNorm(vector);
  });
  return Math.max(...errors);
}

const QSGD = 'Alistarh et al., QSGD, NeurIPS 2017, lemma 3.1';
const privateFedAvg = (noise: number, delta: number) => ({
  id: 'fedavg',
  privacy: 'agents',
  noise,
  delta,
  clip: 1,
  weights: 'uniform',
});

/** Compression and privacy, against their bounds. */
export const compressionAndPrivacyCases: readonly Experiment[] = [
  ...[1, 4, 16].flatMap((levels): Experiment[] => {
    const d = 64;
    const scenario = { compression: 'QSGD', d, s: levels, vector: 'normal' };
    return [
      federatedCase({
        id: `QSGD-bound-${d}-${levels}`,
        scenario,
        metric: 'E‖Q(v) − v‖² / ‖v‖² ≤ min(d/s², √d/s)',
        expected: Math.min(d / levels ** 2, Math.sqrt(d) / levels),
        tol: { type: 'le' },
        source: QSGD,
        run: ({ seed }) => ({
          value: measureQsgd(d, levels, seed).variance,
          reps: DRAWS,
          reading: `bound as computed: ${varianceBound(d, levels)}`,
        }),
      }),
      federatedCase({
        id: `QSGD-unbiased-${d}-${levels}`,
        scenario,
        metric: 'largest deviation of the mean of Q(v) from v, in standard errors',
        expected: 0,
        tol: { type: 'le', value: 4.5 },
        source: `${QSGD}: E Q(v) = v`,
        run: ({ seed }) => ({ value: measureQsgd(d, levels, seed).largestBias, reps: DRAWS }),
      }),
    ];
  }),
  federatedCase({
    id: 'QSGD-variance-64-4',
    scenario: { compression: 'QSGD', d: 64, s: 4 },
    metric: 'E‖Q(v) − v‖² / ‖v‖² against Σ p (1 − p) / s², as a ratio',
    expected: 1,
    tol: { type: 'abs', value: 0.02 },
    source: `${QSGD}: each level is a Bernoulli(p) draw`,
    run({ seed }) {
      const { variance, exact } = measureQsgd(64, 4, seed);
      return { value: variance / exact, reps: DRAWS };
    },
  }),
  ...[1, 6, 32].map((k) =>
    federatedCase({
      id: `TOPK-contraction-64-${k}`,
      scenario: { compression: 'top-k', d: 64, k },
      metric: 'largest ‖x − C(x)‖² / ‖x‖²',
      expected: 1 - k / 64,
      tol: { type: 'abs', value: 1e-12 },
      source:
        'Stich, Cordonnier & Jaggi, NeurIPS 2018, eq. 7: a k-contraction, with equality where all coordinates are equal',
      run: () => ({ value: largestTopKError(64, k), reps: RANDOM_VECTORS + 1 }),
    }),
  ),
  federatedCase({
    id: 'QSGD-bytes',
    scenario: { compression: 'QSGD', d: 36, s: 4, clients: 9 },
    metric: 'bytes uploaded to the server per round',
    expected: 9 * (8 + 18),
    tol: { type: 'exact' },
    source: 'one length of 8 bytes and 36 signs and levels of 4 bits: ⌈log₂(2s + 1)⌉',
    run() {
      const scenario = federatedScenario(
        10,
        { id: 'fedavg', compression: 'qsgd', levels: 4 },
        { id: 'dataset' },
      );
      const world = openWorld(scenario);
      // By then each of the 9 clients has received 36 weights of 8 bytes, and has sent its first update.
      world.advance(0.15);
      const downloadBytes = 9 * 36 * 8;
      return { value: world.transport.bytes - downloadBytes, reps: 1, scenario };
    },
  }),
  // The expected values come from minimizing T α / 2σ² + ln(1/δ) / (α − 1) over α numerically, outside this
  // code.
  ...[
    { rounds: 100, sigma: 5, delta: 1e-5, expected: 11.597051824376164 },
    { rounds: 1, sigma: 1, delta: 1e-5, expected: 5.298525912188081 },
    { rounds: 50, sigma: 10, delta: 1e-6, expected: 3.9669221888498387 },
  ].map(({ rounds, sigma, delta, expected }) =>
    federatedCase({
      id: `GAUSS-epsilon-T${rounds}-s${sigma}`,
      scenario: { mechanism: 'Gaussian', releases: rounds, sigma, delta },
      metric: 'ε',
      expected,
      tol: { type: 'abs', value: 1e-9 },
      source: 'Mironov, Rényi differential privacy, CSF 2017: min over α of T α / 2σ² + ln(1/δ) / (α − 1)',
      run() {
        const scenario = federatedScenario(4, privateFedAvg(sigma, delta), quadratics);
        return {
          // Round r starts at time r − 1.
          value: metricAfter(scenario, rounds - 0.5, 'learner.epsilon'),
          reps: 1,
          scenario,
          reading: `the formula gives ${privacyLoss(rounds, sigma, delta)}; the engine ran ${rounds} noisy rounds`,
        };
      },
    }),
  ),
];
