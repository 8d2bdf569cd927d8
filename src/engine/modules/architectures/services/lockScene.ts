/** A monolith's workers as three rows of tiles: those that work, hold the global lock, or wait for it. */
import { formatShare } from '../../../contract/format.ts';
import type { Hue } from '../../../contract/frame.ts';
import type { MatrixRow, MatrixScene } from '../../../contract/scene.ts';
import { type Deployment, NO_JOB } from './state.ts';

/** With more workers, a tile stands for several. */
const MAX_TILES = 48;

function describeLock({ values, host }: Deployment): string {
  // As shares of a request's work, the lock is held for `lockShare`, plus `coherency` for each other live agent.
  const updates = values.coherency * (host.n - host.down - 1);
  if (values.lockShare + updates === 0) return 'no lock, so nobody waits';
  const own = `the lock is held for ${formatShare(values.lockShare, 1)} of a request`;
  return updates > 0 ? `${own}, plus ${formatShare(updates, 1)} to update the others` : own;
}

/** What the workers of a monolith are doing now. `busy` includes those that hold or wait for the lock. */
export function lockScene(deployment: Deployment, busy: number, workers: number): MatrixScene {
  const { lockedBy, lockQueue } = deployment.state;
  const holding = lockedBy === NO_JOB ? 0 : 1;
  const working = Math.max(0, busy - holding - lockQueue.length);
  const workersPerTile = Math.max(1, Math.ceil(workers / MAX_TILES));
  const columns = Array.from({ length: Math.ceil(workers / workersPerTile) }, () => '');
  const toRow = (label: string, colour: Hue, count: number): MatrixRow => {
    const style = { label: '', colour };
    const cells = columns.map((_, column) => (column * workersPerTile < count ? { style } : null));
    return { label, note: String(count), cells };
  };
  return {
    kind: 'matrix',
    label: 'Workers',
    caption: describeLock(deployment),
    isDense: true,
    columns,
    rows: [
      toRow('Working', 'blue', working),
      toRow('Has the lock', 'ink', holding),
      toRow('Waits for it', 'grey', lockQueue.length),
    ],
  };
}
