import { range } from 'd3';
import { describe, expect, it } from 'vitest';
import { parametersOf, type ScenarioModule } from '../../../../src/document/parameters.ts';
import type { Scenario } from '../../../../src/engine/contract/scenario.ts';
import { params } from '../../../../src/engine/modules/environments/workloads/workflow/params.ts';
import { run } from '../../../../src/node/package/run.ts';
import { partial } from '../../../helpers/partial.ts';
import { learnWorkflow } from '../../../../src/node/package/workflow.ts';
import { parseTraces } from '../../../../src/extras/traces/read.ts';
import { learnFromPilot } from '../../../../src/extras/traces/workflow/learn.ts';
import { readPilot } from '../../../../src/extras/traces/workflow/pilot.ts';
import { fitLaw } from '../../../../src/extras/traces/workflow/regression.ts';
import { computeOnce } from '../../../helpers/sharedResults.ts';
import { call, lines, readSpans, request, span, teamSpans } from '../fixtures.ts';
import { graphRuns, repeat, runSpans, type Steps } from './graphRuns.ts';

const learn = (runs: Steps[]) => learnFromPilot(readPilot(graphRuns(runs).traces));
const nodesOf = (runs: Steps[]) => learn(runs).workflow.nodes;
const chain = (...nodes: string[]): Steps => nodes.map((node) => [node]);

describe('the graph', () => {
  it('bounds a loop at the longest seen, and leaves visits at the bound out of its probability', () => {
    const drafts = (count: number): Steps => repeat(count, chain('write', 'review')).flat();
    const { review } = nodesOf([...repeat(4, drafts(1)), ...repeat(2, drafts(2)), ...repeat(2, drafts(3))]);
    expect(review.next).toEqual([
      { to: ['end'], p: 0.5 },
      { to: ['write'], p: 0.5, atMost: 2 },
    ]);
  });

  it('puts the bound on the node that decides, so that a fixed number of rounds stays fixed', () => {
    const runs = graphRuns(repeat(5, chain('agent', 'tools', 'agent', 'tools', 'agent')));
    expect(learnWorkflow(runs).prediction.medianSeconds).toEqual({ value: 5, low: 5, high: 5 });
  });

  it('lets a supervisor call each worker once', () => {
    const runs = graphRuns(repeat(5, chain('boss', 'a', 'boss', 'b', 'boss')));
    expect(learnWorkflow(runs).prediction.meanTokens?.value).toBeCloseTo(550, -1);
  });

  it('keeps a join that a loop also enters, although Python lists its trigger on every visit', () => {
    const write = { node: 'write', triggers: ['branch:to:write', 'join:a+b:write'] };
    const once: Steps = [['a', 'b'], [write], ['review']];
    const nodes = nodesOf([...repeat(3, once), ...repeat(3, [...once, [write], ['review']])]);
    expect(nodes.write.join).toEqual(['a', 'b']);
    expect(nodes.review.next).toContainEqual({ to: ['write'], p: 0.5, atMost: 1 });
  });

  it('warns of an ambiguous predecessor, and draws its branch only once', () => {
    const { workflow, warnings } = learn([
      ...repeat(3, [['a', 'b'], ['c']]),
      ...repeat(3, [['a', 'b'], ['d']]),
    ]);
    expect(warnings).toContain('The traces do not show which of a, b leads to c.');
    expect(workflow.nodes.a.next).toHaveLength(2);
    expect(workflow.nodes.b.next).toEqual([{ to: ['end'] }]);
  });

  it('renames nodes with reserved names, and takes a node without model calls for a tool', () => {
    const nodes = nodesOf(repeat(5, [['start'], [{ node: 'end', input: 0 }]]));
    expect(Object.keys(nodes)).toEqual(['start', 'start 2', 'end 2']);
    expect(nodes['end 2']).toMatchObject({ tool: true, seconds: { base: 1 } });
  });
});

