import { createStore } from 'zustand/vanilla';
import { delay } from '../common/delay.ts';
import { requestTick } from '../common/frame.ts';
import { Listeners } from './listeners.ts';
import type { RunSource } from './source.ts';

/** Real seconds that the clock may run ahead of the slowest simulation. Messages in flight keep moving meanwhile. */
const MAX_LEAD = 0.15;
/** A run's answer is read a frame or two after it was asked for, so slow frames get a lead of this many frames. */
const LEAD_FRAMES = 3;
/** `MAX_LEAD` is converted to simulated time at the playback speed actually reached, but at least at this speed. */
const MIN_LEAD_SPEED = 0.5;
/** Longer gaps between frames, as in a hidden tab, are not caught up. */
const MAX_FRAME = 0.25;
/** Real seconds between updates of `status.time` during playback. */
const STATUS_INTERVAL = 0.1;
/** Real seconds over which `achievedSpeed` is measured. */
const SPEED_INTERVAL = 1.5;
/** Playback below this share of the chosen speed is reported as too slow. */
const MIN_SPEED_SHARE = 0.85;
/** Real seconds between frames while runs catch up with a jump. */
const CATCH_UP_INTERVAL = 0.12;
/** The longest that playback stands still for other work. */
const MAX_STANDSTILL = 0.5;
/**
 * Drawing gives way to a simulation that holds the clock back, except while fast-forwarding. The time between frames
 * grows by `rise` per second lost and shrinks by `fall` per second played, up to `max` seconds.
 */
const RELIEF = { rise: 0.3, fall: 0.02, max: 0.045 };
/** Real seconds between a playing run's updates. Pictures move on every frame, since they are drawn for the clock's time. */
const UPDATE_INTERVAL = 0.03;
/** Playback is choppy while frames take this many times as long as at 60 a second, or at a slower display's rate. */
const CHOPPY_RATIO = 1.15;
/** Real seconds for which the shortest frame is taken as the display's rate, which a projector or a low battery lowers. */
const DISPLAY_MEMORY = 1.5;
/** Further steps are dropped, since a held key may repeat faster than steps are taken. A triple click still counts. */
const MAX_PENDING_STEPS = 3;

export interface ClockStatus {
  /** Simulated seconds, updated ten times a second. Canvases use `onFrame` instead. */
  time: number;
  /** The furthest time that any run has reached. */
  end: number;
  playing: boolean;
  /** True when every run has finished and the clock is at the end. */
  ended: boolean;
  speed: number;
  /** Simulated seconds per real second at 1× speed. */
  pace: number;
  /** The speed actually reached if the simulation cannot keep up with `speed`, otherwise null. */
  achievedSpeed: number | null;
  /** While runs catch up with a jump: the share of the time that the slowest has reached. Otherwise null. */
  caughtUp: number | null;
  /** See `suspend`. */
  isSuspended: boolean;
  /** Playback has just dropped frames. */
  isChoppy: boolean;
}

/** When any clock last played a frame, in wall-clock milliseconds. */
let playedAt = -Infinity;

/** Plays any number of runs in step. It requests animation frames only while something changes. */
export class PlaybackClock {
  /** Simulated seconds. */
  time = 0;
  /** The least real seconds between frames, as `RELIEF` sets it. */
  private reliefInterval = 0;
  /** Playback waits until every run has reached this time, that of the latest seek or new run. */
  private jumpTime = 0;
  /** The timestamp in milliseconds before which catching up draws no further frame. */
  private quietUntil = 0;
  /** A zustand store: `useStore(clock.status, (status) => status.playing)`. */
  readonly status = createStore<ClockStatus>(() => ({
    time: 0,
    end: 0,
    playing: false,
    ended: false,
    speed: 1,
    pace: 1,
    achievedSpeed: null,
    caughtUp: null,
    isSuspended: false,
    isChoppy: false,
  }));
  private readonly frames = new Listeners<number>();
  /** Calls the listener with the time on each frame in which time or data changed. Returns an unsubscribe function. */
  readonly onFrame = this.frames.subscribe;
  private readonly jumps = new Listeners();
  /** Calls the listener when a seek to another time begins. Returns an unsubscribe function. */
  readonly onJump = this.jumps.subscribe;
  /** The runs that are attached. */
  sources: readonly RunSource[] = [];
  /** The time to which `step` last moved. */
  steppedTo: number | null = null;
  /** The goal of the latest seek. */
  private requestedTime = 0;
  private frameRequested = false;
  /** The timestamp of the last frame of playback, in milliseconds. Null makes the next frame take no time. */
  private lastFrameAt: number | null = null;
  /** The real seconds and the frames since `status` was updated. */
  private sinceStatus = { seconds: 0, frames: 0 };
  /** The shortest recent frame, and the real seconds played since. */
  private shortestFrame = { seconds: Infinity, age: 0 };
  /** Moving average of simulated seconds per real second. */
  private recentRate = 0;
  /** The seconds that have passed in the present interval of `SPEED_INTERVAL`. */
  private measured = { real: 0, simulated: 0 };
  /** See `takeSteps`. */
  private ownStep: ((direction: 1 | -1) => Promise<void>) | null = null;
  /** Settles when the last step has, so that quick key presses are taken one after another. */
  private stepping: Promise<void> = Promise.resolve();
  private pendingSteps = 0;
  /** See `standStillFor`. */
  private holds = 0;

