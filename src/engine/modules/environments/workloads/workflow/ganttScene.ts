/**
 * A workflow's run as a Gantt chart, with a lane for each copy of each node. A visit is one execution of a node, with a
 * call for each copy, and a span is one attempt or wait of a call. A `Moment` is what has happened by some time.
 */
import type { Host } from '../../../../contract/host.ts';
import type { Schedule, ScheduleScene } from '../../../../contract/scene.ts';
import { copyStyles, countCopies } from '../../../../contract/workflowPicture.ts';
import {
  describeMoment,
  isWaitAtLimit,
  isWrong,
  type Moment,
  momentOf,
  nodeOfCall,
  stateOf,
} from './moment.ts';
import { copiesOf, nameCopy, type Plan, type PlannedNode } from './plan.ts';
import type { Span } from './provider.ts';
import type { WorkflowState } from './state.ts';

type Lane = Schedule['lanes'][number];
type Bar = Schedule['bars'][number];

const MAX_NAMED_COPIES = 8;

/** The state's run, with what has held it up. */
export function ganttScene(state: WorkflowState, { now, n: width }: Host, slots: number): ScheduleScene {
  const moment = momentOf(state, now);
  const { run } = moment;
  const { lanes, firstLanes } = listLanes(state.plan, width);
  const laneOf = (call: number): number => firstLanes[nodeOfCall(run, call)] + run.calls[call].copy;
  return {
    kind: 'schedule',
    label: 'Gantt chart',
    caption: describeMoment(moment, state.serial),
    isLabelled: true,
    schedules: [
      { label: '', lanes, bars: listBars(moment, laneOf), bracket: markLimit(moment, slots, laneOf) },
    ],
    horizon: run.seconds || 1,
  };
}

/** Brackets the copies that took all of the provider's slots, when the first call had to wait. */
function markLimit(
  { spans, time }: Moment,
  slots: number,
  laneOf: (call: number) => number,
): Schedule['bracket'] {
  const wait = spans.find((span) => isWaitAtLimit(span) && span.to > span.from);
  if (!wait || slots === 0) return undefined;
  const running = spans.filter(
    ({ kind, from, to }) => kind === 'attempt' && from <= wait.from && to > wait.from,
  );
  const lanes = running.map(({ call }) => laneOf(call));
  const lane = Math.min(...lanes);
  if (lanes.length !== slots || Math.max(...lanes) !== lane + slots - 1) return undefined;
  const at = Math.min(time, Math.max(...running.map(({ to }) => to)));
  return { lane, count: slots, at, text: `Limit: ${slots} at a time` };
}

/** All lanes, and for each node the index of its first one. Node 0 is the start, which has none. */
function listLanes({ nodes }: Plan, width: number): { lanes: Lane[]; firstLanes: number[] } {
  const lanes: Lane[] = [];
  const firstLanes = [0];
  for (const node of nodes.slice(1)) {
    firstLanes.push(lanes.length);
    for (let copy = 0; copy < copiesOf(node, width); copy++) lanes.push(describeLane(node, copy, width));
  }
  return { lanes, firstLanes };
}

/** Many copies share one name, beside the middle one. */
function describeLane(node: PlannedNode, copy: number, width: number): Lane {
  const name = nameCopy(node, copy, width);
  const copies = copiesOf(node, width);
  if (copies <= MAX_NAMED_COPIES) return { name, isNamed: copies === 1 };
  const isNamed = copy === Math.floor(copies / 2);
  return { name, isNamed, label: isNamed ? countCopies(node.name, copies) : '' };
}

function listBars(moment: Moment, laneOf: (call: number) => number): Bar[] {
  const { run, time, criticalCalls } = moment;
  const spans = moment.spans.filter(({ from, to }) => to > from);
  // Waits for the slowest copy are not drawn if a limit has delayed any call, because the last copy may not be slow.
  const idlePeriods = spans.some(isWaitAtLimit) ? [] : listIdlePeriods(moment);
  const heldUpVisits = new Set(idlePeriods.map(({ call }) => run.calls[call].visit));
  const spanBars = spans.map((span): Bar => {
    const { call, from, to } = span;
    const copyState = stateOf(span, time);
    const isCritical = copyState === 'done' && criticalCalls.has(call);
    const style = copyStyles[isCritical ? 'critical' : copyState];
    return {
      lane: laneOf(call),
      from,
      to: Math.min(to, time),
      style: copyState === 'done' && isWrong(run, call) ? copyStyles.wrong : style,
      text: isCritical && heldUpVisits.has(run.calls[call].visit) ? 'slowest' : undefined,
    };
  });
  const idleBars = idlePeriods.map(
    ({ call, from, to }): Bar => ({ lane: laneOf(call), from, to, style: copyStyles.early, text: 'waits' }),
  );
  return [...spanBars, ...idleBars];
}

/** The time from the end of each copy to that of the slowest copy of the same visit. */
function listIdlePeriods({ run, spans, time }: Moment): Pick<Span, 'call' | 'from' | 'to'>[] {
  const successes = spans.filter(({ kind, fails }) => kind === 'attempt' && !fails);
  return successes
    .map(({ call, to: end }) => ({ call, from: end, to: Math.min(time, run.endedAt[run.calls[call].visit]) }))
    .filter(({ from, to }) => to > from);
}
