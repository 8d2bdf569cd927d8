import { describe, expect, it } from 'vitest';
import { metricValues, verdictOf } from '../../../../../../src/engine/kernel/outcome.ts';
import { planWorkflow } from '../../../../../../src/engine/modules/environments/workloads/workflow/plan.ts';
import { openWorld, record } from '../../../../../../src/engine/open.ts';
import { parseScenario } from '../../../../../../src/engine/scenario/parse.ts';
import { scenarioOf, scenesAt, simulate, tangled, to, workflowOf } from './helpers.ts';

describe('a run', () => {
  const diamond = (join?: string[]) =>
    workflowOf({
      split: { next: to('short', 'long') },
      short: { next: to('merge') },
      long: { next: to('longer') },
      longer: { next: to('merge') },
      merge: { input: 1, join },
    });

  it('visits a join once, and any other node once per step that leads to it', () => {
    expect(simulate(diamond(['short', 'longer']))[0].tokens).toBe(1);
    expect(simulate(diamond())[0].tokens).toBe(2);
    expect(
      simulate(
        workflowOf({
          a: { next: to('b', 'c') },
          b: { next: to('d') },
          c: { next: to('d') },
          d: { input: 1 },
        }),
      )[0].tokens,
    ).toBe(1);
  });

  it('evaluates laws and prices', () => {
    const workflow = workflowOf({
      map: {
        copies: 'width',
        input: { per: { '1/width': 800 } },
        output: { per: { input: 0.5 }, noise: [2] },
        next: to('reduce'),
      },
      reduce: {
        input: { base: 10, per: { 'map.output': 1, width: 5 }, noise: [70] },
        seconds: { per: { 'map.output/width': 0.01 }, noise: [3], relative: true },
        price: { input: 10, output: 0 },
      },
    });
    const [run] = simulate(workflow, { width: 4, inputPrice: 1, outputPrice: 2 });
    expect(run).toMatchObject({ tokens: 800 + 800 + 900, seconds: 6, dollars: (800 + 1600 + 9000) / 1e6 });
  });

  it('takes all of its noise from one recorded run', () => {
    const seconds = { noiseByRun: [[1], [10]] };
    const runs = simulate(workflowOf({ a: { seconds, next: to('b') }, b: { seconds } }), {}, 50);
    expect(new Set(runs.map((run) => run.seconds))).toEqual(new Set([2, 20]));
  });

  it('takes the same branches at every width', () => {
    const paths = (width: number) =>
      simulate(tangled('steps'), { width }, 30).map(({ visits }) => visits.map(({ node }) => node));
    expect(paths(16)).toEqual(paths(2));
  });

  it('exempts a tool from the limits', () => {
    expect(
      simulate(workflowOf({ a: { copies: 5, seconds: 1, tool: true } }), { concurrency: 1 })[0].seconds,
    ).toBe(1);
  });

  it('backs off for twice as long after each 429, and fails after the last retry', () => {
    const settings = { concurrency: 1, whenFull: 'reject', maxRetries: 3 } as const;
    for (const run of simulate(workflowOf({ a: { copies: 2, seconds: 100 } }), settings, 20)) {
      const waits = run.spans.filter(({ kind }) => kind === 'rejected').map((span) => span.to - span.from);
      expect(waits.map((wait) => Math.floor(Math.log2(wait)))).toEqual([0, 1, 2]);
      expect(run).toMatchObject({ failure: { cause: 'rejections' }, tokens: 0 });
    }
  });
});