describe('failures', () => {
  const retried: Steps = [[{ node: 'a', failures: 1 }], ['b']];

  it('count per attempt, with three attempts assumed', () => {
    const { a } = nodesOf([...repeat(2, retried), ...repeat(6, chain('a', 'b'))]);
    expect(a.failure).toMatchObject({ p: 0.2, attempts: 3 });
    expect(a.copies).toBeUndefined();
  });

  it('do not include the tasks that another one’s failure aborted', () => {
    const failed = { failures: 1, isExhausted: true };
    const step = [
      { node: 'a', ...failed },
      { node: 'b', ...failed, message: 'AbortError: This operation was aborted' },
    ];
    const { a, b } = nodesOf([[step], ...repeat(4, [['a', 'b']])]);
    expect(a.failure).toMatchObject({ p: 0.2, attempts: 1 });
    expect(b.failure).toBeUndefined();
  });

  it('take their limit from a run that exhausted it, which is no branch to the end', () => {
    const { a } = nodesOf([[[{ node: 'a', failures: 2, isExhausted: true }]], ...repeat(5, retried)]);
    expect(a.failure?.attempts).toBe(2);
    expect(a.next).toEqual([{ to: ['b'] }]);
  });
});

describe('the width', () => {
  const shared = (width: number): Steps => [
    [{ node: 'work', copies: width, input: 100 + 1200 / width, output: 50 }],
    [{ node: 'merge', input: 20 + 50 * width }],
  ];
  const oneWidth = graphRuns(repeat(5, shared(4)));
  const predictFromOne = (width: number, work: 'total' | 'each' = 'total') =>
    computeOnce(['from one width', width, work], () => learnWorkflow(oneWidth, { width, work }).prediction);

  it('is extrapolated from two widths, and runs under the limit', () => {
    const runs = graphRuns([...repeat(4, shared(2)), ...repeat(4, shared(4))]);
    const { prediction, scenario } = learnWorkflow(
      runs,
      { width: 12, concurrency: 5 },
      { prices: { input: 1, output: 1 } },
    );
    const tokens = 12 * (200 + 50) + 620 + 10;
    expect(prediction.meanTokens?.value).toBe(tokens);
    expect(prediction.meanDollars?.value).toBe(tokens / 1e6);
    expect(prediction.medianSeconds.value).toBe(3 + 1);
    expect(scenario).toMatchObject({ agents: 12, environment: { concurrency: 5 } });
  });

  it('is stated by a graph whose copies ran in turn, even if there is only one', () => {
    const runs = graphRuns(repeat(5, [['plan'], [{ node: 'work', copies: 3, isInTurn: true }]]));
    const predict = (concurrency?: number) =>
      learnWorkflow(runs, { width: 8, work: 'each', concurrency }).prediction.medianSeconds.value;
    expect([predict(), predict(4)]).toEqual([1 + 8, 1 + 2]);
  });

  it('needs to be told what is fixed if there is only one', () => {
    expect(() => learnWorkflow(oneWidth, { width: 8 })).toThrow(/expected work=total .* work=each/);
    const tokens = (work: 'total' | 'each') => predictFromOne(8, work).meanTokens?.value;
    // One width cannot show that the merge reads the workers' output.
    expect(tokens('total')).toBe(4 * 450 + 230);
    expect(tokens('each')).toBe(8 * 450 + 230);
  });

  it('covers instructions that every copy repeats, which one width cannot tell from shared work', () => {
    const tokens = (width: number) => predictFromOne(width).meanTokens;
    expect(tokens(8)).toMatchObject({ low: 4 * 450 + 230, high: 8 * 450 + 230 });
    expect(tokens(2)).toMatchObject({ low: 2 * 450 + 230, high: 4 * 450 + 230 });
    expect(tokens(4)).toMatchObject({ low: 4 * 450 + 230, high: 4 * 450 + 230 });
    const isMarked = (width: number) => predictFromOne(width).assumesSharing;
    expect([4, 8].map(isMarked)).toEqual([false, true]);
  });

  it('is refused for a graph without a fan-out', () => {
    expect(() =>
      learnWorkflow(
        graphRuns(repeat(5, [['agent'], [{ node: 'tools', copies: 2, input: 0, tool: 'search' }]])),
        { width: 8 },
      ),
    ).toThrow('no node in these runs has a fan-out');
  });

  it.each([
    [{ width: 0 }, 'width: 0'],
    [{ width: 2.5 }, 'width: 2.5'],
    [{ whenFull: 'drop' }, 'whenFull: "drop"'],
    [{ work: 'some' }, 'expected total or each'],
    [{ agents: 4 }, '"agents" is no setting'],
  ])('refuses %j', (settings, message) => {
    expect(() => learnWorkflow(oneWidth, settings as object)).toThrow(message);
  });
});

