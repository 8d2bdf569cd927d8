import type { MatrixScene, SceneStyle } from '../../../contract/scene.ts';
import type { Deployment } from './state.ts';

/** With more workers, a tile stands for several. */
const MAX_TILES = 48;

const ROWS: readonly { label: string; style: SceneStyle }[] = [
  { label: 'Working', style: { label: '', colour: 'blue' } },
  { label: 'Has the lock', style: { label: '', colour: 'ink' } },
  { label: 'Waits for it', style: { label: '', colour: 'grey' } },
];

const formatShare = (share: number): string => `${Math.round(1000 * share) / 10}%`;

function describeLock({ values, host }: Deployment): string {
  const updates = values.coherency * (host.n - host.down - 1);
  if (values.lockShare + updates === 0) return 'no lock, so nobody waits';
  const own = `the lock is held for ${formatShare(values.lockShare)} of a request`;
  return updates > 0 ? `${own}, plus ${formatShare(updates)} to update the others` : own;
}

/** What the workers of a monolith are doing now. `busy` includes those that hold or wait for the lock. */
export function lockScene(deployment: Deployment, busy: number, workers: number): MatrixScene {
  const { lockedBy, lockQueue } = deployment.state;
  const holding = lockedBy === 0 ? 0 : 1;
  const counts = [Math.max(0, busy - holding - lockQueue.length), holding, lockQueue.length];
  const perTile = Math.max(1, Math.ceil(workers / MAX_TILES));
  const columns = Array.from({ length: Math.ceil(workers / perTile) }, () => '');
  return {
    kind: 'matrix',
    label: 'Workers',
    caption: describeLock(deployment),
    isDense: true,
    columns,
    rows: ROWS.map(({ label, style }, row) => ({
      label,
      note: String(counts[row]),
      cells: columns.map((_, column) => (column * perTile < counts[row] ? { style } : null)),
    })),
  };
}
