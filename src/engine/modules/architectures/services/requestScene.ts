/** Requests one by one: when each arrived, waited and was served, and whether it met its deadline. */
import type { Hue } from '../../../contract/frame.ts';
import type { SceneStyle, Schedule, ScheduleScene } from '../../../contract/scene.ts';
import { LATE, RIGHT, WRONG } from '../../../contract/work.ts';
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
  const steps = job.step < 0 ? job.task.steps : [job.task.steps[job.step]];
  const spans: WorkSpan[] = [];
  let from = endsAt - job.serviceSeconds;
  for (const { skill, work } of steps) {
    if (work === 0 || (spans.length > 0 && from > host.now)) continue;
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

export function traceWork(deployment: Deployment, job: Job): void {
  const request = deployment.state.requests.get(job.task.serial);
  if (request) request.work = [...request.work, ...listWork(deployment, job, deployment.host.now)];
}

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
  for (const station of state.stations)
    for (const { job, endsAt } of listRunning(state, station)) {
      const trace = open.get(job.task.serial);
      if (trace) trace.work = [...trace.work, ...listWork(deployment, job, endsAt)];
    }
  const ended = state.endedRequests.slice(open.size - SHOWN_REQUESTS);
  return [...ended, ...open.values()].sort((a, b) => a.task.serial - b.task.serial);
}

export function requestScene(deployment: Deployment): ScheduleScene {
  const { host, values } = deployment;
  const traces = listTraces(deployment);
  const start = traces.at(0)?.task.arrivedAt ?? 0;
  const span = (host.now - start) / (1 - OUTCOME_SHARE - GAP_SHARE) || 1;
  const horizon = start + span;
  const bars = traces.flatMap(({ task: { arrivedAt, deadline }, work, end }, lane): Schedule['bars'] => [
    { lane, from: arrivedAt, to: end?.at ?? host.now, style: WAITING },
    ...work.map(({ service, from, to }) => ({
      lane,
      from,
      to,
      style: { label: serviceName(values, service), colour: SERVICE_HUES[service % SERVICE_HUES.length] },
    })),
    ...(end
      ? [{ lane, from: horizon - OUTCOME_SHARE * span, to: horizon, style: OUTCOMES[end.result] }]
      : []),
    ...(deadline <= host.now
      ? [{ lane, from: deadline, to: deadline + DEADLINE_SHARE * span, style: DEADLINE }]
      : []),
  ]);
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
