/** The laws, prices and descriptions that are learned from runs with known ones. */
import { range } from 'd3';
import { describe, expect, it } from 'vitest';
import type { Pricing } from '../../../../src/extras/traces/analysis/cost.ts';
import { parseTraces } from '../../../../src/extras/traces/read.ts';
import {
  describeNodes,
  describePilot,
  describeServer,
  listLawColumns,
} from '../../../../src/extras/traces/workflow/describe.ts';
import { fitWorkflow, learnFromPilot } from '../../../../src/extras/traces/workflow/learn.ts';
import { readPilot } from '../../../../src/extras/traces/workflow/pilot.ts';
import { priceNodes, withPrices } from '../../../../src/extras/traces/workflow/prices.ts';
import { fitLaw, thin } from '../../../../src/extras/traces/workflow/regression.ts';
import { findSharedServers } from '../../../../src/extras/traces/workflow/sharing.ts';
import { findRunTrees } from '../../../../src/extras/traces/workflow/trees.ts';
import { agent, call, lines, request, span } from '../fixtures.ts';
import { graphRuns, graphRunsText, repeat, type Steps } from './graphRuns.ts';
import { ask, chat, fail, inTurn, recordProgram, wait, within } from './programs.ts';

const pilotOf = (runs: Steps[]) => readPilot(graphRuns(runs).traces);

describe('the laws', () => {
  /** The copies divide the plan between them. */
  const divided = (widths: number[]) =>
    pilotOf(
      widths.flatMap((copies) =>
        range(1, 7).map(
          (run): Steps => [
            [{ node: 'plan', output: 400 * run }],
            [{ node: 'work', copies, input: 50 + (400 * run) / copies }],
          ],
        ),
      ),
    );

  it('divide an input by the width if two widths show that', () => {
    const { work } = fitWorkflow(divided([2, 4])).workflow.nodes;
    expect([work.input, work.assumed]).toEqual([{ base: 50, per: { 'plan.output/width': 1 } }, undefined]);
  });

  it('follow the rule of work at one width, and are marked as assumed', () => {
    const [each, total] = (['each', 'total'] as const).map(
      (rule) => fitWorkflow(divided([4]), rule).workflow.nodes,
    );
    expect(each.work).toMatchObject({
      input: { base: 50, per: { 'plan.output': 0.25 } },
      assumed: ['input', 'output'],
    });
    expect(total.work.input).toEqual({ base: 0, per: { '1/width': 200, 'plan.output/width': 1 } });
    expect([total.work.seconds, total.plan]).toEqual([{ base: 0, per: { '1/width': 4 } }, each.plan]);
  });

  it('come with a warning if the rule of work is risky or idle', () => {
    const runs = (copies?: number) => pilotOf(repeat(5, [[{ node: 'work', copies }]]));
    expect(learnFromPilot(runs(2), 'each')).toMatchObject({ needsWork: true, work: 'each', warnings: [] });
    expect(learnFromPilot(runs(2), 'total').warnings).toEqual([
      expect.stringContaining('count as shared work'),
    ]);
    expect(learnFromPilot(runs(), 'total')).toMatchObject({
      widths: [],
      work: undefined,
      warnings: [expect.stringContaining('work=total is ignored')],
    });
  });

  it('of a failure hold its share, its time and the wait after it', () => {
    const retried = inTurn(ask('plan'), fail('work', 2), wait(0.5), ask('work'));
    const { work } = fitWorkflow(readPilot(recordProgram(() => retried, [1], 5).traces)).workflow.nodes;
    const always = (seconds: number) => ({ base: 0, noise: range(5).map(() => seconds) });
    expect(work.failure).toEqual({ p: 0.5, attempts: 3, seconds: always(2), wait: always(0.5) });
  });

  it('keep what a law misses with its run', () => {
    const { work } = fitWorkflow(pilotOf([1, 2, 3, 4, 5].map((seconds) => [[{ node: 'work', seconds }]])))
      .workflow.nodes;
    expect(work.seconds).toEqual({ base: 3, noiseByRun: [[-2], [-1], [0], [1], [2]] });
  });
});

