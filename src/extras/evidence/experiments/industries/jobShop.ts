/**
 * Checks the job-shop environment against known optima. Each job is a sequence of operations on machines. The
 * makespan is the time at which the last job ends, and a job's flow time is the time until it ends.
 */
import type { JsonObject } from '../../../../engine/contract/values.ts';
import type { JobShopState } from '../../../../engine/modules/environments/industries/jobShop/state.ts';
import { layerState } from '../../layerState.ts';
import { caseDefaults, industryScenario, readMetric } from './run.ts';
import type { Experiment } from '../../types.ts';
import { runFor } from '../../simulation.ts';

/**
 * Formats a flow shop in OR-Library format. Each row holds one job's durations on machines 0, 1, and so on.
 */
const formatFlowShop = (rows: readonly (readonly number[])[]): string =>
  [
    `${rows.length} ${rows[0].length}`,
    ...rows.map((row) => row.map((duration, machine) => `${machine} ${duration}`).join(' ')),
  ].join('\n');

/** The durations of five jobs on two machines. */
const TWO_STAGES = [
  [4, 5],
  [4, 1],
  [30, 4],
  [6, 30],
  [2, 3],
];

/**
 * The optimal makespan of a two-machine flow shop, by Johnson's rule. Jobs that are shorter on the first
 * machine go first, by increasing time on it. The others follow, by decreasing time on the second machine.
 */
function johnsonMakespan(jobs: readonly (readonly number[])[]): number {
  const front = jobs.filter(([first, second]) => first <= second).toSorted((a, b) => a[0] - b[0]);
  const back = jobs.filter(([first, second]) => first > second).toSorted((a, b) => b[1] - a[1]);
  let firstEnd = 0;
  let secondEnd = 0;
  for (const [first, second] of [...front, ...back]) {
    firstEnd += first;
    secondEnd = Math.max(firstEnd, secondEnd) + second;
  }
  return secondEnd;
}

const ONE_MACHINE = [[7], [2], [9], [4], [1], [6]];

/** One agent runs each machine. Without a `shop` among the values, the instance is ft06, which has six. */
const shopScenario = (values: JsonObject, agents: number) =>
  industryScenario({ id: 'job-shop', transport: 'at-once', unitSeconds: 1, ...values }, agents);

const FT06_SOURCE =
  'Fisher & Thompson 1963, the 6 × 6 problem; optimum 55: Florian, Trépant & McMahon, Management Science 17(12), 1971.';

const RULES = ['first', 'shortest', 'longest', 'most-work-left', 'least-next', 'plan'];

