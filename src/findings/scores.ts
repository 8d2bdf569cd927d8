/** The results of compared runs, which their headers show in large type. Every kind of answer gives them in this form. */
import type { Compared } from '../analysis/studies/scaling/experiment.ts';
import { judgePoint, nameLead, type PointVerdict, type Result, type Rules } from './judge.ts';

export interface Score {
  /** The mean of the finished runs, as the answer quotes it. Without one, how many finished: "4 of 6". */
  figure: string;
  /** Absent for a point that is no part of its curve's trend, too. */
  mean?: number;
  /** Present if the figure is no mean. It follows the figure: "runs finished". */
  lack?: string;
  /** The work that the mean leaves out, if that is much: "79% of requests fail". */
  leftOut?: string;
  /** The means of the metrics that the same runs recorded, by their ids. */
  means?: Readonly<Record<string, number>>;
  /** For the winner, such as "Faster" or "Fewer messages", or among more than two "Fastest" or "Fewest messages". */
  mark?: string;
}

export interface Scores {
  /** What is measured: "Time until all know". */
  label: string;
  unit: string;
  /** The metric that it is read from. */
  metric: string;
  /** The ids of the metrics that the measure is stated with. */
  beside?: readonly string[];
  /** The number of finished runs behind a mean. */
  seeds: number;
  /** When the means were taken, if that was at a deadline: "after 30 s". */
  moment?: string;
  /** Present if each run ended when a metric reached a level. */
  target?: { metric: string; level: number };
  /** Present if the runs are two designs that do equally well. The lack of a mark alone does not say so. */
  isTied?: boolean;
  /** The current run, and then each pinned run. */
  runs: readonly Score[];
}

export const scoreUnfinished = (finished: number, runs: number): Score => ({
  figure: `${finished} of ${runs}`,
  lack: runs === 1 ? 'run finished' : 'runs finished',
});

const TIES: readonly PointVerdict['kind'][] = ['tie', 'succeed', 'fail'];

export function noteTie(designs: readonly Result[], rules: Rules): Pick<Scores, 'isTied'> {
  const verdict = designs.length === 2 && !rules.isNeutral ? judgePoint(designs, rules) : undefined;
  return verdict && TIES.includes(verdict.kind) ? { isTied: true } : {};
}

/** The mark of each design, from its result in each seed. Only a clear winner has one, and only if all have a result. */
export function markWinner(
  designs: readonly Result[],
  rules: Rules,
  compared: Compared,
  metric?: string,
): Score['mark'][] {
  const verdict = rules.isNeutral ? undefined : judgePoint(designs, rules);
  // Fewer messages need not be cheaper, since they may carry more data.
  const countsMessages = metric === 'world.sent' && rules.better === 'less';
  const names = countsMessages ? ['Fewer messages', 'Fewest messages'] : nameLead(compared, rules);
  const mark = names[designs.length > 2 ? 1 : 0];
  return designs.map((_, line) => (verdict?.kind === 'winner' && verdict.line === line ? mark : undefined));
}