describe('a fit', () => {
  const fit = (count: number, valueAt: (x: number) => number) =>
    fitLaw(
      range(1, count + 1).map((x) => ({
        value: valueAt(x),
        terms: new Map([
          ['x', x],
          ['twice', 2 * x],
        ]),
      })),
    );

  it('has a term only with four samples, a positive slope and no twin before it', () => {
    expect(fit(4, (x) => 5 + 3 * x)).toMatchObject({ base: 5, per: { x: 3 } });
    expect([fit(3, (x) => 5 + 3 * x).per, fit(8, (x) => 50 - x).per, fit(8, () => 0).per]).toEqual([
      {},
      {},
      {},
    ]);
    expect(fit(8, (x) => 10 * x - 5).base).toBe(0);
  });

  it('knows whether the noise grows with the value', () => {
    expect(fit(40, (x) => (20 + 10 * x) * (1 + 0.1 * (-1) ** x)).isRelative).toBe(true);
    expect(fit(40, (x) => 20 + 10 * x + 5 * (-1) ** x).isRelative).toBe(false);
  });

  it('thins samples evenly', () => expect(thin(range(9), 3)).toEqual([1, 4, 7]));
});

it('measures what each call met on a shared server', () => {
  const runs = [1, 3].flatMap((copies) => repeat(5, [[{ node: 'work', copies, seconds: copies }]]));
  const [{ loads, ...server }] = findSharedServers(graphRuns(runs).traces, new Map());
  expect(server).toMatchObject({ model: 'gpt-4o-mini', peak: 3, slowdown: expect.closeTo(2, 3) });
  expect([...loads.values()].at(0)).toMatchObject({ seconds: 1, others: 0, crowd: 0 });
  expect([...loads.values()].at(-1)).toEqual({
    seconds: 3,
    input: 100,
    output: 10,
    others: 200,
    crowd: 20,
    rootCrowd: expect.closeTo(10 * (Math.sqrt(3) - 1), 9),
  });
});

it('gives each node its own prices, and none to a model without one', () => {
  const learned = learnFromPilot(
    pilotOf(repeat(5, [['plan'], [{ node: 'work', model: 'private' }], [{ node: 'grep', input: 0 }]])),
  );
  const pricing = (...models: string[]): Pricing => ({
    listPrice: () => undefined,
    userPrice: ({ model }) => (models.includes(model) ? { input: 2, output: 8 } : {}),
  });
  const partial = priceNodes(learned, pricing('gpt-4o-mini'));
  const { plan, work, grep } = withPrices(learned.workflow, partial).nodes;
  expect([plan.price, work.price, grep.price]).toEqual([{ input: 2, output: 8 }, null, undefined]);
  expect(partial).toMatchObject({
    isComplete: false,
    warnings: [expect.stringContaining('known for private, so the cost is unknown')],
  });
  expect(priceNodes(learned, pricing('gpt-4o-mini', 'private'))).toMatchObject({
    isComplete: true,
    warnings: [],
  });
});

describe('a run', () => {
  it('without a span of its own lasts from its first span to its last', () => {
    const spans = [span('a', 0, 1, agent('plan')), span('a/a1', 0, 1, call()), span('b', 1, 4, call())];
    const { traces } = parseTraces([{ name: 'run.jsonl', content: lines(request(spans)) }]);
    expect(findRunTrees(traces)).toMatchObject([
      { start: 0, end: 4, hasFailed: false, children: { length: 2 } },
    ]);
  });

  it('is left out if it has lost the span that most have', () => {
    const whole = [span('r', 0, 2), span('r/a', 0, 1, call()), span('r/b', 1, 2, call())];
    const bare = [span('a', 0, 1, call()), span('b', 1, 2, call())];
    const count = (...runs: object[][]): number => {
      const content = lines(
        ...runs.map((spans, i) => request(spans.map((one) => ({ ...one, traceId: `t${i}` })))),
      );
      return findRunTrees(parseTraces([{ name: 'runs.jsonl', content }]).traces).length;
    };
    expect([count(whole, whole, bare), count(whole, bare), count([span('a', 0, 1, call())])]).toEqual([
      2, 2, 0,
    ]);
  });

  it('names a plain span after its agent only if it has just one', () => {
    const program = inTurn(
      within('one', inTurn(ask('a'), ask('a'))),
      within('two', inTurn(ask('a'), ask('b'))),
      within('bare', chat()),
    );
    const [{ children }] = findRunTrees(recordProgram(() => program, [1], 1).traces);
    expect(children.map(({ name }) => name)).toEqual(['a', 'two', 'bare']);
  });
});

