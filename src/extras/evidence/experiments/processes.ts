/** The process environment against textbook networks, closed forms and queues recorded on a database. */
import { plainScenario } from '../../../engine/contract/demo.ts';
import type { Value } from '../../../engine/contract/params.ts';
import type { Step } from '../../../engine/contract/processSteps.ts';
import { metricValues } from '../../../engine/kernel/outcome.ts';
import { runFor } from '../simulation.ts';
import { meanOf, replicate } from '../summary.ts';
import type { Experiment, Outcome } from '../types.ts';

type Values = Record<string, Value>;

const RUNS = 10;

const stepValues = (...steps: Partial<Step>[]): Values => ({
  steps: steps.length,
  ...Object.fromEntries(
    steps.flatMap((step, index) =>
      Object.entries(step).map(([field, value]) => [`${field}${index + 1}`, value]),
    ),
  ),
});

/** The mean of a metric over runs of some length. */
function simulate(values: Values, agents: number, metric: string, seconds: number, firstSeed: number) {
  const scenario = { ...plainScenario, seed: firstSeed, agents, environment: { id: 'process', ...values } };
  const run = (seed: number): number =>
    metricValues(runFor({ ...scenario, seed }, seconds))[`environment.${metric}`];
  return { ...meanOf(replicate(RUNS, firstSeed, run)), scenario };
}

interface KnownValue {
  id: string;
  system: string;
  agents: number;
  values: Values;
  /** The id of the metric, and its name. */
  metric: readonly [string, string];
  /** The length of a run. */
  seconds: number;
  expected: number;
  /** Relative. */
  tolerance: number;
  kind: 'published' | 'closed form';
  source: string;
}

const textbook = {
  metric: ['settledThroughput', 'tasks an hour'],
  tolerance: 0.015,
  kind: 'published',
} as const;

const knownValues: readonly KnownValue[] = [
  {
    ...textbook,
    id: 'lazowska',
    system: 'terminals, a processor and two disks',
    agents: 3,
    values: stepValues(
      { name: 'Think', seconds: 15 },
      { name: 'CPU', seconds: 0.605, limit: 1 },
      { name: 'Disk 1', seconds: 2.1, limit: 1 },
      { name: 'Disk 2', seconds: 1.35, limit: 1 },
    ),
    seconds: 100_000,
    expected: 545.4,
    source: 'Lazowska et al., Quantitative System Performance, 1984, Table 6.2, as quoted by others',
  },
  {
    ...textbook,
    id: 'bolch',
    system: 'three nodes with 2, 3 and 1 servers',
    agents: 3,
    values: stepValues(
      { name: 'Node 1', seconds: 1.25, limit: 2 },
      { name: 'Node 2', seconds: 1.111667, limit: 3 },
      { name: 'Node 3', seconds: 0.5, limit: 1 },
    ),
    seconds: 17_000,
    expected: 3402,
    source:
      'Bolch, Greiner, de Meer and Trivedi, Queueing Networks and Markov Chains, 1998, Example 8.1, as quoted by others',
  },
  {
    ...textbook,
    id: 'penny-fab',
    system: 'four stations with steady times',
    agents: 8,
    values: stepValues(
      { name: 'Station 1', seconds: 7200, limit: 1, steady: true },
      { name: 'Station 2', seconds: 18_000, limit: 2, steady: true },
      { name: 'Station 3', seconds: 36_000, limit: 6, steady: true },
      { name: 'Station 4', seconds: 10_800, limit: 2, steady: true },
    ),
    seconds: 2e7,
    expected: 0.4,
    source: 'Hopp and Spearman, Factory Physics, chapter 7, Penny Fab Two, as quoted by others',
  },
  {
    id: 'arrivals',
    system: '100 arrivals an hour of 5 min each',
    agents: 12,
    values: { steps: 1, arrivalsPerHour: 100, name1: 'Answer', seconds1: 300 },
    metric: ['settledWaitSeconds', 'mean wait for an agent (s)'],
    seconds: 2e7,
    expected: 14.398,
    tolerance: 0.05,
    kind: 'closed form',
    source: 'Erlang’s C formula for the M/M/c queue',
  },
  {
    id: 'bucket',
    system: '15 calls of 5 s, 10 in 2 min',
    agents: 15,
    values: { steps: 1, tasks: 15, name1: 'Call', seconds1: 5, steady1: true, rate1: 10, rateSeconds1: 120 },
    metric: ['batchSeconds', 'time to finish a batch (s)'],
    seconds: 100,
    expected: (15 - 10) * 12 + 5,
    tolerance: 0.001,
    kind: 'closed form',
    source: 'K calls through a bucket of size B and rate r: the last starts at (K − B)/r',
  },
];

const knownCase = (known: KnownValue): Experiment => ({
  id: `PROCESS-${known.id}`,
  family: 'process',
  how: 'engine',
  kind: known.kind,
  scenario: { system: known.system, agents: known.agents },
  metric: known.metric[1],
  expected: known.expected,
  tol: { type: 'rel', value: known.tolerance },
  source: known.source,
  run: ({ seed }) => simulate(known.values, known.agents, known.metric[0], known.seconds, seed),
});

const RECORDED_SIZES = [1, 2, 4, 6, 8, 12, 16, 32];
const RECORDED_SECONDS = 240;
/** The size whose run the page can open. */
const SHOWN_SIZE = 8;

interface RecordedQueue {
  id: string;
  system: string;
  /** The times are those that the clients were told to sleep. None is fitted. */
  values: Values;
  /** The tasks that finished in `RECORDED_SECONDS`, at each of `RECORDED_SIZES`. */
  finished: readonly number[];
  note?: string;
}

