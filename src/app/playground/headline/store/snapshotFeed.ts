import type { MetricSeries } from '../../../../engine/contract/session.ts';
import { withAgentNames } from '../../../session/agentNames.ts';
import { listFailedCommands } from '../../../session/failedCommands.ts';
import { Listeners } from '../../../session/listeners.ts';
import type { LiveSession } from '../../../session/liveSession.ts';
import { STEADY_SEEDS } from '../../store/backgroundRuns.ts';
import type { PlaygroundController } from '../../store/controller.ts';
import { keyOf } from '../../store/offScreen.ts';
import type { Figure } from '../../../../findings/runs/figure.ts';
import { type RunInput, type Snapshot, takeSnapshot } from '../../../../findings/runs/snapshot.ts';

/** During playback, figures stay this long, so that they can be read, unless a count changes in the picture. */
const INTERVAL_MS = 300;
/** A playing run trails the clock slightly. Up to this share of the time axis, it counts as up to date. */
const MAX_LAG = 0.03;

function readSession({ data }: LiveSession, time: number): RunInput['seeds'][number] {
  const { metrics, series } = data.recording;
  const current = metrics.map(({ id }) => data.metricAt(id, time));
  return { metrics, series, current, seconds: data.end, finished: data.finished };
}

function readStall({ data }: LiveSession): string | undefined {
  const { verdict, names } = data.recording;
  return verdict.state === 'stalled' ? withAgentNames(verdict.text, names) : undefined;
}

/**
 * An external store for React that holds a Playground's latest snapshot: the figures of all compared runs at one
 * instant. It takes new ones only while anything listens.
 */
export class SnapshotFeed {
  private readonly controller: PlaygroundController;
  private readonly listeners = new Listeners();
  private listenerCount = 0;
  private subscriptions: (() => void)[] = [];
  private snapshot: Snapshot | undefined;
  /** When the snapshot was taken: `at` in wall-clock milliseconds, and `time` in simulated seconds. */
  private latest = { at: -Infinity, time: 0 };
  /** The figures last shown, which stand in for those that are being recomputed. */
  private shown = new Map<string, Figure>();
  /** By run: the session behind its picture when the snapshot was taken, if it had one. */
  private sessions: (LiveSession | undefined)[] = [];

  constructor(controller: PlaygroundController) {
    this.controller = controller;
  }

  readonly getSnapshot = (): Snapshot | undefined => this.snapshot;

  readonly subscribe = (listener: () => void): (() => void) => {
    const unsubscribe = this.listeners.subscribe(listener);
    if (this.listenerCount++ === 0) this.connect();
    return () => {
      unsubscribe();
      if (--this.listenerCount > 0) return;
      for (const disconnect of this.subscriptions) disconnect();
      this.snapshot = undefined;
    };
  };

  private connect(): void {
    const { clock, background, store } = this.controller;
    const updateIfDue = (): void => {
      const { playing } = clock.status.getState();
      const { at, time } = this.latest;
      const isDue = !playing || clock.time < time || performance.now() >= at + INTERVAL_MS;
      if (isDue || this.hasCountChanged()) this.update();
    };
    this.shown = new Map();
    this.subscriptions = [
      clock.onFrame(updateIfDue),
      clock.status.subscribe(({ caughtUp }, previous) =>
        caughtUp === null && previous.caughtUp !== null ? this.update() : updateIfDue(),
      ),
      background.store.subscribe(updateIfDue),
      store.subscribe(({ document, draft, opened, session, runs }, previous) => {
        const isOtherComparison =
          opened !== previous.opened || document.pinned.length !== previous.document.pinned.length;
        if (isOtherComparison || session !== previous.session) this.shown = new Map();
        if (document !== previous.document || draft !== previous.draft || runs !== previous.runs)
          this.update();
      }),
    ];
    this.update();
  }

  private hasCountChanged(): boolean {
    const { time } = this.controller.clock;
    return (this.snapshot?.counts ?? []).some(
      ({ run, metric, value, slack = 0 }) =>
        Math.abs((this.sessions[run]?.data.metricAt(metric, time) ?? value) - value) > slack,
    );
  }

  /** The session of each run, the current one first. A pinned run has one only while a picture plays it. */
  private findSessions(): (LiveSession | undefined)[] {
    const { session, runs, document } = this.controller.state;
    const pinned = document.pinned.map((spec, index) => {
      const shown = runs[index + 1]?.session;
      return shown && keyOf(shown.spec) === keyOf(spec) ? shown : undefined;
    });
    return [session ?? undefined, ...pinned];
  }

  /** Several seeds come from the background. A single one comes from the session behind the picture, if it has one. */
  private collectRuns(time: number): RunInput[] {
    const { sessions } = this;
    const { background, state } = this.controller;
    const { draft, horizon } = state;
    const hasReached = ({ seconds, finished }: Pick<MetricSeries, 'seconds' | 'finished'>): boolean =>
      finished || seconds >= time - MAX_LAG * horizon;
    // While another document opens, no run has a seed that is up to date.
    if (draft) return sessions.map(() => ({ seeds: [] }));
    const results = background.store.getState().runs;
    const computed = sessions.map((_, run) => results.at(run)?.upToDateSeeds.filter(hasReached) ?? []);
    // Every run is read over the same seeds.
    const seedCount = Math.min(
      ...computed.filter((_, run) => !results.at(run)?.error).map(({ length }) => length),
    );
    return sessions.map((live, run): RunInput => {
      const status = {
        error: live?.error ?? results.at(run)?.error,
        stall: live && readStall(live),
        failed: live && listFailedCommands(live.data.recording),
      };
      if (seedCount > 1 && computed[run].length > 0)
        return { seeds: computed[run].slice(0, seedCount), ...status };
      const liveSeed = live && readSession(live, time);
      if (liveSeed && hasReached(liveSeed)) return { seeds: [liveSeed], ...status };
      return { seeds: computed[run].slice(0, 1), ...status };
    });
  }

  private update(): void {
    const { document, horizon } = this.controller.state;
    const { time } = this.controller.clock;
    this.latest = { at: performance.now(), time };
    this.sessions = this.findSessions();
    const runs = this.collectRuns(time);
    const neededSeeds = Math.min(document.view.seeds ?? 1, STEADY_SEEDS);
    const isComputing = this.controller.background.store.getState().remaining > 0;
    const isProvisional = isComputing && neededSeeds > 1 && runs[0].seeds.length < neededSeeds;
    this.snapshot = takeSnapshot({ document, horizon, time, runs, isProvisional }, this.shown);
    this.listeners.notify();
  }
}

const feeds = new WeakMap<PlaygroundController, SnapshotFeed>();

export function snapshotFeedOf(controller: PlaygroundController): SnapshotFeed {
  const feed = feeds.get(controller) ?? new SnapshotFeed(controller);
  feeds.set(controller, feed);
  return feed;
}