/** Makespans and flow times of small shops whose optimum is known. */
export const jobShopCases: readonly Experiment[] = [
  {
    ...caseDefaults,
    id: 'domains-ft06-optimum',
    scenario: { instance: 'ft06', rule: 'central plan by simulated annealing', seeds: 5 },
    metric: 'makespan of the worst of five plans, executed by the machine agents',
    expected: 55,
    tol: { type: 'exact' },
    kind: 'published optimum',
    source: FT06_SOURCE,
    run: ({ seed }) => {
      const scenario = shopScenario({ rule: 'plan' }, 6);
      const makespans = Array.from({ length: 5 }, (_, i) =>
        readMetric(runFor({ ...scenario, seed: seed + i }, 1e4), 'makespan'),
      );
      return {
        value: Math.max(...makespans),
        reps: 5,
        scenario,
        reading: 'Jobs move between machines instantly, as in the published problem.',
      };
    },
  },
  {
    ...caseDefaults,
    id: 'domains-ft06-no-rule-below',
    scenario: { instance: 'ft06', rules: RULES },
    metric: 'minimum makespan over all dispatching rules (cannot be below the optimum)',
    expected: 55,
    tol: { type: 'ge', value: 55 },
    kind: 'published optimum',
    source: FT06_SOURCE,
    run: () => {
      const makespans = RULES.map((rule) => readMetric(runFor(shopScenario({ rule }, 6), 1e4), 'makespan'));
      return {
        value: Math.min(...makespans),
        reps: RULES.length,
        scenario: shopScenario({ rule: 'shortest' }, 6),
        reading: `By rule: ${RULES.map((rule, i) => `${rule} ${makespans[i]}`).join(', ')}.`,
      };
    },
  },
  {
    ...caseDefaults,
    id: 'domains-johnson-two-stages',
    scenario: { items: TWO_STAGES, stages: 2 },
    metric: 'total elapsed time of the five items in the best order',
    expected: johnsonMakespan(TWO_STAGES),
    tol: { type: 'exact' },
    source:
      'Johnson’s rule gives the optimal order: Optimal two- and three-stage production schedules with setup times included, NRLQ 1(1), 1954.',
    run: () => {
      const scenario = shopScenario({ shop: 'file', instance: formatFlowShop(TWO_STAGES), rule: 'plan' }, 2);
      return {
        value: readMetric(runFor(scenario, 1e4), 'makespan'),
        reps: 1,
        scenario,
        reading: 'The planner does not use Johnson’s rule.',
      };
    },
  },
  {
    ...caseDefaults,
    id: 'domains-smith-shortest-first',
    scenario: { durations: ONE_MACHINE.flat(), machines: 1 },
    metric: 'mean flow time of shortest processing time first on one machine',
    expected: shortestFirstFlowTime(ONE_MACHINE.flat()),
    tol: { type: 'abs', value: 1e-9 },
    source:
      'Smith, Various optimizers for single-stage production, NRLQ 3, 1956: Σ (n − k + 1) p₍k₎ / n in increasing order, which is optimal.',
    run: () => {
      const scenario = shopScenario(
        { shop: 'file', instance: formatFlowShop(ONE_MACHINE), rule: 'shortest' },
        1,
      );
      return { value: readMetric(runFor(scenario, 1e4), 'flow'), reps: 1, scenario };
    },
  },
  {
    ...caseDefaults,
    id: 'domains-one-machine-one-job',
    scenario: { jobs: 100, machines: 20, rule: 'most work left' },
    metric: 'pairs of operations that overlap on a machine or violate a job’s precedence',
    expected: 0,
    tol: { type: 'exact' },
    kind: 'invariant',
    source:
      'Definition of the job shop: Muth & Thompson 1963; Baker, Introduction to Sequencing and Scheduling, 1974, chapter 7.',
    run: () => {
      const scenario = shopScenario({ shop: 'random', jobs: 100, machines: 20, transport: 'network' }, 20);
      return {
        value: countViolations(layerState<JobShopState>(runFor(scenario, 1e6), 'environment')),
        reps: 1,
        scenario,
        reading: '100 jobs of 20 operations, transferred over the network.',
      };
    },
  },
];

/** The mean flow time on one machine when the shortest job goes first. */
function shortestFirstFlowTime(durations: readonly number[]): number {
  const sorted = [...durations].sort((a, b) => a - b);
  const n = sorted.length;
  // A job's duration counts in its own flow time and in that of every later job.
  return sorted.reduce((sum, duration, k) => sum + (n - k) * duration, 0) / n;
}

/** Counts the operations that start before the previous one in their job, or on their machine, has ended. */
function countViolations({ shop: { jobs, machines }, startTimes, maxOperations }: JobShopState): number {
  const intervalsByMachine: [number, number][][] = Array.from({ length: machines }, () => []);
  let violations = 0;
  jobs.forEach((operations, job) => {
    let previousEnd = 0;
    operations.forEach(({ machine, duration }, index) => {
      const start = startTimes[job * maxOperations + index];
      if (start < previousEnd) violations += 1;
      previousEnd = start + duration;
      intervalsByMachine[machine].push([start, previousEnd]);
    });
  });
  for (const intervals of intervalsByMachine) {
    intervals.sort((a, b) => a[0] - b[0]);
    for (let i = 1; i < intervals.length; i++)
      if (intervals[i][0] < intervals[i - 1][1] - 1e-9) violations += 1;
  }
  return violations;
}
