/**
 * What a task costs with a prompt cache. Every turn (one LLM call) reads the agent's whole context. What the agent has
 * read before comes from the cache, which never misses, and the rest is new.
 */
import type { Metric } from '../../../../contract/metric.ts';
import { UNFINISHED_TASKS } from '../../../../contract/task.ts';
import { ratio } from '../../../../math/ratio.ts';
import type { CommonValues } from './commonValues.ts';
import type { Team } from './state.ts';
import type { Totals, Usage } from './totals.ts';

const MILLION = 1e6;

/** In dollars. */
export const priceTokens = (values: CommonValues, cached: number, added: number, output: number) => ({
  cached: (values.cachedPrice * cached) / MILLION,
  added: (values.inputPrice * added) / MILLION,
  output: (values.outputPrice * output) / MILLION,
});

/** Counts the cached part of consecutive turns, which read `total` tokens in all and `last` in the last turn. */
export function countCached({ run }: Team, agent: number, total: number, last: number): void {
  if (total === 0) return;
  const added = Math.max(0, last - run.cachedInput[agent]);
  run.usage.cachedTokens += Math.max(0, total - added);
  run.cachedInput[agent] = last;
}

/** A task is billed when it is submitted, at the prices of that moment. */
export function addToBill(totals: Totals, values: CommonValues, usage: Usage): void {
  const { tokens, inputTokens, cachedTokens } = usage;
  const outputTokens = tokens.reduce((sum, count) => sum + count) - inputTokens;
  const { cached, added, output } = priceTokens(
    values,
    cachedTokens,
    inputTokens - cachedTokens,
    outputTokens,
  );
  totals.bill += cached + added + output;
  totals.rereadBill += cached;
}

export const billMetrics: readonly Metric<{ totals: Totals }>[] = [
  {
    id: 'bill',
    label: 'Cost per task',
    unit: '$',
    help: 'Mean price of a task’s tokens, with a prompt cache that never misses.',
    kind: 'cost',
    leavesOut: UNFINISHED_TASKS,
    better: 'less',
    sinceStartOnly: true,
    period: 'finished tasks',
    read: ({ totals }) => ratio(totals.bill, totals.handedInTasks),
  },
  {
    id: 'rereadBill',
    label: 'Cost of rereading',
    unit: '$',
    help: 'The part of a task’s cost that pays for rereading contexts from the prompt cache.',
    kind: 'cost',
    leavesOut: UNFINISHED_TASKS,
    better: 'less',
    sinceStartOnly: true,
    read: ({ totals }) => ratio(totals.rereadBill, totals.handedInTasks),
  },
];
