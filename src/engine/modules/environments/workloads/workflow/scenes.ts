/**
 * The pictures of a workflow: the current run as a graph, which this file describes, and a Gantt chart. A run is
 * simulated in full when it starts, so everything after the `Moment`'s time must be left out. A visit is one execution
 * of a node, with a call for each of its parallel copies. A span is one attempt or wait of a call. The width is the
 * number of agents, and a node's `written` is its definition in the workflow's JSON.
 */
import type { Host } from '../../../../contract/host.ts';
import type { Scene, WorkflowScene } from '../../../../contract/scene.ts';
import type { WorkflowNode } from '../../../../contract/workflow.ts';
import type {
  BucketLevel,
  PicturedCopy,
  PicturedNode,
  ProviderLoad,
} from '../../../../contract/workflowPicture.ts';
import { hasAccuracy, modelOf } from '../../../../contract/workflowRates.ts';
import { describeEdges } from './edges.ts';
import { type FinishTimes, listCallEnds, meanFinishTimes } from './finishTimes.ts';
import { ganttScene } from './ganttScene.ts';
import {
  describeEnding,
  describeMoment,
  isWaitAtLimit,
  isWrong,
  type Moment,
  momentOf,
  nodeOfCall,
  stateOf,
} from './moment.ts';
import { type Settings, type Values, writtenPlanOf } from './params.ts';
import { copiesOf, type Plan, usesWidth } from './plan.ts';
import { type Bucket, refill, requestBucket, type Span, tokenBucket } from './provider.ts';
import { serverOf, stepSeconds } from './server.ts';
import type { WorkflowState } from './state.ts';

export function scenes(state: WorkflowState, host: Host, values: Values): Scene[] {
  const { plan } = state;
  const { n: width, now } = host;
  const current = momentOf(state, now);
  const provider = describeProvider(plan, current, { ...values, width });
  // A new run has nothing to show until a call ends, except a provider's load. Until then the previous run stays.
  const isBlank =
    !provider && !current.isOver && current.spans.every(({ to }) => to === 0 || to > current.time);
  const previous = isBlank ? state.ended : null;
  const moment = previous ? momentOf({ ...state, ...previous, isRunning: false }, now) : current;
  const widthNote = usesWidth(writtenPlanOf(values)) ? '' : '; no node depends on the width';
  // Behind a limit, the last copy to end need not be slow, and the bars show the current run's queue.
  // With rates, they show what it has caught and redone.
  const finishTimes = provider || state.outcomes ? null : state.finishTimes;
  const nodes = describeNodes(plan, moment, { ...values, width }, finishTimes);
  // The mark stays while the next run plays, which would otherwise hide it most of the time.
  if (state.ended?.run.failure?.cause === 'overflow') {
    const { run } = state.ended;
    const { call } = state.ended.run.failure;
    const { input, output } = run.calls[call];
    nodes[nodeOfCall(run, call) - 1].overflow = { tokens: input + output, window: values.contextTokens };
  }
  const { serial } = previous ?? state;
  const ending = ` ${describeEnding(moment.run)}`;
  // One run's total time would seem to contradict the means.
  const subject = nodes.some(({ meanSeconds }) => meanSeconds)
    ? `run ${serial + 1}${moment.isOver ? ending : ''}; bars: means by finishing order`
    : describeMoment(moment, serial);
  const graph: WorkflowScene = {
    kind: 'workflow',
    label: 'Workflow',
    caption: subject + widthNote,
    main: true,
    nodes,
    edges: describeEdges(plan, moment, previous ? Infinity : now - state.startedAt),
    provider,
    source: values.pattern === 'custom' ? values.graph : JSON.stringify(plan.workflow),
  };
  // What a provider costs shows only in a whole run, so the chart keeps the last one while the graph plays the next.
  const charted = provider && state.ended ? { ...state, ...state.ended, isRunning: false } : state;
  return [graph, ganttScene(charted, host, values.concurrency)];
}

/** Each node but the start, with the state of its copies the last time that the run visited it. */
function describeNodes(
  { nodes, workflow }: Plan,
  moment: Moment,
  { width, strongFor }: Settings,
  finishTimes: FinishTimes | null,
): PicturedNode[] {
  const { run, time, isOver, criticalVisits } = moment;
  const histories = readCallHistories(moment);
  const callEnds = listCallEnds(run);
  const visitsSoFar = run.visits.filter((_, visit) => run.readyAt[visit] <= time);
  const endedCriticalVisits = criticalVisits.filter((visit) => isOver || run.endedAt[visit] <= time);
  const criticalNodes = new Set(endedCriticalVisits.map((visit) => run.visits[visit].node));
  const namesModels = hasAccuracy(workflow) || nodes.some(({ written }) => written.model === 'strong');
  return [...nodes.entries()].slice(1).map(([index, node]) => {
    const visits = visitsSoFar.filter((visit) => visit.node === index);
    const latest = visits.at(-1);
    const meanSeconds = meanFinishTimes(finishTimes, index);
    // A copy that was not sent back keeps its earlier call.
    const callsByCopy = Array.from({ length: copiesOf(node, width) }, (): number[] => []);
    for (const { firstCall, copies } of visits)
      for (let call = firstCall; call < firstCall + copies; call++)
        callsByCopy[run.calls[call].copy].push(call);
    const endOf = (calls: readonly number[]): number => callEnds[calls[calls.length - 1]];
    if (latest && meanSeconds) callsByCopy.sort((a, b) => endOf(a) - endOf(b) || a[0] - b[0]);
    const copies = callsByCopy.map((calls) => describeCopy(moment, calls, histories));
    const model = modelOf(node.name, node.written, strongFor) === 'strong' ? 'Strong' : 'Cheap';
    return {
      name: node.name,
      ...(namesModels && !node.written.tool && { model }),
      copies,
      ...(meanSeconds && { meanSeconds }),
      visits: visits.length,
      isCritical: criticalNodes.has(index),
      ...(node.written.instant && { isInstant: true }),
      ...describeJunction(workflow.nodes[node.name]),
      isAssumed: Boolean(node.written.assumed?.length),
    };
  });
}

