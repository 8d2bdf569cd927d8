import { useEffect } from 'react';
import { useAsync } from '../../common/useAsync.ts';
import { afterFirstPicture } from '../../views/drawing/firstPicture.ts';
import type { PlaygroundController } from '../store/controller.ts';

/** Replays untouched examples. The code loads late, so that it does not delay the first picture. */
export function useReplay(controller: PlaygroundController): void {
  const { value: module } = useAsync('code', async () => {
    await afterFirstPicture();
    return import('./store/replay.ts');
  });
  useEffect(() => module?.replayExamples(controller), [module, controller]);
}
