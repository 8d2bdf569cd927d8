import { pow } from '../../../../engine/math/index.ts';
import type { JsonObject } from '../../../../engine/contract/values.ts';
import type { Experiment, Outcome } from '../../types.ts';
import { averageMetrics, caseDefaults, industryScenario } from './run.ts';

const DECISIONS = 5000;
/** Far longer than the decisions take. */
const MAX_SECONDS = 1e6;
/** Analysts who decide one after another, and may ignore their own signal to follow their predecessors. */
const CASCADE_ANALYSTS = 10;
/** The standard deviation σ₀ of the quantity that forecasters estimate. */
const PRIOR_DEVIATION = 2;

function measureAnalysts(values: JsonObject, agents: number, seed: number, metric: string): Outcome {
  const environment = {
    id: 'analysts',
    thinkSeconds: 0.001,
    pauseSeconds: 0.001,
    limit: DECISIONS,
    ...values,
  };
  return averageMetrics(industryScenario(environment, agents, seed), MAX_SECONDS, [metric]);
}

const CASCADE_SOURCE =
  'Bikhchandani, Hirshleifer & Welch, A theory of fads, Journal of Political Economy 100(5), 1992, equations 1 and 2';
/** The noise deviations of five analysts with the default parameters. */
const noises = [1 / 3, 1 / Math.sqrt(3), 1, Math.sqrt(3), 3];
const totalPrecision = noises.reduce((sum, noise) => sum + 1 / (noise * noise), 0);

/** The mean squared error when all analysts estimate at once, and their estimates are averaged with these weights. */
function measureForecastError(combine: 'precision' | 'equal', seed: number): Outcome {
  const values = { evidence: 'normal', order: 'at-once', combine, prior: PRIOR_DEVIATION };
  return measureAnalysts(values, noises.length, seed, 'error');
}

/** Information cascades and forecast aggregation, compared with their closed forms. */
export const analystCases: readonly Experiment[] = [
  ...[0.55, 0.65, 0.8].map((p): Experiment => {
    const pNoCascade = pow(p - p * p, CASCADE_ANALYSTS / 2);
    return {
      ...caseDefaults,
      id: `domains-cascade-wrong-p${Math.round(100 * p)}`,
      scenario: { analysts: CASCADE_ANALYSTS, signalAccuracy: p, tieBreak: 'coin' },
      metric: 'share of questions on which ten analysts in sequence end in a wrong cascade (%)',
      expected: (100 * (p - 2) * (p - 1) * (1 - pNoCascade)) / (2 * (1 - p + p * p)),
      tol: { type: 'abs', value: 0.8 },
      source: `${CASCADE_SOURCE}: (p − 2)(p − 1)(1 − (p − p²)^(n/2)) / 2(1 − p + p²).`,
      run: ({ seed }) => measureAnalysts({ precision: p }, CASCADE_ANALYSTS, seed, 'wrong-cascades'),
    };
  }),
  {
    ...caseDefaults,
    id: 'domains-analysts-precision-weights',
    scenario: { analysts: 5, noise: noises, prior: PRIOR_DEVIATION, combine: 'weights by precision' },
    metric: 'mean squared error of the estimate by precision weights',
    expected: 1 / (1 / PRIOR_DEVIATION ** 2 + totalPrecision),
    tol: { type: 'rel', value: 0.03 },
    source:
      'DeGroot, Optimal Statistical Decisions, 1970, section 9.5: posterior variance 1 / (1/σ₀² + Σ 1/σᵢ²).',
    run: ({ seed }) => measureForecastError('precision', seed),
  },
  {
    ...caseDefaults,
    id: 'domains-analysts-mean',
    scenario: { analysts: 5, noise: noises, combine: 'plain mean' },
    metric: 'mean squared error of the plain mean',
    expected: noises.reduce((sum, noise) => sum + noise * noise, 0) / noises.length ** 2,
    tol: { type: 'rel', value: 0.03 },
    source:
      'Bates & Granger, The combination of forecasts, OR Quarterly 20, 1969: Σσᵢ²/n² for independent errors.',
    run: ({ seed }) => measureForecastError('equal', seed),
  },
];
