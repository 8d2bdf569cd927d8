/** A picture of how fast an update has spread through a group that is too large for its links to be drawn. */
import { formatNumber } from '../../../../contract/format.ts';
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
const RING_FACTOR = 10;

/**
 * Draws all agents as a disc that fills from the centre. Each ring ends when ten times as many have the update. `slot`
 * is the update's index in `host.items`, or -1.
 */
export function crowdScenes(state: ArrivalTimes, { n, now, items }: Host, slot: number): Scene[] {
  if (n < MIN_AGENTS || n > MAX_AGENTS || slot < 0) return [];
  const times = readReceivedAt(state).toSorted();
  const informed = times.findLastIndex((time) => time < Infinity) + 1;
  const bornAt = items.bornAt[slot];
  const elapsed = Math.min(now, times[n - 1]) - bornAt;
  const createRing = (total: number, seconds: number) => ({
    area: total,
    text: formatNumber(total),
    seconds,
  });
  const rings = [];
  for (let total = RING_FACTOR; total < informed; total *= RING_FACTOR)
    rings.push(createRing(total, times[total - 1] - bornAt));
  rings.push(createRing(informed, elapsed));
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
          label: `${formatNumber(informed)} know`,
          area: n,
          rings,
          time: { seconds: elapsed },
        },
      ],
    },
  ];
}