it('gives a run without the fan-out the width of its file', () => {
  const fileOf = (copies: number) => {
    const runs = [...repeat(3, [['plan'], [{ node: 'work', copies }]]), [['plan']]];
    return { name: `${copies}.jsonl`, content: graphRunsText(runs, 10 * copies) };
  };
  const [narrow, wide] = [fileOf(2), fileOf(4)];
  const bare = { name: 'bare.jsonl', content: graphRunsText([[['plan']]]) };
  const pilot = readPilot(parseTraces([bare, narrow, wide]).traces);
  const widthsIn = (name: string) => pilot.runs.flatMap(({ file, width }) => (file === name ? width : []));
  expect([widthsIn(narrow.name), widthsIn(wide.name), pilot.widths]).toEqual([
    [2, 2, 2, 2],
    [4, 4, 4, 4],
    [2, 4],
  ]);
  // Only an eager schedule needs joins that do not wait for every source.
  expect(fitWorkflow(pilot).workflow.joins).toBeUndefined();
});

describe('the description', () => {
  it('of a node has its laws and branches', () => {
    const rows = describeNodes({
      nodes: {
        start: { next: [{ to: ['a', 'b'] }] },
        b: {
          join: ['x', 'y'],
          copies: 'width',
          input: { per: { '1/width': 1234, 'a.output/width': 1, width: 0 } },
          output: 0,
          seconds: { base: 0.5, per: { output: 0.02, input: 0.1 } },
          failure: { p: 0.125 },
          next: [
            { to: ['a'], p: 1, atMost: 2 },
            { to: ['end'], p: 0 },
          ],
        },
      },
    });
    expect(rows.map((row) => Object.values(row))).toEqual([
      ['start', '', '', '', '', '', 'a and b'],
      [
        'b (after x and y)',
        'width',
        '1,230 / width + a.output / width',
        '0',
        '0.5 + output / 50 + 0.1 × input',
        '12.5%',
        'a (100%, at most 2×) or end (at the bound)',
      ],
    ]);
  });

  it('leaves out a plain start and empty columns', () => {
    const rows = describeNodes({ nodes: { start: { next: [{ to: ['a'] }] }, a: { seconds: 1 } } });
    expect(listLawColumns(rows).map(({ key, label }) => `${label}: ${rows[0][key]}`)).toEqual([
      'Node: a',
      'Copies: 1',
      'Seconds: 1',
    ]);
  });

  it('of a server names only the effects that it has', () => {
    const describeWith = (prefillMs: number, slowdownMs: number) =>
      describeServer({ prefillMs, slowdownMs, stepMs: 1, slowdownExponent: 1, measuredCalls: 2 });
    expect(describeWith(1, 2)).toContain(
      'adds 1 ms per token of its own input, and 2 ms per token that both write.',
    );
    expect(describeWith(0, 0)).toContain('adds nothing.');
  });

  it('of a pilot states its widths and its assumption', () => {
    expect([
      describePilot(5, []),
      describePilot(9, [2, 4, 16]),
      describePilot(5, [2], 'total'),
      describePilot(5, [2], 'each'),
    ]).toEqual([
      'Learned from 5 runs, which have no fan-out.',
      'Learned from 9 runs at widths 2, 4 and 16.',
      'Learned from 5 runs at width 2, assuming a fixed total of work.',
      'Learned from 5 runs at width 2, assuming a fixed amount of work per copy.',
    ]);
  });
});
