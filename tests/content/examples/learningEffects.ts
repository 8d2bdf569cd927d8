import { CROWDED_AGENTS } from '../../../src/content/examples/hiddenPictureResult.ts';
import { expect } from 'vitest';
import type { ReadMetric, Variation } from './experiment.ts';

/** The mean of a metric between two times, given the counter that weights it. */
function meanBetween(
  read: ReadMetric,
  metric: string,
  counter: string,
  times: number[],
  variation: Variation,
) {
  const [before, after] = times.map((at) => {
    const count = read(counter, { ...variation, at });
    return { count, total: count * read(metric, { ...variation, at }) };
  });
  return (after.total - before.total) / (after.count - before.count);
}

/** What the classic learning examples claim, and what their suggestions lead to. */
export const learningEffects: Record<string, (read: ReadMetric) => void> = {
  'hidden-picture'(read) {
    const have = (set = {}) => read('environment.have', { at: 30, set });
    expect(have()).toBeGreaterThan(44);
    expect(have({ 'topology.links': 'none' })).toBe(0);
    expect(have({ 'faults.1.enabled': true })).toBeLessThan(30);
    const match = (links: string, agents = 32) =>
      read('environment.match', { at: 30, set: { agents, 'topology.links': links } });
    expect(match('all')).toBeLessThan(match('neighbours') - 10);
    expect(match('all', CROWDED_AGENTS)).toBeLessThan(match('neighbours', CROWDED_AGENTS));
    const rounds = (agents: number) =>
      read('learner.rounds', { at: 10, set: { agents, 'topology.links': 'all' } });
    expect([rounds(CROWDED_AGENTS - 1), rounds(CROWDED_AGENTS)]).toEqual([10, 5]);
  },
  cliff(read) {
    const pinned = 'Q-learning: assumes best moves';
    const meanReturn = (variation: Variation) =>
      meanBetween(read, 'environment.meanReturn', 'environment.episodes', [550, 750], variation);
    const falls = (variation: Variation) =>
      read('environment.falls', { ...variation, at: 750 }) -
      read('environment.falls', { ...variation, at: 550 });
    expect(meanReturn({})).toBeGreaterThan(meanReturn({ pinned }) + 15);
    expect(falls({ pinned })).toBeGreaterThan(4 * falls({}));
    // Without exploration, both follow the shortest route of 13 steps.
    const set = { 'learner.epsilon': 0 };
    expect(meanReturn({ set })).toBeCloseTo(-13, 0);
    expect(meanReturn({ set, pinned })).toBeCloseTo(-13, 0);
  },
  'bandit-strategies'(read) {
    const regret = (variation: Variation = {}) => read('environment.regret', variation);
    expect(regret({ pinned: 'Greedy' })).toBeGreaterThan(2 * regret());
    expect(regret({ set: { 'learner.epsilon': 0.01 } })).toBeGreaterThan(1.5 * regret());
  },
  'prisoners-dilemma'(read) {
    const defectors = (variation: Variation) => read('learner.defectors', { at: 60, ...variation });
    expect(defectors({})).toBeLessThan(10);
    expect(defectors({ pinned: 'One round' })).toBeGreaterThan(90);
    expect(defectors({ set: { 'environment.matchRounds': 2 } })).toBeGreaterThan(90);
  },
  'predator-prey'(read) {
    const steps = (variation: Variation) =>
      meanBetween(read, 'environment.meanSteps', 'environment.episodes', [650, 800], variation);
    expect(steps({ pinned: 'No communication' })).toBeGreaterThan(1.7 * steps({}));
    expect(steps({ set: { 'network.loss': 0.9 } })).toBeGreaterThan(1.4 * steps({}));
  },
  'training-stragglers'(read) {
    const pinned = 'Asynchronous training';
    const lead = (set = {}) =>
      read('learner.throughput', { pinned, set, at: 60 }) / read('learner.throughput', { set, at: 60 });
    expect(lead()).toBeGreaterThan(2);
    expect(lead({ 'faults.0.times': 1 })).toBeLessThan(1.15);
    const early = { set: { agents: 24 }, at: 10 };
    expect(read('learner.off-optimum', { pinned, ...early })).toBeLessThan(
      read('learner.off-optimum', early),
    );
    expect(read('learner.staleness')).toBe(0);
    expect(read('learner.staleness', { pinned })).toBeGreaterThan(5);
  },
};
