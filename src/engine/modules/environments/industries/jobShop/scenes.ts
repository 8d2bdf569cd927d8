/**
 * The job shop's pictures: a Gantt chart, each job's route, and the machines' queues. Work is in the shop's
 * units of `unitSeconds`, and times are in seconds. A job's `progress` counts its finished operations. An
 * idle machine's `currentJob` is -1.
 */
import { formatNumber } from '../../../../contract/format.ts';
import type { Host } from '../../../../contract/host.ts';
import type {
  MatrixCell,
  MatrixScene,
  QueuesScene,
  Scene,
  SceneStyle,
  Schedule,
  ScheduleScene,
} from '../../../../contract/scene.ts';
import { sum } from '../../../../math/sum.ts';
import { ROUNDING_SECONDS } from '../../../../math/timerRounding.ts';
import { makespanLowerBound } from '../../../tasks/jobShop.ts';
import type { Values } from './params.ts';
import { agentMachines, type JobShopState, listHolds, machineAgent } from './state.ts';

type Bar = Schedule['bars'][number];
type Operation = JobShopState['pastOperations'][number];

/** In a larger shop, only the latest operations are drawn. */
const MAX_BARS = 3000;
/** With more jobs, their numbers would clutter the bars. */
const MAX_NUMBERED_JOBS = 8;
/** Dispatching rules typically finish within this multiple of the longest job's or busiest machine's work. */
const HORIZON_FACTOR = 1.5;
const WORKING: SceneStyle = { label: 'Working', colour: 'blue', pale: true };
/** Once the last job is known, the others step back. */
const OTHER_JOBS: SceneStyle = { label: 'Other jobs', colour: 'grey', pale: true };
const LAST_JOB: SceneStyle = { label: 'Last job', colour: 'blue' };
const QUEUEING: SceneStyle = { label: 'Queueing', colour: 'grey' };
/** The last job's waits delay the whole shop, so they have the colour of a loss. */
const TIME_LOST: SceneStyle = { label: 'Time lost in queues', colour: 'wrong' };
const HELD: SceneStyle = { label: 'Held for the plan', colour: 'ochre', pale: true };
const TO_DO: SceneStyle = { label: 'Still to do', colour: 'grey' };
const DONE: SceneStyle = { label: '', colour: 'grey', pale: true };
const BREAKDOWN: SceneStyle = { label: 'Breakdown', colour: 'ink', glyph: '×', isMissing: true };

const CAPTIONS: Record<Values['rule'], string> = {
  first: 'each machine takes the job that came first',
  shortest: 'each machine takes its shortest operation first',
  longest: 'each machine takes its longest operation first',
  'most-work-left': 'each machine takes the job with most work left',
  'least-next': 'each machine takes the job with the shortest next queue',
  plan: 'machines follow one plan for the whole shop',
};

const formatWork = (seconds: number): string =>
  seconds < 60 ? `${formatNumber(seconds, 2)} s` : `${Math.round(seconds / 60)} min`;

/** The machines that each job has yet to visit. */
function routesScene(state: JobShopState, { now }: Host, { unitSeconds }: Values): MatrixScene {
  const { shop, progress, currentJob, startedAt, remainingWork, maxOperations } = state;
  const secondsLeft = (job: number): number => {
    const machine = currentJob.indexOf(job);
    return Math.max(0, remainingWork[job] * unitSeconds - (machine < 0 ? 0 : now - startedAt[machine]));
  };
  const rows = shop.jobs.map((operations, job) => ({
    label: `Job ${job + 1}`,
    cells: operations.map(({ machine }, index): MatrixCell => {
      if (index < progress[job]) return { style: DONE, text: '✓' };
      const isRunning = index === progress[job] && currentJob[machine] === job;
      return { style: TO_DO, text: `M${machine + 1}`, mark: isRunning ? 'On its machine' : undefined };
    }),
    note: remainingWork[job] > 0 ? `${formatWork(secondsLeft(job))} left` : 'finished',
  }));
  return {
    kind: 'matrix',
    label: 'Routes',
    caption: 'each job visits the machines in its own order',
    columns: new Array<string>(maxOperations).fill(''),
    rows,
  };
}

/** The finished operations, and then the running ones up to `now`. */
function listOperations({ pastOperations, currentJob, startedAt }: JobShopState, now: number): Operation[] {
  const operations = [...pastOperations];
  for (const [machine, job] of currentJob.entries())
    if (job >= 0) operations.push({ machine, job, from: startedAt[machine], to: now });
  return operations;
}

/** The job that finished last, or -1 until all have finished. */
const findLastJob = ({ shop, jobsDone, lastJob }: JobShopState): number =>
  jobsDone === shop.jobs.length ? lastJob : -1;

