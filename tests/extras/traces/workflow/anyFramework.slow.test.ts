import { range } from 'd3';
import { describe, expect, it } from 'vitest';
import { learnedWorkflowDocument } from '../../../../src/extras/traces/workflow/learnedWorkflow.ts';
import { learnWorkflow, type WorkflowSettings } from '../../../../src/node/package/workflow.ts';
import { run as simulate } from '../../../../src/node/package/run.ts';
import { defaultsOf } from '../../../../src/engine/contract/params.ts';
import { params } from '../../../../src/engine/modules/environments/workloads/workflow/params.ts';
import type { TraceSet } from '../../../../src/extras/traces/model.ts';
import { parseTraces } from '../../../../src/extras/traces/read.ts';
import { learnFromPilot } from '../../../../src/extras/traces/workflow/learn.ts';
import { readPilot } from '../../../../src/extras/traces/workflow/pilot.ts';
import { simulateWorkflow } from '../../../../src/extras/traces/workflow/predict.ts';
import { hasWorkflow } from '../../../../src/extras/traces/workflow/trees.ts';
import { agent, iso, usage } from '../fixtures.ts';
import {
  ask,
  chat,
  copies,
  fail,
  inTurn,
  type Program,
  race,
  recordProgram,
  together,
  use,
  wait,
  within,
} from './programs.ts';

const TOKENS = 110;

/** The learned workflow, and its figures at width 8 unless another is given. */
function learn({ traces }: TraceSet, settings: Pick<WorkflowSettings, 'width' | 'concurrency'> = {}) {
  const learned = learnFromPilot(readPilot(traces));
  const { workflow, concurrency = 0 } = learned;
  const values = { ...defaultsOf(params), width: 8, concurrency, ...settings };
  const names = Object.keys(workflow.nodes).slice(1);
  return { ...learned, ...simulateWorkflow(workflow, values, 400), nodes: workflow.nodes, names };
}

const fanOut = (width: number, name = 'work', seconds = 2): Program =>
  together(...copies(width, () => ask(name, seconds)));

const around = (middle: Program): Program => inTurn(ask('plan'), middle, ask('write'));

