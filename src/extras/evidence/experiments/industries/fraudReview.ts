import type { JsonObject } from '../../../../engine/contract/values.ts';
import type { Experiment, Outcome } from '../../types.ts';
import { averageMetrics, caseDefaults, industryScenario } from './run.ts';

/** One reviewer serves a FIFO queue, and every payment has the amount 100. */
function measureFraudReview(
  values: JsonObject,
  { metric, seconds, seed }: { metric: string; seconds: number; seed: number },
): Outcome {
  const environment = { id: 'fraud-review', sigma: 0, median: 100, order: 'first', ...values };
  return averageMetrics(industryScenario(environment, 1, seed), seconds, [metric]);
}

/**
 * Barrer's formula ρd / (1 + ρ(1 − d) / (1 − ρ) + ρd), with the decay d = e^(−(μ − λ)T) and ρ = λ / μ. Here the
 * arrival rate λ is 0.9, the service rate μ is 1 and the deadline T is 3 seconds.
 */
const decay = Math.exp(-0.1 * 3);
const expiredFraction = (0.9 * decay) / (1 + 9 * (1 - decay) + 0.9 * decay);

/** Alert expiry and alert recall, compared with their closed forms. */
export const fraudCases: readonly Experiment[] = [
  {
    ...caseDefaults,
    id: 'domains-fraud-settled-unseen',
    scenario: {
      alertsASecond: 0.9,
      reviewSeconds: 1,
      settlesAfterSeconds: 3,
      reviewers: 1,
      order: 'oldest first',
    },
    metric: 'share of alerts that settle before a review begins (%)',
    expected: 100 * expiredFraction,
    tol: { type: 'abs', value: 0.5 },
    source:
      'Barrer, Queuing with impatient customers and ordered service, Operations Research 5(5), 1957: λP₀e^(−(μ−λ)T)/μ.',
    run: ({ seed }) =>
      measureFraudReview(
        { rate: 0.9, alertFrom: 0, reviewSeconds: 1, settleSeconds: 3 },
        { metric: 'settled', seconds: 40_000, seed },
      ),
  },
  {
    ...caseDefaults,
    id: 'domains-fraud-held-by-score',
    scenario: { separation: 2, fraudShare: 0.1, amounts: 'all 100', alertFrom: 50 },
    metric: 'share of frauds blocked when the expected loss must reach half the amount (%)',
    // The posterior reaches 1/2 at the score ln(9)/2 = 1.0986, so the recall is Φ(1 − 1.0986) = Φ(−0.0986).
    expected: 46.0724,
    tol: { type: 'abs', value: 1 },
    source:
      'Elkan, The foundations of cost-sensitive learning, IJCAI 2001, equation 2; Green & Swets, Signal Detection Theory, 1966, chapter 1.',
    run: ({ seed }) =>
      measureFraudReview(
        { rate: 10, separation: 2, fraudShare: 0.1, alertFrom: 50, reviewSeconds: 0.01, settleSeconds: 0 },
        { metric: 'caught-by-score', seconds: 4000, seed },
      ),
  },
];
