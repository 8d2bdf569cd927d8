/** What a swap builds on. A swap replaces the runs on screen by those of a slider's new value, without rewinding. */
import type { PlaygroundDocument } from '../../../content/schema/document.ts';
import type { PlaybackClock } from '../../session/clock.ts';
import type { LiveSession } from '../../session/liveSession.ts';
import { openingOf, swapTime } from './offScreen.ts';
import { playbackEnd, type Playhead, playsWhenRevised, readPlayhead } from './playhead.ts';
import type { PlaygroundState } from './state.ts';

/** How things stood before a drag, or before a single swap such as that of an arrow key. */
export interface SwapStart {
  state: PlaygroundState;
  playhead: Playhead;
  /** False if the user had paused playback, or if it had ended and may not start by itself, as with reduced motion. */
  mayPlay: boolean;
}

/**
 * What the swaps of one drag share. Every swap builds on the state before the drag, and not on the swap before it.
 * Otherwise a drag from 10 agents down to 3 and back would lose the crash of agent 7. If another edit changes the runs
 * in mid-drag, the next swap counts as a first step again, and builds on that edit.
 */
export class DragProgress {
  private start: SwapStart | undefined;
  /** The document that the drag last put on screen. */
  private shown: PlaygroundDocument | undefined;

  /** What the drag's next swap would build on. */
  findStart(state: PlaygroundState, clock: PlaybackClock): SwapStart {
    if (this.start && this.isOnScreen(state)) return this.start;
    return { state, playhead: readPlayhead(state, clock), mayPlay: playsWhenRevised(state, clock) };
  }

  /** Begins a swap, and remembers its start for the swaps that follow. */
  beginStep(state: PlaygroundState, clock: PlaybackClock): { start: SwapStart; isFirstStep: boolean } {
    this.start = this.findStart(state, clock);
    return { start: this.start, isFirstStep: !this.isOnScreen(state) };
  }

  finishStep(shown: PlaygroundDocument): void {
    this.shown = shown;
  }

  private isOnScreen({ document }: PlaygroundState): boolean {
    return this.shown?.commands === document.commands && this.shown.pinned === document.pinned;
  }
}

/** The simulated time at which a swap shows a document's session. */
export function findSwapTime(
  start: SwapStart,
  now: Playhead,
  document: PlaygroundDocument,
  session: LiveSession,
): number {
  // The new runs have their values from the start, and any later picture would give their result away.
  if (start.state.isAsking) return 0;
  // If an earlier value's run ended early, it pulled the clock back. Later values return to where the drag began.
  const time = now.isAtEnd ? Math.max(start.playhead.time, now.time) : now.time;
  return swapTime(time, openingOf(document, session), document, playbackEnd(start.state, document));
}
