import { describe, expect, it } from 'vitest';
import { splitTime } from '../../../../../../src/engine/modules/environments/workloads/workflow/criticalPath.ts';
import { warnOfExtrapolation } from '../../../../../../src/engine/modules/environments/workloads/workflow/crowding.ts';
import { planWorkflow } from '../../../../../../src/engine/modules/environments/workloads/workflow/plan.ts';
import { workflowScaling } from '../../../../../../src/engine/modules/environments/workloads/workflow/scaling.ts';
import { settingsWith, simulate, tangled, to, workflowOf } from './helpers.ts';

/** Alone, 0.1 s for the input, 1 s for the output and 0.4 s outside the server. */
const call = { input: 100, output: 100, seconds: 1.5 };
const workers = workflowOf({ worker: { copies: 'width', ...call } });
const server = { server: 'custom', prefillMs: 1, stepMs: 10, slowdownMs: 2 } as const;

describe('a shared server', () => {
  it.each([
    [{ width: 1 }, 1.5],
    [{ width: 9 }, 1.5 + 8 * (0.1 + 0.2)],
    [{ width: 9, slowdownExponent: 0.5 }, 1.5 + 8 * 0.1 + 2 * 0.2],
    [{ width: 3, concurrency: 1 }, 4.5],
  ])('follows its law at %j', (settings, seconds) => {
    expect(simulate(workers, { ...server, ...settings })[0].seconds).toBeCloseTo(seconds, 9);
  });

  it('pauses a call for a later prompt, and speeds up when that call leaves', () => {
    const staggered = workflowOf(
      {
        start: { next: to('long', 'wait') },
        long: call,
        wait: { tool: true, seconds: 0.5, next: to('short') },
        short: { input: 200, output: 10, seconds: 0.3 },
      },
      'eager',
    );
    const [run] = simulate(staggered, server);
    expect(run.seconds).toBeCloseTo(1.5 + 0.2 + 10 * 0.002, 9);
    expect(splitTime(run)).toMatchObject({ calls: 1.5, sharing: expect.closeTo(0.22, 9), queueing: 0 });
  });

  it('leaves a call that is quicker than its tokens imply its own time', () => {
    const quick = workflowOf({ worker: { ...call, seconds: 0.5 } });
    expect(simulate(quick, server)[0].seconds).toBeCloseTo(0.5, 9);
  });

  it('splits the time of every served run, and ends the attempts of one that fails', () => {
    const runs = simulate(tangled('eager', 0.4), { ...server, width: 5, concurrency: 4, variation: 0.5 }, 60);
    expect(runs.some(({ hasFailed }) => hasFailed)).toBe(true);
    for (const run of runs) {
      if (!run.hasFailed)
        expect(Object.values(splitTime(run)).reduce((a, b) => a + b)).toBeCloseTo(run.seconds, 6);
      expect(run.spans.every(({ kind, to: end }) => kind !== 'attempt' || end < Infinity)).toBe(true);
    }
  });

  it.each([
    ['b200', 8192, 1024, 32, 10.173],
    ['h100', 1024, 1024, 64, 20.22],
    ['spark', 4096, 32, 8, 16.193],
    ['mac', 512, 32, 16, 4.423],
  ] as const)('reproduces a published latency of the preset %s', (preset, input, output, width, seconds) => {
    const batch = workflowOf({ worker: { copies: 'width', input, output, seconds: 1 } });
    expect(Math.abs(simulate(batch, { server: preset, width })[0].seconds / seconds - 1)).toBeLessThan(0.06);
  });

  it('marks where each call has half its speed, unless a limit prevents that', () => {
    const thresholds = (concurrency: number) =>
      workflowScaling(
        settingsWith({ ...server, concurrency, pattern: 'custom', graph: JSON.stringify(workers) }),
      ).thresholds;
    expect(thresholds(0)).toEqual({ agents: { at: 6, label: 'Half speed per call at 6 calls' } });
    expect(thresholds(5)).toEqual({ agents: { at: 5, label: 'Concurrency limit' } });
  });

  it('says under a curve from where its times are unreliable', () => {
    const help = (values: object) =>
      workflowScaling(settingsWith({ ...values, pattern: 'custom', graph: JSON.stringify(workers) }))
        .measures?.[0].help;
    expect(help({ ...server, measuredCalls: 4 })).toMatch(/beyond 16 are unreliable.*KV cache/);
    expect(help({ ...server, measuredCalls: 4, concurrency: 16 })).toMatch(/fail\. A full KV cache/);
    expect(help({})).not.toContain('KV cache');
  });

  it('warns beyond four times the measured concurrency', () => {
    const warnings = (width: number, concurrency = 0) =>
      warnOfExtrapolation(
        planWorkflow(workers),
        settingsWith({ ...server, measuredCalls: 4, width, concurrency }),
      );
    expect([warnings(16), warnings(64, 16)]).toEqual([[], []]);
    expect(warnings(17)).toEqual([expect.stringContaining('KV cache')]);
  });
});

describe('the provider', () => {
  const afterPause = workflowOf({
    pause: { tool: true, seconds: 100, next: to('worker') },
    worker: { copies: 4, input: 60, seconds: 1 },
  });

  it.each([
    { tokensPerMinute: 3600, burst: 120 },
    { requestsPerMinute: 60, requestBurst: 2 },
  ])('fills a bucket no further than its size with %j', (limits) => {
    expect(simulate(afterPause, limits)[0].seconds).toBeCloseTo(103);
  });

  it('waits for the slower of its two buckets', () => {
    const limits = { tokensPerMinute: 3600, burst: 120, requestsPerMinute: 30, requestBurst: 2 };
    expect(simulate(afterPause, limits)[0].seconds).toBeCloseTo(105);
  });

  it('rejects a call beyond the request limit', () => {
    const [run] = simulate(afterPause, { requestsPerMinute: 3, whenFull: 'reject', maxRetries: 0 });
    expect(run.failure).toEqual({ call: 4, cause: 'rejections' });
  });

  it('bills only the attempt that succeeds', () => {
    const flaky = workflowOf({ worker: { ...call, failure: { p: 0.5, attempts: 10 } } });
    const retried = simulate(flaky, { inputPrice: 1, outputPrice: 2 }, 20).filter(
      ({ calls }) => calls[0].failures.length > 0,
    );
    expect(retried.length).toBeGreaterThan(0);
    for (const run of retried) expect(run).toMatchObject({ tokens: 200, dollars: 300e-6 });
  });
});
