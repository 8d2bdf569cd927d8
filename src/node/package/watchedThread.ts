import { createCheckRunner } from '../../programs/checks/runner.ts';
import type { Row, Run, Study } from '../../analysis/studies/study.ts';
import { Thread } from '../../analysis/studies/thread.ts';
import { finishWatched, watch } from './sandbox.ts';

/** A study thread that runs and checks users' programs under the watchdog of `sandbox.ts`, which stops one that hangs. */
export class WatchedThread extends Thread {
  readonly checker = createCheckRunner(finishWatched);
  private readonly definitions = new Map<number, Study>();

  override open(id: number, study: Study): Promise<void> {
    this.definitions.set(id, study);
    return super.open(id, study);
  }

  override async work(id: number, runs: readonly Run[], milliseconds: number): Promise<Row[]> {
    return watch(this.definitions.get(id), () => super.work(id, runs, milliseconds));
  }

  override close(id: number): Promise<void> {
    this.definitions.delete(id);
    return super.close(id);
  }
}