describe('a workflow is refused', () => {
  const loop = (atMost: number) => workflowOf({ a: { copies: 'width', next: [{ to: ['a'], atMost }] } });

  it.each<[unknown, string]>([
    [
      workflowOf({ a: { next: to('b') }, b: { next: to('c') }, c: { next: to('b') } }),
      'the cycle b → c → b has no bound',
    ],
    [
      workflowOf({ a: { next: to('writter') }, writer: {} }),
      'a.next[0].to: "writter"; expected one of the nodes a, writer',
    ],
    [workflowOf({ a: { next: to('constructor') } }), 'a.next[0].to: "constructor"'],
    [workflowOf({ a: { input: { per: { 'b.output': 1 } } } }), 'a.input.per: "b.output"'],
    [workflowOf({ a: { input: { per: { output: 1 } } } }), 'a.input.per: "output"'],
    [
      workflowOf({ a: { next: to('b') }, b: { join: ['a', 'c'] }, c: {} }),
      'b.join: "c"; expected a node that has "b" in its next',
    ],
    [
      workflowOf({ a: { next: [{ to: ['end'], p: 0.5 }] } }),
      'a.next: 0.5; expected probabilities that sum to 1',
    ],
    [workflowOf({ a: { seconds: -1 } }), 'a.seconds: -1; expected a number from 0'],
    [workflowOf({ a: { copies: 1.5 } }), 'a.copies: 1.5; expected "width" or a whole number'],
    [{ nodes: { start: { next: to('a') }, a: { time: 1 } } }, 'a.time: no such field'],
    [{ nodes: { a: {} } }, 'start: nothing; expected an object'],
    [[], 'workflow: []; expected an object'],
    [
      workflowOf(Object.fromEntries(Array.from({ length: 51 }, (_, i) => [`n${i}`, {}]))),
      'nodes: 51; expected 1 to 50',
    ],
    [loop(10_000), 'can unroll into 10001 calls at width 1; expected at most 10000'],
  ])('with a message that names the cause: %#', (workflow, message) => {
    expect(() => planWorkflow(workflow)).toThrow(message);
    expect(parseScenario(scenarioOf(workflow, 1))).toMatchObject({
      problems: [{ path: 'environment.graph', message: expect.stringContaining(message) }],
    });
  });

  it('at a width at which it is too large', () => {
    expect(() => openWorld(scenarioOf(loop(99), 100))).not.toThrow();
    expect(() => openWorld(scenarioOf(loop(99), 101))).toThrow('10100 calls at width 101');
  });
});

describe('the environment', () => {
  it('measures the runs that predictions use', () => {
    const values = { concurrency: 3, variation: 0.5, limit: 40 };
    const world = openWorld(scenarioOf(tangled('steps'), 6, values));
    world.advance(1e5);
    const runs = simulate(tangled('steps'), { width: 6, ...values }, 40);
    const metrics = metricValues(world);
    expect(verdictOf(world).state).toBe('done');
    const served = runs.filter(({ hasFailed }) => !hasFailed);
    expect(served.length * metrics['environment.seconds']).toBeCloseTo(
      served.reduce((sum, { seconds }) => sum + seconds, 0),
      6,
    );
    expect(served.length * metrics['environment.tokens']).toBeCloseTo(
      runs.reduce((sum, { tokens }) => sum + tokens, 0),
      6,
    );
  });

  it('marks a failed run with the call that failed it', () => {
    const { notes } = record(
      scenarioOf(workflowOf({ search: { seconds: 1, failure: { p: 1 } } }), 1, { limit: 1 }),
    );
    expect(notes).toContainEqual(
      expect.objectContaining({ time: 3, text: 'Run 1 failed: search failed all 3 attempts.' }),
    );
  });

  it('shows the queue, and no more of the critical path than has happened', () => {
    const workflow = workflowOf({
      plan: { seconds: 1, next: to('work') },
      work: { copies: 'width', seconds: 2 },
    });
    const sceneAt = (time: number) => scenesAt(scenarioOf(workflow, 5, { concurrency: 2 }), time)[0];
    const during = sceneAt(4);
    expect(during.nodes[1].copies.map(({ state }) => state)).toEqual([
      'done',
      'done',
      'running',
      'running',
      'queued',
    ]);
    expect(sceneAt(7.5).nodes[1].copies.map(({ waitShare }) => waitShare)).toEqual([
      0,
      0,
      1 / 3,
      1 / 3,
      2 / 3,
    ]);
    expect(during.provider).toMatchObject({ running: 2, waiting: 1 });
    expect(during.edges.map(({ isCritical }) => isCritical)).toEqual([true, true, false]);
    expect(during.nodes.map(({ isCritical }) => isCritical)).toEqual([true, false]);
    expect(sceneAt(7.5).nodes[1].copies.findIndex(({ isCritical }) => isCritical)).toBe(4);
  });
});
