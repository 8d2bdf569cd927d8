import { expect, test } from 'vitest';
import { fitRegression, leastSquares, predict } from '../../../../src/extras/evidence/paper/regression.ts';
import paper from '../../../../src/extras/evidence/paper/paper-2512.08296.json';
import { listCells, type Rates } from '../../../../src/extras/evidence/paper/rates.ts';
import {
  createRegressionReport,
  predictTeamRates,
} from '../../../../src/extras/evidence/paper/regressionReport.ts';

const rates = paper.successRates as unknown as Rates;
const report = createRegressionReport(rates, paper.published.relativeChangePercent);

test('the regression predicts a left-out LLM better than a table of cell means does', () => {
  expect(report.leftOut.cellMeans).toBeCloseTo(0.413, 3);
  expect(report.leftOut.ours).toBeGreaterThan(report.leftOut.cellMeans);
});

test('least squares recovers known coefficients and rejects dependent columns', () => {
  const rows = [
    [1, 0],
    [1, 1],
    [1, 2],
    [1, 5],
  ];
  const [a, b] = leastSquares(
    rows,
    rows.map(([intercept, x]) => 3 * intercept - 2 * x),
  );
  expect([a, b]).toEqual([expect.closeTo(3, 10), expect.closeTo(-2, 10)]);
  expect(() =>
    leastSquares(
      [
        [1, 1],
        [2, 2],
      ],
      [1, 2],
    ),
  ).toThrow(/expected independent ones/);
});

test('a prediction fills in every architecture with a valid rate', () => {
  const given = {
    plancraft: { success: { single: { other: 0.4 } } },
    workbench: { success: { single: { other: 0.9 } } },
  };
  const predicted = predictTeamRates(report.model, given);
  expect(Object.keys(predicted.plancraft.success)).toEqual([
    'single',
    'independent',
    'decentralized',
    'centralized',
    'hybrid',
  ]);
  for (const team of Object.values(predicted.plancraft.success)) expect(team.other).toBeLessThan(1);
  expect(() => predictTeamRates(report.model, { chess: { success: { single: { other: 1 } } } })).toThrow(
    /chess: not a benchmark in the fit/,
  );
});

test('predicted success rises with skill and is lower for independent agents', () => {
  const model = fitRegression(listCells(rates));
  const predictRate = (team: 'independent' | 'hybrid', skill: number) =>
    predict(model, { benchmark: 'workbench', team, skill });
  expect(predictRate('hybrid', 0.7)).toBeGreaterThan(predictRate('hybrid', 0.5));
  expect(predictRate('independent', 0.6)).toBeLessThan(predictRate('hybrid', 0.6));
});

test('an invalid rate is rejected with its location', () => {
  const broken = structuredClone(rates);
  broken.plancraft.success.hybrid['gpt-5'] = 7;
  expect(() => listCells(broken)).toThrow('plancraft.success.hybrid.gpt-5: 7; expected a share from 0 to 1');
});
