import { metricValues } from '../../../../../src/engine/kernel/outcome.ts';
import { openWorld } from '../../../../../src/engine/open.ts';
import { describe, expect, it } from 'vitest';
import type { FraudReviewState } from '../../../../../src/engine/modules/environments/industries/fraudReview/state.ts';
import { renegingProbability } from '../../../../helpers/theory/reneging.ts';
import { layerState } from '../../../../../src/extras/evidence/layerState.ts';
import type { Scenario } from '../../../../../src/engine/contract/scenario.ts';

type Values = Record<string, string | number>;

const scenario = (values: Values, rest: Partial<Scenario> = {}): Scenario => ({
  version: 1,
  seed: 1,
  agents: 8,
  topology: { id: 'complete' },
  network: { id: 'constant', meanSeconds: 0.05 },
  protocol: { id: 'flooding' },
  environment: { id: 'fraud-review', ...values },
  ...rest,
});

function runFor(seconds: number, values: Values, rest?: Partial<Scenario>) {
  const world = openWorld(scenario(values, rest), [], { checks: true });
  world.advance(seconds);
  const metrics = metricValues(world);
  return {
    state: layerState<FraudReviewState>(world, 'environment'),
    metric: (id: string) => metrics[`environment.${id}`],
  };
}

/** Mean cost of 1,000 payments over three seeds. */
const meanCost = (agents: number, order: string): number =>
  [1, 2, 3].reduce(
    (sum, seed) => sum + runFor(2000, { order, alertFrom: 2 }, { agents, seed }).metric('cost') / 3,
    0,
  );

describe('the alert queue', () => {
  it('loses alerts to expiry at the rate of Barrer’s reneging formula', () => {
    const { metric } = runFor(
      20_000,
      { rate: 0.9, alertFrom: 0, sigma: 0, order: 'first', reviewSeconds: 1, settleSeconds: 3 },
      { agents: 1 },
    );
    expect(Math.abs(metric('settled') - 100 * renegingProbability(0.9, 1, 3))).toBeLessThan(1);
  });

  it('costs less with four reviewers ordered by expected loss than with eight in FIFO order', () => {
    expect(meanCost(4, 'loss')).toBeLessThan(0.8 * meanCost(8, 'first'));
  });

  it('costs the same with eight reviewers ordered by expected loss as with sixteen in FIFO order', () => {
    expect(meanCost(8, 'loss') / meanCost(16, 'first')).toBeCloseTo(1, 1);
  });

  it('accounts for every alert once: waiting, in review, reviewed or expired', () => {
    const { state } = runFor(300, { alertFrom: 1 });
    const inReview = state.currentAlert.reduce((sum, id) => sum + (id >= 0 ? 1 : 0), 0);
    expect(state.waiting + inReview).toBe(state.alerts.size);
    expect(state.reviewed + state.expired + state.alerts.size).toBe(state.alertsRaised);
  });
});

it('offers each alert as a task when there is an architecture', () => {
  const { state } = runFor(
    200,
    { rate: 10 },
    { architecture: { id: 'pool' }, population: { id: 'alike', skill: 0.9 } },
  );
  expect(state.reviewed).toBeGreaterThan(60);
  expect(state.servers.busySeconds).toBe(0);
});
