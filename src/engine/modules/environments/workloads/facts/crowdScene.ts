import type { Host } from '../../../../contract/host.ts';
import type { MatrixCell, Scene, SceneStyle } from '../../../../contract/scene.ts';
import { type ArrivalTimes, readReceivedAt } from './arrivalTimes.ts';

/** A smaller group is clear in the network view, and the scene is rebuilt in every frame. */
const MIN_AGENTS = 100;
const MAX_AGENTS = 100_000;
/** From this size, the dots of the network view are too small to show the share. */
const CROWD_AGENTS = 2000;
const MAX_TILES = 1000;
const MAX_ASPECT_RATIO = 1.7;

/** Frozen, so that copies of the scene share them. */
const createTile = (style: SceneStyle): MatrixCell => Object.freeze({ style });
const INFORMED = createTile({ label: 'Informed', colour: 'blue' });
const NEWLY_INFORMED = createTile({ label: 'Newly informed', colour: 'paleBlue' });
const UNINFORMED = createTile({ label: 'Uninformed', colour: 'grey', pale: true });

/** An update that arrived since then counts as new. */
export const recentSince = ({ now, expectedLatencySeconds }: Host): number =>
  now - 2 * expectedLatencySeconds;

/** Nearly a square, without a partial row if possible. */
function countColumns(tiles: number): number {
  const side = Math.ceil(Math.sqrt(tiles));
  for (let columns = side; columns * columns <= MAX_ASPECT_RATIO * tiles; columns++)
    if (tiles % columns === 0) return columns;
  return side;
}

/** The agents in the order in which the newest update reached them, so that its coverage is an area. */
export function crowdScenes(state: ArrivalTimes, host: Host, slot: number): Scene[] {
  const { n } = host;
  if (n < MIN_AGENTS || n > MAX_AGENTS || slot < 0) return [];
  const since = recentSince(host);
  let [informed, earlier] = [0, 0];
  for (const time of readReceivedAt(state)) {
    if (time < Infinity) informed += 1;
    if (time < since) earlier += 1;
  }
  const agentsPerTile = Math.ceil(n / MAX_TILES);
  const tiles = Array.from({ length: Math.ceil(n / agentsPerTile) }, (_, tile) => {
    const rank = tile * agentsPerTile;
    if (rank >= informed) return UNINFORMED;
    return rank < earlier ? INFORMED : NEWLY_INFORMED;
  });
  const width = countColumns(tiles.length);
  return [
    {
      kind: 'matrix',
      label: 'In order of arrival',
      caption: agentsPerTile > 1 ? `a tile is ${agentsPerTile} agents` : 'a tile is one agent',
      minor: n < CROWD_AGENTS,
      columns: Array.from({ length: width }, () => ''),
      rows: Array.from({ length: Math.ceil(tiles.length / width) }, (_, row) => ({
        label: '',
        cells: tiles.slice(row * width, (row + 1) * width),
      })),
    },
  ];
}
