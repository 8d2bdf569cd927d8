import { openWorld } from '../../../../../src/engine/open.ts';
import { describe, expect, it } from 'vitest';
import { cascadeProbabilities } from '../../../../helpers/theory/cascade.ts';
import type { AnalystsState } from '../../../../../src/engine/modules/environments/industries/analysts/state.ts';
import { juryCorrect } from '../../../../../src/extras/evidence/theory/jury.ts';
import { expectedSquaredError } from '../../../../helpers/theory/opinions.ts';
import type { Scenario } from '../../../../../src/engine/contract/scenario.ts';
import { layerState } from '../../../../../src/extras/evidence/layerState.ts';

type Values = Record<string, string | number | boolean>;

const scenario = (values: Values, rest: Partial<Scenario> = {}): Scenario => ({
  version: 1,
  seed: 4,
  agents: 20,
  topology: { id: 'complete' },
  network: { id: 'constant', meanSeconds: 0.01 },
  protocol: { id: 'flooding' },
  environment: { id: 'analysts', thinkSeconds: 0.01, pauseSeconds: 0.01, limit: 2000, ...values },
  ...rest,
});

function runToCompletion(values: Values, rest?: Partial<Scenario>): AnalystsState {
  const world = openWorld(scenario(values, rest), [], { checks: true });
  world.advance(1e6, 3e6);
  return layerState<AnalystsState>(world, 'environment');
}

const percent = (part: number, whole: number): number => (100 * part) / whole;

describe('analysts who forecast in sequence', () => {
  it('end in a wrong cascade as often as the closed form predicts', () => {
    const { wrongCascades, cascades, decisions } = runToCompletion({ precision: 0.65 });
    expect(
      Math.abs(percent(wrongCascades, decisions) - 100 * cascadeProbabilities(0.65, 20).wrong),
    ).toBeLessThan(3);
    expect(percent(cascades, decisions)).toBeGreaterThan(99);
  });

  it('are 69% accurate, while an independent majority vote is 92% accurate', () => {
    const sequence = runToCompletion({ precision: 0.65, order: 'sequence' });
    const vote = runToCompletion({ precision: 0.65, order: 'at-once', combine: 'equal' });
    expect(Math.abs(percent(sequence.correctDecisions, sequence.decisions) - 69)).toBeLessThan(3);
    expect(
      Math.abs(percent(vote.correctDecisions, vote.decisions) - 100 * juryCorrect(20, 0.65)),
    ).toBeLessThan(2);
    expect(Math.abs(100 * juryCorrect(20, 0.65) - 92)).toBeLessThan(1);
  });

  it('reach the Bayes-optimal error when they pass on Gaussian estimates', () => {
    const { squaredError, decisions } = runToCompletion({ evidence: 'normal', order: 'sequence' });
    const optimalError = expectedSquaredError(
      {
        evidence: 'normal',
        order: 'sequence',
        combine: 'precision',
        prior: 1,
        noise: 1,
        unequal: 3,
        shared: 0,
      } as never,
      20,
    );
    expect(squaredError / decisions / Number(optimalError)).toBeCloseTo(1, 0.8);
  });

  it('complete every decision despite 20% message loss and two crashes', () => {
    const world = openWorld(
      scenario({ limit: 200 }, { network: { id: 'constant', meanSeconds: 0.01, loss: 0.2 } }),
      [
        { time: 1, do: 'crash', agent: 3 },
        { time: 2, do: 'crash', agent: 0 },
      ],
    );
    world.advance(1e6, 1e6);
    expect(layerState<AnalystsState>(world, 'environment').decisions).toBe(200);
  });
});

describe('analysts who disclose their signals', () => {
  const run = (values: Values) => runToCompletion({ tie: 'own', limit: 500, ...values }, { agents: 15 });

  it('decide exactly as a majority vote does if all disclose', () => {
    expect(run({ disclosure: 1 })).toMatchObject({
      correctDecisions: run({ order: 'at-once' }).correctDecisions,
      signalsUsed: 15 * 500,
      cascades: 0,
    });
  });

  it('use more signals, and are right more often, the more of them disclose', () => {
    const [none, half, all] = [0, 0.5, 1].map((disclosure) => run({ disclosure }));
    expect(half.signalsUsed).toBeGreaterThan(7 * 500);
    expect(half.correctDecisions).toBeGreaterThan(none.correctDecisions);
    expect(half.correctDecisions).toBeLessThan(all.correctDecisions);
  });
});

describe('aggregating independent reports', () => {
  it.each([
    [false, 0.15],
    [true, 1 - 0.85 ** 6],
  ])('with 85%% loss and resending %s, hears a share of %f', (resendsReports, share) => {
    const network = { id: 'constant', meanSeconds: 0.01, loss: 0.85 };
    const { signalsUsed } = runToCompletion({ order: 'at-once', resendsReports, limit: 500 }, { network });
    // The aggregator's own report needs no message.
    expect((signalsUsed / 500 - 1) / 19).toBeCloseTo(share, 1);
  });

  it('is little better than one analyst when the signals are highly correlated', () => {
    const independent = runToCompletion({ precision: 0.65, order: 'at-once', shared: 0 });
    const correlated = runToCompletion({ precision: 0.65, order: 'at-once', shared: 0.9 });
    expect(percent(correlated.correctDecisions, correlated.decisions)).toBeLessThan(70);
    expect(percent(independent.correctDecisions, independent.decisions)).toBeGreaterThan(88);
  });

  it('is most accurate with precision weights, and more robust to dishonest analysts with the median', () => {
    const meanSquaredError = (combine: string, rest?: Partial<Scenario>) => {
      const { squaredError, decisions } = runToCompletion(
        { evidence: 'normal', order: 'at-once', combine },
        rest,
      );
      return squaredError / decisions;
    };
    expect(meanSquaredError('precision')).toBeLessThan(meanSquaredError('best'));
    expect(meanSquaredError('precision')).toBeLessThan(meanSquaredError('equal'));
    const dishonest = { population: { id: 'alike', dishonest: 0.2 } };
    expect(meanSquaredError('median', dishonest)).toBeLessThan(meanSquaredError('equal', dishonest));
  });
});

it('offers each decision as a task when there is an architecture', () => {
  const { usesArchitecture, decisions, correctDecisions } = runToCompletion(
    { limit: 40, pauseSeconds: 1 },
    { agents: 6, architecture: { id: 'centralized' } },
  );
  expect(usesArchitecture).toBe(true);
  expect(decisions).toBe(40);
  expect(correctDecisions).toBeGreaterThan(0);
});

it('counts a duplicated report once, and waits for every analyst', () => {
  const { forecasts, decisions } = runToCompletion(
    { order: 'at-once', limit: 200 },
    { network: { id: 'constant', meanSeconds: 0.01, duplication: 0.5 } },
  );
  expect([decisions, forecasts]).toEqual([200, 200 * 20]);
});
