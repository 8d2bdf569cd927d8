import { expect } from 'vitest';
import { presets } from '../../../src/engine/modules/environments/workloads/attempts/presets.ts';
import type { ReadMetric } from './experiment.ts';

const SUCCESS = 'environment.success';
const COST = 'environment.cost';

/** What the examples of repeated attempts and rewrites claim, and what their suggestions lead to. */
export const attemptEffects: Record<string, (read: ReadMetric) => void> = {
  'votes-level-off'(read) {
    for (const { cheap, sizes } of [presets.gpqa, presets.aime])
      expect(cheap.vote[sizes.indexOf(64)] - cheap.vote[sizes.indexOf(8)]).toBeLessThan(2);
    const success = (agents: number, set = {}) => read(SUCCESS, { set: { agents, ...set } });
    expect(success(8)).toBeGreaterThan(success(1) + 4);
    expect(Math.abs(success(32) - success(8))).toBeLessThan(3);
    expect(success(32, { 'environment.equalTasks': true })).toBeGreaterThan(95);
    expect(success(8, { 'environment.correlationScale': 0 })).toBeGreaterThan(success(8) + 10);
  },
  'finding-and-choosing'(read) {
    const gain = (set = {}) => read(SUCCESS, { set }) - read(SUCCESS, { pinned: 'Vote' });
    expect(read('environment.found')).toBeGreaterThan(read(SUCCESS, { pinned: 'Vote' }) + 10);
    expect(gain()).toBeGreaterThan(5);
    expect(Math.abs(gain({ 'architecture.testCatches': 0.2 }))).toBeLessThan(gain() / 2);
  },
  'llm-relay'(read) {
    const unchecked = { pinned: 'Unchecked' };
    const intact = (set = {}) => read('architecture.intact', { set });
    expect(intact()).toBeGreaterThan(read('architecture.intact', unchecked) + 5);
    expect(intact({ agents: 2 })).toBeGreaterThan(intact() + 5);
    expect(intact({ 'architecture.catches': 0.1 })).toBeLessThan(intact() - 5);
    expect(read('environment.tokens')).toBeGreaterThan(read('environment.tokens', unchecked));
  },
  'cheap-or-strong'(read) {
    const [strong, cascade] = [{ pinned: 'Strong model' }, { pinned: 'Cascade' }];
    const gain = read(SUCCESS, strong) - read(SUCCESS);
    expect(read(COST)).toBe(read(COST, strong));
    expect(gain).toBeGreaterThan(10);
    expect(read(SUCCESS, cascade) - read(SUCCESS)).toBeGreaterThan(gain / 2);
    expect(read(COST, cascade)).toBeLessThan(0.7 * read(COST, strong));
  },
  'debate-or-vote'(read) {
    const vote = { pinned: 'Vote' };
    expect(Math.round(read('environment.calls'))).toBe(read('environment.calls', vote));
    expect(Math.abs(read(SUCCESS) - read(SUCCESS, vote))).toBeLessThan(2.5);
    expect(read(SUCCESS, { set: { 'architecture.persuasion': 3 } })).toBeGreaterThan(read(SUCCESS, vote) + 3);
  },
};
