/** Each example's answer, and the setting at which it changes, on seeds that played no part in choosing its settings. */
import { range } from 'd3';
import { expect, it } from 'vitest';
import { findExample } from '../../app/playground/tweaks.ts';
import { experiment, type ReadMetric } from './experiment.ts';

const SEEDS = range(201, 213);
const MIN_HOLDING = 10;

const isBetween = (value: number, low: number, high: number): boolean => value >= low && value <= high;

const claims: Record<string, (read: ReadMetric) => Record<string, boolean>> = {
  'changing-picture'(read) {
    const match = (changeSeconds: number, pinned?: string): number =>
      read('environment.tracking', { pinned, set: { 'environment.changeSeconds': changeSeconds } });
    return {
      'neighbours keep over half of the picture': match(30) > 50,
      'an agent alone keeps its 7 of 49 pixels': isBetween(match(30, 'Alone'), 13, 100 / 7),
      'faster changes lower the match': match(5) < match(30) - 15,
    };
  },
  'hot-service'(read) {
    const compare = (metric: string, machineMemory: number): number[] =>
      [undefined, 'Monolith'].map((pinned) =>
        read(metric, { pinned, set: { 'architecture.machineMemory': machineMemory } }),
      );
    const [split, whole] = compare('environment.missed', 16);
    const [splitLatency, wholeLatency] = compare('environment.sojourn', 32);
    return {
      'microservices miss few requests': split < 10,
      'the monolith misses many': whole > 25,
      'with twice the memory, the monolith misses few': compare('environment.missed', 32)[1] < 10,
      'with twice the memory, the monolith is faster': wholeLatency < splitLatency,
    };
  },
  'larger-tasks'(read) {
    const sizes = (pinned?: string): string =>
      [1, 12, 24].map((agents) => read('environment.largest', { pinned, set: { agents } })).join();
    return {
      'with a fixed chain, the task grows with the team': sizes() === '14,99,195',
      'with a growing chain, it levels off': sizes('Growing chain') === '14,43,48',
    };
  },
  commons(read) {
    const total = (agents: number, pinned?: string): number =>
      read('environment.yield', { pinned, set: { agents } });
    return {
      'seven boats catch more than five or nine': total(7) > Math.max(total(5), total(9)),
      '24 selfish boats catch little': total(24) < 1,
      '24 that pay catch nearly the best possible 3.64': isBetween(total(24, 'Pay for the harm'), 3.4, 3.64),
      'six have no conflict': Math.abs(total(6) - total(6, 'Pay for the harm')) < 0.1,
    };
  },
  recommenders(read) {
    const lead = (spread: number): number => {
      const set = { 'environment.spread': spread };
      return read('environment.optimal', { set }) - read('environment.optimal', { set, pinned: 'Alone' });
    };
    return {
      'sharing wins if tastes are alike': lead(0) > 20,
      'sharing loses if they differ': lead(0.3) < -10,
    };
  },
};

it.each(Object.entries(claims))('%s holds on at least 10 of 12 seeds', { timeout: 120_000 }, (id, check) => {
  const outcomes = SEEDS.map((seed) => check(experiment(findExample(id), seed)));
  for (const claim of Object.keys(outcomes[0]))
    expect
      .soft(outcomes.filter((outcome) => outcome[claim]).length, claim)
      .toBeGreaterThanOrEqual(MIN_HOLDING);
});
