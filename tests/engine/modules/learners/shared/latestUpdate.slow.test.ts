import { describe, expect, it } from 'vitest';
import { atOnce } from '../../../../../src/engine/contract/resumable.ts';
import type { Choice } from '../../../../../src/engine/contract/scenario.ts';
import type { GridMark, MatrixCell } from '../../../../../src/engine/contract/scene.ts';
import { plainScenario } from '../../../../../src/engine/contract/demo.ts';
import { metricValues } from '../../../../../src/engine/kernel/outcome.ts';
import { Recorder } from '../../../../../src/engine/kernel/recording/recorder.ts';
import { STEP_COST_MAZE } from '../../../../../src/engine/modules/learners/shared/demos.ts';
import { DEFAULT_WORK_LIMIT, openWorld, partsOf } from '../../../../../src/engine/open.ts';
import { readScenes } from '../../../../../src/engine/session/scenes.ts';

const FIRST_STEP = 600;
const LAST_STEP = 680;
const MAZE = { id: 'grid-world', ...STEP_COST_MAZE };

interface Picture {
  marks: readonly GridMark[];
  rows: (readonly (MatrixCell | null)[])[];
  /** The numbers in the table's caption. */
  captioned: number[];
}

const numbersIn = (text = ''): number[] =>
  (text.replaceAll('−', '-').match(/-?\d+(\.\d+)?/g) ?? []).map(Number);
const readRow = (cells: Picture['rows'][number]): number[] => cells.flatMap((cell) => numbersIn(cell?.text));
const findStressed = (cells: Picture['rows'][number]): number =>
  cells.findIndex((cell) => cell?.style?.colour !== 'grey');
const dot = (a: number[], b: number[]): number => a.reduce((sum, value, i) => sum + value * b[i], 0);

/** The picture after each of some steps. The run must give the same results as one that is not recorded. */
function watch(learner: Choice, environment: Choice = MAZE, agents = 1): Picture[] {
  const scenario = { ...plainScenario, agents, environment, learner };
  const recorder = new Recorder(partsOf(scenario), []);
  const pictures: Picture[] = [];
  for (let time = FIRST_STEP; time <= LAST_STEP; time++) {
    atOnce(recorder.record(time, DEFAULT_WORK_LIMIT));
    const scenes = readScenes(recorder.world, 0);
    const table = scenes.filter((scene) => scene.kind === 'matrix').find(({ isFooter }) => isFooter);
    pictures.push({
      marks: scenes.find((scene) => scene.kind === 'grid')?.marks ?? [],
      rows: table?.rows.map(({ cells }) => cells) ?? [],
      captioned: numbersIn(table?.caption),
    });
  }
  const unrecorded = openWorld(scenario);
  unrecorded.advance(LAST_STEP, DEFAULT_WORK_LIMIT);
  expect(metricValues(recorder.world)).toEqual(metricValues(unrecorded));
  return pictures;
}

/** The pictures of one-step updates that bootstrap, after checking the sum in each caption. */
function watchBackups(id: string): Picture[] {
  const pictures = watch({ id, alpha: 0.5, epsilon: 0.3 }).filter(({ captioned }) => captioned.length === 5);
  expect(pictures.length).toBeGreaterThan(50);
  for (const [before, after, reward, discount, next] of pictures.map(({ captioned }) => captioned))
    expect(after).toBeCloseTo((before + reward + discount * next) / 2, 1);
  return pictures;
}

describe('the target of a one-step update', () => {
  it('is the highest next value in Q-learning', () => {
    for (const { rows, captioned } of watchBackups('q-learning')) {
      expect(readRow(rows[0])[findStressed(rows[0])]).toBe(captioned[1]);
      expect(Math.max(...readRow(rows[1]))).toBe(captioned[4]);
    }
  });

  it('is the value of the action that SARSA then takes, which is not always the highest', () => {
    const pictures = watchBackups('sarsa');
    const chosen = pictures.map(({ rows }) => findStressed(rows[1]));
    const taken = pictures.map(({ rows }) => findStressed(rows[0]));
    expect(chosen.slice(0, 10)).toEqual(taken.slice(1, 11));
    expect(pictures.some(({ rows }, i) => !rows[1][chosen[i]]?.mark)).toBe(true);
  });

  it('is the mean under the policy in Expected SARSA', () => {
    for (const { rows, captioned } of watchBackups('expected-sarsa')) {
      const [percents, values] = rows.map((row) => readRow(row.slice(0, -1)));
      expect(dot(percents, values) / 100).toBeCloseTo(captioned[4], 1);
    }
  });

  it('is one table’s value of the other’s best action in Double Q-learning', () => {
    for (const { rows, captioned } of watchBackups('double-q')) {
      const picks = rows.findIndex((row) => row.some((cell) => cell?.style?.label === 'One table picks'));
      const best = findStressed(rows[picks]);
      expect(readRow(rows[picks])[best]).toBe(Math.max(...readRow(rows[picks])));
      expect(readRow(rows[1 - picks])[best]).toBe(captioned[4]);
    }
  });

  it('is left out of the picture of a group', () => {
    expect(watch({ id: 'q-learning' }, MAZE, 2).at(-1)).toMatchObject({ marks: [], rows: [] });
  });
});

