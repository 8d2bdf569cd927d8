/**
 * Holds the results of all studies on the page, and decides which missing ones the workers compute next.
 *
 * A study is a set of finished runs, such as those behind a curve. `splitStudy` divides it into parts, usually one for
 * each point, so that studies which share a point compute it once. A view requests parts with a priority, and reads them
 * whenever `changes` fires. Shipped results, which were computed for the examples in advance, need no worker.
 */
import {
  describeStudyError,
  joinParts,
  notMeasured,
  PRIORITIES,
  type Priority,
  roundSample,
  splitStudy,
  type StoredResult,
  type StudyPart,
} from '../../findings/points/measurement.ts';
import { createStore } from 'zustand/vanilla';
import type { Point } from '../../analysis/studies/point.ts';
import type { Study } from '../../analysis/studies/study.ts';
import { type Sample, toSample, withSample } from '../../analysis/studies/sweep/sweep.ts';
import { WorkerStoppedError } from '../../worker/studies/connection.ts';
import type { StudyPool } from '../../worker/studies/pool.ts';
import {
  indexPoints,
  type PackedPoint,
  type ShippedCurves,
  unpackPoint,
} from '../../findings/points/shipped.ts';
import { areResultsAwaited, isCurveAwaited } from './demand.ts';

const MAX_ENTRIES = 4000;
/** A point often takes less time than its messages to the worker, so several are under way at once. */
const MAX_RUNNING = 6;
/**
 * Views are told of new results at most this often. Redrawing for each result would take processor time from
 * the workers.
 */
const ANNOUNCE_INTERVAL_MS = 200;

/** Parts that a view is waiting for. */
interface Request {
  parts: readonly StudyPart[];
  priority: Priority;
  /** Withdraws the request, and resolves its promise. */
  end(): void;
}

interface Job {
  part: StudyPart;
  priority: Priority;
  /** Runs one seed only, which is enough to draw the point. A later job adds the other seeds. */
  isFirstSeedOnly: boolean;
}

/** Whether the user is waiting for a job. Those with the priority `map` or a lower one run in the background. */
const isAwaited = ({ priority }: Job): boolean => PRIORITIES.indexOf(priority) < PRIORITIES.indexOf('map');

function estimateProgress({ vary, designs, seeds }: Study, samples: readonly Sample[]): number {
  const [path, values] = Object.entries(vary).at(0) ?? ['', [0]];
  // A design that sets the varied parameter itself runs at one point only.
  const cells = Object.values(designs).reduce((sum, patch) => sum + (path in patch ? 1 : values.length), 0);
  return Math.min(0.99, samples.reduce((sum, { outcomes }) => sum + outcomes.length, 0) / (cells * seeds));
}

/** Adds a point that a worker has reported to a part's result. With only its first seed, a point is provisional. */
function withPoint(known: StoredResult, { study, place }: StudyPart, point: Point): StoredResult {
  const sample = place ? roundSample(toSample(point)) : toSample(point);
  // With `skipsUnfinished`, a point whose first run gave no value gets no further seeds, so it is final too.
  const isFinal = point.seeds === study.seeds || (point.seeds === 1 && study.skipsUnfinished && point.missed);
  if (place && isFinal) return { samples: [sample], progress: 1 };
  let { samples, provisional = [] } = known;
  if (point.seeds === 1 && !isFinal) provisional = withSample(provisional, sample);
  else samples = withSample(samples, sample);
  return { samples, provisional, progress: estimateProgress(study, samples.reduce(withSample, provisional)) };
}

export class ResultStore {
  /** A zustand store that counts the announcements of new results. */
  readonly changes = createStore(() => 0);
  private readonly pool: Pick<StudyPool, 'run'>;
  /** By the key of their part, the least recently used first. */
  private readonly entries = new Map<string, StoredResult>();
  private readonly shipped = new Map<ShippedCurves, ReadonlyMap<string, PackedPoint>>();
  private readonly requests = new Set<Request>();
  private readonly running = new Map<string, AbortController>();
  private announcement: ReturnType<typeof setTimeout> | undefined;

  constructor(pool: Pick<StudyPool, 'run'>) {
    this.pool = pool;
  }

  /** A part's result so far. It is the same object until that result changes, so views can compare by identity. */
  readPart({ key, study }: StudyPart): StoredResult {
    const known = this.entries.get(key);
    if (known) return this.remember(key, known);
    const packed = [...this.shipped.values()].find((points) => points.has(key))?.get(key);
    if (packed) return this.remember(key, unpackPoint(study, packed));
    return notMeasured;
  }

  read(study: Study): StoredResult {
    const parts = splitStudy(study);
    return joinParts(
      parts,
      parts.map((part) => this.readPart(part)),
    );
  }

  addShipped(file: ShippedCurves): void {
    if (!this.shipped.has(file)) this.shipped.set(file, indexPoints(file));
  }

  /** Stores a study's results that were loaded from another file, such as those that ship with the advisor. */
  provide(study: Study, samples: readonly Sample[]): void {
    for (const { key, place } of splitStudy(study)) {
      const ofPart = place ? samples.filter(({ at }) => at === place.at).map(roundSample) : samples;
      if (this.entries.get(key)?.samples !== ofPart) this.remember(key, { samples: ofPart, progress: 1 });
    }
    this.announce();
    this.scheduleSoon();
  }

