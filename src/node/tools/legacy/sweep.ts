/** Runs the sweeps of `npm run lab` as a study, and returns the rows in that script's format. */
import type { RunSpec } from '../../../content/schema/document.ts';
import type { Value } from '../../../engine/contract/params.ts';
import { legacyMetric } from '../../../engine/scenario/legacyMetrics.ts';
import { completeScenario } from '../../../engine/scenario/parse.ts';
import { runStudy } from '../../../analysis/studies/runStudy.ts';
import { metricsOf } from '../../../analysis/studies/metrics.ts';
import { plan, scenarioOf } from '../../../analysis/studies/plan.ts';
import type { Row, Study } from '../../../analysis/studies/study.ts';
import { createThreadPool } from '../../package/threads.ts';

export interface Axis {
  path: string;
  values: Value[];
}

export interface SweepOptions {
  /** The parameter of the printed table's rows. */
  sweep: Axis;
  /** The parameter of its columns. */
  against: Axis;
  metrics: string[];
  replicates: number;
  seconds: number;
  jobs: number;
}

export interface RunResult {
  seconds: number;
  messages: number;
  bytes: number;
  complete: boolean;
  verdict: { state: string };
  /** By full and by short name. */
  metrics: Record<string, number>;
}

export interface SweepColumn {
  value: Value;
  points: { value: Value; runs: RunResult[] }[];
}

const shortName = (name: string): string => name.slice(name.lastIndexOf('.') + 1);

function toResult({ ended, measures }: Row): RunResult {
  const metrics = { ...measures };
  for (const [name, value] of Object.entries(measures)) {
    // The short name "seconds" belongs to the environment's metric.
    if (name !== 'world.seconds') metrics[shortName(name)] ??= value;
  }
  return {
    seconds: measures['world.seconds'],
    messages: measures['world.sent'],
    bytes: measures['world.bytes'],
    // 'events' means that the work limit ended the run, and 'time' that its duration did.
    complete: ended !== 'events',
    verdict: { state: ended === 'time' || ended === 'events' ? 'running' : ended },
    metrics,
  };
}

/** Records every metric that the study has. A name from an earlier release is recorded too, if it still resolves. */
function chooseMetrics(study: Study, requested: readonly string[]) {
  const available = plan(study).cells.flatMap((cell) => [
    ...metricsOf(completeScenario(scenarioOf(study, cell))).keys(),
  ]);
  // `toResult` adds the short names itself.
  const otherNames = requested.filter((name) => !available.map(shortName).includes(name));
  const formerNames = ['success', 'partial'].filter((name) => legacyMetric(name, available));
  // Planning rejects unknown metrics, and gives a notice for each one that was renamed.
  const { notices = [] } = plan({ ...study, measure: [...study.measure, ...otherNames] });
  return { measure: [...new Set([...study.measure, ...available, ...otherNames, ...formerNames])], notices };
}

export async function runSweep(
  { scenario, commands }: RunSpec,
  options: SweepOptions,
): Promise<{ columns: SweepColumn[]; notices: readonly string[] }> {
  const { sweep, against } = options;
  // Each combination of a column's value and a row's value becomes one design of the study.
  const designs = Object.fromEntries(
    against.values.flatMap((columnValue, column) =>
      sweep.values.map((rowValue, row) => [
        `${column},${row}`,
        { [against.path]: columnValue, [sweep.path]: rowValue },
      ]),
    ),
  );
  const base: Study = {
    scenario,
    commands,
    designs,
    vary: {},
    measure: ['world.seconds'],
    seeds: options.replicates,
    maxSeconds: options.seconds,
  };
  const { measure, notices } = chooseMetrics(base, options.metrics);

  const pool = createThreadPool(Math.min(options.jobs, options.replicates * Object.keys(designs).length));
  try {
    const progress = await Promise.race([runStudy({ ...base, measure }, pool.runners), pool.failure]);
    const runs = progress.rows();
    const columns = against.values.map((columnValue, column) => ({
      value: columnValue,
      points: sweep.values.map((value, row) => ({
        value,
        runs: runs.filter(({ design }) => design === `${column},${row}`).map(toResult),
      })),
    }));
    return { columns, notices };
  } finally {
    await pool.close();
  }
}