describe('a fan-out', () => {
  it.each<[string, (width: number) => Program]>([
    ['of agents', (width) => around(fanOut(width))],
    ['of numbered agents', (width) => around(together(...copies(width, (copy) => ask(`work-${copy}`, 2))))],
    ['in a function', (width) => around(within('phase', fanOut(width)))],
    ['in a batch call', (width) => around(within('batch', together(...copies(width, () => chat(2)))))],
    ['in a subgraph', (width) => inTurn(ask('plan'), within('team', inTurn(fanOut(width), ask('write'))))],
    ['under a request’s span', (width) => within('POST', within('handler', around(fanOut(width))))],
    ['of unnamed calls', (width) => inTurn(chat(), together(...copies(width, () => chat(2))), chat())],
    [
      'whose agents all run in a span of one name',
      (width) =>
        inTurn(
          within('task', ask('plan')),
          together(...copies(width, () => within('task', ask('work', 2)))),
          within('task', ask('write')),
        ),
    ],
  ])('%s is the width, also where it has one copy', (_name, program) => {
    expect(learn(recordProgram(program, [1, 3]), { concurrency: 4 })).toMatchObject({
      widths: [1, 3],
      medianSeconds: 1 + 2 * 2 + 1,
      meanTokens: 10 * TOKENS,
      warnings: [],
      limitWarnings: [],
    });
  });

  it('of a fixed size keeps it', () => {
    const { nodes } = learn(recordProgram((width) => inTurn(fanOut(width), fanOut(3, 'judge'))));
    expect([nodes.work.copies, nodes.judge.copies]).toEqual(['width', 3]);
  });

  it('within each of two teams is the width of both', () => {
    const team = (width: number): Program => within('team', inTurn(fanOut(width), ask('sum')));
    const teams = recordProgram((width) => around(together(team(width), team(width))));
    expect(learn(teams)).toMatchObject({ widths: [2, 4], medianSeconds: 5, meanTokens: 20 * TOKENS });
  });

  it('of tools is a width only if its size is set per recording', () => {
    const fetches = (count: number): Program => around(together(...copies(count, () => use('fetch'))));
    expect(learn(recordProgram(fetches)).widths).toEqual([2, 4]);
    expect(learn(recordProgram((_width, run) => fetches(1 + (run % 3)))).widths).toEqual([]);
  });

  it('has one node for the stages of an item, however its items overlap', () => {
    const item = (seconds: number): Program => inTurn(ask('draft', seconds), ask('check'), ask('file'));
    const stages = recordProgram((width) => around(together(...copies(width, (copy) => item(1 + 3 * copy)))));
    expect(learn(stages)).toMatchObject({
      names: ['plan', 'draft→check→file', 'write'],
      meanTokens: (2 + 3 * 8) * TOKENS,
    });
  });

  it('has one node per round of a debate', () => {
    const debate = recordProgram((width) => inTurn(fanOut(width), fanOut(width)));
    expect(learn(debate)).toMatchObject({ names: ['work', 'work 2'], widths: [2, 4], medianSeconds: 4 });
  });

  it('counts a retry as no copy', () => {
    const retried = inTurn(fail('work', 1), ask('work', 2));
    const { nodes, widths } = learn(recordProgram((width) => around(together(retried, fanOut(width - 1)))));
    expect(widths).toEqual([2, 4]);
    expect(nodes.work.failure?.p).toBe(0.25);
  });

  it('does not fail a run by an error that the recorded runs went on from', () => {
    const tolerant = recordProgram((width) => around(together(fail('work', 1), fanOut(width - 1))));
    expect(learn(tolerant)).toMatchObject({ widths: [2, 4], failedShare: 0 });
  });
});

describe('copies in turn', () => {
  const series = (width: number): Program => inTurn(...copies(width, () => ask('work', 2)));

  it('stay in turn unless another concurrency is set', () => {
    const runs = recordProgram((width) => around(within('loop', series(width))));
    const { prediction, p95Reason, scenario, warnings } = learnWorkflow(runs, { width: 8 });
    expect(prediction.medianSeconds.value).toBe(18);
    expect(p95Reason).toMatch(/work takes 16(\.0)? s instead of 8/);
    expect(scenario.environment).toMatchObject({ concurrency: 1 });
    expect(warnings.join()).toContain('Copies of work ran one at a time');
    expect(learn(runs, { concurrency: 0 }).medianSeconds).toBe(4);
  });

  it('keep a recorded limit of two', () => {
    const pooled = recordProgram((width) => around(inTurn(...copies(width / 2, () => fanOut(2)))));
    expect(learn(pooled)).toMatchObject({ widths: [2, 4], concurrency: 2, medianSeconds: 10 });
  });

  it('do not hold back a fan-out elsewhere', () => {
    const mixed = recordProgram((width) => inTurn(series(width), fanOut(3, 'judge')));
    expect(learn(mixed)).toMatchObject({ widths: [2, 4], medianSeconds: 18, meanTokens: 11 * TOKENS });
  });

  it('can have several stages', () => {
    const items = recordProgram((width) =>
      around(inTurn(...copies(width, () => inTurn(ask('a'), ask('b'))))),
    );
    expect(learn(items)).toMatchObject({ names: ['plan', 'a→b', 'write'], medianSeconds: 18 });
  });

  it('are a loop if their number changes from run to run', () => {
    const { widths, nodes } = learn(recordProgram((_width, run) => around(series(1 + (run % 2)))));
    expect(widths).toEqual([]);
    expect(nodes.work.next).toContainEqual({ to: ['work'], p: 0.5, atMost: 1 });
  });
});

