import { createStore } from 'zustand/vanilla';
import { type OverviewSystem, scenarioAt } from '../../../content/overview/systems.ts';
import { showError } from '../../common/store/errors.ts';
import { type LiveSession, openSession } from '../../session/client.ts';
import { PlaybackClock } from '../../session/clock.ts';
import { miniatures } from '../../views/miniature/draw/miniatures.ts';

/** The search for a first moment skips this many seconds of playback at a time, and gives up after `MAX_SKIPS`. */
const SKIP_SECONDS = 1.25;
const MAX_SKIPS = 40;

interface WantedRun {
  system: OverviewSystem;
  agents: number;
}

interface ShownRun extends WantedRun {
  session: LiveSession;
  clock: PlaybackClock;
  close(): void;
}

/**
 * Advances to a moment whose picture shows the system's mechanism, and returns its time. Playback starts there,
 * and with reduced motion it is the only picture.
 */
export async function seekMechanism(
  { view, picture, pictureStart = view.start }: OverviewSystem,
  session: LiveSession,
): Promise<number> {
  const miniature = miniatures[picture];
  for (let skips = 0; ; skips++) {
    const time = pictureStart + skips * SKIP_SECONDS * view.pace;
    await session.seek(time);
    if (skips === MAX_SKIPS || (miniature.showsMechanism?.(session.data, time) ?? true)) return time;
  }
}

/** The Overview's players. All pause while any opens a run, because drawing would take processor time from that. */
const players = new Set<SystemPlayer>();

/** Plays one system in a loop. The last run stays on screen until the next is ready. */
export class SystemPlayer {
  readonly shown = createStore<ShownRun | null>(() => null);
  /** Null once closed. */
  private wanted: WantedRun | null = null;
  private isPlaying = false;
  private isOpening = false;

  /** Sizes that a dragged slider passes while a run opens are skipped. */
  setRun(system: OverviewSystem, agents: number): void {
    this.wanted = { system, agents };
    players.add(this);
    if (!this.isOpening) this.followWanted().catch(showError);
  }

  setPlaying(isPlaying: boolean): void {
    this.isPlaying = isPlaying;
    SystemPlayer.updateClocks();
  }

  close(): void {
    this.wanted = null;
    players.delete(this);
    this.show(null);
  }

  private static updateClocks(): void {
    const isWaiting = [...players].some(({ isOpening }) => isOpening);
    for (const { shown, isPlaying } of players) {
      const clock = shown.getState()?.clock;
      const shouldPlay = isPlaying && !isWaiting;
      // Pausing a paused clock would ask the worker for its state again, and repaint.
      if (clock && clock.status.getState().playing !== shouldPlay) clock.toggle();
    }
  }

  /** Opens runs until the one on screen is the wanted one, which may change meanwhile. */
  private async followWanted(): Promise<void> {
    this.isOpening = true;
    SystemPlayer.updateClocks();
    try {
      while (this.wanted !== null && !this.isShown(this.wanted)) {
        const run = await this.open(this.wanted);
        if (this.wanted === null) run.close();
        else this.show(run);
      }
    } finally {
      this.isOpening = false;
      SystemPlayer.updateClocks();
    }
  }

  private isShown({ system, agents }: WantedRun): boolean {
    const shown = this.shown.getState();
    return shown?.system === system && shown.agents === agents;
  }

  private show(run: ShownRun | null): void {
    this.shown.getState()?.close();
    this.shown.setState(run, true);
  }

  private async open({ system, agents }: WantedRun): Promise<ShownRun> {
    const { view, replaySeconds } = system;
    const spec = { scenario: scenarioAt(system, agents), commands: [] };
    const session = await openSession(spec, { isMinimal: true });
    const start = await seekMechanism(system, session);
    const clock = new PlaybackClock();
    clock.setPace(view.pace);
    await clock.seek(start);
    const detach = clock.attach(session);
    const stopLooping = clock.onFrame((time) => {
      if (time > start + replaySeconds * view.pace) void clock.seek(start);
    });
    const close = (): void => {
      stopLooping();
      detach();
      session.close();
    };
    return { system, agents, session, clock, close };
  }
}
