/** A debate's cost is only a lower bound. It shows as one and wins no lead, but a design that is cheaper still wins. */
import { describe, expect, it } from 'vitest';
import {
  describeAtEqualCost,
  describeBestValue,
  labelCostAxis,
  withCosts,
} from '../../src/analysis/studies/scaling/costCurves.ts';
import { curveChart } from '../../src/app/playground/scaling/draw/curveChart.ts';
import { scenarioCurves } from '../../src/app/playground/scaling/draw/scenarioCurves.ts';
import { readFigure } from '../../src/app/playground/why/store/rows.ts';
import { chartTable } from '../../src/app/views/charts/draw/describe.ts';
import { plainText } from '../../src/content/examples/finding.ts';
import type { PlaygroundDocument } from '../../src/content/schema/document.ts';
import { withValue } from '../../src/document/parameters.ts';
import { simulatedCurves, subjectOf } from '../../src/findings/curves/reading.ts';
import { judgePoint } from '../../src/findings/judge.ts';
import { costAxisOf, scalingStudies } from '../../src/findings/points/studies.ts';
import { wordPrice } from '../../src/findings/why/price.ts';
import { wordFinding } from '../../src/findings/words.ts';
import { runnerFor } from '../../src/node/generate/headlines.ts';
import { findExample } from '../app/playground/tweaks.ts';
import { readHeaders } from './compare/headers.ts';
import { openList } from './compare/lists.ts';
import { openTrials } from './why/open.ts';

const { document: example } = findExample('debate-or-vote');
const BOUND = /^≥\s\d/;

/** Three debaters, whose bound is about 4.4 ¢, beside a vote at 1 ¢ for each voter. */
function beside(voters: number, measure = 'cost-per-task'): PlaygroundDocument {
  const [vote] = example.pinned;
  const scaling = { measure, from: 1, to: 7, steps: 7, spacing: 'linear', seeds: 3 } as const;
  return {
    ...example,
    pinned: [{ ...vote, scenario: { ...vote.scenario, agents: voters } }],
    view: { ...example.view, scaling },
  };
}

async function readCurves(document: PlaygroundDocument) {
  const runner = runnerFor(document);
  const setup = await runner.setUp(document);
  return { setup, curves: simulatedCurves(setup, await runner.measure(scalingStudies(setup), 'curve')) };
}

it.each([
  ['far below', 2, { kind: 'bound' }],
  ['equal to', 4, { kind: 'bound' }],
  ['far above', 8, { kind: 'winner', line: 1 }],
])('a bound that is %s a cost can only lose to it', (_, bound, verdict) => {
  const leftOut = { percent: 0, clause: '', lowerBound: 'a price is not known' };
  const designs = [{ outcomes: [bound, bound], leftOut }, { outcomes: [4, 4] }];
  expect(judgePoint(designs, { better: 'less' })).toMatchObject(verdict);
});

describe('the headers', () => {
  it('give a debate no mark, although its figure is far lower', async () => {
    const { runs, isTied } = await readHeaders(beside(7));
    expect(runs[0].mean).toBeLessThan(0.7 * Number(runs[1].mean));
    expect(runs).toMatchObject([
      { figure: expect.stringMatching(BOUND), mark: undefined },
      { figure: expect.stringMatching(/^7/), mark: undefined },
    ]);
    expect(isTied).toBeUndefined();
  });

  it('mark a vote that is cheaper than the bound', async () => {
    expect((await readHeaders(beside(2))).runs.map(({ mark }) => mark)).toEqual([undefined, 'Cheaper']);
  });

  it('let a lone debater win, since it never replies', async () => {
    const document = beside(7);
    const { runs } = await readHeaders({ ...document, scenario: { ...document.scenario, agents: 1 } });
    expect(runs[0]).toMatchObject({ figure: expect.stringMatching(/^1/), mark: 'Cheaper' });
  });
});

