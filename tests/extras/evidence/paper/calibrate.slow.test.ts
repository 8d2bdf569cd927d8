import { beforeAll, expect, it } from 'vitest';
import { independent } from '../../../../src/engine/modules/architectures/teams/independent.ts';
import { defaultsOf } from '../../../../src/engine/contract/params.ts';
import constants from '../../../../src/extras/evidence/paper/constants.json';
import { fitConstants } from '../../../../src/extras/evidence/paper/fit.ts';
import { runBenchmark, validate } from '../../../../src/extras/evidence/paper/validate.ts';
import { runCase } from '../../../../src/extras/evidence/run.ts';
import { readCases, selectCases } from '../../../../src/extras/evidence/select.ts';
import type { Validation } from '../../../../src/content/questions/architecture/comparison.ts';
import { benchmarks } from '../../../../src/content/questions/architecture/paper.ts';
import stored from '../../../../src/content/questions/architecture/results.json';

let validation: Validation;
beforeAll(() => {
  validation = validate();
}, 180_000);

it('predicts the sign of all 10 large effects, with an error of at most 12 points fitted and 20 held out', () => {
  const [{ fitted, leftOut }] = validation.predictors;
  expect(fitted.largeSigns).toBe(10);
  expect(fitted.error).toBeLessThanOrEqual(12);
  expect(leftOut.error).toBeLessThanOrEqual(20);
});

it('the page shows current results (else run `npm run calibrate -- --write`)', () => {
  validation.points.forEach(({ fitted, leftOut }, i) => {
    expect(stored.validation.points[i].fitted.mean).toBeCloseTo(fitted.mean, 2);
    expect(stored.validation.points[i].leftOut).toBeCloseTo(leftOut, 2);
  });
});

it('the fitted constants are the parameter defaults', () => {
  expect(defaultsOf(independent.params)).toMatchObject(constants.all);
});

it.each(benchmarks)('a single agent has the measured success rate on $label', (benchmark) => {
  const { mean, margin } = runBenchmark(benchmark, 'single', 1).result.success;
  expect(Math.abs(mean - 100 * benchmark.singleSuccess)).toBeLessThan(2 * margin);
});

it('a case fails if the ranking by turns is right but the success rate is wrong', () => {
  const [single] = selectCases(readCases(), 'tasks', 'ARCHPUB-single');
  expect(runCase(single).verdict).toBe('pass');
  expect(runCase({ ...single, expected: [7.2, 0, 1, 67.7, 0.1] }).verdict).toBe('fail');
});

it('the search recovers the constants behind synthetic measurements', () => {
  const changes = { independent: 9, decentralized: 15, centralized: 20, hybrid: 0 };
  const found = fitConstants([
    {
      benchmark: { ...benchmarks[0], changes },
      changesAt: ({ overlook, stateLoss, splitLoss }) => [
        100 * overlook,
        100 * stateLoss,
        100 * splitLoss,
        0,
      ],
    },
  ]);
  expect(found).toEqual({ overlook: 0.09, stateLoss: 0.15, splitLoss: 0.2 });
});
