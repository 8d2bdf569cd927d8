import { describe, expect, it } from 'vitest';
import { plainScenario } from '../../../src/engine/contract/demo.ts';
import type { Value } from '../../../src/engine/contract/params.ts';
import { STEP_COST_MAZE } from '../../../src/engine/modules/learners/shared/demos.ts';
import { completeScenario } from '../../../src/engine/scenario/parse.ts';
import { examples } from '../../../src/content/examples/index.ts';
import { patched } from '../../../src/analysis/studies/patched.ts';
import { driveWithoutHistory } from './helpers.ts';

/** Run 0 is the example's own, and the others are its pinned runs. */
function watch(id: string, run: number, seconds: number, set: Record<string, Value> = {}) {
  const [{ document }] = examples.filter((example) => example.id === id);
  const { data, seek } = driveWithoutHistory(
    completeScenario(patched([document, ...document.pinned][run].scenario, set)),
  );
  seek(seconds);
  const rules = (data.recording.rules ?? [])
    .filter(({ path }) => path === 'learner')
    .flatMap(({ rules }) => rules);
  const matrices = data.scenesAt(seconds).filter((scene) => scene.kind === 'matrix');
  return { data, rules, matrices };
}

describe('rules of sharing', () => {
  it.each([
    ['policy', ['The sharing interval ends', 'A peer’s policy arrives']],
    ['episode', ['There is new experience', 'Experience arrives']],
    ['nothing', []],
  ])('lists and follows only those of sharing %s', (shares, triggers: string[]) => {
    const { data, rules } = watch('shared-q-learning', 0, 30, { 'learner.shares': shares });
    const sharing = rules.slice(4);
    expect(sharing.map(({ when }) => when)).toEqual(triggers);
    for (const { index } of sharing) expect(data.ruleActivity?.latest[index]).not.toBeNull();
  });
});

it('never reports exploration when ε is 0', () => {
  const { data, rules } = watch('q-learning', 0, 50, { 'learner.epsilon': 0 });
  const silent = rules.filter(({ index }) => !data.ruleActivity?.latest[index]);
  expect(silent.map(({ when }) => when)).toContain('Exploring');
  expect(silent.map(({ when }) => when)).not.toContain('Exploiting');
});

it.each([
  ['linear-td', 0, 'Exploring'],
  ['sarsa', 0, 'Exploring'],
  ['n-step-sarsa', 0, 'Exploring'],
  ['q-learning', 1, 'Exploiting'],
])('with %s at ε = %d, never reports the rule %s', (id, epsilon, trigger) => {
  const environment = { id: 'grid-world', ...STEP_COST_MAZE };
  const { data, seek } = driveWithoutHistory(
    completeScenario({ ...plainScenario, agents: 1, environment, learner: { id, epsilon } }),
  );
  seek(200);
  const fired = (data.recording.rules ?? [])
    .flatMap(({ rules }) => rules)
    .filter(({ when, index }) => when.startsWith('Expl') && data.ruleActivity?.latest[index]);
  expect(fired).toHaveLength(1);
  expect(fired[0].when).not.toBe(trigger);
});

it('shows that sharing gives every agent the whole route', () => {
  const [shared, alone] = [0, 1].map((run) =>
    watch('shared-q-learning', run, 100).matrices[0].rows.map(({ cells }) => cells.filter(Boolean).length),
  );
  expect(shared).toEqual(Array(16).fill(14));
  expect(Math.max(...alone)).toBeLessThan(14);
});

describe('learned payoffs', () => {
  // Under uniform play: the true payoffs, their best additive fit, and player 1's mean payoffs.
  it.each([
    ['QMIX', 0, [0, 1, 1, 8], 'Game B'],
    ['VDN', 1, [-1.5, 2.5, 2.5, 6.5], 'Game A'],
    ['IQL', 2, [0.5, 0.5, 4.5, 4.5], 'Game A'],
  ])('of %s approach the theory', (_name, run, expected, chosen) => {
    const [truth, learned] = watch('value-factorization', run, 500, { agents: 8 }).matrices;
    expect(truth.rows[1].cells.map((cell) => cell?.value)).toEqual([0, 1, 1, 8]);
    for (const [joint, cell] of learned.rows[1].cells.entries())
      expect(Math.abs(Number(cell?.value) - expected[joint])).toBeLessThan(1);
    expect(
      learned.rows.filter(({ cells }) => cells.some((cell) => cell?.mark)).map(({ label }) => label),
    ).toEqual([chosen]);
  });
});

describe('federated glyphs', () => {
  it('count each client’s samples by class', () => {
    const [skewed, even] = [0, 1].map((run) => {
      const [{ kind, values }] = watch('fedavg', run, 0).data.glyphs;
      expect(kind).toBe('pie');
      const clients = Array.from({ length: 12 }, (_, i) => values.subarray(10 * (i + 1), 10 * (i + 2)));
      for (const counts of clients) expect(counts.reduce((sum, count) => sum + count)).toBe(60);
      return clients.reduce((sum, counts) => sum + counts.filter(Boolean).length, 0) / clients.length;
    });
    expect(skewed).toBeLessThan(4);
    expect(even).toBeGreaterThan(9);
  });

  it('show poison reaching the mean but not the median', () => {
    const [median, mean] = [0, 1].map((run) => watch('model-poisoning', run, 10).data.glyphs[0].values);
    expect(median.filter((size) => size === 10)).toHaveLength(3);
    expect(median[0]).toBeLessThan(1);
    expect(mean[0]).toBeGreaterThan(5);
  });

  it('fill the server as far as the poison has pulled its model', () => {
    const [median, mean] = [0, 1].map(
      (run) => watch('model-poisoning', run, 10).data.glyphs.find(({ kind }) => kind === 'fill')?.values[0],
    );
    expect(median).toBeLessThan(0.1);
    expect(mean).toBeGreaterThan(0.5);
  });

  it('mark exactly the updates of attackers as wrong', () => {
    const { data } = watch('model-poisoning', 0, 3);
    const { from, wrong, count } = data.recording.messages;
    const byzantine = data.byzantineAt(3);
    expect(wrong.slice(0, count).some(Boolean)).toBe(true);
    for (let row = 0; row < count; row++) expect(Boolean(wrong[row])).toBe(byzantine[from[row]] > 0);
  });
});
