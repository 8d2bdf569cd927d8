import { expect, it } from 'vitest';
import type { MatrixScene } from '../../../../../src/engine/contract/scene.ts';
import { findMatrix, findPlot, runDemo, watchLearner } from '../sceneHelpers.ts';

const BANDIT = { id: 'bandit', arms: [[0.2, 0.5, 0.8]] };
const ESTIMATES = 'Agent 0’s estimates';
const PULLS = 'Agent 0’s latest pulls';

/** The arm of each pull shown, oldest first. */
const listPulls = ({ columns, rows }: MatrixScene): number[] =>
  columns.filter(Boolean).map((_, pull) => rows.findIndex(({ cells }) => cells[pull]?.text !== undefined));

const readNumbers = ({ rows }: MatrixScene): number[][] =>
  rows.map(({ cells }) => cells.map((cell) => Number.parseFloat(cell?.text?.replace('−', '-') ?? '0')));

const sum = (numbers: readonly number[]): number => numbers.reduce((total, value) => total + value);

it.each(['ucb1', 'discounted-ucb'])('shows the bounds by which %s chooses its next arm', (id) => {
  const run = watchLearner(BANDIT, { id }, 1);
  for (let time = 10; time < 40; time++) {
    const tops = findPlot(run(time), ESTIMATES).points.map(({ interval }) => interval?.[1] ?? NaN);
    const pulled = listPulls(findMatrix(run(time + 1), PULLS)).at(-1) ?? -1;
    expect(tops[pulled]).toBe(Math.max(...tops));
  }
});

it.each(['beta', 'normal'])(
  'shows the samples by which Thompson sampling chose, with a %s prior',
  (belief) => {
    const run = watchLearner(BANDIT, { id: 'thompson', belief }, 1);
    for (let time = 1; time < 20; time++) {
      const scenes = run(time);
      const samples = findPlot(scenes, ESTIMATES).points.map(({ at }) => at[1]);
      expect(samples.indexOf(Math.max(...samples))).toBe(listPulls(findMatrix(scenes, PULLS)).at(-1));
    }
    // The belief about the best arm is widest near its true mean.
    const [, peak] = findPlot(run(300), ESTIMATES).lines[2].positions.reduce((a, b) => (b[0] > a[0] ? b : a));
    expect(peak).toBeCloseTo(0.8, 1);
  },
);

it('marks pulls as explored only if ε is positive', () => {
  const countExplored = (epsilon: number): number =>
    findMatrix(watchLearner(BANDIT, { id: 'epsilon-greedy', epsilon }, 1)(39), PULLS)
      .rows.flatMap(({ cells }) => cells)
      .filter((cell) => cell?.style?.label === 'Explored').length;
  expect(countExplored(0)).toBe(0);
  expect(countExplored(1)).toBeGreaterThan(15);
});

it('splits the chances of ε-greedy into parts that add up to 100%', async () => {
  const chances = readNumbers(findMatrix(await runDemo('epsilon-greedy', 40), 'Chance of each choice'));
  expect(chances.map(sum)).toEqual([80, 20]);
});

it('shows that an arm pays EXP3 nothing while the adversary blocks it', async () => {
  const { columns, rows } = findMatrix(await runDemo('exp3', 100), PULLS);
  // The block is hidden only by a pull of the blocked arm.
  const hidden = columns
    .map((_, pull) => rows.map(({ cells }) => cells[pull]))
    .filter((cells) => !cells.some((cell) => cell?.style?.label === 'Blocked by the adversary'));
  expect(hidden.length).toBeGreaterThan(5);
  expect(hidden.length).toBeLessThan(columns.length);
  expect(new Set(hidden.flat().flatMap((cell) => cell?.text ?? []))).toEqual(new Set(['0']));
});

it('shows weights and a bonus of LinUCB that add up to its bound, and the best arm of each context', () => {
  const arms = [
    [0.6, 0.1],
    [0, 0.85],
  ];
  const run = watchLearner({ id: 'bandit', contexts: 'bits', arms }, { id: 'lin-ucb' }, 1);
  for (let time = 20; time < 30; time++) {
    const { rows } = findMatrix(run(time), 'Agent 0’s linear model');
    const terms = rows.map(({ cells: [, cell] }) =>
      cell?.style?.colour === 'grey' ? 0 : (cell?.value ?? NaN),
    );
    expect(sum(terms.slice(0, -1))).toBeCloseTo(terms[3], 5);
  }
  for (const label of ['True means', ESTIMATES]) {
    const { rows } = findMatrix(run(400), label);
    expect(rows.map(({ cells }) => cells.findIndex((cell) => cell?.mark))).toEqual([0, 1]);
  }
});

it('shows the counts of a cooperating agent and its neighbours, and their weighted average', async () => {
  const table = findMatrix(await runDemo('coop-ucb', 30), 'Agent 0 averages with its neighbours');
  expect(table.rows.map(({ label }) => label)).toEqual([
    'Its own × 0.40',
    '+ from agent 1 × 0.30',
    '+ from agent 15 × 0.30',
    '= its new count',
  ]);
  const [own, next, previous, result] = readNumbers(table);
  expect(next).not.toEqual(own);
  for (const [arm, count] of result.entries())
    expect(Math.abs(0.4 * own[arm] + 0.3 * (next[arm] + previous[arm]) - count)).toBeLessThan(0.011);
});
