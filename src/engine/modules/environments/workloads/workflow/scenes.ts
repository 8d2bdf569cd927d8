/** The current run as a graph, and the latest complete one as a Gantt chart with a lane for each copy. */
import type { Host } from '../../../../contract/host.ts';
import type { Scene, Schedule, ScheduleScene, WorkflowScene } from '../../../../contract/scene.ts';
import { type BucketLevel, type CopyState, copyStyles } from '../../../../contract/workflowPicture.ts';
import { criticalPath } from './criticalPath.ts';
import type { Settings, Values } from './params.ts';
import { copiesOf, type PlannedBranch, type PlannedNode, usesWidth } from './plan.ts';
import { type Bucket, refill, requestBucket, type Span, tokenBucket } from './provider.ts';
import { serverOf, stepSeconds } from './server.ts';
import type { Run } from './simulate.ts';
import type { WorkflowState } from './state.ts';

const MAX_NAMED_COPIES = 8;
const IDLE = { label: 'Waiting for the slowest', colour: 'grey', pale: true } as const;

/** What has happened in a run by some time since its start. */
interface Moment {
  run: Run;
  time: number;
  isOver: boolean;
  spans: Span[];
  /** The critical path up to the latest visit, and for each visit on it the call that finished last. */
  criticalVisits: number[];
  criticalCalls: Set<number>;
}

function momentOf({ run, startedAt, isRunning }: WorkflowState, now: number): Moment {
  const time = isRunning ? Math.min(now - startedAt, run.seconds) : run.seconds;
  const spans = run.spans.filter(({ from }) => from <= time);
  const latest = run.readyAt.reduce(
    (best, at, visit) => (at <= time && at >= run.readyAt[best] ? visit : best),
    0,
  );
  const criticalVisits = criticalPath(run, isRunning ? latest : run.lastVisit);
  const onPath = new Set(criticalVisits);
  const lastCalls = new Map<number, number>();
  for (const { call, kind, to } of spans) {
    const { visit } = run.calls[call];
    if (kind === 'attempt' && onPath.has(visit) && to === run.endedAt[visit] && to <= time)
      lastCalls.set(visit, call);
  }
  return { run, time, isOver: !isRunning, spans, criticalVisits, criticalCalls: new Set(lastCalls.values()) };
}

/** The state of a copy at `time`, given its latest span. A failure shows only once the attempt has ended. */
function stateOf({ kind, to, fails }: Span, time: number): CopyState {
  if (kind !== 'attempt') return kind;
  if (to > time) return 'running';
  return fails ? 'failed' : 'done';
}

/**
 * Each node with the state of its copies in its latest visit. The start is left out, so plan indices are one
 * higher.
 */
function describeNodes({ plan }: WorkflowState, moment: Moment, width: number): WorkflowScene['nodes'] {
  const { run, time, spans, criticalVisits, criticalCalls } = moment;
  const latestSpans = new Map(spans.map((span) => [span.call, span]));
  const waits = run.calls.map(() => 0);
  for (const { call, kind, from, to } of spans)
    if (kind === 'queued' || kind === 'rejected') waits[call] += to - from;
  const reached = run.visits.filter((_, visit) => run.readyAt[visit] <= time);
  return plan.nodes.slice(1).map((node, index) => {
    const visits = reached.filter((visit) => visit.node === index + 1);
    const firstCall = visits.at(-1)?.firstCall ?? Number.NaN;
    const copies = Array.from({ length: copiesOf(node, width) }, (_, copy) => {
      const call = firstCall + copy;
      const span = latestSpans.get(call);
      if (moment.isOver && run.failure?.call === call) return { state: 'failed' as const };
      if (!span) return { state: 'idle' as const };
      const state = stateOf(span, time);
      if (state === 'running') return { state, progress: (time - span.from) / (span.to - span.from) };
      if (state !== 'done') return { state };
      const waitShare = waits[call] > 0 ? waits[call] / (span.to - run.readyAt[run.calls[call].visit]) : 0;
      return { state, isCritical: criticalCalls.has(call), waitShare };
    });
    return {
      name: node.name,
      copies,
      visits: visits.length,
      isCritical: criticalVisits.some(
        (visit) => run.visits[visit].node === index + 1 && (moment.isOver || run.endedAt[visit] <= time),
      ),
      ...(node.written.instant && { isInstant: true }),
      isAssumed: Boolean(node.written.assumed?.length),
    };
  });
}