describe('paths without a barrier', () => {
  const lanes = (width: number): Program =>
    together(inTurn(fanOut(width), ask('merge', 2)), ask('lookup', 3));

  it('wait only for their own nodes, and meet in a join', () => {
    const { workflow, nodes, medianSeconds } = learn(recordProgram((width) => around(lanes(width))));
    expect(workflow.schedule).toBe('eager');
    expect(nodes.write.join).toEqual(['lookup', 'merge']);
    expect(medianSeconds).toBe(6);
  });

  it('take one branch after their join', () => {
    const { nodes, p95Seconds, meanTokens } = learn(
      recordProgram((width, run) => inTurn(lanes(width), ask(run % 2 ? 'accept' : 'refuse'))),
    );
    expect(nodes.join.next).toHaveLength(2);
    expect([p95Seconds, meanTokens]).toEqual([5, 11 * TOKENS]);
  });

  it('do not wait for a path that was not taken', () => {
    const either = (run: number): Program => inTurn(ask('route'), ask(run % 2 ? 'a' : 'b', 2));
    const runs = recordProgram((width, run) => around(together(either(run), fanOut(width))));
    expect(learn(runs)).toMatchObject({ medianSeconds: 5, meanTokens: 12 * TOKENS });
  });
});

it('keeps a slow span without calls as a tool, and leaves out quick ones', () => {
  const steps = inTurn(within('parse', wait(0.002)), within('query', wait(3)));
  const { names, nodes } = learn(recordProgram(() => around(steps)));
  expect(names).toEqual(['plan', 'query', 'write']);
  expect(nodes.query).toMatchObject({ tool: true, seconds: { base: 3.002 } });
});

it('finds tokens that only the span around a call records', () => {
  const bare = within('response', wait(1), { 'gen_ai.operation.name': 'chat' });
  const turn = (width: number): Program =>
    within('turn', together(...copies(width, () => bare)), usage(100 * width, 10 * width));
  expect(learn(recordProgram((width) => around(turn(width)))).meanTokens).toBe(10 * TOKENS);
});

