/** A picture of how fast an update has spread through a group that is too large to show agent by agent. */
import type { Host } from '../../../../contract/host.ts';
import type { Scene } from '../../../../contract/scene.ts';
import { type ArrivalTimes, readReceivedAt } from './arrivalTimes.ts';

/**
 * The group sizes that get this picture. A smaller group is clear in the network view, and a larger one is
 * too slow to scan in every frame.
 */
const MIN_AGENTS = 100;
const MAX_AGENTS = 100_000;
/** From this size, the dots of the network view are too small to show how many agents are informed. */
const CROWD_AGENTS = 2000;
const MAX_RINGS = 30;
/** The times that one ring can stand for. Longer ones are whole minutes. */
const RING_SECONDS = [0.01, 0.1, 1, 2, 5, 10, 60];

const groupThousands = (count: number): string =>
  count < 1000 ? `${count}` : `${Math.floor(count / 1000)},${String(count % 1000).padStart(3, '0')}`;

/** The shortest time per ring that is at least a round trip (or 2 s, if that is less) and gives few enough rings. */
function chooseRingSeconds(elapsed: number, latencySeconds: number): number {
  const minSeconds = Math.max(2 * Math.min(1, latencySeconds), elapsed / MAX_RINGS);
  return RING_SECONDS.find((seconds) => seconds >= minSeconds) ?? 60 * Math.ceil(minSeconds / 60);
}

/** The number of agents that had the update by the end of each interval of `ringSeconds` seconds since its creation. */
function countInformedByInterval(
  receivedAt: Float64Array,
  bornAt: number,
  elapsed: number,
  ringSeconds: number,
): number[] {
  const counts = new Uint32Array(Math.floor(elapsed / ringSeconds) + 1);
  for (const time of receivedAt) if (time < Infinity) counts[Math.floor((time - bornAt) / ringSeconds)] += 1;
  for (let interval = 1; interval < counts.length; interval++) counts[interval] += counts[interval - 1];
  return Array.from(counts);
}

/**
 * Draws all agents as a disc that fills from the centre. Each ring is one interval of time, and its area is
 * the number of agents that received the update during it. `slot` is the update's index in `host.items`, or -1.
 */
export function crowdScenes(state: ArrivalTimes, host: Host, slot: number): Scene[] {
  const { n, now, items, expectedLatencySeconds } = host;
  if (n < MIN_AGENTS || n > MAX_AGENTS || slot < 0) return [];
  const receivedAt = readReceivedAt(state);
  const bornAt = items.bornAt[slot];
  // Infinity until every agent has the update.
  const lastAt = receivedAt.reduce((latest, time) => Math.max(latest, time));
  const elapsed = Math.min(now, lastAt) - bornAt;
  const ringSeconds = chooseRingSeconds(elapsed, expectedLatencySeconds);
  const totals = countInformedByInterval(receivedAt, bornAt, elapsed, ringSeconds);
  const rings = totals.map((total) => ({ area: total, text: groupThousands(total) }));
  const informed = totals.at(-1) ?? 0;
  return [
    {
      kind: 'plot',
      label: 'Who knows',
      minor: n < CROWD_AGENTS,
      isLabelled: true,
      x: { range: [0, 1] },
      y: { range: [0, 1] },
      lines: [],
      points: [],
      discs: [
        {
          label: `${groupThousands(informed)} know: a ring every ${ringSeconds} s`,
          area: n,
          rings,
          time: { seconds: elapsed, step: ringSeconds },
        },
      ],
    },
  ];
}
