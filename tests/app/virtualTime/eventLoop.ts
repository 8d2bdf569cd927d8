import { setImmediate } from 'node:timers/promises';

const POLL_MS = 50;

export interface Task {
  time: number;
  run: () => void;
  /** Called once the promises that `run` has settled have had their turn. */
  finish?: () => void;
}

/** Runs tasks in the order of their virtual times, in milliseconds, without waiting between them. */
export class EventLoop {
  now = 0;
  private tasks: Task[] = [];

  schedule(time: number, run: Task['run'], finish?: Task['finish']): Task {
    const task = { time: Math.max(time, this.now), run, finish };
    this.tasks.splice(this.tasks.findLastIndex((other) => other.time <= task.time) + 1, 0, task);
    return task;
  }

  cancel(task?: Task): void {
    this.tasks = this.tasks.filter((other) => other !== task);
  }

  async wait(milliseconds: number): Promise<void> {
    const end = this.now + milliseconds;
    await setImmediate();
    while (this.tasks.length > 0 && this.tasks[0].time <= end) {
      const [task] = this.tasks.splice(0, 1);
      this.now = task.time;
      task.run();
      await setImmediate();
      task.finish?.();
    }
    this.now = end;
  }

  /** Returns whether the condition came true in time. */
  async waitUntil(isMet: () => boolean, milliseconds: number): Promise<boolean> {
    const end = this.now + milliseconds;
    while (!isMet() && this.now < end) await this.wait(POLL_MS);
    return isMet();
  }
}