  /** Computes what is missing. Resolves when all of it is final, or when the request is cancelled. */
  request(parts: readonly StudyPart[], priority: Priority, signal: AbortSignal): Promise<void> {
    for (const { key } of parts) if (this.entries.get(key)?.isInterrupted) this.entries.delete(key);
    if (signal.aborted || parts.every((part) => this.isFinal(part))) return Promise.resolve();
    return new Promise((resolve) => {
      const end = (): void => {
        signal.removeEventListener('abort', end);
        this.requests.delete(request);
        this.scheduleSoon();
        resolve();
      };
      const request = { parts, priority, end };
      signal.addEventListener('abort', end);
      this.requests.add(request);
      this.scheduleSoon();
    });
  }

  private isFinal(part: StudyPart): boolean {
    return this.readPart(part).progress === 1;
  }

  /** Stores a result as the most recently used, and drops the least recently used one if the cache is full. */
  private remember(key: string, measurement: StoredResult): StoredResult {
    this.entries.delete(key);
    this.entries.set(key, measurement);
    const [oldest] = this.entries.keys();
    if (this.entries.size > MAX_ENTRIES) this.entries.delete(oldest);
    return measurement;
  }

  private announce(): void {
    clearTimeout(this.announcement);
    this.announcement = undefined;
    this.changes.setState((count) => count + 1);
  }

  /**
   * A component whose settings change cancels its request and makes a new one straight away. Scheduling is put off until
   * it has done both, so that the jobs which both requests need are not aborted in between.
   */
  private scheduleSoon(): void {
    queueMicrotask(() => this.schedule());
  }

  /** The missing parts of the most urgent requests. Every point of a curve gets one seed before any point gets more. */
  private listJobs(): Job[] {
    const urgent = PRIORITIES.find((one) => [...this.requests].some(({ priority }) => priority === one));
    if (!urgent) return [];
    // The priority 'point' is the result at the present settings. While that is missing, curves would get no worker and
    // stay blank, so the first seed of each of their points is run ahead of it.
    const curves = urgent === 'point' ? [...this.listMissing('view'), ...this.listMissing('curve')] : [];
    return [...curves.filter((job) => job.isFirstSeedOnly), ...this.listMissing(urgent)];
  }

  private listMissing(priority: Priority): Job[] {
    return [...this.requests]
      .flatMap((request) => (request.priority === priority ? request.parts : []))
      .filter((part) => !this.isFinal(part))
      .map((part) => {
        // Curves and maps start with one seed, so as to appear sooner. With `skipsUnfinished`, the first seed decides
        // whether the others are run. It must run alone, or the result would depend on which worker answers first.
        const startsAlone = ['view', 'curve', 'map'].includes(priority) || part.study.skipsUnfinished;
        const isFirstSeedOnly = Boolean(part.place && startsAlone) && this.readPart(part).progress === 0;
        return { part, priority, isFirstSeedOnly };
      })
      .sort((a, b) => Number(b.isFirstSeedOnly) - Number(a.isFirstSeedOnly));
  }

  /**
   * Ends the requests that are complete, aborts the jobs that are not among the most urgent, and starts those
   * that are.
   */
  private schedule(): void {
    const complete = [...this.requests].filter(({ parts }) => parts.every((part) => this.isFinal(part)));
    for (const request of complete) request.end();
    const jobs = this.listJobs();
    areResultsAwaited.setState(jobs.some(isAwaited), true);
    isCurveAwaited.setState(
      jobs.some((job) => isAwaited(job) && job.priority !== 'trial'),
      true,
    );
    for (const [key, work] of this.running) {
      // A job that has delivered its final result is about to end by itself.
      const isClosing = this.entries.get(key)?.progress === 1;
      if (isClosing || jobs.some(({ part }) => part.key === key)) continue;
      this.running.delete(key);
      work.abort();
    }
    for (const job of jobs)
      if (this.running.size < MAX_RUNNING && !this.running.has(job.part.key)) void this.compute(job);
    if (complete.length > 0) this.announce();
  }

  private async compute(job: Job): Promise<void> {
    const { part, isFirstSeedOnly } = job;
    const work = new AbortController();
    this.running.set(part.key, work);
    const record = (revise: (known: StoredResult) => StoredResult): void => {
      if (work.signal.aborted || this.isFinal(part)) return;
      this.remember(part.key, revise(this.readPart(part)));
      this.announcement ??= setTimeout(() => this.announce(), ANNOUNCE_INTERVAL_MS);
    };
    const onPoint = (point: Point): void => record((known) => withPoint(known, part, point));
    try {
      await this.pool.run(part.study, onPoint, work.signal, {
        isFirstSeedOnly,
        isBackground: !isAwaited(job),
      });
      if (!isFirstSeedOnly) record(({ samples }) => ({ samples, progress: 1 }));
    } catch (error) {
      const isInterrupted = error instanceof WorkerStoppedError;
      record(({ samples }) => ({ samples, progress: 1, error: describeStudyError(error), isInterrupted }));
    }
    if (work.signal.aborted) return;
    this.running.delete(part.key);
    this.schedule();
  }
}
