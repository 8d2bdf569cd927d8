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
  /** Whether a revised run would have played, instead of staying paused. */
  plays: boolean;
}

/** What the swaps of one drag share. `SliderDrag` makes one for each drag, and only `RunSwapper` writes to it. */
export interface DragProgress {
  /**
   * Every swap builds on the state before the drag, and not on the swap before it. Otherwise a drag from 10 agents
   * down to 3 and back would lose the crash of agent 7.
   */
  start?: SwapStart;
  /** The document that the drag last put on screen. */
  shown?: PlaygroundDocument;
}

/** Whether the runs on screen are those that a drag put there. False again once another edit has changed them. */
export const isShowingDrag = ({ document }: PlaygroundState, { shown }: DragProgress): boolean =>
  shown?.commands === document.commands && shown.pinned === document.pinned;

/** How things stood when the drag began. Without a drag, or if another edit has come between, how they stand now. */
export function findSwapStart(
  state: PlaygroundState,
  clock: PlaybackClock,
  drag: DragProgress = {},
): SwapStart {
  if (drag.start && isShowingDrag(state, drag)) return drag.start;
  return { state, playhead: readPlayhead(state, clock), plays: playsWhenRevised(state, clock) };
}

/** The simulated time at which a swap shows a document's session. */
export function findSwapTime(
  start: SwapStart,
  now: Playhead,
  document: PlaygroundDocument,
  session: LiveSession,
): number {
  // If an earlier value's run ended early, it pulled the clock back. Later values return to where the drag began.
  const time = now.isAtEnd ? Math.max(start.playhead.time, now.time) : now.time;
  return swapTime(time, openingOf(document, session), document, playbackEnd(start.state, document));
}