/** An edge's label, such as "50%, at most 3×". `taking` are the node's branches that use the edge. */
function labelBranches({ branches, written }: PlannedNode, taking: readonly PlannedBranch[]): string {
  const p = taking.reduce((sum, branch) => sum + branch.p, 0);
  const atMost = taking.reduce((sum, branch) => sum + branch.atMost, 0);
  const clauses = [
    taking.length < branches.length && `${Math.round(100 * p)}%`,
    taking.length > 0 && atMost < Infinity && `at most ${atMost}×`,
  ].filter(Boolean);
  return [...clauses, ...(clauses.length > 0 && written.assumed?.includes('next') ? ['assumed'] : [])].join(
    ', ',
  );
}

/** In an edge, 0 is the start, the nodes count from 1, and the highest number is the end. */
function describeEdges(
  { plan: { nodes }, startedAt }: WorkflowState,
  moment: Moment,
  now: number,
): WorkflowScene['edges'] {
  const { run, time, criticalVisits, isOver } = moment;
  const { visits, readyAt, endedAt } = run;
  const end = nodes.length;
  const keyOf = (from: number, to: number): number => from * (end + 1) + to;
  const takenAt = new Map<number, number>();
  for (const [visit, { node, sources, isLast }] of visits.entries()) {
    if (readyAt[visit] > time) continue;
    for (const source of sources) takenAt.set(keyOf(visits[source].node, node), readyAt[visit]);
    if (isLast && endedAt[visit] <= time) takenAt.set(keyOf(node, end), endedAt[visit]);
  }
  const path = criticalVisits.map((visit) => visits[visit].node).concat(isOver && !run.hasFailed ? end : []);
  const critical = new Set(path.slice(1).map((node, index) => keyOf(path[index], node)));

  return nodes.flatMap((node, from) => {
    const targetsOf = ({ to }: PlannedBranch): number[] => (to.length > 0 ? to : [end]);
    const canExhaustBranches = node.branches.every(({ atMost }) => atMost < Infinity);
    return [...new Set([...node.branches.flatMap(targetsOf), ...(canExhaustBranches ? [end] : [])])].map(
      (to) => {
        const taking = node.branches.filter((branch) => targetsOf(branch).includes(to));
        const at = takenAt.get(keyOf(from, to));
        return {
          from,
          to,
          label: taking.length > 0 ? labelBranches(node, taking) : '',
          secondsAgo: at === undefined ? undefined : now - startedAt - at,
          isCritical: at !== undefined && critical.has(keyOf(from, to)),
        };
      },
    );
  });
}

function describeProvider(
  { plan }: WorkflowState,
  moment: Moment,
  settings: Settings,
): WorkflowScene['provider'] {
  const { concurrency, tokensPerMinute, requestsPerMinute, whenFull } = settings;
  const server = serverOf(settings);
  if (!server && concurrency + tokensPerMinute + requestsPerMinute === 0) return undefined;
  const { run, time, spans, isOver } = moment;
  const isTool = ({ call }: Span): boolean =>
    plan.nodes[run.visits[run.calls[call].visit].node].written.tool === true;
  const current = isOver ? [] : spans.filter((span) => span.to > time && !isTool(span));
  const count = (kind: Span['kind']): number => current.filter((span) => span.kind === kind).length;
  const { tokensLeft, requestsLeft, from = 0 } = spans.findLast(({ kind }) => kind === 'attempt') ?? {};
  const describeBucket = (bucket: Bucket, level = bucket.size): BucketLevel | undefined =>
    bucket.perMinute > 0
      ? { tokens: Math.max(0, refill(bucket, level, time - from)), size: bucket.size }
      : undefined;
  const running = count('attempt');
  const waitsAs = whenFull === 'queue' ? 'queued' : 'rejected';
  return {
    slots: concurrency,
    running,
    waitsAs,
    waiting: count(waitsAs),
    bucket: describeBucket(tokenBucket(settings), tokensLeft),
    requestBucket: describeBucket(requestBucket(settings), requestsLeft),
    // Steps that take no time are not slowed.
    speed: server && (stepSeconds(server, 1) / stepSeconds(server, Math.max(1, running)) || 1),
  };
}