describe('where the method fails', () => {
  it('refuses other widths if fan-outs grow at different multiples', () => {
    const runs = recordProgram((width) => inTurn(fanOut(width), fanOut(2 * width, 'vote')));
    expect(() => learnWorkflow(runs, { width: 16 })).toThrow(/expected a recorded one.*another multiple/);
    const learned = learn(runs);
    expect(learned.warnings.join()).toContain('Other widths cannot be predicted');
    const { view } = learnedWorkflowDocument(learned, learned.workflow);
    expect(view.main).toBe('environment');
    expect(view.controls).not.toContain('agents');
  });

  const entrants = (width: number): Program[] => copies(width, (copy) => ask('try', 2 + copy));
  const cancelled = (width: number, error: string): Program =>
    together(ask('try', 2), ...copies(width - 1, () => fail('try', 2, error)));

  it.each<[string, (width: number) => Program]>([
    ['the others run on', (width) => around(race(...entrants(width)))],
    ['it ends the run', (width) => inTurn(ask('plan'), race(...entrants(width)))],
    ['the others are aborted', (width) => around(cancelled(width, 'AbortError'))],
    ['the others just stop', (width) => around(cancelled(width, ''))],
  ])('warns if the first answer wins and %s', (_name, program) => {
    expect(learn(recordProgram(program))).toMatchObject({
      missesTime: true,
      warnings: expect.arrayContaining([expect.stringContaining('first answer wins')]),
    });
  });

  it('predicts no time for a nested fan-out under a limit', () => {
    const team = within('team', fanOut(3), agent('team'));
    const runs = recordProgram((width) => around(together(...copies(width, () => team))));
    expect(learnWorkflow(runs, { width: 8 }).prediction.medianSeconds.value).toBe(4);
    const { prediction, warnings } = learnWorkflow(runs, { width: 8, concurrency: 4 });
    expect(prediction).toMatchObject({
      medianSeconds: { value: NaN, low: NaN, high: NaN },
      p95Seconds: { value: NaN },
      meanTokens: { value: 26 * TOKENS },
    });
    expect(warnings.join()).toContain('nested fan-out');
  });

  it('gives a scenario that runs only where a time is predicted', () => {
    const team = within('team', fanOut(3), agent('team'));
    const { scenario } = learnWorkflow(
      recordProgram((width) => around(together(...copies(width, () => team)))),
    );
    expect(simulate(scenario, { seconds: 100 }).measures['environment.seconds']).toBeCloseTo(4);
    expect(() => simulate(scenario, { seconds: 100, set: { 'environment.concurrency': 4 } })).toThrow(
      'environment.concurrency: 4; expected 0',
    );
    const raced = learnWorkflow(recordProgram((width) => around(race(...entrants(width)))));
    expect(() => simulate(raced.scenario, { seconds: 100 })).toThrow('does not reproduce the runs');
  });

  it.each<[string, (width: number, run: number) => Program]>([
    ['two systems', (width) => inTurn(fanOut(width), ask(width > 2 ? 'sort' : 'list'))],
    [
      'nodes that never recur',
      (width, at) => inTurn(fanOut(width), ask(`${'x'.repeat(at + 1)}${'y'.repeat(width)}`)),
    ],
  ])('predicts nothing from the runs of %s', (_name, program) => {
    expect(learnWorkflow(recordProgram(program)).prediction).toMatchObject({
      medianSeconds: { value: NaN },
      meanTokens: null,
    });
  });

  it('warns that an agent with tools holds a slot', () => {
    const helper = within('helper', inTurn(chat(), use('search', 2), chat()), agent('helper'));
    const runs = recordProgram((width) => around(together(...copies(width, () => helper))));
    expect(learn(runs).limitWarnings[0].text).toContain('helper spends 50% of its time outside model calls');
  });

  it('warns of a wait that no span explains', () => {
    expect(learn(recordProgram(() => around(wait(2)))).warnings).toEqual([
      expect.stringMatching(/wait of about 2(\.0+)? s before write/),
    ]);
  });

  it('warns if it cannot reproduce the recorded runs', () => {
    const byWidth = (width: number): Program =>
      inTurn(fanOut(width), width > 2 ? ask('sort', 9) : ask('list'));
    const runs = recordProgram(byWidth, [2, 4], 20);
    expect(learn(runs).warnings.join()).toMatch(
      /different systems.*Simulated runs at width \d take .* unreliable/,
    );
    expect(learn(runs).missesTime).toBe(true);
  });

  it('gives the reason for a percentile far above every recorded run', () => {
    const rounds = (name: string, count: number): Program => inTurn(...copies(count, () => ask(name, 2)));
    const runs = recordProgram((_width, run) =>
      inTurn(rounds('a', run % 2 ? 4 : 1), rounds('b', run % 2 ? 1 : 4)),
    );
    expect(learn(runs).warnings).toEqual([
      expect.stringMatching(/95th percentile.* 10(\.0)? s.* runs 4 times/),
    ]);
  });

  it('refuses unrelated runs, and warns of names that never recur', () => {
    const unique = (width: number, run: number): Program => ask(`about ${'x'.repeat(10 * width + run)}`);
    expect(() => learn(recordProgram(unique))).toThrow('12 of 12 nodes occur in one run only');
    const { warnings } = learn(recordProgram((width, run) => around(unique(width, run))));
    expect(warnings.join()).toContain('12 of 14 nodes occur in one run only');
  });

  it('offers no workflow for chat histories', () => {
    const messages = ['user', 'assistant'].map((role, second) => ({
      role,
      content: 'Hi',
      timestamp: iso(second),
    }));
    const files = range(5).map((index) => ({ name: `${index}.json`, content: JSON.stringify(messages) }));
    expect(hasWorkflow(parseTraces(files).traces)).toBe(false);
  });
});
