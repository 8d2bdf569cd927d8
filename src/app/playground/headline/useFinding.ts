import { useSyncExternalStore } from 'react';
import { useController } from '../context.ts';
import type { ShownHeadline } from './store/headlineFeed.ts';
import { noFeed, useResultCode } from './useSnapshot.ts';

/** The result of finished runs at the user's settings, without their actions. */
export function useFinding(): ShownHeadline {
  const controller = useController();
  const code = useResultCode(() => import('./store/headlineFeed.ts'));
  const { subscribe, getSnapshot } = code?.headlineFeedOf(controller) ?? noFeed;
  return useSyncExternalStore(subscribe, getSnapshot) ?? { isStale: true };
}
