/** Reads from the rows of a study the work that its times and costs leave out. */
import { type Served, readLeftOut } from '../statistics/leftOut.ts';
import { meanOf } from '../statistics/interval.ts';
import type { Row, Study } from './study.ts';

/** What the mean of one of the study's metrics leaves out in the runs of one design at one point. */
export function leftOutOfRows(
  { leavesOut = [] }: Study,
  name: string,
  rows: readonly Row[],
): Served['leftOut'] {
  const read = (id: string): number => meanOf(rows.map(({ measures }) => measures[id]));
  // Designs with other modules may have other metrics for that share, and have no value for the rest.
  return leavesOut
    .filter(({ of }) => of === name)
    .map((declared) => readLeftOut(declared, read))
    .find(Boolean);
}
