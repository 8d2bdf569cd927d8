/** An example that nobody has touched holds its ending for a moment, and then plays again. */
import { originalOf } from '../../../../document/links/exampleLink.ts';
import { prefersReducedMotion } from '../../../common/store/motion.ts';
import { HOLD_MS } from '../../store/autoReplay.ts';
import type { PlaygroundController } from '../../store/controller.ts';
import type { PlaygroundState } from '../../store/state.ts';
import { tabOf } from '../../store/views.ts';

/** Whether the example's own runs are being watched, in any picture, with nothing selected. */
function isUntouched({ document, selection, edits, horizon, session }: PlaygroundState): boolean {
  const original = originalOf(document);
  const { main = 'network', duration } = document.view;
  const hasOwnRuns = (['scenario', 'commands', 'pinned'] as const).every(
    (field) => document[field] === original?.[field],
  );
  const isWatched = session !== null && tabOf(main) === 'run' && horizon === duration;
  return hasOwnRuns && isWatched && !selection && edits.length === 0;
}

/** Replays a controller's examples until the returned function is called. */
export function replayExamples(controller: PlaygroundController): () => void {
  const { clock, store } = controller;
  let timer: ReturnType<typeof setTimeout> | undefined;
  /** The playhead after the latest frame or jump. */
  let lastTime = clock.time;

  const replay = (): void => controller.replay.start(controller.state.document.view.start ?? 0);

  function endPlayback(): void {
    const { state } = controller;
    if (state.isHolding || prefersReducedMotion()) return;
    if (state.document.display?.replayAt === 'endless') {
      if (isUntouched(state)) replay();
      else if (state.reachedDuration) clock.play();
    } else if (isUntouched(state)) {
      clock.pause();
      store.setState({ isHolding: true });
      timer = setTimeout(replay, HOLD_MS);
    }
  }

  function endHold(): void {
    if (controller.state.isHolding) store.setState({ isHolding: false });
  }

  const subscriptions = [
    clock.onFrame((time) => {
      const { document, reachedDuration } = controller.state;
      const { replayAt = Infinity } = document.display ?? {};
      const hasPlayed = time > lastTime;
      const hasPassedEnding = replayAt !== 'endless' && lastTime < replayAt && time >= replayAt;
      lastTime = time;
      if (!reachedDuration && hasPlayed && (hasPassedEnding || clock.status.getState().ended)) endPlayback();
    }),
    clock.onJump(() => {
      lastTime = clock.time;
      endHold();
    }),
    clock.status.subscribe(({ playing }) => playing && endHold()),
    store.subscribe((state, previous) => {
      if (previous.isHolding && !state.isHolding) clearTimeout(timer);
      if (state.reachedDuration && !previous.reachedDuration) endPlayback();
      else if (state.isHolding && !isUntouched(state)) {
        endHold();
        // The user did not ask for this pause, and the timeline goes on.
        if (state.session && !controller.isAtEnd) clock.play();
      }
    }),
  ];
  return () => {
    endHold();
    for (const unsubscribe of subscriptions) unsubscribe();
  };
}
