import { transpose } from 'd3';
import { createStore } from 'zustand/vanilla';
import type { PlaygroundDocument, RunSpec } from '../../../content/documents/document.ts';
import { cacheKey } from '../../../content/documents/longTexts.ts';
import type { Scenario } from '../../../engine/contract/scenario.ts';
import type { MetricSeries } from '../../../engine/contract/session.ts';
import { errorText } from '../../../engine/contract/values.ts';
import { delay } from '../../common/delay.ts';
import { openSeries } from '../../session/client.ts';
import type { Catalog } from './parameters.ts';
import { chartOfRun, chartsOf, hasChart } from './presentation.ts';

/** The background worker parses the whole engine, which would compete with drawing the first frames. */
const STARTUP_DELAY_MS = 300;

/** One seed of one run. */
interface Job {
  spec: RunSpec;
  scenarioKey: string;
  /** Its simulation in the worker, once it has been started. */
  simulation?: ReturnType<typeof openSeries>;
  /** The horizon of its last completed request. `result.seconds` is where the samples end. */
  completedHorizon: number;
  result?: MetricSeries;
  /** The result before the latest command, which charts show until this job has caught up with it. */
  outdated?: MetricSeries;
  error?: string;
}

const shownResult = ({ result, outdated }: Job): MetricSeries | undefined =>
  outdated && outdated.seconds > (result?.seconds ?? 0) ? outdated : result;

interface RunResults {
  /** What charts draw, which may be outdated. */
  seeds: readonly MetricSeries[];
  /** Only results that include the latest command. */
  upToDateSeeds: readonly MetricSeries[];
  error?: string;
}

export interface BackgroundResults {
  /** For the current run and then each pinned run, the seeds computed so far. */
  runs: readonly RunResults[];
  /** The jobs, of one seed each, that have not reached the horizon. */
  remaining: number;
}

/** Computes the metrics of pinned runs and of further seeds, one job at a time. */
export class BackgroundRuns {
  readonly store = createStore<BackgroundResults>(() => ({ runs: [], remaining: 0 }));
  /** By scenario and commands, so that an update finds the jobs that it can keep. */
  private jobs = new Map<string, Job>();
  /** `jobsByRun[run][seed]`, where run 0 is the current one. A run that no chart needs from here has no jobs. */
  private jobsByRun: Job[][] = [];
  /** The simulated seconds that every job is to reach. */
  private horizon = 0;
  private duration: number | undefined;
  private active: Job | null = null;
  private startup: Promise<void> | undefined;

  /** Keeps what is still needed for a document and computes the rest up to `horizon`. */
  update(catalog: Catalog, document: PlaygroundDocument, horizon: number): void {
    const { jobs: previousJobs, jobsByRun: previousByRun } = this;
    const seeds = Math.max(1, document.view.seeds ?? 1);
    const charts = chartsOf(catalog, document);
    function isNeeded(scenario: Scenario, run: number): boolean {
      // The live session has the current run's own seed.
      if (run === 0) return seeds > 1;
      return charts.some((chart) => hasChart(catalog, scenario, chartOfRun(document, run, chart)));
    }
    this.jobs = new Map();
    this.horizon = horizon;
    this.duration = document.view.duration;
    this.jobsByRun = [document, ...document.pinned].map(({ scenario, commands }, run) =>
      Array.from({ length: isNeeded(scenario, run) ? seeds : 0 }, (_, offset) => {
        const spec = { scenario: { ...scenario, seed: scenario.seed + offset }, commands };
        return this.addJob(spec, previousJobs, previousByRun.at(run)?.at(offset));
      }),
    );
    for (const [key, job] of previousJobs) if (!this.jobs.has(key)) this.cancel(job);
    this.startNext();
  }

  /** Reuses the job for `spec` if there is one. `predecessor` had its place in `jobsByRun` before the update. */
  private addJob(spec: RunSpec, previousJobs: ReadonlyMap<string, Job>, predecessor?: Job): Job {
    const scenarioKey = cacheKey(spec.scenario);
    const key = scenarioKey + cacheKey(spec.commands);
    // While a slider is dragged, the previous curve stays until the new one is complete.
    const outdated = predecessor?.scenarioKey === scenarioKey ? shownResult(predecessor) : undefined;
    const existing = this.jobs.get(key) ?? previousJobs.get(key);
    const job = existing ?? { spec, scenarioKey, completedHorizon: 0, outdated };
    this.jobs.set(key, job);
    return job;
  }

  close(): void {
    for (const job of this.jobs.values()) this.cancel(job);
    this.jobs.clear();
    this.jobsByRun = [];
  }

  private cancel(job: Job): void {
    job.simulation?.close();
    if (this.active === job) this.active = null;
  }

  /** Seed by seed, so that every run has a line before any has an interval. */
  private get waiting(): Job[] {
    const bySeed = transpose<Job>(this.jobsByRun.filter((jobs) => jobs.length > 0)).flat();
    return bySeed.filter((job) => job.completedHorizon < this.horizon && job.error === undefined);
  }

  private startNext(): void {
    const job = this.waiting.at(0);
    if (job && !this.active) void this.compute(job);
    this.publish();
  }

  private async compute(job: Job): Promise<void> {
    const { horizon } = this;
    // Only a run's first seed is drawn while it is being computed.
    const showProgress = (partial: MetricSeries): void => {
      const isFirstSeed = this.jobsByRun.some(([first]) => first === job);
      if (!isFirstSeed || partial.seconds <= (job.result?.seconds ?? 0)) return;
      job.result = partial;
      this.publish();
    };
    this.active = job;
    this.startup ??= delay(STARTUP_DELAY_MS);
    await this.startup;
    if (this.active !== job) return;
    try {
      job.simulation ??= openSeries(job.spec, { horizon: this.duration });
      job.result = await job.simulation.extend(horizon, showProgress);
      job.completedHorizon = horizon;
    } catch (error) {
      job.error = errorText(error);
      // A job that never completed keeps no partial result.
      if (job.completedHorizon === 0) job.result = undefined;
    }
    job.outdated = undefined;
    if (this.active !== job) return;
    this.active = null;
    this.startNext();
  }

  private publish(): void {
    const runs = this.jobsByRun.map((jobs) => ({
      seeds: jobs.flatMap((job) => shownResult(job) ?? []),
      upToDateSeeds: jobs.flatMap(({ result }) => result ?? []),
      error: jobs.find(({ error }) => error !== undefined)?.error,
    }));
    this.store.setState({ runs, remaining: this.waiting.length });
  }
}
