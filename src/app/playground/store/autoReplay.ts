import { createStore, type StoreApi } from 'zustand/vanilla';
import type { PlaygroundDocument } from '../../../content/schema/document.ts';
import { prefersReducedMotion } from '../../common/store/motion.ts';
import type { PlaybackClock } from '../../session/clock.ts';
import type { PlaygroundState } from './state.ts';

/** How long a result stays before its run plays again. */
export const HOLD_MS = 3000;

/** Whether the point of a run is how it gets to its result, as in learning, so that a later moment misses it. */
export function hasEarlyEvent({ display = {}, scenario }: PlaygroundDocument): boolean {
  const { replayAt, slidersReplayFrom = 0, slidersResumeAt } = display;
  if (replayAt === 'endless') return false;
  return slidersReplayFrom > 0 || (slidersResumeAt ?? replayAt ?? scenario.learner) !== undefined;
}

interface ReplayPlan {
  from: number;
  /** Replays a run that is well past `from` but still playing. Otherwise only a run that has ended is replayed. */
  evenInMidRun: boolean;
}

/** Plays a run again by itself, shortly after a slider has swapped it in past its event or at its end. */
export class AutoReplay {
  readonly phase = createStore<'due' | null>(() => null);
  /** False where the finished picture must stay until the user asks for a replay. */
  isAutomatic = true;
  private readonly clock: PlaybackClock;
  private readonly store: StoreApi<PlaygroundState>;
  private planned: ReplayPlan | null = null;
  private timer: ReturnType<typeof setTimeout> | undefined;

  constructor(clock: PlaybackClock, store: StoreApi<PlaygroundState>) {
    this.clock = clock;
    this.store = store;
    clock.onJump(() => this.cancel());
    clock.status.subscribe(() => this.reviewSoon());
    store.subscribe(({ session, document, selection }, previous) => {
      if (!this.planned) return;
      const hasActed = document.commands !== previous.document.commands || selection !== previous.selection;
      if (hasActed || session !== previous.session) this.cancel();
      else this.reviewSoon();
    });
  }

  /** Waits for the slider's release. A pause, a jump, an action or a selection calls the replay off. */
  plan(plan: ReplayPlan): void {
    this.cancel();
    if (this.isAutomatic && !prefersReducedMotion()) this.planned = plan;
    this.reviewSoon();
  }

  start(from: number): void {
    this.planned = null;
    void this.clock.seek(from);
    this.clock.play();
    this.enter(null);
  }

  cancel(): void {
    this.planned = null;
    this.enter(null);
  }

  private enter(phase: 'due' | null, afterHold?: () => void): void {
    clearTimeout(this.timer);
    this.timer = afterHold && setTimeout(afterHold, HOLD_MS);
    this.phase.setState(phase, true);
  }

  /** At its duration a run is first paused and then marked as finished, which must not be taken for Pause. */
  private reviewSoon(): void {
    if (this.planned) queueMicrotask(() => this.review());
  }

  private review(): void {
    if (!this.planned) return;
    const { from, evenInMidRun } = this.planned;
    const { dragged, edits, reachedDuration } = this.store.getState();
    const { playing, ended, caughtUp, pace } = this.clock.status.getState();
    const isAtEnd = ended || reachedDuration;
    if (!playing && !isAtEnd) return this.cancel();
    if (dragged || edits.length > 0) return this.enter(null);
    if (caughtUp !== null || this.phase.getState() === 'due') return;
    // Within its first second of playback, a run has its event still to come.
    if (isAtEnd || (evenInMidRun && this.clock.time > from + pace)) this.enter('due', () => this.start(from));
    else this.cancel();
  }
}
