import { expect, it } from 'vitest';
import {
  planOf,
  type Settings,
} from '../../../../../../src/engine/modules/environments/workloads/workflow/params.ts';
import { simulateRun } from '../../../../../../src/engine/modules/environments/workloads/workflow/simulate.ts';
import { settingsWith, simulate, workflowOf } from './helpers.ts';
import { expectClose, expectShare } from '../../../../../helpers/layers.ts';

function runPattern(changes: Partial<Settings>, count = 1) {
  const settings = settingsWith({ width: 4, ...changes });
  const plan = planOf(settings);
  return Array.from({ length: count }, (_, serial) => simulateRun(plan, settings, 1, serial));
}

it.each([
  { pattern: 'chain', seconds: 1 + 3 + 2, input: 300 + 450 + 900, output: 150 + 600 + 500 },
  { pattern: 'parallel', seconds: 3.5 + 1, input: 4 * 4200 + 800, output: 4 * 150 + 300 },
  { pattern: 'orchestrator', seconds: 1 + 2 + 1.5, input: 300 + 4 * 600 + 1800, output: 120 + 4 * 400 + 300 },
] as const)('times and bills the $pattern pattern at width 4', ({ pattern, seconds, input, output }) => {
  const [run] = runPattern({ pattern, inputPrice: 2, outputPrice: 5 });
  expectClose(
    [run.seconds, run.tokens, 1e6 * run.dollars],
    [seconds, input + output, 2 * input + 5 * output],
  );
});

// A first draft and its review take 800 tokens each. A revision also reads their 600 tokens of output.
it.each([
  { pattern: 'critic', seconds: 3, tokens: 1600, share: 1 / 2 },
  { pattern: 'critic', seconds: 6, tokens: 3800, share: 1 / 4 },
  { pattern: 'critic', seconds: 9, tokens: 6000, share: 1 / 8 },
  { pattern: 'critic', seconds: 12, tokens: 8200, share: 1 / 8 },
  { pattern: 'router', seconds: 1.5, tokens: 760, share: 0.6 },
  { pattern: 'router', seconds: 3.5, tokens: 2710, share: 0.3 },
  { pattern: 'router', seconds: 10.5, tokens: 3410, share: 0.1 },
] as const)('$pattern takes $seconds s in $share of its runs', ({ pattern, seconds, tokens, share }) => {
  expectShare(runPattern({ pattern }, 300), (run) => run.seconds === seconds && run.tokens === tokens, share);
});

it('the critic asks for at most three revisions', () => {
  expect(Math.max(...runPattern({ pattern: 'critic' }, 200).map(({ calls }) => calls.length))).toBe(8);
});

const fourCalls = workflowOf({ call: { copies: 4, input: 2000, output: 1000, seconds: 10 } });

// A server reads 8,000 tokens, then takes 1,000 steps, each slowed by √4 − 1 times its slowdown.
it.each<[Partial<Settings>, number]>([
  [{ server: 'provider' }, 10],
  [{ server: 'b200' }, 8 * 0.00893 + 2.53 + 1.04],
  [{ server: 'h100' }, 8 * 0.0773 + 10.5 + 0.638],
  [{ server: 'spark' }, 8 * 0.456 + 34.3 + 2.21],
  [{ server: 'mac' }, 8 * 0.384 + 8.18 + 9.23],
  [{ server: 'custom', prefillMs: 2, stepMs: 6, slowdownMs: 5, slowdownExponent: 1 }, 16 + 6 + 3 * 5],
  [{ concurrency: 3 }, 20],
  [{ tokensPerMinute: 6000 }, 60 + 10],
  [{ tokensPerMinute: 6000, burst: 9000 }, 30 + 10],
  [{ requestsPerMinute: 3 }, 20 + 10],
  [{ requestsPerMinute: 3, requestBurst: 2 }, 40 + 10],
])('four calls with %j take %d s', (changes, seconds) => {
  expect(simulate(fourCalls, changes)[0].seconds).toBeCloseTo(seconds, 6);
});

it.each([0.5, 2])('a rejected call waits uniformly between once and twice %d s', (backoffSeconds) => {
  const runs = simulate(
    fourCalls,
    { concurrency: 3, whenFull: 'reject', maxRetries: 1, backoffSeconds },
    200,
  );
  expectShare(
    runs,
    ({ hasFailed, seconds }) => hasFailed && seconds >= backoffSeconds && seconds < 2 * backoffSeconds,
    1,
  );
  expectShare(runs, ({ seconds }) => seconds < 1.5 * backoffSeconds, 0.5);
});

it.each([0.1, 0.4])('a first attempt fails at the failure rate %d', (failureRate) => {
  const calls = simulate(fourCalls, { failureRate }, 100).flatMap((run) => run.calls);
  expectShare(calls, ({ failures }) => failures.length > 0, failureRate);
});

// The times are Erlang with 1 and 4 phases, whose tails are sums of Poisson terms.
it.each([
  { variation: 1, share: Math.exp(-0.5) },
  { variation: 0.5, share: Math.exp(-2) * (1 + 2 + 2 + 4 / 3) },
])('at a variation of $variation, $share of calls exceed half their mean time', ({ variation, share }) => {
  const calls = simulate(fourCalls, { variation }, 100).flatMap((run) => run.calls);
  expectShare(calls, ({ seconds }) => seconds > 5, share);
});

it('lets strongCatches overrule what a check catches with the strong model, and with that only', () => {
  const review = {
    check: { catches: 0.2, falseRejections: 0 },
    next: [{ to: ['end'], ifRejected: true }, { to: ['end'] }],
  };
  const graph = JSON.stringify(workflowOf({ write: { accuracy: 0, next: [{ to: ['review'] }] }, review }));
  const countCaught = (strongFor: Settings['strongFor'], strongCatches: number) =>
    runPattern({ pattern: 'custom', graph, strongFor, strongCatches }, 131).filter(
      ({ outcome }) => outcome === 'rejected',
    ).length;
  expect(countCaught('reviewer', 1)).toBe(131);
  for (const count of [countCaught('reviewer', 0), countCaught('none', 1)])
    expect(Math.abs(count - 0.2 * 131)).toBeLessThan(1);
});
