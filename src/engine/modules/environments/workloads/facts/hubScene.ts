import { degree, minHubDegree } from '../../../../contract/graph.ts';
import type { Host } from '../../../../contract/host.ts';
import type { Scene } from '../../../../contract/scene.ts';
import { type ArrivalTimes, readReceivedAt } from './arrivalTimes.ts';
import { CROWD_AGENTS } from './crowdScene.ts';

interface Tally {
  agents: number;
  informed: number;
}

/** A whole percentage that is 0 only for none, and 100 only for all. */
export function roundPercent(count: number, total: number): number {
  const percent = Math.round((100 * count) / total);
  return count > 0 && count < total ? Math.min(99, Math.max(1, percent)) : percent;
}

/**
 * On a graph with hubs: how far an update has spread among them, and among the other agents. `slot` is the
 * update's index in `host.items`, or -1 if there is none.
 */
export function hubScenes(state: ArrivalTimes, { graph, n }: Host, slot: number): Scene[] {
  // A crowd has its own picture, and is too slow to scan in every frame.
  if (graph.complete || n >= CROWD_AGENTS || slot < 0) return [];
  const hubDegree = minHubDegree(graph);
  const hubs: Tally = { agents: 0, informed: 0 };
  const others: Tally = { agents: 0, informed: 0 };
  readReceivedAt(state).forEach((time, agent) => {
    const tally = degree(graph, agent) >= hubDegree ? hubs : others;
    tally.agents += 1;
    if (time < Infinity) tally.informed += 1;
  });
  if (hubs.agents === 0) return [];
  return [
    {
      kind: 'bars',
      label: 'Informed: more neighbours can tell a hub',
      main: true,
      minor: true,
      showsFigure: true,
      bars: [
        { label: `Hubs (${hubDegree}+ links)`, tally: hubs },
        { label: 'Other agents', tally: others },
      ].map(({ label, tally }) => ({
        label,
        unit: '%',
        value: roundPercent(tally.informed, tally.agents),
      })),
    },
  ];
}
