// Records when each participant committed, waited or was blocked, for a timeline picture with one lane per agent.

import type { Host } from '../../../../contract/host.ts';
import {
  type Activity,
  countReachable,
  CRASHED,
  extendLane,
  UNREACHABLE,
  WAITING,
} from '../../shared/replicatedLog/timeline.ts';
import { COORDINATOR, type State } from './state.ts';

const CUT_OFF: Activity = { style: UNREACHABLE, text: 'cut off' };
const SILENT: Activity = { ...CRASHED, text: 'crashed: sends no decision' };
const BLOCKED: Activity = { style: { label: 'Blocked', colour: 'wrong' }, text: 'voted yes: blocked' };
const MISSING_VOTE: Activity = { ...WAITING, text: 'a vote is missing' };
const RELEASED: Activity = { style: { label: 'Free after an abort', colour: 'green' }, text: 'aborts' };

function readActivity(
  { participants, active }: State,
  host: Host,
  agent: number,
  reachesAll: boolean,
): Activity {
  const { alive, links } = host;
  const { prepared, hasJustAborted } = participants[agent];
  if (!alive[agent]) return agent === COORDINATOR ? SILENT : CRASHED;
  if (!alive[COORDINATOR] && prepared.size > 0) return BLOCKED;
  const mayBeCutOff = (links.touched || host.down > 0) && alive[COORDINATOR] && agent !== COORDINATOR;
  if (mayBeCutOff && !links.joins(COORDINATOR, agent)) return CUT_OFF;
  if (prepared.size === 0) return hasJustAborted ? RELEASED : WAITING;
  const isCollectingVotes = active.size > 0;
  // This participant is still prepared, so it goes on waiting until the abort reaches it.
  const isAbortOnItsWay = participants[COORDINATOR].hasJustAborted;
  if (!isCollectingVotes && !isAbortOnItsWay) return WAITING;
  return reachesAll ? WAITING : MISSING_VOTE;
}

/** Call it after every event. */
export function recordTimeline(state: State, host: Host): void {
  if (state.timeline.length === 0) return;
  const reachesAll = countReachable(host, COORDINATOR, host.n) >= host.n;
  for (const [agent, lane] of state.timeline.entries())
    extendLane(lane, host, readActivity(state, host, agent, reachesAll), state.participants[agent].applied);
}
