import { hasOutcome, type OutcomeFilter, type TaskReplay } from '../contract/replay.ts';

/** The oldest tasks are dropped beyond this many events, which take about 20 MB. */
const MAX_EVENTS = 200_000;

function countEvents({
  steps,
  readings,
  attempts,
  reviews,
  messages,
  managers,
  crashes,
}: TaskReplay): number {
  const lists = [steps, readings, attempts, reviews, messages, managers ?? [], crashes];
  return lists.reduce((sum, list) => sum + list.length, 0);
}

/**
 * The latest finished tasks of a live run. They are no part of a checkpoint: a rewind leaves them in place, and
 * simulating a task again replaces it.
 */
export class ReplayLog {
  /** By serial, least recently simulated first. */
  private readonly tasks = new Map<number, TaskReplay>();
  private events = 0;

  add(replay: TaskReplay): void {
    this.remove(replay.serial);
    this.tasks.set(replay.serial, replay);
    this.events += countEvents(replay);
    for (const serial of this.tasks.keys()) {
      if (this.events <= MAX_EVENTS || serial === replay.serial) break;
      this.remove(serial);
    }
  }

  /** Of the tasks that had finished by `time` and pass the filter, the one with the highest serial up to `maxSerial`. */
  find(time: number, maxSerial: number, filter?: OutcomeFilter): TaskReplay | null {
    let found: TaskReplay | null = null;
    for (const replay of this.tasks.values()) {
      if (filter && !hasOutcome(replay, filter)) continue;
      if (replay.endedAt <= time && replay.serial <= maxSerial && replay.serial > (found?.serial ?? -1))
        found = replay;
    }
    return found;
  }

  /** A command changes what follows it. */
  discardAfter(time: number): void {
    for (const { serial, endedAt } of this.tasks.values()) if (endedAt > time) this.remove(serial);
  }

  private remove(serial: number): void {
    const replay = this.tasks.get(serial);
    if (replay) this.events -= countEvents(replay);
    this.tasks.delete(serial);
  }
}
