import { expect, it } from 'vitest';
import { Progress, type Selection, type Task } from '../../../src/analysis/studies/progress.ts';
import type { Shard } from '../../../src/analysis/studies/shard.ts';
import { partial } from '../../helpers/partial.ts';

/** Cells are numbered by design, then y, then x. */
function progressOf(
  { x = [0], y = [0], names = ['a'], seeds = 6, provisional = false },
  shard?: Shard,
): Progress {
  const cells = names.flatMap((design) =>
    y.flatMap((row) => x.map((at) => ({ design, values: { x: at, y: row } }))),
  );
  const study = { vary: { x, y }, designs: { a: {}, b: {}, baseline: { x: 0 } }, seeds };
  return new Progress(partial(study), partial({ cells }), shard, provisional);
}

function takeTasks(progress: Progress, selection: Selection = {}): Task[] {
  const task = progress.next(selection);
  return task ? [task, ...takeTasks(progress, selection)] : [];
}

const rowsOf = (...runs: number[]) => partial<ReturnType<Progress['rows']>>(runs.map((run) => ({ run })));

it.each([
  [
    'the selection, its neighbours and the ends',
    { x: [0, 1, 2, 3, 4, 5, 6, 7, 8] },
    { at: 4 },
    [4, 3, 5, 0, 8, 2, 6, 1, 7],
  ],
  ['a stage everywhere', { x: [0, 1], seeds: 12 }, { at: 1 }, [1, 0, 1, 0]],
  ['every stage of the selected row', { y: [0, 1, 2], seeds: 12 }, { row: 2 }, [2, 2, 1, 0, 1, 0]],
  ['the selected design', { x: [0, 1], names: ['a', 'b'] }, { side: 'b' }, [2, 3, 0, 1]],
  ['a baseline', { x: [0, 1], names: ['a', 'baseline'] }, { side: 'a' }, [0, 2, 3, 1]],
])('runs %s first', (_name, study, selection, cells) => {
  expect(takeTasks(progressOf(study), selection).map(({ cell }) => cell)).toEqual(cells);
});

it.each([
  { seeds: 70, sizes: [6, 6, 8, 40, 10] },
  { seeds: 12, provisional: true, sizes: [1, 5, 6] },
])('divides seeds into stages: %j', ({ sizes, ...study }) => {
  expect(takeTasks(progressOf(study)).map(({ seeds }) => seeds.length)).toEqual(sizes);
});

it('resumes a shard at its gaps, hands unfinished seeds out again, and reports only whole stages', () => {
  const progress = progressOf({ seeds: 8 }, { part: 2, of: 2 });
  expect(progress.size).toBe(4);
  expect(() => progress.resume(rowsOf(2))).toThrow('run 2 does not belong to shard 2/2');
  progress.resume(rowsOf(5, 1, 9));
  expect(takeTasks(progress)).toEqual([{ cell: 0, seeds: [3, 7] }]);
  expect(progress.done({ cell: 0, seeds: [3, 7] }, rowsOf(3))).toBe(false);
  expect(progress.pointOf(0)).toBeNull();
  expect(takeTasks(progress)).toEqual([{ cell: 0, seeds: [7] }]);
  expect(progress.done({ cell: 0, seeds: [7] }, rowsOf(7))).toBe(true);
  expect(progress.rows()).toEqual(rowsOf(1, 3, 5, 7));
});