/** "Worker 3" for one of several copies. */
export const nameCopy = (node: PlannedNode, copy: number, width: number): string =>
  copiesOf(node, width) > 1 ? `${node.name} ${copy + 1}` : node.name;

/** Many copies share one name, beside the middle one. */
function describeLane(node: PlannedNode, copy: number, width: number): Schedule['lanes'][number] {
  const [name, copies] = [nameCopy(node, copy, width), copiesOf(node, width)];
  if (copies <= MAX_NAMED_COPIES) return { name, isNamed: copies === 1 };
  const isNamed = copy === Math.floor(copies / 2);
  return { name, isNamed, label: isNamed ? `${node.name} ×${copies}` : '' };
}

/** From the end of each copy to that of the slowest one of its visit. */
function listWaits({ run, spans, time }: Moment): { call: number; from: number; to: number }[] {
  return spans.flatMap(({ call, kind, fails, to: from }) => {
    const to = Math.min(time, run.endedAt[run.calls[call].visit]);
    return kind === 'attempt' && !fails && to > from ? { call, from, to } : [];
  });
}

function describeMoment({ run, time, isOver }: Moment, serial: number): string {
  const ending = run.hasFailed ? 'failed after' : 'finished in';
  return `run ${serial + 1} ${isOver ? ending : 'at'} ${time.toFixed(1)} s`;
}

/** The latest complete run, with what held it up. Until a run has ended, the first one so far. */
function ganttScene(state: WorkflowState, { now, n: width }: Host): ScheduleScene {
  const shown = state.ended ? { ...state, ...state.ended, isRunning: false } : state;
  const moment = momentOf(shown, now);
  const { run, time, spans, criticalCalls } = moment;
  const lanes: Schedule['lanes'][number][] = [];
  const firstLanes = state.plan.nodes.map((node, index) => {
    const first = lanes.length;
    if (index > 0)
      for (let copy = 0; copy < copiesOf(node, width); copy++) lanes.push(describeLane(node, copy, width));
    return first;
  });
  const laneOf = (call: number): number =>
    firstLanes[run.visits[run.calls[call].visit].node] + run.calls[call].copy;
  // Under a limit, the last copy is late because it had to wait, and not because it is slow.
  const isLimited = spans.some(
    ({ kind, from, to }) => (kind === 'queued' || kind === 'rejected') && to > from,
  );
  const waits = isLimited ? [] : listWaits(moment);
  const heldUp = new Set(waits.map(({ call }) => run.calls[call].visit));
  const bars = spans
    .filter(({ from, to }) => to > from)
    .map((span) => {
      const { call, from, to } = span;
      const state = stateOf(span, time);
      const isCritical = state === 'done' && criticalCalls.has(call);
      return {
        lane: laneOf(call),
        from,
        to: Math.min(to, time),
        style: copyStyles[isCritical ? 'critical' : state],
        text: isCritical && heldUp.has(run.calls[call].visit) ? 'slowest' : undefined,
      };
    });
  const idle = waits.map(({ call, from, to }) => ({
    lane: laneOf(call),
    from,
    to,
    style: IDLE,
    text: 'waits',
  }));
  return {
    kind: 'schedule',
    label: 'Gantt chart',
    caption: describeMoment(moment, shown.serial),
    main: true,
    yields: true,
    isLabelled: true,
    schedules: [{ label: '', lanes, bars: [...bars, ...idle] }],
    horizon: run.seconds || 1,
  };
}

export function scenes(state: WorkflowState, host: Host, values: Values): Scene[] {
  const { n: width } = host;
  const moment = momentOf(state, host.now);
  const graph: WorkflowScene = {
    kind: 'workflow',
    label: 'Workflow',
    caption: `${describeMoment(moment, state.serial)}${usesWidth(state.plan) ? '' : '; no node depends on the width'}`,
    main: true,
    nodes: describeNodes(state, moment, width),
    edges: describeEdges(state, moment, host.now),
    provider: describeProvider(state, moment, { ...values, width }),
    source: values.pattern === 'custom' ? values.graph : JSON.stringify(state.plan.workflow),
  };
  return [graph, ganttScene(state, host)];
}
