/** Turns the rows of one design of a study into pairs of size and value, for `fit` and for the study's own summary. */
import { groups } from 'd3';
import type { Measurement } from '../../analysis/statistics/scaling/sizes.ts';
import { scenarioOf } from '../../analysis/studies/plan.ts';
import type { Cell, Row, Study } from '../../analysis/studies/study.ts';
import { migrateScenario } from '../../document/links/migrations/index.ts';
import type { Scenario } from '../../engine/contract/scenario.ts';
import type { Topology } from '../../engine/contract/topology.ts';
import { fill } from '../../engine/contract/values.ts';
import { resolveModule } from '../../engine/programs.ts';
import { withoutUnfinished } from './unfinished.ts';
import { fallsShort } from '../../analysis/statistics/leftOut.ts';
import { leftOutOfRows } from '../../analysis/studies/leftOut.ts';

/**
 * The number of agents that ran, which a topology such as a hypercube rounds. Only the topology is looked up, since a
 * table may be read without the custom modules that wrote it.
 */
export function countAgents(study: Study, cell: Cell): number {
  const { agents, topology } = migrateScenario(scenarioOf(study, cell)) as Scenario;
  const module = resolveModule('topology', topology) as Topology | undefined;
  return module?.size?.(agents, fill(module.params, topology)) ?? agents;
}

export interface StudyCurve {
  pairs: Measurement[];
  /** The rows of the points at which some run has no value. The others are the lucky ones, and would bend a law. */
  leftOut: Row[];
  /** The values of x that serve far less of the work than others, and so are no part of the curve either. */
  failing: number[];
  /** The numbers of agents that were rounded to another. */
  rounded: { asked: number; ran: number }[];
}

/** `rows` differ only in their seed and their value of the path `x`. */
export function readStudyCurve(study: Study, rows: readonly Row[], x: string, metric: string): StudyCurve {
  const points = groups(withoutUnfinished(study, rows), ({ values }) => Number(values[x])).map(
    ([asked, own]) => ({
      asked,
      ran: x === 'agents' ? countAgents(study, own[0]) : asked,
      own,
      leftOut: leftOutOfRows(study, metric, own),
      isComplete: own.every(({ measures }) => Number.isFinite(measures[metric])),
    }),
  );
  const complete = points.filter(({ isComplete }) => isComplete);
  const failing = complete.filter((point) => fallsShort(point, complete));
  // Two sizes that are rounded alike give the same run for each seed, which must count once.
  const runs = complete
    .filter((point) => !failing.includes(point))
    .flatMap(({ ran, own }) =>
      own.map(({ seed, measures }): [string, Measurement] => [`${ran} ${seed}`, [ran, measures[metric]]]),
    );
  return {
    pairs: [...new Map(runs).values()],
    leftOut: points.flatMap(({ own, isComplete }) => (isComplete ? [] : own)),
    failing: failing.map(({ asked }) => asked),
    rounded: points
      .filter(({ asked, ran }) => x === 'agents' && asked !== ran)
      .map(({ asked, ran }) => ({ asked, ran })),
  };
}
