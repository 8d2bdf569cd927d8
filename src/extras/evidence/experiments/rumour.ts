// The printed tables of Demers et al. on rumour mongering. ../cases/rumour.ts explains the variants and runs them.
// k sets how soon a site loses interest in the rumour.

import { rumourCases } from '../cases/rumour.ts';
import type { Experiment } from '../types.ts';

/** A column of a published table, for k = 1, 2, …, with its relative tolerance. */
interface Column {
  metric: keyof typeof descriptions;
  published: readonly number[];
  tolerance: number;
  note?: string;
}

const descriptions = {
  residue: 'share of 1,000 sites that never receive a rumour',
  m: 'messages per site',
  t_ave: 'mean cycles until a site receives a rumour',
  t_last: 'cycles until the last site receives a rumour',
};

const T_AVE_NOTE =
  'The simulated value is the mean cycle of first receipt, as the paper defines t_ave. No other interpretation (per-cycle or immediate feedback, ' +
  'counters with or without reset, the mean over all messages) gives the published figures. The other columns match, as does this one in table 3. ' +
  'A third-party simulator also gives 9.8 to 10.05 for table 1.';

/**
 * The paper prints two digits, hence 5%. At a residue of 0.001, 400 runs have a standard error of 5%, so the
 * residue's tolerance is three times that.
 */
const feedbackAndCounter: readonly Column[] = [
  { metric: 'residue', published: [0.18, 0.037, 0.011, 0.0036, 0.0012], tolerance: 0.15 },
  { metric: 'm', published: [1.7, 3.3, 4.5, 5.6, 6.7], tolerance: 0.05 },
  { metric: 't_ave', published: [11, 12.1, 12.5, 12.7, 12.8], tolerance: 0.05, note: T_AVE_NOTE },
  { metric: 't_last', published: [16.8, 16.9, 17.4, 17.5, 17.7], tolerance: 0.05 },
];

/**
 * With k = 1 nearly every rumour dies out at once, and 400 runs give traffic and time a standard error of 3%.
 */
const blindAndCoin: readonly Column[] = [
  { metric: 'residue', published: [0.96, 0.2, 0.06, 0.021, 0.008], tolerance: 0.15 },
  { metric: 'm', published: [0.04, 1.6, 2.8, 3.9, 4.9], tolerance: 0.1 },
  { metric: 't_ave', published: [19, 17, 15, 14.1, 13.8], tolerance: 0.05, note: T_AVE_NOTE },
  { metric: 't_last', published: [38, 33, 32, 32, 32], tolerance: 0.1 },
];

/**
 * With k = 2, about 230 of 400,000 sites are missed. The standard error is 7%, and the tolerance three times
 * that. With k = 3 only about two are missed, which is too few to compare.
 */
const pullWithCounter: readonly Column[] = [
  { metric: 'residue', published: [0.031, 0.00058], tolerance: 0.2 },
  { metric: 'm', published: [2.7, 4.49, 6.09], tolerance: 0.05 },
  { metric: 't_ave', published: [9.97, 10.07, 10.08], tolerance: 0.05 },
  { metric: 't_last', published: [17.63, 15.39, 14], tolerance: 0.05 },
];

const createTableExperiments = (table: number, variant: string, columns: readonly Column[]): Experiment[] =>
  columns.map(({ metric, published, tolerance, note = '' }) => ({
    id: `RUM-printed-T${table}-${metric}`,
    family: 'rumour',
    scenario: { protocol: 'rumour', n: 1000, k: published.map((_, i) => i + 1), variant },
    metric: `${descriptions[metric]}; k = 1 to ${published.length}, ${variant}`,
    expected: published,
    tol: { type: 'rel', value: tolerance },
    kind: 'published',
    how: 'engine',
    source: `Demers et al., Epidemic algorithms for replicated database maintenance, Xerox CSL-89-1, table ${table}`,
    note,
    run(effort) {
      const outcomes = published.map((_, i) =>
        rumourCases(
          { ...this, scenario: { protocol: 'rumour', n: 1000, k: i + 1, variant }, metric },
          effort,
        ),
      );
      return {
        value: outcomes.map((outcome) => Number(outcome?.value)),
        reps: effort.reps,
        scenario: outcomes[0]?.scenario,
      };
    },
  }));

/**
 * Comparisons with the paper's tables. The other cases of the `rumour` family use simulated reference values.
 */
export const rumourOwnCases: readonly Experiment[] = [
  ...createTableExperiments(1, 'push, feedback, counter with reset, judged per cycle', feedbackAndCounter),
  ...createTableExperiments(2, 'push, blind, coin', blindAndCoin),
  ...createTableExperiments(3, 'pull, feedback, counter with reset, judged per cycle', pullWithCounter),
];
