import type { RunSpec } from '../../../content/schema/document.ts';
import { cacheKey } from '../../../document/links/longTexts.ts';
import { errorText } from '../../../engine/contract/values.ts';
import { openSession } from '../../session/client.ts';
import type { PlaybackClock } from '../../session/clock.ts';
import type { LiveSession } from '../../session/liveSession.ts';
import type { ReadyRuns } from './readyRuns.ts';
import type { LiveRun } from './state.ts';

export interface SlotParts {
  clock: PlaybackClock;
  ready: ReadyRuns;
}

/**
 * The place of one run on screen. It holds at most two sessions, and each has one way out: the shown one goes back to
 * `ReadyRuns` in `releaseShown`, and a successor that was never shown is closed when it is cancelled.
 */
export class RunSlot {
  /** The run that the slot is opening, or else the one that it shows. */
  spec: RunSpec;
  /** The run's example. If another example opens, the slot is emptied instead of showing the old run. */
  readonly example: string | undefined;
  /** The slot's entry in the state's `runs`. */
  shown: LiveRun;
  private readonly parts: SlotParts;
  /** The run that is opening to replace the shown one. It has a `session` once the worker has accepted it. */
  private successor: { cancellation: AbortController; session?: LiveSession } | undefined;
  /** Set only while the clock drives the shown session. */
  private detachFromClock: (() => void) | undefined;

  constructor(parts: SlotParts, spec: RunSpec, example: string | undefined, shown: LiveRun = {}) {
    this.parts = parts;
    this.spec = spec;
    this.example = example;
    this.shown = shown;
  }

  /**
   * Opens another run, and calls `onReplaced` once `shown` has its session or its error. If the scenario has changed, the
   * old session stops at once. If only the commands have, the old session plays on until the new one has caught up.
   */
  async open(spec: RunSpec, horizon: number | undefined, onReplaced: () => void): Promise<void> {
    this.cancelSuccessor();
    this.successor = { cancellation: new AbortController() };
    const { signal } = this.successor.cancellation;
    this.spec = spec;
    const old = this.shown.session;
    const isOutdated = old && cacheKey(old.spec.scenario) !== cacheKey(spec.scenario);
    if (old) this.shown = { session: old, isOutdated };
    if (isOutdated) this.leaveClock();

    let shown: LiveRun;
    try {
      const session = await openSession(spec, { signal, horizon });
      if (signal.aborted) return session.close();
      this.successor.session = session;
      const isOldPlaying = this.detachFromClock !== undefined;
      if (isOldPlaying) await session.seek(this.parts.clock.time);
      shown = { session };
    } catch (error) {
      shown = { error: errorText(error) };
    }
    if (signal.aborted) return;
    this.successor = undefined;
    this.releaseShown();
    this.shown = shown;
    onReplaced();
  }

  /** Lets the clock drive the shown session, unless that is outdated or on the clock already. */
  joinClock(): void {
    const { clock } = this.parts;
    const { session, isOutdated } = this.shown;
    if (session && !isOutdated && !clock.sources.includes(session))
      this.detachFromClock = clock.attach(session);
  }

  close(): void {
    this.cancelSuccessor();
    this.releaseShown();
  }

  private cancelSuccessor(): void {
    this.successor?.cancellation.abort();
    this.successor?.session?.close();
    this.successor = undefined;
  }

  /** `ReadyRuns` keeps the session if a slider may return to it, and otherwise closes it. */
  private releaseShown(): void {
    this.leaveClock();
    if (this.shown.session) this.parts.ready.release(this.shown.session);
  }

  private leaveClock(): void {
    this.detachFromClock?.();
    this.detachFromClock = undefined;
  }
}