function describeJunction(node: WorkflowNode): Pick<PicturedNode, 'meeting'> {
  if (node.ask?.includes('meeting')) return { meeting: 'open' };
  return node.join || node.meeting ? { meeting: node.meeting ?? 'all' } : {};
}

/** For each call that has begun: its latest span, and its total wait at the provider's limits. */
type CallHistories = Map<number, { span: Span; waitSeconds: number }>;

function readCallHistories({ spans }: Moment): CallHistories {
  const histories: CallHistories = new Map();
  for (const span of spans) {
    let waitSeconds = histories.get(span.call)?.waitSeconds ?? 0;
    if (isWaitAtLimit(span)) waitSeconds += span.to - span.from;
    histories.set(span.call, { span, waitSeconds });
  }
  return histories;
}

/** `calls` are all that the copy has made in this run so far. With rates, its result takes the place of the critical path. */
function describeCopy(moment: Moment, calls: readonly number[], histories: CallHistories): PicturedCopy {
  const { run } = moment;
  const latest = calls.at(-1);
  if (latest === undefined) return { state: 'idle' };
  const pictured = describeCall(moment, latest, histories);
  const { made, rejects } = run.visits[run.calls[latest].visit].verdict ?? {};
  const isDone = pictured.state === 'done';
  if (!made) return isDone && rejects !== undefined ? { ...pictured, rejects } : pictured;
  const hasCheck = run.visits.some(({ verdict }) => verdict?.rejects);
  const redone = hasCheck
    ? calls.slice(0, -1).map((call) => (isWrong(run, call) ? 'caught' : 'doubted'))
    : [];
  return { ...pictured, redone, ...(isDone && { result: isWrong(run, latest) ? 'wrong' : 'right' }) };
}

function describeCall(
  { run, time, isOver, criticalCalls }: Moment,
  call: number,
  histories: CallHistories,
): PicturedCopy {
  if (isOver && run.failure?.call === call) return { state: 'failed' };
  const history = histories.get(call);
  if (!history) return { state: 'idle' };
  const { span, waitSeconds } = history;
  const state = stateOf(span, time);
  if (state !== 'running' && state !== 'done') return { state };
  const { visit } = run.calls[call];
  // A visit of a failed run may never end.
  const end = Math.min(run.endedAt[visit], run.seconds);
  const visitSeconds = end - run.readyAt[visit];
  // The critical path is known only once the run is over.
  const isCritical = isOver && criticalCalls.has(call);
  if (visitSeconds === 0) return { state, isCritical };
  const seconds = Math.min(time, span.to) - run.readyAt[visit];
  const bar = { state, progress: seconds / visitSeconds, waitShare: waitSeconds / visitSeconds };
  if (state === 'running') return bar;
  return { ...bar, isCritical, seconds, idleShare: (Math.min(time, end) - span.to) / visitSeconds };
}

/** The load on the LLM provider. Undefined if it has no limit (each is 0) and is not a shared server. */
function describeProvider({ nodes }: Plan, moment: Moment, settings: Settings): ProviderLoad | undefined {
  const { concurrency, tokensPerMinute, requestsPerMinute, whenFull } = settings;
  const server = serverOf(settings);
  if (!server && concurrency + tokensPerMinute + requestsPerMinute === 0) return undefined;
  const { run, time, spans, isOver } = moment;
  const isTool = ({ call }: Span): boolean => nodes[nodeOfCall(run, call)].written.tool === true;
  const current = isOver ? [] : spans.filter((span) => span.to > time && !isTool(span));
  const count = (kind: Span['kind']): number => current.filter((span) => span.kind === kind).length;
  const running = count('attempt');
  const waitsAs = whenFull === 'queue' ? 'queued' : 'rejected';
  // Each attempt records the levels of the buckets at its start, and they have refilled since.
  const lastAttempt = spans.findLast(({ kind }) => kind === 'attempt');
  const refillSeconds = time - (lastAttempt?.from ?? 0);
  return {
    slots: concurrency,
    running,
    waitsAs,
    waiting: count(waitsAs),
    bucket: describeBucket(tokenBucket(settings), refillSeconds, lastAttempt?.tokensLeft),
    requestBucket: describeBucket(requestBucket(settings), refillSeconds, lastAttempt?.requestsLeft),
    // The speed of a call, relative to running alone. If steps take no time, that is 0 / 0, and nothing is slowed.
    speed: server && (stepSeconds(server, 1) / stepSeconds(server, Math.max(1, running)) || 1),
  };
}

function describeBucket(bucket: Bucket, refillSeconds: number, level = bucket.size): BucketLevel | undefined {
  if (bucket.perMinute === 0) return undefined;
  return { tokens: Math.max(0, refill(bucket, level, refillSeconds)), size: bucket.size };
}
