import { describe, expect, it } from 'vitest';
import {
  keptShare,
  RECORDED_REWRITES,
  type RelayLoss,
  relayModels,
} from '../../../../../src/engine/modules/architectures/teams/relayModels.ts';
import { openTeam, runToEnd } from '../../../../helpers/teams.ts';

const ITEMS = 600;

const runRelay = (agents: number, architecture: object) =>
  runToEnd(
    openTeam('chain', {
      agents,
      population: { skill: 1 },
      environment: { shape: 'relay', difficulty: 0, spread: 0, tools: 1, limit: ITEMS },
      architecture: { budget: 1000, tests: false, stateLoss: 0, ...architecture },
    }),
  );

const intactAfterFive = (architecture: object): number =>
  runRelay(6, architecture)['architecture.intact'] / 100;

describe('a relay', () => {
  it.each([
    // Uniform on 0 to 1, so five rewrites keep 1/2 × 2/3 × 3/4 × 4/5 × 5/6.
    [0.5, 1 / 3, 1 / 6],
    // Beta(1, 4): 4/5 × 5/6 × 6/7 × 7/8 × 8/9.
    [0.2, 1 / 6, 4 / 9],
    [0.2, 0, 0.8 ** 5],
  ])('with loss %f and variation %f keeps the share that the formula gives', (loss, variation, kept) => {
    expect(keptShare({ loss, variation }, 5)).toBeCloseTo(kept, 12);
    const intact = intactAfterFive({ handoffLoss: loss, handoffVariation: variation });
    expect(Math.abs(intact - kept)).toBeLessThanOrEqual(3 * Math.sqrt((kept * (1 - kept)) / ITEMS));
  });

  it('does not vary if every handoff or none is lost', () => {
    expect(intactAfterFive({ handoffLoss: 0, handoffVariation: 0.5 })).toBe(
      intactAfterFive({ handoffLoss: 0 }),
    );
    expect(intactAfterFive({ handoffLoss: 1, handoffVariation: 0.5 })).toBe(0);
  });

  it.each([1, 2, 9])('of %i agents makes one rewrite fewer', (agents) => {
    const metrics = runRelay(agents, {});
    expect(metrics['architecture.handoffs']).toBe(agents - 1);
    expect(metrics['architecture.intact']).toBeCloseTo(metrics['environment.allRight'], 9);
  });

  it('takes both numbers from a preset', () => {
    const { loss, variation } = relayModels['gpt-4o'];
    expect(intactAfterFive({ handoffModel: 'gpt-4o', handoffLoss: 0 })).toBe(
      intactAfterFive({ handoffLoss: loss, handoffVariation: variation }),
    );
  });
});

it.each(Object.values(relayModels))(
  'the preset $name is the best fit to its first $fittedRewrites edits',
  (model) => {
    const misfit = (numbers: RelayLoss): number =>
      RECORDED_REWRITES.filter((rewrites) => rewrites <= model.fittedRewrites).reduce(
        (sum, rewrites, i) => sum + (100 * keptShare(numbers, rewrites) - model.intact[i]) ** 2,
        0,
      );
    for (const step of [-0.003, 0.003]) {
      expect(misfit({ ...model, loss: model.loss + step })).toBeGreaterThan(misfit(model));
      expect(misfit({ ...model, variation: model.variation + step })).toBeGreaterThan(misfit(model));
    }
  },
);
