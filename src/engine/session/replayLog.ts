import {
  type FlowQuery,
  hasOutcome,
  isMatched,
  type OutcomeFilter,
  type TaskFlow,
  type TaskGroup,
  type TaskReplay,
} from '../contract/replay.ts';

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

  /** Counts and samples the tasks that are still kept. */
  readFlow({ from, to, times }: FlowQuery): TaskFlow {
    const tasks = [...this.tasks.values()].sort((a, b) => a.endedAt - b.endedAt);
    const listBetween = (start: number, end: number): TaskReplay[] =>
      tasks.filter(({ endedAt }) => endedAt > start && endedAt <= end);
    const groups = new Map<string, TaskGroup>();
    let [attempts, matches] = [0, 0];
    for (const task of listBetween(from, to)) {
      const key = [task.outcomes, hasOutcome(task, { has: 'stateLost' }) && task.causes[0]?.agent].join();
      groups.set(key, { count: (groups.get(key)?.count ?? 0) + 1, latest: task });
      attempts += task.attempts.length;
      matches += task.attempts.filter((attempt) => isMatched(task, attempt)).length;
    }
    return {
      groups: [...groups.values()],
      matchedShare: matches / attempts,
      sample: times.slice(1).map((end, i) => listBetween(times[i], end).at(-1) ?? null),
    };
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
