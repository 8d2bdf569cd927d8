/** How long the end of a run is looked at before it begins again, in seconds of the person. */
const REST = 2;
const SPEEDS = [1, 1 / 2, 1 / 4, 1 / 10, 2];

/**
 * The one clock of all runs on screen. It moves with the frames of the page and stands outside its state: what changes sixty times a second is
 * painted, not rendered.
 */
export class Playhead {
  /** Simulated seconds. */
  time = 0;
  playing: boolean;
  /** Simulated seconds in a second of the person, and where the longest run on screen ends. */
  pace = 1;
  /** How many times faster than that a person wants to see it. */
  speed = 1;
  length = 0;
  private rested = 0;
  private waiting: (() => void)[] = [];
  private readonly still: { readonly matches: boolean };

  constructor(still = { matches: false }) {
    this.still = still;
    this.playing = !this.isStill;
  }

  /** The person asks for reduced motion: runs start paused. */
  get isStill(): boolean {
    return this.still.matches;
  }

  /** Moves on by some seconds of the person. */
  tick(seconds: number): void {
    if (!this.playing || this.length <= 0) return;
    this.time = Math.min(this.length, this.time + seconds * this.pace * this.speed);
    if (this.time < this.length) return;
    for (const done of this.waiting.splice(0)) done();
    this.rested += seconds;
    if (this.rested > REST) this.rewind();
  }

  /** `fresh`: the next run to come has not told its length yet. */
  rewind(fresh = false): void {
    this.time = 0;
    this.rested = 0;
    this.playing = !this.isStill;
    if (fresh) this.length = 0;
  }

  /** Another speed: slower and slower, then faster, then as it was. */
  nextSpeed(): number {
    this.speed = SPEEDS[(SPEEDS.indexOf(this.speed) + 1) % SPEEDS.length];
    return this.speed;
  }

  toggle(): void {
    this.playing = !this.playing;
  }

  /** Goes to a moment and stays there. */
  stopAt(time: number): void {
    this.playing = false;
    this.time = time;
    this.rested = 0;
  }

  /** When the run has been seen to its end. */
  end(): Promise<void> {
    return new Promise((done) => {
      this.waiting.push(done);
    });
  }
}
