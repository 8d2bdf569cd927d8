// Each agent's ballots and commits over time, for the picture.

import { type Host, NO_AGENT } from '../../../../contract/host.ts';
import type { Scene, SceneStyle } from '../../../../contract/scene.ts';
import {
  type Activity,
  addFlights,
  countReachable,
  CRASHED,
  extendLane,
  recordArrival,
  timelineScenes,
  UNREACHABLE,
  WAITING,
} from '../../shared/replicatedLog/timeline.ts';
import { roundTripSeconds } from './explanation.ts';
import type { Values } from './params.ts';
import { standardRules } from './rules.ts';
import { LEADER, PREPARING, proposerOf, type State } from './state.ts';

const OPEN_BALLOT: SceneStyle = { label: 'Open ballot', colour: 'paleBlue' };
/** Drawn like WAITING. The empty text makes it differ, because `extendLane` restyles WAITING after a commit. */
const NO_LEADER: Activity = { ...WAITING, text: '' };
const CANCELLED: Activity = { style: { label: 'Cancelled ballot', colour: 'wrong', glyph: '×' } };
const WON: Activity = { style: { label: 'Winning ballot', colour: 'ink' }, text: 'wins' };

function readActivity({ servers, acceptors }: State, host: Host, agent: number): Activity {
  if (!host.alive[agent]) return CRASHED;
  const reachable = countReachable(host, agent, acceptors);
  if (reachable < standardRules.majority(acceptors))
    return { style: UNREACHABLE, text: `cut off: only ${reachable} of ${acceptors}` };
  const { role, ballot, leaderId } = servers[agent];
  if (role === PREPARING) return { style: OPEN_BALLOT, ballot };
  return leaderId === NO_AGENT ? NO_LEADER : WAITING;
}

/** Call it after every event. */
export function recordTimeline(state: State, host: Host): void {
  for (const [agent, lane] of state.timeline.entries()) {
    const { role, commandsApplied, promisedBallot } = state.servers[agent];
    const activity = readActivity(state, host, agent);
    const last = lane.spans[lane.spans.length - 1];
    const hasBallotEnded = last.activity.ballot !== undefined && last.activity.ballot !== activity.ballot;
    // A ballot's span is drawn as open while it lasts, and restyled here once its outcome is known.
    if (hasBallotEnded && activity.style !== UNREACHABLE) last.activity = role === LEADER ? WON : CANCELLED;
    // A proposer promises its own ballot, so a promise to another is due to the message that has just arrived.
    if (hasBallotEnded && last.activity === CANCELLED)
      recordArrival(state.timeline, host, proposerOf(promisedBallot, host.n), agent, 'outbids');
    extendLane(lane, host, activity, commandsApplied);
  }
}

const toMilliseconds = (seconds: number): number => Math.round(1000 * seconds);

/** Names the timeouts if one can expire before a reply, and otherwise the quorum. */
function describeRule({ acceptors }: State, host: Host, values: Values): string {
  const { timeoutMin, timeoutMax } = values;
  const roundTrip = roundTripSeconds(host, values);
  if (timeoutMin >= roundTrip)
    return `a commit needs a majority: ${standardRules.majority(acceptors)} of ${acceptors}`;
  const timeouts = new Set([timeoutMin, Math.max(timeoutMin, timeoutMax)].map(toMilliseconds));
  return `timeout ${[...timeouts].join(' to ')} ms, replies take ${toMilliseconds(roundTrip)} ms`;
}

/** The timeline. If a timeout can expire before a reply arrives, it also shows who outbid whom. */
export function ballotScenes(state: State, host: Host, values: Values): Scene[] {
  const scenes = timelineScenes(state.timeline, host, describeRule(state, host, values));
  if (values.timeoutMin >= roundTripSeconds(host, values)) return scenes;
  const outbids = state.timeline.flatMap(({ arrivals }) => arrivals);
  return scenes.map((scene) => addFlights(scene, outbids));
}
