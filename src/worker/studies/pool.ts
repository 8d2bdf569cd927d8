import type { Remote } from 'comlink';
import { cacheKey } from '../../document/links/longTexts.ts';
import { runStudy, type RunStudyOptions } from '../../analysis/studies/runStudy.ts';
import type { Progress } from '../../analysis/studies/progress.ts';
import type { Point } from '../../analysis/studies/point.ts';
import type { Study } from '../../analysis/studies/study.ts';
import type { Runner } from '../../analysis/studies/thread.ts';
import type { Scenario } from '../../engine/contract/scenario.ts';
import { WorkerConnection, WorkerStoppedError } from './connection.ts';
import type { StudyThread } from './thread.ts';

const MAX_CACHED_STUDIES = 64;
/** Workers that have not returned this long after a cancellation are terminated. */
const CANCEL_TIMEOUT_MS = 2000;
/** Each worker holds a copy of the engine and the heap of its largest run, so idle ones are released after this long. */
const IDLE_TIMEOUT_MS = 60_000;

export interface PoolOptions {
  /** Stops when every point has one seed. */
  isFirstSeedOnly?: boolean;
  /** Uses half of the workers, so that a run can play meanwhile. */
  isBackground?: boolean;
}

/** Queues a second slice behind each, so that the worker does not stand idle while the page is drawing. */
const withSecondSlice = (thread: Remote<StudyThread>): Runner => ({
  open: (id, study) => thread.open(id, study),
  plan: (id, milliseconds) => thread.plan(id, milliseconds),
  close: (id) => thread.close(id),
  work(id, runs, milliseconds) {
    const rows = thread.work(id, runs, milliseconds);
    thread.workAhead(id, milliseconds).catch(() => undefined);
    return rows;
  },
});

/** Runs studies on workers that start on demand. A cancelled study resumes where it stopped. */
export class StudyPool {
  private connections: WorkerConnection<StudyThread>[] = [];
  private readonly cache = new Map<string, Progress>();
  private readonly start: () => Worker;
  private readonly size: number;
  /** Counts the studies of one seed, which go to the workers in turns. */
  private firstSeeds = 0;
  private runningStudies = 0;
  /** How often the pool has terminated its workers because of a cancelled study. */
  private forcedStops = 0;
  private idleTimer: ReturnType<typeof setTimeout> | undefined;

  constructor(start: () => Worker, size: number) {
    this.start = start;
    this.size = size;
  }

  /** Reports each point as it gains seeds, starting with one. Resolves when the study is finished or cancelled. */
  async run(
    study: Study,
    onPoint: (point: Point) => void,
    signal: AbortSignal,
    { isFirstSeedOnly = false, isBackground = false }: PoolOptions = {},
  ): Promise<void> {
    const options = { onPoint, signal, isFirstSeedOnly, provisional: true };
    const count = isBackground ? Math.ceil(this.size / 2) : this.size;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const closeIfStuck = (): void => {
      timer = setTimeout(() => {
        this.forcedStops += 1;
        this.close();
      }, CANCEL_TIMEOUT_MS);
    };
    signal.addEventListener('abort', closeIfStuck);
    this.runningStudies += 1;
    try {
      await this.attemptTwice(study, options, count);
    } catch (error) {
      if (!signal.aborted) throw error;
    } finally {
      clearTimeout(timer);
      signal.removeEventListener('abort', closeIfStuck);
      this.runningStudies -= 1;
      this.restartIdleTimer();
    }
  }

  /** Starts the workers, so that they can load the engine while a study is still being prepared. */
  connect(count = this.size): void {
    if (this.connections.some(({ isClosed }) => isClosed)) this.close();
    while (this.connections.length < count) this.connections.push(new WorkerConnection(this.start()));
    this.restartIdleTimer();
  }

  /** Also has the workers load the code of a scenario. Its study reports a failure. */
  preload(scenario: Scenario): void {
    this.connect();
    for (const one of this.connections) one.guard(one.remote.loadCodeFor(scenario)).catch(() => undefined);
  }

  private restartIdleTimer(): void {
    clearTimeout(this.idleTimer);
    if (this.runningStudies === 0) this.idleTimer = setTimeout(() => this.close(), IDLE_TIMEOUT_MS);
  }

  /** Another study may have crashed a worker, so this one gets a second attempt. A forced stop uses up neither. */
  private async attemptTwice(study: Study, options: RunStudyOptions, count: number): Promise<void> {
    for (let attemptsLeft = 2; ;) {
      const { forcedStops } = this;
      try {
        return await this.attempt(study, options, count);
      } catch (error) {
        if (forcedStops === this.forcedStops) attemptsLeft -= 1;
        if (!(error instanceof WorkerStoppedError) || options.signal?.aborted || attemptsLeft === 0)
          throw error;
      }
    }
  }

  private async attempt(study: Study, options: RunStudyOptions, count: number): Promise<void> {
    this.connect(count);
    const key = cacheKey(study);
    const known = this.cache.get(key);
    // Two callers sharing one Progress would wait for each other's runs.
    this.cache.delete(key);
    const first = options.isFirstSeedOnly ? this.firstSeeds++ % count : 0;
    const chosen = this.connections.slice(first, options.isFirstSeedOnly ? first + 1 : count);
    const work = runStudy(
      study,
      chosen.map(({ remote }) => withSecondSlice(remote)),
      { ...options, known },
    );
    // Each guard rejects the work if its worker stops.
    const guarded = this.connections.reduce((call, connection) => connection.guard(call), work);
    this.cache.set(key, await guarded);
    const oldestKeys = [...this.cache.keys()].slice(0, -MAX_CACHED_STUDIES);
    for (const old of oldestKeys) this.cache.delete(old);
  }

  private close(): void {
    for (const connection of this.connections.splice(0)) connection.close();
  }
}