  /** Whether any run has played within the last second. In a hidden tab or an embed out of sight, none gets frames. */
  static get isAnyPlaying(): boolean {
    return performance.now() - playedAt < 1000;
  }

  /** Adds a run and brings it to the clock's time. Returns a function that removes it. */
  attach(source: RunSource): () => void {
    this.sources = [...this.sources, source];
    // The runs that were attached before may have ended short of the time that was asked for.
    this.time = Math.max(this.time, Math.min(this.requestedTime, this.finalTime));
    const unsubscribe = source.subscribe(() => this.requestFrame());
    this.jumpTime = this.time;
    void source.seek(this.time);
    this.publish();
    return () => {
      unsubscribe();
      this.sources = this.sources.filter((other) => other !== source);
      this.publish();
    };
  }

  /** Starts playback, from the beginning if all runs have ended. */
  play(): void {
    if (this.time >= this.finalTime) void this.seek(0);
    this.lastFrameAt = null;
    this.publish({ playing: true });
  }

  pause(): void {
    this.publish({ playing: false, achievedSpeed: null });
    void this.seek(this.time);
  }

  toggle(): void {
    if (this.status.getState().playing) this.pause();
    else this.play();
  }

  setSpeed(speed: number): void {
    this.measured = { real: 0, simulated: 0 };
    this.publish({ speed, achievedSpeed: null });
  }

  setPace(pace: number): void {
    this.measured = { real: 0, simulated: 0 };
    this.publish({ pace });
  }

  /** Stops time without pausing, while no run is on screen. Returns a function that lets it continue. */
  suspend(): () => void {
    this.publish({ isSuspended: true, achievedSpeed: null });
    return () => {
      this.publish({ isSuspended: false });
      // A run that was opened meanwhile may have postponed its way to this time.
      if (this.caughtUp !== null) void this.seek(this.time);
    };
  }

  /** Leaves the page's and the worker's time to some short work, without pausing. Playback goes on if it takes long. */
  async standStillFor(work: Promise<void>, maxSeconds = MAX_STANDSTILL): Promise<void> {
    this.holds += 1;
    await Promise.race([Promise.allSettled([work]), delay(1000 * maxSeconds)]);
    this.holds -= 1;
    this.requestFrame();
    return work;
  }

  /** Jumps to a time, which may be beyond `end`. Resolves when every run is there. */
  async seek(time: number): Promise<void> {
    const isJump = time !== this.time;
    this.requestedTime = time;
    this.time = Math.max(0, Math.min(time, this.finalTime));
    this.jumpTime = this.time;
    this.measured = { real: 0, simulated: 0 };
    this.publish({ achievedSpeed: null });
    const arrivals = this.sources.map((source) => source.seek(this.time));
    if (isJump) this.jumps.notify();
    await Promise.all(arrivals);
    // The runs may have turned out to end before that time.
    this.time = Math.min(this.time, this.finalTime);
    this.publish();
  }

  /** Redirects `step` to a picture that has its own clock, as the stage does. Returns a function that undoes this. */
  takeSteps(step: (direction: 1 | -1) => Promise<void>): () => void {
    this.ownStep = step;
    return () => {
      if (this.ownStep === step) this.ownStep = null;
    };
  }

  /** Pauses and moves to the next or previous event of any run. Simultaneous events are one step. */
  async step(direction: 1 | -1): Promise<void> {
    if (this.pendingSteps >= MAX_PENDING_STEPS) return;
    this.pendingSteps += 1;
    try {
      await (this.ownStep ? this.ownStep(direction) : this.stepToEvent(direction));
    } finally {
      this.pendingSteps -= 1;
    }
  }

  private stepToEvent(direction: 1 | -1): Promise<void> {
    this.publish({ playing: false, achievedSpeed: null });
    this.stepping = this.stepping.then(async () => {
      const found = await Promise.all(this.sources.map((source) => source.eventTime(this.time, direction)));
      const times = found.filter((time) => time !== null);
      if (direction < 0) this.steppedTo = Math.max(0, ...times);
      else this.steppedTo = times.length > 0 ? Math.min(...times) : this.time;
      await this.seek(this.steppedTo);
    });
    return this.stepping;
  }

  /** Runs one frame that took `seconds` of real time. In a browser the clock calls this itself. */
  tick(seconds: number): void {
    if (this.isRunning) this.advance(seconds);
    else this.advanceAwaitedRuns();
    this.sinceStatus.seconds += seconds;
    this.sinceStatus.frames += 1;
    if (seconds > 0) this.measureDisplay(seconds);
    const wasCatchingUp = this.status.getState().caughtUp !== null;
    if (!this.isRunning || wasCatchingUp || this.sinceStatus.seconds >= STATUS_INTERVAL) this.updateStatus();
    this.frames.notify(this.time);
  }

