import { expect } from 'vitest';
import type { ReadMetric } from './experiment.ts';

const TIME = 'environment.seconds';
const TOKENS = 'environment.tokens';

/** What the examples of workflows claim, and what their suggestions lead to. */
export const workflowEffects: Record<string, (read: ReadMetric) => void> = {
  'workflow-patterns'(read) {
    const gain = (metric: string, from: number, to: number): number =>
      read(metric, { set: { agents: to } }) - read(metric, { set: { agents: from } });
    // H(32) − H(6) = 1.6, and a worker's call takes 2 s.
    expect(gain(TIME, 6, 32)).toBeGreaterThan(2.5);
    expect(gain(TIME, 6, 32)).toBeLessThan(4);
    expect(gain('environment.time-slowest', 6, 32)).toBeGreaterThan(0.8 * gain(TIME, 6, 32));
    expect(gain(TOKENS, 6, 32) / 26).toBe(gain(TOKENS, 1, 6) / 5);
  },
  'strong-model'(read) {
    const lead = (set: Record<string, number>): number =>
      read('environment.success', { pinned: 'Strong reviewer', set }) - read('environment.success', { set });
    expect(lead({})).toBeLessThan(0);
    expect(lead({ 'environment.retrySuccess': 1.2 })).toBeGreaterThan(0);
  },
  'rate-limit'(read) {
    const reject = { pinned: 'Reject' };
    expect(read(TIME, { set: { agents: 16 } }) - read(TIME)).toBeCloseTo(2);
    expect(read(TIME) - read(TIME, { set: { 'environment.concurrency': 6 } })).toBeCloseTo(2);
    expect(read(TIME, reject)).toBeGreaterThan(1.5 * read(TIME));
    expect(read('environment.failed', reject)).toBe(0);
  },
};
