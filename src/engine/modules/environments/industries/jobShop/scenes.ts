/**
 * The job shop's pictures: a Gantt chart, each job's route, and the machines' queues. The Gantt chart follows
 * one job, and marks the operations that hold it up. Work is in the shop's units of `unitSeconds`, and times are in
 * seconds. A job's `progress` counts its finished operations. An idle machine's `currentJob` is -1.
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
import { makespanLowerBound } from '../../../tasks/jobShop.ts';
import type { Values } from './params.ts';
import { agentMachines, type JobShopState, machineAgent } from './state.ts';

type Bar = Schedule['bars'][number];
type Operation = JobShopState['pastOperations'][number];
type Wait = Omit<Operation, 'job'>;

/** In a larger shop, only the latest operations are drawn. */
const MAX_BARS = 3000;
/** Dispatching rules typically finish within this multiple of the longest job's or busiest machine's work. */
const HORIZON_FACTOR = 1.5;
const LONGEST: SceneStyle = { label: 'Longest job', colour: 'blue' };
const LAST: SceneStyle = { label: 'Last job to finish', colour: 'blue' };
const BLOCKING: SceneStyle = { label: 'Holds up the blue job', colour: 'wrong', pale: true };
const OTHER: SceneStyle = { label: 'Other jobs', colour: 'grey', pale: true };
const TO_DO: SceneStyle = { label: 'Other jobs', colour: 'grey' };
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

/** The first of the jobs with the most work. */
function findLongestJob({ shop }: JobShopState): number {
  const work = shop.jobs.map((operations) => operations.reduce((sum, { duration }) => sum + duration, 0));
  return work.reduce((longest, amount, job) => (amount > work[longest] ? job : longest), 0);
}

/** When a job waited for each machine: before each operation that it has started, and until `now` for the next. */
function listWaits(state: JobShopState, job: number, started: readonly Operation[], now: number): Wait[] {
  // A breakdown makes an operation start twice, so `started` does not line up with the job's route.
  const waits = started.map(({ machine, from }, index) => ({
    machine,
    from: index > 0 ? started[index - 1].to : 0,
    to: from,
  }));
  const next = state.shop.jobs[job].at(state.progress[job]);
  if (next && !state.currentJob.includes(job))
    waits.push({ machine: next.machine, from: started.at(-1)?.to ?? 0, to: now });
  return waits;
}

const formatWork = (seconds: number): string =>
  seconds < 60 ? `${formatNumber(seconds, 2)} s` : `${Math.round(seconds / 60)} min`;

/** The machines that each job has yet to visit. */
function routesScene(state: JobShopState, { now }: Host, { unitSeconds }: Values): MatrixScene {
  const { shop, progress, currentJob, startedAt, remainingWork, maxOperations } = state;
  const secondsLeft = (job: number): number => {
    const machine = currentJob.indexOf(job);
    return Math.max(0, remainingWork[job] * unitSeconds - (machine < 0 ? 0 : now - startedAt[machine]));
  };
  const longestJob = findLongestJob(state);
  const rows = shop.jobs.map((operations, job) => ({
    label: `Job ${job + 1}`,
    cells: operations.map(({ machine }, index): MatrixCell => {
      if (index < progress[job]) return { style: DONE, text: '✓' };
      const isRunning = index === progress[job] && currentJob[machine] === job;
      return {
        style: job === longestJob ? LONGEST : TO_DO,
        text: `M${machine + 1}`,
        mark: isRunning ? 'On its machine' : undefined,
      };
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

/** Whether an operation held its machine during one of the waits for that machine. */
function causesWait({ machine, from, to }: Operation, waits: readonly Wait[], unitSeconds: number): boolean {
  const overlap = (wait: Wait): number => Math.min(to, wait.to) - Math.max(from, wait.from);
  // An overlap of less than half a unit comes from the latency of messages.
  return waits.some((wait) => wait.machine === machine && overlap(wait) > unitSeconds / 2);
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

/** A Gantt chart with a lane for each machine, and the route of the longest job, or in the end of the last one. */
function scheduleScene(state: JobShopState, host: Host, { rule, unitSeconds }: Values): ScheduleScene {
  const { shop } = state;
  const finish = state.jobsDone === shop.jobs.length ? state.finishedAt : undefined;
  const [followed, style] = finish === undefined ? [findLongestJob(state), LONGEST] : [state.lastJob, LAST];
  const operations = listOperations(state, host.now);
  const started = operations.filter(({ job }) => job === followed);
  const waits = listWaits(state, followed, started, host.now);
  function toBar(operation: Operation): Bar {
    const { machine: lane, job, from, to } = operation;
    if (job === followed) return { lane, from, to, style, text: `Job ${job + 1}` };
    return { lane, from, to, style: causesWait(operation, waits, unitSeconds) ? BLOCKING : OTHER };
  }
  const lanes = state.queues.map((_, machine) => ({
    name: `Machine ${machine + 1}`,
    agent: machineAgent(host, machine),
  }));
  const schedule = {
    label: 'Machines',
    lanes,
    bars: [...operations.slice(-MAX_BARS).map(toBar), ...listBreakdownBars(state, host, finish ?? host.now)],
    route: waits.map(({ machine: lane, from, to }) => ({
      lane,
      from,
      to,
      text: `waits ${formatWork(to - from)}`,
    })),
    finish,
  };
  return {
    kind: 'schedule',
    label: 'Schedule',
    caption: CAPTIONS[rule],
    main: true,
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
