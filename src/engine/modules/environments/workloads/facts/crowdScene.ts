import type { Host } from '../../../../contract/host.ts';
import type { MatrixCell, Scene, SceneStyle } from '../../../../contract/scene.ts';
import { type ArrivalTimes, readReceivedAt } from './arrivalTimes.ts';

/** A smaller group is clear in the network view, and the scene is rebuilt in every frame. */
const MIN_AGENTS = 100;
const MAX_AGENTS = 100_000;
/** From this size, the dots of the network view are too small to show the share. */
const CROWD_AGENTS = 2000;
const COLUMNS = 5;
const MIN_ROWS = 6;
const MAX_TILES = 40;
const TILE_SECONDS = [0.01, 0.1, 1, 2, 5, 10, 60];

const SPREADING: SceneStyle = { label: 'Agents who know so far', colour: 'blue' };
const COMPLETE: SceneStyle = { label: 'Time until all know', colour: 'ink' };

/** An update that arrived since then counts as new. */
export const recentSince = ({ now, expectedLatencySeconds }: Host): number =>
  now - 2 * expectedLatencySeconds;

const groupThousands = (count: number): string =>
  count < 1000 ? `${count}` : `${Math.floor(count / 1000)},${String(count % 1000).padStart(3, '0')}`;

/** A tile for each step of time until all have the update in `slot`, so that the time taken is an area. */
export function crowdScenes(state: ArrivalTimes, host: Host, slot: number): Scene[] {
  const { n, now, items, expectedLatencySeconds } = host;
  if (n < MIN_AGENTS || n > MAX_AGENTS || slot < 0) return [];
  const receivedAt = readReceivedAt(state);
  const bornAt = items.bornAt[slot];
  const lastAt = receivedAt.reduce((latest, time) => Math.max(latest, time));
  const elapsed = Math.min(now, lastAt) - bornAt;
  const shortest = Math.max(Math.min(1, expectedLatencySeconds), elapsed / MAX_TILES);
  const step = TILE_SECONDS.find((seconds) => seconds >= shortest) ?? 60 * Math.ceil(shortest / 60);
  const arrivals = new Uint32Array(Math.floor(elapsed / step) + 1);
  for (const time of receivedAt) if (time < Infinity) arrivals[Math.floor((time - bornAt) / step)] += 1;
  let informed = 0;
  const tiles = Array.from(arrivals, (count): MatrixCell => {
    informed += count;
    return informed < n
      ? { style: SPREADING, text: groupThousands(informed) }
      : { style: COMPLETE, text: `${Number(elapsed.toPrecision(3))} s` };
  });
  return [
    {
      kind: 'matrix',
      label: 'Who knows',
      caption: `a tile is ${step} s`,
      minor: n < CROWD_AGENTS,
      columns: Array.from({ length: COLUMNS }, () => ''),
      rows: Array.from({ length: Math.max(MIN_ROWS, Math.ceil(tiles.length / COLUMNS)) }, (_, row) => ({
        label: '',
        cells: tiles.slice(row * COLUMNS, (row + 1) * COLUMNS),
      })),
    },
  ];
}
