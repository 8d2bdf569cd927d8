/** Requests one by one: when each arrived, waited and was served, and whether it met its deadline. */
import type { Hue } from '../../../contract/frame.ts';
import type { SceneStyle, Schedule, ScheduleScene } from '../../../contract/scene.ts';
import { LATE, RIGHT, WRONG } from '../../../contract/work.ts';
import { WHOLE_TASK } from './callGraph.ts';
import { serviceName } from './names.ts';
import type {
  Deployment,
  DeploymentState,
  Job,
  OpenRequest,
  RequestTrace,
  Station,
  WorkSpan,
} from './state.ts';

const SHOWN_REQUESTS = 16;
/** Under overload, the other rows still show how requests end. */
const MAX_OPEN_REQUESTS = 11;
/** The widths of a deadline's mark, of the column of outcomes and of the gap before it, as shares of the axis. */
const DEADLINE_SHARE = 0.005;
const OUTCOME_SHARE = 0.06;
const GAP_SHARE = 0.04;

const SERVICE_HUES: readonly Hue[] = ['blue', 'cyan', 'green', 'ochre', 'purple'];
const WAITING: SceneStyle = { label: 'Waiting', colour: 'grey' };
const DEADLINE: SceneStyle = { label: 'Deadline', colour: 'ink' };
const OUTCOMES: Record<number, SceneStyle> = {
  [RIGHT]: { label: 'Answered', colour: 'grey', pale: true, glyph: '✓' },
  [LATE]: { label: 'Late', colour: 'wrong', glyph: '!' },
  [WRONG]: { label: 'Failed', colour: 'wrong', glyph: '×' },
};

export const NO_WORK: readonly WorkSpan[] = [];

/**
 * The work that a job has had by now, if it ends at `endsAt` and has a worker to itself. A monolith's job goes
 * through all steps of its request in order.
 */
export function listWork({ state, host, isMonolith }: Deployment, job: Job, endsAt: number): WorkSpan[] {
  const steps = job.step === WHOLE_TASK ? job.task.steps : [job.task.steps[job.step]];
  const spans: WorkSpan[] = [];
  let from = endsAt - job.serviceSeconds;
  // A step's `skill` selects the service that it needs. It takes its share of the job's time.
  for (const { skill, work } of steps) {
    const isYetToStart = spans.length > 0 && from > host.now;
    if (work === 0 || isYetToStart) continue;
    const to = from + (job.serviceSeconds * work) / job.work;
    spans.push({
      service: isMonolith ? skill : skill % state.serviceCount,
      from,
      to: Math.min(to, host.now),
    });
    from = to;
  }
  return spans;
}

export const listRunning = ({ jobs }: DeploymentState, station: Station): { job: Job; endsAt: number }[] =>
  station.running.map((id, index) => ({ job: jobs.get(id) as Job, endsAt: station.endsAt[index] }));

/** Adds the work of a job that has just finished to its request's history. */
export function traceWork(deployment: Deployment, job: Job): void {
  const request = deployment.state.requests.get(job.task.serial);
  if (request) request.work = [...request.work, ...listWork(deployment, job, deployment.host.now)];
}

/** Keeps the history of a request that has just been answered. */
export function traceEnd(
  { endedRequests }: DeploymentState,
  { task, work }: OpenRequest,
  at: number,
  result: number,
): void {
  // Frozen items are shared by snapshots.
  endedRequests.push(Object.freeze({ task, work, end: { at, result } }));
  if (endedRequests.length > SHOWN_REQUESTS) endedRequests.shift();
}

/** The oldest open requests and those that ended last, in order of arrival. */
function listTraces(deployment: Deployment): RequestTrace[] {
  const { state } = deployment;
  const open = new Map<number, RequestTrace>();
  for (const [serial, { task, work }] of state.requests) {
    if (open.size === MAX_OPEN_REQUESTS) break;
    open.set(serial, { task, work });
  }
  // A request's `work` has only its finished jobs, so the running ones are added.
  for (const station of state.stations)
    for (const { job, endsAt } of listRunning(state, station)) {
      const trace = open.get(job.task.serial);
      if (trace) trace.work = [...trace.work, ...listWork(deployment, job, endsAt)];
    }
  const freeRows = SHOWN_REQUESTS - open.size;
  const ended = state.endedRequests.slice(-freeRows);
  return [...ended, ...open.values()].sort((a, b) => a.task.serial - b.task.serial);
}

/** One request's row: its lifetime, the work on top of that, its outcome at the right edge, and its deadline. */
function listBars(
  { host, values }: Deployment,
  { task, work, end }: RequestTrace,
  lane: number,
  { horizon, span }: { horizon: number; span: number },
): Schedule['bars'][number][] {
  const { arrivedAt, deadline } = task;
  const bars = [{ lane, from: arrivedAt, to: end?.at ?? host.now, style: WAITING }];
  for (const { service, from, to } of work) {
    const style = {
      label: serviceName(values, service),
      colour: SERVICE_HUES[service % SERVICE_HUES.length],
    };
    bars.push({ lane, from, to, style });
  }
  if (end)
    bars.push({ lane, from: horizon - OUTCOME_SHARE * span, to: horizon, style: OUTCOMES[end.result] });
  if (deadline <= host.now)
    bars.push({ lane, from: deadline, to: deadline + DEADLINE_SHARE * span, style: DEADLINE });
  return bars;
}

export function requestScene(deployment: Deployment): ScheduleScene {
  const traces = listTraces(deployment);
  const start = traces.at(0)?.task.arrivedAt ?? 0;
  // The time axis continues past the present, to make room for the column of outcomes.
  const span = (deployment.host.now - start) / (1 - OUTCOME_SHARE - GAP_SHARE) || 1;
  const horizon = start + span;
  const bars = traces.flatMap((trace, lane) => listBars(deployment, trace, lane, { horizon, span }));
  const lanes = traces.map(({ task }) => ({ name: `Request ${task.serial + 1}` }));
  return {
    kind: 'schedule',
    label: 'Requests',
    caption: 'the oldest open ones and the last to end, with outcomes on the right',
    schedules: [{ label: '', lanes, bars }],
    start,
    horizon,
  };
}