const oneLock = { steps: 2, name1: 'Work', seconds1: 1, name2: 'Lock', seconds2: 0.2, limit2: 1 };

const recordedQueues: readonly RecordedQueue[] = [
  {
    id: 'one-lock',
    system: 'one lock',
    values: oneLock,
    finished: [195, 385, 732, 909, 1092, 1162, 1218, 1182],
  },
  {
    id: 'steady-lock',
    system: 'one lock, with steady times',
    values: { ...oneLock, steady1: true, steady2: true },
    finished: [197, 395, 784, 1147, 1147, 1149, 1152, 1147],
    note: 'With exponential times, the model would be 15% too low at 6 agents.',
  },
  {
    id: 'pool',
    system: 'a pool of three connections',
    values: { steps: 2, name1: 'Work', seconds1: 0.6, name2: 'Pool', seconds2: 0.3, limit2: 3 },
    finished: [255, 520, 1034, 1504, 1923, 2275, 2328, 2381],
  },
  {
    id: 'two-locks',
    system: 'two locks, with 30% sent back',
    values: stepValues(
      { name: 'Work', seconds: 0.8 },
      { name: 'First lock', seconds: 0.15, limit: 1, back: 0.3 },
      { name: 'Second lock', seconds: 0.18, limit: 1 },
    ),
    finished: [167, 295, 542, 782, 855, 1024, 1042, 1098],
  },
  {
    id: 'conflicts',
    system: 'conflicts on ten rows',
    values: stepValues({ name: 'Work', seconds: 1, steady: true, back: 1 / 11, conflictAgents: 2 }),
    finished: [237, 443, 749, 1019, 1163, 1428, 1577, 1943],
    note: 'A task changes one of ten rows, and is lost if another has changed that row meanwhile, so two agents have one conflict for ten tasks done. Without conflicts, the model is four times too high with 32 agents. This recording informed the rule for conflicts, so it is no independent test.',
  },
];

function simulateRecorded({ values }: RecordedQueue, seed: number): Outcome {
  const points = RECORDED_SIZES.map((agents) => simulate(values, agents, 'settledThroughput', 4000, seed));
  return {
    value: points.map(({ value }) => Math.round((value * RECORDED_SECONDS) / 3600)),
    reps: RUNS,
    scenario: points[RECORDED_SIZES.indexOf(SHOWN_SIZE)].scenario,
  };
}

const recordedCase = (queue: RecordedQueue): Experiment => ({
  id: `PROCESS-${queue.id}`,
  family: 'process',
  how: 'engine',
  kind: 'recorded',
  scenario: {
    system: queue.system,
    sizes: RECORDED_SIZES.map((agents) => (agents === 1 ? '1 agent' : `${agents} agents`)),
  },
  metric: `tasks finished on a database in ${RECORDED_SECONDS} s`,
  expected: queue.finished,
  // A single recording of 200 tasks varies by about 7% by chance.
  tol: { type: 'rel', value: 0.1 },
  source:
    'Clients of pgbench against PostgreSQL 15 and PgBouncer 1.18, once at each size. The locks, pool and conflicts are real, and the work is a timed sleep',
  note: queue.note,
  run: ({ seed }) => simulateRecorded(queue, seed),
});

/** Of each repository's replay: the share of merges that conflict with 6 agents, and the tasks an hour of 24. */
const replays = [
  { repository: 'StefanMaron/BusinessCentral.AL.Runner', back: 0.1006, perHour: 7.44 },
  { repository: 'coder/mux', back: 0.1315, perHour: 6.79 },
  { repository: 'wilsonzlin/fastrender', back: 0.0463, perHour: 9.14 },
  { repository: 'BloopAI/vibe-kanban', back: 0.1117, perHour: 6.66 },
  { repository: 'vitejs/vite', back: 0.0918, perHour: 6.7 },
  { repository: 'tokio-rs/tokio', back: 0.0378, perHour: 9.4 },
];

function simulateReplays(seed: number): Outcome {
  const points = replays.map(({ back }) => {
    const values = stepValues(
      { name: 'Write code', seconds: 1200 },
      { name: 'Run tests', seconds: 240, limit: 1, back: 0.25 },
      { name: 'Review', seconds: 360, limit: 3, back, backTo: 2, conflictAgents: 6 },
    );
    return simulate(values, 24, 'settledThroughput', 2e6, seed);
  });
  return { value: points.map(({ value }) => value), reps: RUNS, scenario: points[0].scenario };
}

const replayCase: Experiment = {
  id: 'PROCESS-merges',
  family: 'process',
  how: 'engine',
  kind: 'sim',
  scenario: {
    system: 'merge conflicts of 24 coding agents',
    repositories: replays.map(({ repository }) => repository),
  },
  metric: 'tasks an hour, given the conflicts of 6 agents',
  expected: replays.map(({ perHour }) => perHour),
  tol: { type: 'rel', value: 0.1 },
  source:
    'A separate simulation, whose tasks conflict where the last 664 changes of a repository on GitHub touch the same lines',
  note: 'Five repositories are within 7%, but the model is 14% too high for Vite. The rule for conflicts was chosen on these six. On six others, its median error with 24 agents is 5%, against 37% without conflicts, and its errors span −30% to +28%. The conflicts are textual, and no sweep of real agents that merge code was found.',
  run: ({ seed }) => simulateReplays(seed),
};

export const processCases: readonly Experiment[] = [
  ...knownValues.map(knownCase),
  ...recordedQueues.map(recordedCase),
  replayCase,
];