  private get isRunning(): boolean {
    const { playing, isSuspended } = this.status.getState();
    return playing && !isSuspended && this.holds === 0 && this.sources.length > 0 && this.caughtUp === null;
  }

  private get readyUntil(): number {
    return Math.min(...this.sources.map(({ readyUntil }) => readyUntil));
  }

  /** The time that every run must reach before playback goes on. */
  private get awaitedTime(): number {
    return Math.min(this.jumpTime, this.time);
  }

  private get awaitedRuns(): RunSource[] {
    return this.sources.filter(({ readyUntil }) => readyUntil < this.awaitedTime);
  }

  private get caughtUp(): number | null {
    return this.awaitedRuns.length > 0 ? this.readyUntil / this.awaitedTime : null;
  }

  /** Every frame that waits asks the runs that it waits for, so no cause of the wait can leave one of them idle. */
  private advanceAwaitedRuns(): void {
    const { playing, isSuspended } = this.status.getState();
    if (!isSuspended) for (const source of this.awaitedRuns) void source.seek(this.time, playing);
  }

  private get end(): number {
    return Math.max(0, ...this.sources.map(({ data }) => data.end));
  }

  /** The time beyond which nothing can be played. Infinity until every run has finished. */
  private get finalTime(): number {
    return this.sources.length > 0 && this.sources.every(({ data }) => data.finished) ? this.end : Infinity;
  }

  /** Moves the time forward by one frame, but only a little ahead of the slowest run. */
  private advance(seconds: number): void {
    const { pace, speed } = this.status.getState();
    const rate = pace * speed;
    playedAt = performance.now();
    // Rates are in simulated seconds per real second.
    const leadRate = Math.min(rate, Math.max(this.recentRate, pace * MIN_LEAD_SPEED));
    const lead = Math.max(MAX_LEAD, LEAD_FRAMES * Math.min(MAX_FRAME, seconds)) * leadRate;
    const limit = this.readyUntil + lead;
    const elapsed = Math.max(0, Math.min(seconds * rate, limit - this.time));
    this.time = Math.min(this.time + elapsed, this.finalTime);
    if (this.time >= this.finalTime) return this.pause();
    const minStep = UPDATE_INTERVAL * leadRate;
    for (const source of this.sources)
      if (Math.abs(this.time - source.readyUntil) >= minStep) void source.seek(this.time, true);
    this.measureSpeed(seconds, elapsed);
  }

  /** Records that a frame of `real` seconds played `simulated` seconds, and reports if playback is too slow. */
  private measureSpeed(real: number, simulated: number): void {
    const { pace, speed } = this.status.getState();
    // Moves towards simulated ÷ real by the share real ÷ `MAX_FRAME`, in a form that allows `real` to be 0.
    this.recentRate += (simulated - this.recentRate * real) / Math.max(MAX_FRAME, real);
    const lost = real - simulated / (pace * speed);
    const relief = this.reliefInterval + RELIEF.rise * lost - RELIEF.fall * real;
    this.reliefInterval = speed > 1 ? 0 : Math.max(0, Math.min(RELIEF.max, relief));
    this.measured.real += real;
    this.measured.simulated += simulated;
    if (this.measured.real < SPEED_INTERVAL) return;
    const achieved = this.measured.simulated / this.measured.real / pace;
    this.status.setState({ achievedSpeed: achieved < MIN_SPEED_SHARE * speed ? achieved : null });
    this.measured = { real: 0, simulated: 0 };
  }

  private measureDisplay(seconds: number): void {
    const shortest = this.shortestFrame;
    shortest.age += seconds;
    if (seconds <= shortest.seconds || shortest.age > DISPLAY_MEMORY)
      this.shortestFrame = { seconds, age: 0 };
  }

  private updateStatus(change: Partial<ClockStatus> = {}): void {
    const { time, caughtUp } = this;
    const { seconds, frames } = this.sinceStatus;
    this.sinceStatus = { seconds: 0, frames: 0 };
    this.status.setState({
      ...change,
      time,
      caughtUp,
      end: Math.max(time, this.end),
      ended: time >= this.finalTime,
      isChoppy:
        this.isRunning && seconds > CHOPPY_RATIO * Math.max(1 / 60, this.shortestFrame.seconds) * frames,
    });
  }

  private publish(change?: Partial<ClockStatus>): void {
    this.quietUntil = 0;
    this.updateStatus(change);
    this.requestFrame();
  }

  private requestFrame(): void {
    if (this.frameRequested) return;
    this.frameRequested = true;
    requestTick((now) => {
      const seconds = Math.min(MAX_FRAME, (now - (this.lastFrameAt ?? now)) / 1000);
      this.frameRequested = false;
      if (this.isRunning && this.lastFrameAt !== null && seconds < this.reliefInterval)
        return this.requestFrame();
      this.lastFrameAt = this.isRunning ? now : null;
      if (this.isRunning) this.requestFrame();
      if (this.caughtUp !== null && now < this.quietUntil) return this.advanceAwaitedRuns();
      this.quietUntil = now + 1000 * CATCH_UP_INTERVAL;
      this.tick(seconds);
    });
  }
}
