/** The last two distinct times at which an event was handled. Stepping back goes to one of them. */
export class EventTimes {
  /** The earlier time, then the later one. */
  readonly times = new Float64Array(2);

  add(time: number): void {
    const { times } = this;
    if (time <= times[1]) return;
    times[0] = times[1];
    times[1] = time;
  }

  /** The latest recorded time before `time`, which must not be earlier than the last event. */
  before(time: number): number {
    return this.times[1] < time ? this.times[1] : this.times[0];
  }
}
