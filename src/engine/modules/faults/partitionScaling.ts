// What the Scaling view measures for a partition: the commit rate while the network is split. It also keeps the
// split comparable as the number of agents grows.

import type { Scaling, ScalingMeasure } from '../../contract/scaling.ts';
import type { Scenario } from '../../contract/scenario.ts';

/** About this many agent numbers fit in the text of the `named` parameter. */
const MAX_NAMED = 40;
/** How long a permanent partition is measured. */
const PERMANENT_SECONDS = 10;

/**
 * When a study varies the number of agents, rescales a listed minority to the same share of them. Agent 0,
 * the usual first leader, stays on its side of the partition.
 */
function keepMinority(named: string, agents: number, path: string): Scaling['fixed'] {
  const indices = (named.match(/\d+/g) ?? []).map(Number);
  const listed = new Set(indices.filter((agent) => agent < agents));
  if (listed.size === 0 || 2 * listed.size >= agents) return undefined;
  return {
    label: 'the minority that is cut off',
    at(n) {
      const sameShare = Math.round((listed.size * n) / agents);
      const largestMinority = Math.floor((n - 1) / 2);
      const count = Math.max(1, Math.min(sameShare, largestMinority, MAX_NAMED));
      const first = listed.has(0) ? 0 : n - count;
      return { [`${path}.named`]: Array.from({ length: count }, (_, i) => first + i).join(',') };
    },
  };
}

function commitsInPartition(seconds: number, path: string): ScalingMeasure {
  return {
    id: 'partition-commits',
    label: 'Commit rate in the partition',
    unit: '1/s',
    help: 'Commands completed per second while the network is split.',
    kind: 'rate',
    metric: 'environment.throughput',
    set: { [`${path}.law`]: 'once', [`${path}.atSeconds`]: 0 },
    // A duration of 0 means that the partition never heals.
    until: seconds || PERMANENT_SECONDS,
    untilScalesWith: `${path}.lastsSeconds`,
    laws: ['constant'],
    axes: 'log-x',
    seeds: 12,
  };
}

/** The partition fault's `scaling` hook. `path` is the fault's place in the scenario, such as "faults.0". */
export function partitionScaling(
  { how, named, lastsSeconds }: Readonly<Record<string, unknown>>,
  { agents, environment }: Scenario,
  path: string,
): Scaling {
  return {
    // 'records' is the workload of client commands.
    measures: environment.id === 'records' ? [commitsInPartition(Number(lastsSeconds), path)] : [],
    fixed: how === 'named' ? keepMinority(String(named), agents, path) : undefined,
  };
}
