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
import type { Values } from './params.ts';
import { agentMachines, type JobShopState, machineAgent } from './state.ts';

/**
 * The job shop's pictures. The Gantt chart follows the job with the most work, and marks the operations that
 * hold it up.
 */

type Bar = Schedule['bars'][number];
type Operation = JobShopState['pastOperations'][number];

/** In a larger shop, only the latest operations are drawn. */
const MAX_BARS = 3000;
/** Dispatching rules typically finish within this multiple of the longest job's or busiest machine's work. */
const HORIZON_FACTOR = 1.5;
const OTHER: SceneStyle = { label: 'Other jobs', colour: 'grey', pale: true };
const WAITING: SceneStyle = { label: '', colour: 'wrong' };
const TO_DO: SceneStyle = { label: 'Other jobs', colour: 'grey' };
const DONE: SceneStyle = { label: '', colour: 'grey', pale: true };
const BREAKDOWN: SceneStyle = { label: 'Breakdown', colour: 'wrong', glyph: '×' };

const CAPTIONS: Record<Values['rule'], string> = {
  first: 'each machine takes the job that came first',
  shortest: 'each machine takes its shortest operation first',
  longest: 'each machine takes its longest operation first',
  'most-work-left': 'each machine takes the job with most work left',
  'least-next': 'each machine takes the job with the shortest next queue',
  plan: 'machines follow one plan for the whole shop',
};

/**
 * The job with the most work, and a lower bound on the makespan: the work of that job or of the busiest
 * machine.
 */
function measureWork({ shop }: JobShopState): { longestJob: number; bound: number } {
  const machineWork = new Float64Array(shop.machines);
  let [longestJob, mostWork] = [0, 0];
  shop.jobs.forEach((operations, job) => {
    let work = 0;
    for (const { machine, duration } of operations) {
      work += duration;
      machineWork[machine] += duration;
    }
    if (work > mostWork) [longestJob, mostWork] = [job, work];
  });
  return { longestJob, bound: Math.max(mostWork, ...machineWork) };
}

/** One job's operations in a lane of their own, with the waits between them up to the time `until`. */
function traceJob(operations: readonly Bar[], lane: number, until: number): Bar[] {
  const bars: Bar[] = [];
  let readyAt = 0;
  const waitUntil = (to: number): void => {
    if (to > readyAt) bars.push({ lane, from: readyAt, to, style: WAITING, text: 'waits' });
  };
  for (const operation of operations) {
    waitUntil(operation.from);
    bars.push({ ...operation, lane, text: undefined });
    readyAt = operation.to;
  }
  waitUntil(until);
  return bars;
}

const styleLongest = (job: number): SceneStyle => ({ label: `Job ${job + 1}, the longest`, colour: 'blue' });

/** When a job waited for each machine, given the operations that it has started. */
function listWaits(
  { shop }: JobShopState,
  job: number,
  started: readonly Operation[],
  now: number,
): { machine: number; from: number; to: number }[] {
  return shop.jobs[job].slice(0, started.length + 1).map(({ machine }, index) => ({
    machine,
    from: index > 0 ? started[index - 1].to : 0,
    to: started.at(index)?.from ?? now,
  }));
}

const formatWork = (seconds: number): string =>
  seconds < 60 ? `${Number(seconds.toPrecision(2))} s` : `${Math.round(seconds / 60)} min`;

/** The machines that each job has yet to visit. */
function routesScene(state: JobShopState, { now }: Host, { unitSeconds }: Values): MatrixScene {
  const { shop, progress, currentJob, startedAt, remainingWork, maxOperations } = state;
  const secondsLeft = (job: number): number => {
    const machine = currentJob.indexOf(job);
    return Math.max(0, remainingWork[job] * unitSeconds - (machine < 0 ? 0 : now - startedAt[machine]));
  };
  const { longestJob } = measureWork(state);
  const rows = shop.jobs.map((operations, job) => ({
    label: `Job ${job + 1}`,
    cells: operations.map(({ machine }, index): MatrixCell => {
      if (index < progress[job]) return { style: DONE, text: '✓' };
      const isRunning = index === progress[job] && currentJob[machine] === job;
      return {
        style: job === longestJob ? styleLongest(job) : TO_DO,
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

function scheduleScene(state: JobShopState, host: Host, { rule, unitSeconds }: Values): ScheduleScene {
  const { shop, currentJob, startedAt, pastOperations } = state;
  const { longestJob, bound } = measureWork(state);
  const running = [...currentJob].flatMap((job, machine) =>
    job < 0 ? [] : [{ machine, job, from: startedAt[machine], to: host.now }],
  );
  const operations = [...pastOperations, ...running];
  const started = operations.filter(({ job }) => job === longestJob);
  const waits = listWaits(state, longestJob, started, host.now);
  const blocking: SceneStyle = { label: `Holds up job ${longestJob + 1}`, colour: 'paleWrong' };
  // An overlap of less than half a unit comes from the latency of messages.
  const blocksLongestJob = ({ machine, from, to }: Operation): boolean =>
    waits.some(
      (wait) =>
        wait.machine === machine && Math.min(to, wait.to) - Math.max(from, wait.from) > unitSeconds / 2,
    );
  function toBar(operation: Operation): Bar {
    const { machine: lane, job, from, to } = operation;
    if (job === longestJob) return { lane, from, to, style: styleLongest(job), text: `Job ${job + 1}` };
    return { lane, from, to, style: blocksLongestJob(operation) ? blocking : OTHER };
  }
  const isLongestDone = state.progress[longestJob] === shop.jobs[longestJob].length;
  const lanes = state.queues.map((_, machine) => ({
    name: `Machine ${machine + 1}`,
    agent: machineAgent(host, machine),
  }));
  const finish = state.jobsDone === shop.jobs.length ? state.finishedAt : undefined;
  const end = finish ?? host.now;
  const breakdowns = state.breakdowns
    .filter(({ from }) => from <= end)
    .flatMap(({ agent, from, to }) =>
      agentMachines(state, host, agent).map((lane) => ({
        lane,
        from,
        to: Math.min(to, end),
        style: BREAKDOWN,
      })),
    );
  const schedule = {
    label: 'Machines',
    lanes: [...lanes, { name: `Job ${longestJob + 1}`, isSummary: true }],
    bars: [
      ...operations.slice(-MAX_BARS).map(toBar),
      ...breakdowns,
      ...traceJob(started.map(toBar), lanes.length, isLongestDone ? 0 : host.now),
    ],
    finish,
  };
  return {
    kind: 'schedule',
    label: 'Schedule',
    caption: CAPTIONS[rule],
    main: true,
    horizon: HORIZON_FACTOR * bound * unitSeconds,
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

export const scenes = (state: JobShopState, host: Host, values: Values): Scene[] =>
  state.usesArchitecture
    ? []
    : [scheduleScene(state, host, values), routesScene(state, host, values), queuesScene(state, host)];
