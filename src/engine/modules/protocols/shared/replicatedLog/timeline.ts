// The Timeline picture of a replicated log. Each server has a lane, which is a sequence of spans of one activity.
// Only a trailing window of time is kept. No server reads this, and studies do not record it.

import type { Host } from '../../../../contract/host.ts';
import type { ScheduleFlight, ScheduleScene, SceneStyle } from '../../../../contract/scene.ts';

/** More lanes could not be read. */
const MAX_SERVERS = 25;
/** The window is this many mean latencies long, but at least `MIN_WINDOW_SECONDS`. */
const WINDOW_LATENCIES = 16;
const MIN_WINDOW_SECONDS = 4;
/** Commits are merged into one span if more than this many would fit in the window. */
const MAX_COMMITS_PER_WINDOW = 100;
const MAX_SPANS = 400;
const MAX_ARRIVALS = 40;
/** With more servers, arrows would hide the lanes. */
const MAX_SERVERS_WITH_ARROWS = 7;
/** At the start of a run, the time axis covers this share of the window. */
const INITIAL_AXIS_SHARE = 0.25;
/** A bar keeps its text if each character has this share of the axis. */
const CHARACTER_SHARE = 0.018;

/** What a server is doing. A new span begins when the label, the text or the ballot changes. */
export interface Activity {
  readonly style: SceneStyle;
  readonly text?: string;
  readonly ballot?: number;
}

interface Lane {
  /** Each lasts until the next begins. */
  spans: { from: number; activity: Activity }[];
  /** The number of commands that the server had applied at the last event. */
  applied: number;
  /** The latest messages that changed what the server does. */
  arrivals: ScheduleFlight[];
}

/** A lane per server, or none if the run is too large or is not recorded. */
export type Timeline = Lane[];

export const WAITING: Activity = { style: { label: 'Waiting', colour: 'grey', pale: true } };
const COMMITTED: Activity = { style: { label: 'Commit', colour: 'blue', glyph: '✓' } };
export const UNREACHABLE: SceneStyle = { label: 'Crashed or cut off', colour: 'wrong', isMissing: true };
export const CRASHED: Activity = { style: UNREACHABLE, text: 'crashed' };

export const createTimeline = ({ n, log }: Host): Timeline =>
  Array.from({ length: log && n <= MAX_SERVERS ? n : 0 }, () => ({
    spans: [{ from: 0, activity: WAITING }],
    applied: 0,
    arrivals: [],
  }));

const windowSeconds = (host: Host): number =>
  Math.max(MIN_WINDOW_SECONDS, WINDOW_LATENCIES * host.expectedLatencySeconds);

const isSame = (one: Activity, other: Activity): boolean =>
  one.style.label === other.style.label && one.text === other.text && one.ballot === other.ballot;

/** The running agents that `agent` can reach among the first `count`, including itself. */
export function countReachable({ alive, down, links }: Host, agent: number, count: number): number {
  const isHealthy = down === 0 && !links.touched;
  let reachable = 0;
  for (let other = 0; other < count; other++)
    if (alive[other] && (other === agent || isHealthy || links.joins(agent, other))) reachable += 1;
  return reachable;
}

/** Turns the last span, in which the server waited for a command, into a commit. */
function markCommitted({ spans }: Lane, host: Host): void {
  const previous = spans.at(-2);
  const followsRecentCommit =
    previous &&
    isSame(previous.activity, COMMITTED) &&
    host.now - previous.from < windowSeconds(host) / MAX_COMMITS_PER_WINDOW;
  if (followsRecentCommit) spans.pop();
  else spans[spans.length - 1].activity = COMMITTED;
}

/** Records a server's current activity, and the number of commands that it has applied so far. */
export function extendLane(lane: Lane, host: Host, activity: Activity, applied: number): void {
  const { spans } = lane;
  if (applied > lane.applied && isSame(spans[spans.length - 1].activity, WAITING)) markCommitted(lane, host);
  lane.applied = applied;
  if (!isSame(spans[spans.length - 1].activity, activity)) spans.push({ from: host.now, activity });
  const windowStart = host.now - windowSeconds(host);
  // The oldest span is dropped once it ends before the window.
  while (spans.length > MAX_SPANS || (spans.length > 1 && spans[1].from < windowStart)) spans.shift();
}

/** Records the message that is being delivered. */
export function recordArrival(timeline: Timeline, host: Host, from: number, to: number, text: string): void {
  const arrivals = timeline.at(to)?.arrivals;
  if (!arrivals || from === to || host.n > MAX_SERVERS_WITH_ARROWS) return;
  arrivals.push({ lane: from, toLane: to, from: host.sentAt, to: host.now, text });
  if (arrivals.length > MAX_ARRIVALS) arrivals.shift();
}

/** Adds the flights that began within the scene's window. */
export const addFlights = (scene: ScheduleScene, flights: readonly ScheduleFlight[]): ScheduleScene => ({
  ...scene,
  schedules: [{ ...scene.schedules[0], flights: flights.filter(({ from }) => from >= (scene.start ?? 0)) }],
});

export function timelineScenes(
  timeline: Timeline,
  host: Host,
  caption: string,
  nameOf = (agent: number): string => `Agent ${agent}`,
): ScheduleScene[] {
  if (timeline.length === 0) return [];
  const seconds = windowSeconds(host);
  const start = Math.max(0, host.now - seconds);
  const horizon = Math.max(host.now, INITIAL_AXIS_SHARE * seconds);
  const bars = timeline.flatMap(({ spans }, lane) =>
    spans.map(({ from: began, activity: { style, text } }, index) => {
      const from = Math.max(began, start);
      const to = spans.at(index + 1)?.from ?? host.now;
      const hasRoom = to - from >= (text?.length ?? 0) * CHARACTER_SHARE * (horizon - start);
      return { lane, from, to, style, text: hasRoom ? text : undefined };
    }),
  );
  const lanes = timeline.map((_, agent) => ({ name: nameOf(agent), agent }));
  return [
    {
      kind: 'schedule',
      label: 'Timeline',
      caption,
      schedules: [{ label: 'Servers', lanes, bars: bars.filter(({ from, to }) => to > from) }],
      start,
      horizon,
    },
  ];
}