it('the headline names the bound, and gives no size to a lead over it', async () => {
  const { setup, curves } = await readCurves(beside(3));
  const headline = plainText(wordFinding(setup, curves).phrase);
  expect(headline).toContain('for Debate is only a lower bound, because a reply’s price is not known.');
  expect(headline).toMatch(/is lower for .*vote.* than for Debate/i);
  expect(headline).not.toMatch(/ by /);
});

it.each([
  ['cost-per-task', [2, 3, 4, 5, 6, 7].map((agents) => ['Debate', agents, 'lower'])],
  ['success', []],
])('the exported curve of %s marks the points that are a bound', async (measure, expected) => {
  const document = beside(3, measure);
  const { setup, curves } = await readCurves(document);
  const whole = curves.map((curve) => ({ ...curve, isWhole: true }));
  const [curve] = scenarioCurves({ document, setup, curves: whole, hasStage: false, snapshot: undefined });
  const { headers, rows } = chartTable(curveChart(curve));
  const column = headers.indexOf('Bound');
  expect(rows.filter((row) => row[column]).map((row) => [row[0], row[1], row[column]])).toEqual(expected);
});

it('a persuasive debate does not lead at equal cost, and is not the cheapest way', async () => {
  const document = beside(4, 'success');
  const scenario = withValue(document.scenario, 'architecture.persuasion', 5);
  const { setup, curves } = await readCurves({ ...document, scenario });
  const cost = costAxisOf(setup.variants[0]) ?? expect.unreachable();
  const [marked, unmarked] = [cost, { id: cost.id }].map((metric) =>
    curves.map((curve) => ({ label: curve.label, points: withCosts(curve, metric) })),
  );
  const words = [subjectOf(setup), (cents: number) => cents.toFixed(1)] as const;
  expect(describeAtEqualCost(unmarked, ...words)).toMatch(/^At an equal cost of [\d.]+: \S+ for “Debate”/);
  expect(describeAtEqualCost(marked, ...words)).toMatch(
    /no design is clearly ahead\. The cost of “Debate” is only a lower bound/,
  );
  expect(describeBestValue(marked, ...words)).toMatch(/^One way .* “Debate” .* at ≥/);
  expect(labelCostAxis(cost.label, marked)).toBe('Cost per task, a lower bound for Debate');
});

it('Compare shows the bound, below the vote that is cheaper', { timeout: 60_000 }, async () => {
  const { table } = await openList({ ...beside(3), pinned: [] }, 'architecture.strategy');
  const { rows } = table.groups[0];
  const [vote, debate] = ['vote', 'debate'].map((id) => rows.findIndex(({ option }) => option.id === id));
  expect(rows[debate].figure).toMatch(BOUND);
  expect(rows[debate].remark).toContain('only a lower bound');
  expect(rows[debate].isTied).toBeUndefined();
  expect(vote).toBeLessThan(debate);
});

it('Why? calls a debate neither better nor cheaper than a dearer vote', async () => {
  const { runner, setup } = await openTrials(beside(4));
  const voting = withValue(setup.present, 'architecture.strategy', 'vote');
  const scenarios = [setup.present, { ...voting, agents: 7 }, { ...voting, agents: 2 }];
  const [debate, dear, cheap] = await Promise.all(
    scenarios.map(async (scenario) => (await setup.run(runner, scenario)) ?? expect.unreachable()),
  );
  const against = (reference: typeof debate) =>
    readFigure({ role: 'change', label: '', basis: 'mean', trial: debate, reference }, setup);
  expect(against(dear)).toMatchObject({ value: expect.stringMatching(BOUND), tone: undefined });
  expect(against(cheap).tone).toBe('worse');

  const success = await openTrials(beside(4, 'success'));
  const [remedy, ...present] = await Promise.all(
    scenarios.map(async (one) => (await success.setup.run(success.runner, one)) ?? expect.unreachable()),
  );
  expect(present.map((now) => wordPrice(success.setup, now, remedy))).toEqual([
    undefined,
    expect.stringMatching(/^At least /),
  ]);
});
