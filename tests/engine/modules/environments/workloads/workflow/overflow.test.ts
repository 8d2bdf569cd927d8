import { expect, it } from 'vitest';
import type { Workflow, WorkflowNode } from '../../../../../../src/engine/contract/workflow.ts';
import { findOverflow } from '../../../../../../src/engine/modules/environments/workloads/workflow/overflow.ts';
import { planWorkflow } from '../../../../../../src/engine/modules/environments/workloads/workflow/plan.ts';
import { scenarioOf, scenesAt, settingsWith, simulate, to, workflowOf } from './helpers.ts';

/** The writer needs 1,300 tokens and 5,000 for each worker. */
const reports = (worker: WorkflowNode = {}, writer: WorkflowNode = {}): Workflow =>
  workflowOf({
    Worker: { copies: 'width', input: 100, output: 5000, seconds: 2, next: to('Writer'), ...worker },
    Writer: { input: { base: 1000, per: { 'Worker.output': 1 } }, output: 300, seconds: 1, ...writer },
  });

it.each([
  [39, 200_000, false],
  [40, 200_000, true],
  [40, 201_300, false],
  [40, 201_299, true],
  [256, 0, false],
])('at width %i with a window of %i tokens, the run fails: %s', (width, contextTokens, hasFailed) => {
  expect(simulate(reports(), { width, contextTokens })[0].hasFailed).toBe(hasFailed);
});

it('never tries a call that does not fit, and charges the calls before it', () => {
  const workflow = reports({ accuracy: 1 }, { failure: { p: 0, attempts: 5 } });
  const [run] = simulate(workflow, {
    width: 40,
    contextTokens: 200_000,
    whenFull: 'reject',
    concurrency: 40,
  });
  expect(run).toMatchObject({ failure: { cause: 'overflow' }, seconds: 2, tokens: 40 * 5100 });
  expect(run.spans).toHaveLength(40);
  expect(run.outcome).toBeUndefined();
});

it('gives a tool no context window', () => {
  expect(simulate(reports({}, { tool: true }), { width: 40, contextTokens: 200_000 })[0].hasFailed).toBe(
    false,
  );
});

it('marks the node once a run has overflowed, also while the next one plays', () => {
  const scenario = scenarioOf(reports(), 40, { contextTokens: 200_000 });
  const marksAt = (time: number) => scenesAt(scenario, time)[0].nodes.map(({ overflow }) => overflow);
  expect(marksAt(1)).toEqual([undefined, undefined]);
  for (const time of [2.1, 3.5])
    expect(marksAt(time)).toEqual([undefined, { tokens: 201_300, window: 200_000 }]);
});

const divided = (total: number, output: number): WorkflowNode => ({
  input: { per: { '1/width': total } },
  output,
});

it.each<[Workflow, number[], string]>([
  [reports(), [1, 39], 'From width 40 on, Writer overflows the context window'],
  [reports({ output: 100 }), [1, 256], 'Calls fit the context window up to width 256, in 60 trial runs'],
  [
    reports({ output: 100, assumed: ['output'] }),
    [1, 256],
    'Calls fit the context window up to width 256, but their tokens are assumed',
  ],
  [reports(divided(1e6, 100)), [6, 256], 'Below width 6, Worker overflows the context window'],
  // 7,000,000 ÷ 36 + 5,000 is the first to fit, so no power of two does.
  [
    reports(divided(7e6, 5000)),
    [36, 39],
    'Below width 36, Worker overflows the context window, and from width 40 on, Writer does',
  ],
  [reports(divided(9e6, 5000)), [], 'At every width, some call overflows the context window'],
  [reports({ copies: 40 }), [], 'A call of Writer overflows the context window'],
  [
    reports({ next: [{ to: ['Writer'], p: 0.5 }, { to: ['end'] }] }),
    [1, 39],
    'From width 40 on, Writer can overflow the context window',
  ],
  // The writer's 300 tokens may become 6,000.
  [
    reports({}, { output: { base: 300, noise: [1, 20] } }),
    [1, 38],
    'From about width 39 on, Writer can overflow the context window',
  ],
])('finds the widths that fit 200,000 tokens, case %#', (workflow, works, text) => {
  expect(findOverflow(planWorkflow(workflow), settingsWith({ contextTokens: 200_000 }))).toEqual({
    works,
    text,
  });
});
