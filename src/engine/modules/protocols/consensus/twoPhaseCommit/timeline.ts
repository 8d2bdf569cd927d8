// Records when each participant committed, waited or was blocked, for a timeline picture with one lane per agent.

import type { Host } from '../../../../contract/host.ts';
import type { ScheduleScene } from '../../../../contract/scene.ts';
import {
  type Activity,
  addFlights,
  countReachable,
  CRASHED,
  extendLane,
  recordArrival,
  UNREACHABLE,
  WAITING,
} from '../../shared/replicatedLog/timeline.ts';
import { ABORT, COMMIT, PREPARE } from './messages.ts';
import { COORDINATOR, type State } from './state.ts';

const CUT_OFF: Activity = { style: UNREACHABLE, text: 'cut off' };
const SILENT: Activity = { ...CRASHED, text: 'crashed: sends no decision' };
const BLOCKED: Activity = { style: { label: 'Blocked', colour: 'wrong' }, text: 'voted yes: blocked' };
const MISSING_VOTE: Activity = { ...WAITING, text: 'a vote is missing' };
const RELEASED: Activity = { style: { label: 'Free after an abort', colour: 'green' }, text: 'aborts' };

const ORDERS: Partial<Record<number, string>> = {
  [PREPARE]: 'vote?',
  [COMMIT]: 'commit!',
  [ABORT]: 'abort!',
};
/** Those of two transactions. More would hide the lanes. */
const MAX_SHOWN_ORDERS = 4;

function readActivity({ participants, active }: State, host: Host, agent: number): Activity {
  const { n, alive, links } = host;
  const { prepared, hasJustAborted } = participants[agent];
  if (!alive[agent]) return agent === COORDINATOR ? SILENT : CRASHED;
  if (!alive[COORDINATOR] && prepared.size > 0) return BLOCKED;
  // `links.touched` is false in a healthy network.
  const mayBeCutOff = links.touched && alive[COORDINATOR] && agent !== COORDINATOR;
  if (mayBeCutOff && !links.joins(COORDINATOR, agent)) return CUT_OFF;
  if (prepared.size === 0) return hasJustAborted ? RELEASED : WAITING;
  const isCollectingVotes = active.size > 0;
  // This participant is still prepared, so it goes on waiting until the abort reaches it.
  const isAbortOnItsWay = participants[COORDINATOR].hasJustAborted;
  if (!isCollectingVotes && !isAbortOnItsWay) return WAITING;
  return countReachable(host, COORDINATOR, n) < n ? MISSING_VOTE : WAITING;
}

/** Call it after every event. */
export function recordTimeline(state: State, host: Host): void {
  for (const [agent, lane] of state.timeline.entries())
    extendLane(lane, host, readActivity(state, host, agent), state.participants[agent].applied);
}

/** Call it for every message that arrives. It keeps the requests to vote and the decisions. */
export function recordOrder({ timeline }: State, host: Host, from: number, to: number, kind: number): void {
  const text = ORDERS[kind];
  if (text) recordArrival(timeline, host, from, to, text);
}

export function addOrders({ timeline }: State, scene: ScheduleScene): ScheduleScene {
  const orders = timeline.map(({ arrivals }) => arrivals);
  const most = Math.max(...orders.map(({ length }) => length));
  return most > MAX_SHOWN_ORDERS ? scene : addFlights(scene, orders.flat());
}
