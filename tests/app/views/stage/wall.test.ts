import { sum } from 'd3';
import { expect, it } from 'vitest';
import { buildWall, type WallBand, type WallRow } from '../../../../src/app/views/stage/draw/wall.ts';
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

const bandOf = (row: WallRow) => buildWall([row])?.band as WallBand;
const countSolved = ({ tasks }: WallRow): number => tasks.filter(({ isSolved }) => isSolved).length;

it.each([5, 40])(
  'a vote of %i has a column of all its answers per task, in proportion to its score',
  (agents) => {
    const row = tallyRow(attempts('vote', agents));
    const { groups } = bandOf(row);
    const [solved, shared] = groups;
    const columns = groups.flatMap((group) => group.columns);
    expect(new Set(columns.map((cells) => sum(cells, ({ size }) => size)))).toEqual(new Set([agents]));
    expect(Math.abs(solved.columns.length - (columns.length * countSolved(row)) / TASKS)).toBeLessThan(1.5);
    expect(shared.label).toBe('shared mistakes win');
    for (const cells of shared.columns) {
      const count = (state: string): number => sum(cells, (cell) => (cell.state === state ? cell.size : 0));
      expect(count('wrong')).toBeGreaterThanOrEqual(Math.max(2, count('right')));
    }
  },
);

it('a perfect checker alone solves the tasks on which a vote passes a right answer over', () => {
  const vote = tallyRow(attempts('vote', 5));
  const checker = tallyRow(attempts('checker', 5, { sameAnswers: true, testCatches: 1, testAlarms: 0 }));
  const rescued = checker.tasks.filter(({ isSolved, winsVote }) => isSolved && !winsVote);
  expect(rescued).toHaveLength(countSolved(checker) - countSolved(vote));
  expect(bandOf(checker).groups.map(({ label }) => label)).toEqual([
    'checker and vote are right',
    'only the checker',
    'none right',
  ]);
});

it('a debate’s two bars differ by what it gained over a vote on its first answers', () => {
  const row = tallyRow(attempts('debate', 3));
  const bars = buildWall([row])?.bars ?? [];
  const [won, lost] = bars.map(({ value }) => Number(value));
  expect(Math.min(won, lost)).toBeGreaterThan(0);
  expect(won - lost).toBe(countSolved(row) - row.tasks.filter(({ winsVote }) => winsVote).length);
  expect(bars[0].share / bars[1].share).toBeCloseTo(won / lost);
});

it('a task that is lost at a handoff goes wrong right after one', () => {
  const stageChain = (stateLoss: number) =>
    bandOf(tallyRow(team('chain', 3, { architecture: { stateLoss }, environment: { difficulty: 0.2 } })));
  const { groups, handoffs } = stageChain(0.5);
  expect(handoffs).toEqual([2, 4]);
  const lost = groups.find(({ label }) => label === 'lost at a handoff')?.columns ?? [];
  expect(new Set(lost.map((cells) => cells.findIndex(({ state }) => state !== 'right')))).toEqual(
    new Set(handoffs),
  );
  expect(stageChain(0).groups.map(({ label }) => label)).not.toContain('lost at a handoff');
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

it('three rows leave no room for a wall', () => {
  const row = tallyRow(attempts('vote', 3));
  expect(buildWall([row, row])).toBeDefined();
  expect(buildWall([row, row, row])).toBeUndefined();
});

it('tasks are listed from a change up to the one on stage', () => {
  const log = finishTasks(attempts('vote', 3));
  const since = log.find(Infinity, 10)?.startedAt ?? NaN;
  expect(log.list(since, Infinity, 12, TASKS).map(({ serial }) => serial)).toEqual([10, 11, 12]);
  expect(log.list(0, Infinity, 12, 2).map(({ serial }) => serial)).toEqual([11, 12]);
});
