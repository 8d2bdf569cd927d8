/** The reason that lies in a topology. A graph's property cannot be removed, so the list's other rows are the evidence. */
import { meanOf } from '../../../analysis/statistics/interval.ts';
import { say } from '../../../content/examples/finding.ts';
import { formatCount, formatRoughly } from '../../../document/format.ts';
import { findParameter } from '../../../document/parameters.ts';
import { formatNumber } from '../../../engine/contract/format.ts';
import type { GraphShape } from '../../../engine/math/graphs/shape.ts';
import { isBetter, type Result } from '../../judge.ts';
import { rankFigures } from '../ranking.ts';
import { listRows } from '../setup.ts';
import { CLEAR_RATIO, type Clause, type Gap, measureGap } from './gap.ts';
import { SENDING_LIMIT } from './obstacles.ts';

/** A hub or a load is a handicap from this ratio on. */
const LARGE_RATIO = 3;
/** The most pairs of rows that may speak against a handicap, for each that speaks for it. */
const MAX_DISSENT = 0.1;
/** Two graphs have about as many hops within this ratio. */
const SIMILAR_RATIO = 1.2;

type Handicap = 'hops' | 'hub' | 'load';

interface GraphRow extends Result {
  id: string;
  shape: GraphShape;
}

/** In what the first graph is clearly worse. Many links are a handicap only under a sending limit. */
function listHandicaps({ list, runs }: Gap, shape: GraphShape, other: GraphShape): Handicap[] {
  const isLimited = Boolean(
    findParameter(list.scaling.catalog, runs[0].point.scenario, SENDING_LIMIT)?.value,
  );
  const unevenness = ({ mostLinks, meanLinks }: GraphShape): number => mostLinks / meanLinks;
  const handicaps: Handicap[] = [];
  if (shape.hops >= CLEAR_RATIO * other.hops) handicaps.push('hops');
  if (unevenness(shape) >= LARGE_RATIO * unevenness(other)) handicaps.push('hub');
  if (isLimited && shape.meanLinks >= LARGE_RATIO * other.meanLinks) handicaps.push('load');
  return handicaps;
}

/** The rows that have a result with as many agents as the two designs. */
async function measureRows({ runner, list, runs }: Gap): Promise<GraphRow[]> {
  const ranking = runner.shipped ?? (await rankFigures(runner, list));
  const { agents } = runs[0].point.scenario;
  const rows: GraphRow[] = [];
  for (const { id, scenario } of listRows(list, ranking.tuning)) {
    const { outcomes, leftOut, agents: otherSize } = ranking.rows[id] ?? {};
    if (outcomes && otherSize === undefined)
      rows.push({ id, outcomes, leftOut, shape: await runner.measureGraph({ ...scenario, agents }) });
  }
  return rows;
}

/** Whether the handicap alone also puts another row behind, and hardly any row wins in spite of it. */
function isConfirmed(gap: Gap, rows: readonly GraphRow[], handicap: Handicap): boolean {
  const defeats = rows.flatMap((loser) =>
    rows
      .filter((winner) => isBetter(winner, loser, gap.rules))
      .map((winner) => ({
        id: loser.id,
        ofLoser: listHandicaps(gap, loser.shape, winner.shape),
        ofWinner: listHandicaps(gap, winner.shape, loser.shape),
      })),
  );
  const support = defeats.filter(({ ofLoser }) => ofLoser.length === 1 && ofLoser[0] === handicap);
  const dissent = defeats.filter(
    ({ ofLoser, ofWinner }) => ofLoser.length === 0 && ofWinner.includes(handicap),
  );
  const isGeneral = support.some(({ id }) => id !== gap.contenders[0].row.id);
  return isGeneral && dissent.length <= MAX_DISSENT * support.length;
}

export async function explainByGraph(gap: Gap): Promise<Clause> {
  const { runner, list, runs, rules, contenders } = gap;
  if (list.choice.path !== 'topology') return undefined;
  const [behind, ahead] = await Promise.all(
    runs.map(async ({ point }) => runner.measureGraph(point.scenario)),
  );
  const handicaps = listHandicaps(gap, behind, ahead);
  const [handicap] = handicaps;
  // A load is a reason only if removing the limit has shown it.
  if (handicaps.length !== 1 || handicap === 'load' || !Number.isFinite(behind.hops + ahead.hops))
    return undefined;
  const rows = await measureRows(gap);
  if (!isConfirmed(gap, rows, handicap)) return undefined;
  const winner = contenders[1].name;
  // How a hub hurts depends on the algorithm, and these runs do not show it.
  if (handicap === 'hub')
    return say`its agents depend on a hub with ${formatCount(behind.mostLinks, 'neighbour')}, against at most ${formatNumber(ahead.mostLinks)} for ${winner}`;
  // If a graph with much longer paths does as well, something else holds this one back.
  const isMatched = rows.some(
    (row) => row.shape.hops >= CLEAR_RATIO * behind.hops && !isBetter(runs[0], row, rules),
  );
  // So it does if a graph with about as many hops closes half of the gap.
  const isOvertaken = rows.some(
    ({ shape, outcomes }) =>
      SIMILAR_RATIO * shape.hops >= behind.hops &&
      measureGap([{ mean: meanOf(outcomes) }, runs[1]], rules) <= measureGap(runs, rules) / 2,
  );
  if (isMatched || isOvertaken) return undefined;
  return say`its agents are ${formatRoughly(behind.hops)} hops apart on average, against ${formatRoughly(ahead.hops)} for ${winner}`;
}
