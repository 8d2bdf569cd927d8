import { sum } from 'd3';
import { expect, it } from 'vitest';
import {
  buildWall,
  type WallBar,
  type WallRow,
  type WallTile,
} from '../../../../src/app/views/stage/draw/wall.ts';
import type { Scenario } from '../../../../src/engine/contract/scenario.ts';
import { tallyTask } from '../../../../src/worker/session/tally.ts';
import { drive } from '../../session/helpers.ts';
import { attempts, team } from './cases.ts';

const TASKS = 140;

function finishTasks(scenario: Scenario) {
  const { session, seek } = drive({
    ...scenario,
    environment: { ...scenario.environment, limit: TASKS },
  } as Scenario);
  seek(1e6);
  return session.replays;
}

function tallyRow(scenario: Scenario): WallRow {
  const replays = finishTasks(scenario).list(0, Infinity, Infinity, TASKS);
  expect(replays).toHaveLength(TASKS);
  return { name: 'Run', replay: replays[TASKS - 1], tasks: replays.map(tallyTask) };
}

const barsOf = (row: WallRow) => buildWall([row])?.bars ?? [];
const countTiles = ({ tiles }: WallBar, isCounted: (tile: WallTile) => boolean = () => true): number =>
  sum(tiles.filter(isCounted), ({ size }) => size);
const countSolved = ({ tasks }: WallRow): number => tasks.filter(({ isSolved }) => isSolved).length;

it.each([5, 40])('a vote of %i counts every task, and shows all answers of a typical one', (agents) => {
  const row = tallyRow(attempts('vote', agents));
  const bars = barsOf(row);
  const [solved, shared] = bars;
  expect(sum(bars, ({ value }) => Number(value))).toBe(TASKS);
  expect(Number(solved.value)).toBe(countSolved(row));
  expect([countTiles(solved), countTiles(shared)]).toEqual([agents, agents]);
  expect(shared.label).toBe('won by a shared mistake');
  const right = countTiles(shared, ({ state }) => state === 'right');
  expect(countTiles(shared, ({ text }) => text === 'a')).toBeGreaterThanOrEqual(Math.max(2, right));
});

it('the typical task is neither the best nor the worst of its outcome', () => {
  const { name, replay, tasks } = tallyRow(attempts('vote', 9));
  const solved = { ...tasks[0], isSolved: true, winsVote: true, parts: [] };
  const spread = [9, 5, 7].map((right) => ({ ...solved, right, mistakes: [9 - right] }));
  const [bar] = barsOf({ name, replay, tasks: spread });
  expect(countTiles(bar, ({ state }) => state === 'right')).toBe(7);
});

it('a perfect checker alone solves the tasks on which a vote passes a right answer over', () => {
  const vote = tallyRow(attempts('vote', 5));
  const checker = tallyRow(attempts('checker', 5, { sameAnswers: true, testCatches: 1, testAlarms: 0 }));
  const rescued = checker.tasks.filter(({ isSolved, winsVote }) => isSolved && !winsVote);
  expect(rescued).toHaveLength(countSolved(checker) - countSolved(vote));
  expect(barsOf(checker).map(({ value, label }) => `${value} ${label}`)).toEqual([
    `${countSolved(vote)} solved by both`,
    `${rescued.length} by the checker only`,
    `${TASKS - countSolved(checker)} had no right answer`,
  ]);
  expect(buildWall([checker])?.rules).toEqual(['Vote', 'Checker']);
  expect(barsOf(checker).map(({ verdicts }) => verdicts)).toEqual([
    [true, true],
    [false, true],
    [false, false],
  ]);
});

it('a debate’s two bars differ by what it gained over a vote on its first answers', () => {
  const row = tallyRow(attempts('debate', 3));
  const bars = barsOf(row);
  const [unchanged, won, lost] = bars.map(({ value }) => Number(value));
  expect(Math.min(won, lost)).toBeGreaterThan(0);
  expect(won - lost).toBe(countSolved(row) - row.tasks.filter(({ winsVote }) => winsVote).length);
  expect(unchanged).toBe(TASKS - won - lost);
  expect(bars[1].share / bars[2].share).toBeCloseTo(won / lost);
});

it('a task that is lost at a handoff goes wrong right after one', () => {
  const findLost = (stateLoss: number) =>
    barsOf(tallyRow(team('chain', 3, { architecture: { stateLoss }, environment: { difficulty: 0.2 } })))[1];
  const { label, tiles } = findLost(0.5);
  const states = tiles.map(({ state }) => state);
  expect(label).toBe('lost at a handoff');
  expect([states.indexOf('arrow'), states.lastIndexOf('arrow')]).toEqual([2, 5]);
  expect(states[states.indexOf('wrong') - 1]).toBe('arrow');
  expect(findLost(0)).toMatchObject({ value: '0', tiles: [] });
  expect(findLost(0).isCause).toBeUndefined();
});

it('parts go to experts only in a team that has them', () => {
  const rows = [0, 1].map((generalists) => {
    const population = { id: 'specialists', kinds: 4, generalists };
    return tallyRow(team('centralized', 9, { population, architecture: { giving: 'skill' } }));
  });
  expect(buildWall(rows)?.bars?.map(({ label }) => label.includes('non-experts'))).toEqual([false, true]);
});

it('a lone agent and a team of equals have no wall', () => {
  expect(buildWall([tallyRow(attempts('vote', 1))])).toBeUndefined();
  expect(buildWall([tallyRow(team('centralized', 4))])).toBeUndefined();
});

it('four rows leave no room for a wall', () => {
  const row = tallyRow(attempts('vote', 3));
  expect(buildWall([row, row, row])).toBeDefined();
  expect(buildWall([row, row, row, row])).toBeUndefined();
});

it('tasks are listed from a change up to the one on stage', () => {
  const log = finishTasks(attempts('vote', 3));
  const since = log.find(Infinity, 10)?.startedAt ?? NaN;
  expect(log.list(since, Infinity, 12, TASKS).map(({ serial }) => serial)).toEqual([10, 11, 12]);
  expect(log.list(0, Infinity, 12, 2).map(({ serial }) => serial)).toEqual([11, 12]);
});
