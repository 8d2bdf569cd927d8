import type { StoreApi } from 'zustand/vanilla';
import type { PlaygroundDocument, RunSpec } from '../../../content/schema/document.ts';
import { afterPaint } from '../../common/delay.ts';
import { openSession } from '../../session/client.ts';
import type { PlaybackClock } from '../../session/clock.ts';
import type { LiveSession } from '../../session/liveSession.ts';
import type { EditRequest, Revision } from './edit.ts';
import type { EditQueue } from './editQueue.ts';
import type { IncomingRuns } from './liveRuns.ts';
import { catchUp, listChangedPins } from './offScreen.ts';
import { readPlayhead } from './playhead.ts';
import type { ReadyRuns } from './readyRuns.ts';
import { keepValidCommands } from './revision.ts';
import type { PlaygroundState } from './state.ts';
import { findSwapTime, type SwapStart } from './swapStart.ts';

/** A run that takes longer than this to open counts as slow. */
const SLOW_OPENING_MS = 800;

interface LoaderParts {
  store: StoreApi<PlaygroundState>;
  clock: PlaybackClock;
  queue: EditQueue;
  ready: ReadyRuns;
}

/** Gets the sessions of a swap ready off screen, so that every picture can change in the same frame. */
export class SwapLoader {
  private readonly parts: LoaderParts;

  constructor(parts: LoaderParts) {
    this.parts = parts;
  }

  private get state(): PlaygroundState {
    return this.parts.store.getState();
  }

  /**
   * Takes each run from `ReadyRuns` or opens it, brings all of them near the playhead, and passes them to `show`.
   *
   * If every run of a drag's step is ready, `show` must be called before this method returns, so that React renders the
   * runs together with the slider's new value. That is why `show` is a callback, and why each `await` has a condition.
   * Nothing may wait between `SliderDrag.move` and this call either. `readyRuns.slow.test.ts` checks the whole path.
   */
  async load(
    { signal, drag }: EditRequest,
    start: SwapStart,
    revision: Revision,
    show: (runs: IncomingRuns) => void,
  ): Promise<void> {
    const { clock, ready } = this.parts;
    const beganAt = performance.now();
    const horizon = revision.document.view.duration;

    const prepared = ready.take(revision.document, horizon);
    // After a key press, the slider's thumb is painted before the runs are swapped, so that it responds at once.
    const thumbPainted = prepared && !drag ? afterPaint() : undefined;
    const current = prepared ?? (await this.openCurrentRun(revision.document, signal));
    const { document, report } = keepValidCommands(start.state, revision, current);

    const changedPins = listChangedPins(document, this.state);
    let pins = changedPins.map((run) => run && ready.take(run, horizon));
    const lacksPins = changedPins.some((run, index) => run && !pins[index]);
    if (lacksPins) pins = await openMissingPins(changedPins, pins, { signal, horizon });

    const sessions = [current, ...pins.filter((pin) => pin !== undefined)];
    // A slow run can take seconds over one request, so a cancelled swap does not wait for the answer to close it.
    const close = (): void => sessions.forEach((session) => session.close());
    if (signal.aborted) close();
    signal.addEventListener('abort', close);
    // The time is found anew after each wait, because the clock may have moved meanwhile.
    const findTime = (): number => findSwapTime(start, readPlayhead(this.state, clock), document, current);
    const areNear = sessions.every((session) => ready.isNear(session, findTime()));
    const isHidden = clock.status.getState().isSuspended;
    if (!areNear && !isHidden && !signal.aborted)
      await catchUp(sessions, findTime(), performance.now() - beganAt);
    if (thumbPainted) await thumbPainted;

    signal.removeEventListener('abort', close);
    signal.throwIfAborted();
    show({ sessions: [current, ...pins], time: findTime(), state: { document, report } });
  }

  /**
   * A run that opens quickly is shown even if the slider has moved on, or else a steady drag would never show one. Only
   * a slow run gives way to a newer value: to one that is waiting already, or else to the next that comes, since the queue
   * cancels an edit that has announced a draft when a newer value for the same control arrives.
   */
  private openCurrentRun(document: PlaygroundDocument, signal: AbortSignal): Promise<LiveSession> {
    const { queue } = this.parts;
    const timer = setTimeout(() => {
      if (signal.aborted) return;
      if (!queue.skipToNewer()) queue.announceDraft(document);
    }, SLOW_OPENING_MS);
    const options = { signal, horizon: document.view.duration, skipsInvalidCommands: true };
    return openSession(document, options).finally(() => clearTimeout(timer));
  }
}

/** Fills the gaps in `sessions`. A run that fails stays undefined: `LiveRuns` tries it again and reports the error. */
function openMissingPins(
  runs: readonly (RunSpec | undefined)[],
  sessions: readonly (LiveSession | undefined)[],
  options: { signal: AbortSignal; horizon: number | undefined },
): Promise<(LiveSession | undefined)[]> {
  return Promise.all(
    runs.map(
      async (run, index) => sessions[index] ?? (run && openSession(run, options).catch(() => undefined)),
    ),
  );
}