describe('a model without a price', () => {
  const traces = graphRuns(repeat(5, [[{ node: 'a', model: 'our-own' }]]));
  const costOf = (scenario: Scenario) => run(scenario, { seconds: 30 }).measures['environment.dollars'];
  const keysOf = ({ environment }: Scenario): string[] =>
    parametersOf(
      partial<ScenarioModule>({ path: 'environment', choice: environment, description: { params } }),
    ).map(({ path }) => path);

  it('has no cost, in the prediction or in the scenario', () => {
    const { prediction, warnings, scenario } = learnWorkflow(traces);
    expect(prediction.meanDollars).toBeNull();
    expect(warnings.join()).toContain('No price is known');
    expect(costOf(scenario) ?? Number.NaN).toBeNaN();
  });

  it('costs what the user says, and offers no slider with another price', () => {
    const { prediction, scenario } = learnWorkflow(traces, {}, { prices: { input: 2, output: 8 } });
    expect(costOf(scenario)).toBeCloseTo(prediction.meanDollars!.value, 8);
    expect(keysOf(scenario)).not.toContain('environment.inputPrice');
    expect(keysOf({ ...scenario, environment: { id: 'workflow' } })).toContain('environment.inputPrice');
  });
});

describe('runs of a graph', () => {
  const steps: Steps = [['plan'], [{ node: 'work', copies: 2 }]];
  const learnSpans = (spans: object[]) =>
    learnFromPilot(readPilot(parseTraces([{ name: 'runs.jsonl', content: lines(request(spans)) }]).traces));
  const title = [span('session', 0, 600), span('session/title', 500, 501, call())];

  it('are kept apart from other traces', () => {
    const { recorded, warnings } = learnSpans(
      range(5).flatMap((run) => [
        ...runSpans(steps, `run${run}`, 60 * run),
        ...title.map((one) => ({ ...one, traceId: `title${run}` })),
      ]),
    );
    expect(recorded.map(({ seconds }) => seconds)).toEqual([2, 2, 2, 2, 2]);
    expect(warnings.join()).toContain('left out: 5');
  });

  it('are found in one trace that has other calls too', () => {
    const runs = range(5).flatMap((run) =>
      runSpans(steps, 't', 60 * run).map((one) => {
        const { spanId, parentSpanId } = one as Record<string, string | undefined>;
        const parent = parentSpanId ? `${parentSpanId}-${run}` : 'session';
        return { ...one, spanId: `${spanId}-${run}`, parentSpanId: parent };
      }),
    );
    expect(learnSpans([...title, ...runs]).recorded.map(({ seconds }) => seconds)).toEqual([2, 2, 2, 2, 2]);
  });
});

it('refuses too few runs', () => {
  expect(() => readPilot([readSpans(...teamSpans).trace])).toThrow('1 finished run; expected at least 5');
  expect(() => learn(repeat(4, chain('a')))).toThrow('4 finished runs; expected at least 5');
});

it('fits time without a stalled request or an idle term', () => {
  const samples = Array.from({ length: 40 }, (_, i) => ({
    value: 0.5 + i / 10 + (i % 2 ? 0.02 : -0.02) + (i === 30 ? 60 : 0),
    terms: new Map(Object.entries({ output: 10 * i, input: 100 + ((7 * i) % 5) })),
  }));
  const { base, per } = fitLaw(samples, { isRobust: true });
  expect(base).toBeCloseTo(0.5, 1);
  expect(per).toEqual({ output: expect.closeTo(0.01, 3) });
});