it('weights n rewards and the next value into the n-step return', () => {
  const pictures = watch({ id: 'n-step-sarsa' }).filter(({ rows }) => readRow(rows[0]).length === 5);
  expect(pictures.length).toBeGreaterThan(50);
  for (const { rows, captioned, marks } of pictures) {
    expect(dot(readRow(rows[0]), readRow(rows[1]))).toBeCloseTo(captioned[3], 1);
    expect(marks.find(({ style }) => style.label === 'Updated')?.text).toMatch(/^1/);
  }
});

it('marks one real step of Dyna-Q and the steps that it replayed', () => {
  const counts = watch({ id: 'dyna-q', planning: 3 }).map(({ marks }) =>
    ['Real step', 'Replayed, with any change in Q'].map(
      (label) => marks.filter(({ style }) => style.label === label).length,
    ),
  );
  expect(new Set(counts.map(([real]) => real))).toEqual(new Set([1]));
  expect(Math.max(...counts.map(([, replayed]) => replayed))).toBe(3);
});

it('fades the trace of Q(λ) by γλ, and starts it again where exploring cut it', () => {
  const traces = watch({ id: 'q-lambda', gamma: 1, lambda: 0.5, epsilon: 0.3 }).map(({ marks }) => ({
    weights: marks.flatMap(({ weight }) => weight ?? []),
    isCutHere: marks.some(({ style, cell }) => style.label.includes('cut') && cell === marks[0].cell),
  }));
  for (const { weights } of traces) {
    expect(weights).toContain(1);
    expect(weights.every((weight) => Number.isInteger(Math.log2(weight)))).toBe(true);
  }
  expect(traces.some(({ weights }) => weights.length > 3)).toBe(true);
  expect(traces.some(({ weights, isCutHere }) => weights.length === 1 && isCutHere)).toBe(true);
});

it('changes each value in the trace of Q(λ) by α × TD error × trace', () => {
  const pictures = watch({ id: 'q-lambda', alpha: 0.5, epsilon: 0.3 });
  for (const { rows, captioned } of pictures) {
    const [alpha, tdError] = captioned;
    const [traces, changes] = rows.map(readRow);
    expect(alpha).toBe(0.5);
    for (const [i, trace] of traces.entries()) expect(changes[i]).toBeCloseTo(alpha * tdError * trace, 1);
  }
  expect(pictures.some(({ rows }) => rows[0].some((cell) => cell?.text === 'Cut'))).toBe(true);
});

it('draws the action of each of the n steps, also where the path crosses itself', () => {
  for (const { marks, rows } of watch({ id: 'n-step-sarsa', epsilon: 1 })) {
    const arrows = marks.filter(({ action, style }) => action !== undefined && style.colour !== 'purple');
    expect(arrows).toHaveLength(readRow(rows[0].slice(0, -1)).length);
  }
});

it('shows linear weights that add up to the value', () => {
  for (const { rows } of watch({ id: 'linear-td' }, { id: 'mountain-car' })) {
    const weights = readRow(rows[0]);
    const value = weights.pop() ?? NaN;
    expect(weights.reduce((sum, weight) => sum + weight)).toBeCloseTo(value, 1);
  }
});

it('moves the actor with the sign of the TD error, and draws its new probabilities', () => {
  for (const { rows, captioned, marks } of watch({ id: 'actor-critic', actorStep: 0.5 })) {
    const [before, after] = rows.map(readRow);
    const action = findStressed(rows[1]);
    expect((after[action] - before[action]) * captioned[0]).toBeGreaterThanOrEqual(-0);
    const arrows = marks.slice(1).filter(({ cell }) => cell === marks[0].cell);
    expect(arrows.map(({ weight = 0 }) => Number((100 * weight).toFixed(1)))).toEqual(after);
  }
});

it('accounts for the change in REINFORCE’s policy by the actions of the whole episode', () => {
  const learner = { id: 'reinforce', gamma: 1, actorStep: 0.0002, baseline: 'none' };
  for (const { rows, captioned } of watch(learner, { id: 'corridor' })) {
    const [before, after] = captioned;
    const [[left, right, length], returns, weights, pushes] = rows.map(readRow);
    expect(left + right).toBe(length);
    // Every step costs 1, so the returns are −length, …, −1.
    expect(returns[0] + returns[1]).toBe((-length * (length + 1)) / 2);
    expect(weights[0] + weights[1]).toBeCloseTo(1, 1);
    expect(pushes[0] * pushes[1]).toBeLessThan(0);
    expect(Math.abs(pushes[0] + pushes[1] - pushes[2])).toBeLessThan(0.011);
    expect(Math.abs(after - before - pushes[2])).toBeLessThan(0.011);
  }
});

it('moves a student’s probabilities towards the teacher’s', () => {
  for (const { rows } of watch({ id: 'policy-distillation' }, MAZE, 2)) {
    const [before, after, teacher] = rows.map(readRow);
    const distance = (row: number[]): number => Math.hypot(...row.map((p, i) => p - teacher[i]));
    expect(distance(after)).toBeLessThan(distance(before));
  }
});