/** Each operation, and each wait for the plan up to the time `end`. An idle machine leaves a gap. */
function listMachineBars(state: JobShopState, operations: readonly Operation[], end: number): Bar[] {
  const lastJob = findLastJob(state);
  const others = lastJob < 0 ? WORKING : OTHER_JOBS;
  const bars = operations.map(({ machine: lane, job, from, to }): Bar => {
    const text = state.shop.jobs.length <= MAX_NUMBERED_JOBS ? `Job ${job + 1}` : undefined;
    return { lane, from, to, style: job === lastJob ? LAST_JOB : others, text };
  });
  for (const { machine: lane, from, to } of listHolds(state, end)) bars.push({ lane, from, to, style: HELD });
  return bars.filter(({ from, to }) => to > from).slice(-MAX_BARS);
}

/** The last job's time on machines, followed by its time in their queues. Until it is known, those of the mean job. */
function listJobBars(state: JobShopState, operations: readonly Operation[], end: number): Bar[] {
  const { shop, progress } = state;
  const [lane, lastJob] = [shop.machines, findLastJob(state)];
  const leftAt = shop.jobs.map(() => end);
  for (const { job, to } of operations) if (progress[job] === shop.jobs[job].length) leftAt[job] = to;
  const counted = operations.filter(({ job }) => lastJob < 0 || job === lastJob);
  const work = sum(counted.map(({ from, to }) => to - from)) / (lastJob < 0 ? shop.jobs.length : 1);
  const total = lastJob < 0 ? sum(leftAt) / shop.jobs.length : end;
  return [
    { lane, from: 0, to: work, style: lastJob < 0 ? WORKING : LAST_JOB, text: 'works' },
    {
      lane,
      from: work,
      to: total,
      style: lastJob < 0 ? QUEUEING : TIME_LOST,
      text: 'queues',
    },
  ].filter(({ from, to }) => to - from > ROUNDING_SECONDS);
}

/** Where the last job waited before each of its operations. */
function listLastWaits(state: JobShopState, operations: readonly Operation[]): Schedule['route'] {
  const lastJob = findLastJob(state);
  const own = operations.filter(({ job }) => job === lastJob);
  return own.map(({ machine: lane, from: to }, i) => {
    const from = i === 0 ? 0 : own[i - 1].to;
    return { lane, from, to, text: `queues ${formatWork(to - from)}` };
  });
}

/** A bar on each machine of a crashed agent, up to the time `end`. */
function listBreakdownBars(state: JobShopState, host: Host, end: number): Bar[] {
  const bars: Bar[] = [];
  for (const { agent, from, to } of state.breakdowns) {
    if (from > end) continue;
    for (const lane of agentMachines(state, host, agent))
      bars.push({ lane, from, to: Math.min(to, end), style: BREAKDOWN });
  }
  return bars;
}

/** A Gantt chart with a lane for each machine, and one that sums up a job's time. */
function scheduleScene(state: JobShopState, host: Host, { rule, unitSeconds }: Values): ScheduleScene {
  const { shop } = state;
  const finish = state.jobsDone === shop.jobs.length ? state.finishedAt : undefined;
  const end = finish ?? host.now;
  const operations = listOperations(state, host.now);
  const middle = Math.floor((shop.machines - 1) / 2);
  const lanes = state.queues.map((_, machine) => ({
    name: `Machine ${machine + 1}`,
    label: machine === middle ? 'Machines' : '',
    isNamed: machine === middle,
    agent: machineAgent(host, machine),
  }));
  const schedule = {
    label: 'Machines',
    lanes: [
      ...lanes,
      { name: finish === undefined ? 'Mean job' : 'Last job', isSummary: true, isNamed: true },
    ],
    bars: [
      ...listMachineBars(state, operations, end),
      ...listBreakdownBars(state, host, end),
      ...listJobBars(state, operations, end),
    ],
    route: listLastWaits(state, operations),
    finish,
  };
  return {
    kind: 'schedule',
    label: 'Schedule',
    caption: CAPTIONS[rule],
    main: true,
    isLabelled: true,
    horizon: HORIZON_FACTOR * makespanLowerBound(shop) * unitSeconds,
    schedules: [schedule],
  };
}

const queuesScene = ({ queues, currentJob }: JobShopState, host: Host): QueuesScene => ({
  kind: 'queues',
  label: 'Machine queues',
  queues: queues.map(({ length }, machine) => ({
    name: `Machine ${machine + 1}`,
    length,
    busy: currentJob[machine] < 0 ? 0 : 1,
    servers: 1,
    agent: machineAgent(host, machine),
  })),
});

/** An architecture that does the work has its own pictures. */
export const scenes = (state: JobShopState, host: Host, values: Values): Scene[] =>
  state.usesArchitecture
    ? []
    : [scheduleScene(state, host, values), routesScene(state, host, values), queuesScene(state, host)];
