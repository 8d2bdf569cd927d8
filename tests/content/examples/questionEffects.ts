import { expect } from 'vitest';
import type { ReadMetric } from './experiment.ts';

const SENT = 'world.sent';

/** What the examples that share a question's id claim, and where that changes. */
export const questionEffects: Record<string, (read: ReadMetric) => void> = {
  'how-many'(read) {
    const correct = (agents: number, pinned?: string, set = {}) =>
      read('environment.stepsRight', { pinned, set: { agents, ...set } });
    expect(correct(6)).toBeGreaterThan(correct(1) + 30);
    expect(correct(24)).toBeLessThan(correct(6) - 8);
    expect(correct(24, 'Centralized')).toBeGreaterThan(correct(6) - 4);
    expect(correct(24, undefined, { 'architecture.budget': 300 })).toBeGreaterThan(correct(24) + 8);
  },
  save(read) {
    const useful = (everySeconds: number) =>
      read('remedies.0.progress', { set: { 'remedies.0.everySeconds': everySeconds }, at: 10_000 });
    expect(useful(10)).toBeGreaterThan(Math.max(useful(1), useful(100)) + 15);
    expect(read('environment.allRight')).toBe(100);
  },
  talk(read) {
    const all = { pinned: 'All-to-all', set: { agents: 32 } };
    expect([8, 256].map((agents) => read(SENT, { ...all, set: { agents } }))).toEqual([56, 65_280]);
    expect(read(SENT)).toBe(30);
    const { set } = all;
    for (const pinned of [undefined, 'Gossip']) {
      expect(read('environment.complete', { pinned, set })).toBe(32);
      expect(read(SENT, { pinned, set })).toBeLessThan(read(SENT, all) / 2);
      expect(read('world.bytes', { pinned, set })).toBeGreaterThan(read('world.bytes', all));
    }
    expect(read('world.busiest', { set })).toBe(read(SENT, { set }) / 2);
  },
  gossip(read) {
    const time = (pinned?: string, set = {}) => read('environment.allKnow', { pinned, set });
    expect(time()).toBeLessThan(2);
    expect(read('environment.elapsed')).toBe(time());
    expect(read('environment.elapsed', { pinned: 'Broadcast', at: 10 })).toBeCloseTo(10, 0);
    expect(time('Broadcast')).toBeCloseTo(50, 0);
    expect(read(SENT, { pinned: 'Broadcast' })).toBe(999);
    expect(read(SENT)).toBeGreaterThan(7 * 999);
    expect(time(undefined, { agents: 8 })).toBeGreaterThan(0.8 * time('Broadcast', { agents: 8 }));
  },
  'larger-world'(read) {
    const steps = 'environment.stepsToKnow';
    expect(read(steps)).toBeGreaterThan(50 * read(steps, { pinned: '4 × 4 grid', at: 200 }));
    const onHalf = (agents: number) => read(steps, { set: { 'environment.side': 8, agents }, at: 600 });
    expect(onHalf(1)).toBeLessThan(read(steps) / 4);
    expect(onHalf(4)).toBeLessThan(onHalf(1));
  },
  'more-failures'(read) {
    const inTime = (agents: number, pinned?: string) =>
      read('environment.in-time', { pinned, set: { agents }, at: 60 });
    expect(inTime(25)).toBeLessThan(inTime(3) - 25);
    expect(inTime(25, 'Majority needed')).toBeGreaterThan(80);
  },
  doctors(read) {
    const lead = (metric: string, agents: number) =>
      read(metric, { set: { agents } }) - read(metric, { pinned: 'One opinion', set: { agents } });
    expect(lead('environment.helped', 8)).toBeLessThan(-5);
    expect(lead('environment.correct', 8)).toBeGreaterThan(10);
    expect(lead('environment.helped', 16)).toBeGreaterThan(10);
  },
  services(read) {
    const missed = (pinned?: string, set = {}) => read('environment.missed', { pinned, set });
    expect(missed()).toBeGreaterThan(missed('Microservices') + 15);
    expect(read('environment.degraded', { pinned: 'Microservices' })).toBeGreaterThan(30);
    expect(missed(undefined, { 'architecture.crashing': 0 })).toBeLessThan(2);
  },
  turned(read) {
    const right = (pinned?: string, set = {}) => read('environment.stepsRight', { pinned, set });
    expect(right()).toBeLessThan(right('Voting') - 20);
    expect(right()).toBeLessThan(right(undefined, { 'faults.0.turning': 0 }) - 15);
  },
  storm(read) {
    const lead = (set = {}) =>
      read('environment.allRight', { set }) - read('environment.allRight', { pinned: 'Single agent', set });
    expect(lead()).toBeGreaterThan(30);
    expect(lead({ 'faults.0.betweenSeconds': 200 })).toBeLessThan(lead());
  },
};
