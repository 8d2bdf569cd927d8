/** Each warning about a learned workflow, with runs that call for it and runs that do not. */
import { range } from 'd3';
import { describe, expect, it } from 'vitest';
import { defaultsOf } from '../../../../src/engine/contract/params.ts';
import type { Workflow, WorkflowNode } from '../../../../src/engine/contract/workflow.ts';
import { params } from '../../../../src/engine/modules/environments/workloads/workflow/params.ts';
import type { Trace } from '../../../../src/extras/traces/model.ts';
import { parseTraces } from '../../../../src/extras/traces/read.ts';
import {
  compareWithRecording,
  explainPercentile,
} from '../../../../src/extras/traces/workflow/comparison.ts';
import { findLimit, isSetting } from '../../../../src/extras/traces/workflow/counts.ts';
import { findDoubts } from '../../../../src/extras/traces/workflow/doubts.ts';
import { observeNodes } from '../../../../src/extras/traces/workflow/nodes.ts';
import { readPilot } from '../../../../src/extras/traces/workflow/pilot.ts';
import { graphRunsText, repeat, type Steps } from './graphRuns.ts';
import {
  ask,
  chat,
  copies,
  inTurn,
  type Program,
  recordProgram,
  together,
  use,
  wait,
  within,
} from './programs.ts';

const saying = (...texts: string[]) => texts.map((text) => expect.stringContaining(text));

describe('the comparison with the recording', () => {
  const workflowOf = (work: WorkflowNode, others = {}): Workflow => ({
    nodes: {
      start: { next: [{ to: ['plan'] }] },
      plan: { seconds: 1, next: [{ to: ['work'] }] },
      work,
      ...others,
    },
  });
  const runs = (seconds: number[], tokens = 100, width = 1) =>
    seconds.map((one) => ({ width, seconds: one, tokens }));
  const workflow = workflowOf({ seconds: 9, input: 100 });

  it.each([
    [runs([11.5, 11.5, 11.5]), []],
    [runs([12, 12, 12]), ['Simulated runs take 10 s on average, and the recorded ones 12 s.']],
    [runs([12, 12]), []],
    [runs([12, 14, 16, 18]), ['recorded ones 15 s']],
    [runs([9, 13, 17, 21]), []],
    [runs([10, 10, 10], 200), ['use 100 tokens on average, and the recorded ones 200.']],
    [[...runs([12, 12, 12]), ...runs([10, 10, 10], 100, 2)], ['Simulated runs at width 1 take']],
    [runs([8, 8]), []],
    [runs([7, 7.5]), ['far above the slowest of the 2 recorded runs, 7.5 s.']],
  ])('warns only of a clear miss: %#', (recorded, warnings) => {
    expect(compareWithRecording({ workflow, recorded }).warnings).toEqual(saying(...warnings));
  });

  const rarely = (target: string) => [{ to: [target], p: 0.2, atMost: 1 }, { to: ['end'] }];
  it.each<[string, Workflow]>([
    ['work fails and is retried', workflowOf({ seconds: 4, failure: { p: 0.2 } })],
    ['work runs 2 times', workflowOf({ seconds: 4, next: rarely('work') })],
    ['the branch to fix is taken', workflowOf({ seconds: 4, next: rarely('fix') }, { fix: { seconds: 4 } })],
    ['work takes 14 s instead of', workflowOf({ seconds: { base: 4, noise: [0, 0, 0, 10] } })],
  ])('explains a long tail: %s', (reason, tailed) => {
    expect(compareWithRecording({ workflow: tailed, recorded: runs([5]) }).warnings).toEqual(
      saying(`chiefly where ${reason}`),
    );
  });

  it('explains a percentile only if the settings put it far above every run', () => {
    const explain = (slowest: number, concurrency: number) =>
      explainPercentile(
        { workflow: workflowOf({ copies: 'width', seconds: 2 }), recorded: runs([1, slowest], 0, 2) },
        { ...defaultsOf(params), width: 2, concurrency },
      );
    expect(explain(3, 1)).toMatch(
      /recorded run, 3 s, chiefly because at these settings work takes 4 s instead of 2 s/,
    );
    expect([explain(4, 1), explain(2, 0)]).toEqual([undefined, undefined]);
  });
});

describe('the doubts', () => {
  function doubt({ traces }: { traces: Trace[] }) {
    const pilot = readPilot(traces);
    return findDoubts(pilot, observeNodes(pilot.runs));
  }
  const fanOut = (count: number, name = 'work'): Program => together(...copies(count, () => ask(name, 4)));

  it.each<[string, (width: number, run: number) => Program, string[], string[]]>([
    ['a plain fan-out', (width) => inTurn(ask('plan'), fanOut(width), ask('sum')), [], []],
    ['a short wait', (width) => inTurn(ask('plan'), wait(0.5), fanOut(width)), [], []],
    [
      'a long wait',
      (width) => inTurn(ask('plan'), wait(0.75), fanOut(width)),
      ['a wait of about 750 ms before work'],
      [],
    ],
    ['a fixed second fan-out', (width) => inTurn(fanOut(width), fanOut(3, 'judge')), [], []],
    [
      'a varying one',
      (width, run) => inTurn(fanOut(width), fanOut(5 + (run % 2), 'judge')),
      ['copies of judge vary apart from the width'],
      [],
    ],
    [
      'two calls in a task',
      () => inTurn(ask('plan'), within('work', inTurn(chat(), chat()))),
      [],
      ['work makes several model calls'],
    ],
    ['a quick tool', () => inTurn(ask('plan'), within('work', inTurn(chat(19), use('grep')))), [], []],
    [
      'a slow tool',
      () => inTurn(ask('plan'), within('work', inTurn(chat(3), use('grep')))),
      [],
      ['work spends 25% of its time outside'],
    ],
  ])('about %s', (_, program, warnings, limitWarnings) => {
    expect(doubt(recordProgram(program, [2, 4], 4))).toMatchObject({
      missesTime: false,
      warnings: saying(...warnings),
      limitWarnings: saying(...limitWarnings).map((text) => ({ text })),
      isMixed: false,
    });
  });

  const [short, long]: Steps[] = [[['plan']], [['plan'], ['check']]];
  it.each<[Record<string, Steps[]>, boolean]>([
    [{ a: repeat(3, short), b: repeat(3, long) }, true],
    [{ a: repeat(2, short), b: repeat(3, long) }, false],
    [{ a: repeat(3, short), b: [short, long, long] }, false],
    [{ a: [short, short, long], b: repeat(3, long) }, false],
    [{ 'x/a': [short], 'x/b': [short, short], 'y/a': repeat(3, long) }, true],
  ])('say whether files are of different systems: %#', (files, isMixed) => {
    const written = Object.entries(files).map(([name, own], i) => ({
      name: `${name}.jsonl`,
      content: graphRunsText(own, 10 * i),
    }));
    expect(doubt(parseTraces(written))).toMatchObject({
      isMixed,
      warnings: isMixed ? saying('have check, and none of another') : [],
    });
  });
});

it.each([
  ['222444', true],
  ['222222', false],
  ['22244', false],
  ['224444', false],
  ['222444222', false],
])('takes the counts %s for a setting: %s', (counts, isOne) => {
  expect(isSetting(counts.split('').map(Number))).toBe(isOne);
});

it.each([
  [[1, 2, 2], 2],
  [[1, 2, 3], undefined],
  [[1, 1, 2], undefined],
])('finds in the peaks %j of one to three copies the limit %s', (peaks, limit) => {
  expect(findLimit(range(3).map((i) => ({ copies: i + 1, concurrent: peaks[i] })))).toBe(limit);
});
