import { useSyncExternalStore } from 'react';
import { useAsync } from '../../common/useAsync.ts';
import { useController } from '../context.ts';
import type { Snapshot } from './store/snapshot.ts';

const noFeed = { subscribe: () => () => {}, getSnapshot: () => undefined };

/** The figures of all compared runs at the one instant that the screen shows. Undefined until its code has loaded, or unless it is needed. */
export function useSnapshot(isNeeded = true): Snapshot | undefined {
  const controller = useController();
  const { value: module } = useAsync('snapshot', () => import('./store/snapshotFeed.ts'));
  const { subscribe, getSnapshot } = module && isNeeded ? module.feedOf(controller) : noFeed;
  return useSyncExternalStore(subscribe, getSnapshot);
}
