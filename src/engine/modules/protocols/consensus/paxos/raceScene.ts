// Draws a proposer's latest ballots against time, with a lane per agent and the proposer's at the bottom. A ballot is
// an arch out to an acceptor and back, over a bar for its timeout. No server reads what is recorded here.

import type { Host } from '../../../../contract/host.ts';
import { archBetween } from '../../../../contract/plotLayout.ts';
import type { PlotLine, PlotPoint, PlotScene, SceneStyle } from '../../../../contract/scene.ts';
import { countReachable } from '../../shared/replicatedLog/timeline.ts';
import { roundTripSeconds } from './explanation.ts';
import type { Values } from './params.ts';
import { standardRules } from './rules.ts';
import { LEADER, PREPARING, proposerOf, type Race, type State } from './state.ts';

const MAX_RACES = 400;
const MAX_SHOWN_RACES = 3;
const MAX_LANES = 25;
const MAX_TILES = 5;
/** The length of a lane, in mean round trips. */
const ROUND_TRIPS = 2.9;

/** As shares of the picture. The acceptors divide the height above `acceptors`. Tiles are counted, not timed. */
const X = { disc: 0.055, start: 0.13, tiles: 0.55, label: 0.53 };
const Y = { label: 0.02, bar: 0.17, proposer: 0.3, acceptors: 0.44 };
const BAR_HEIGHT = 0.11;
const DISC_ROOM = [0.11, 0.19] as const;
const MARK_ROOM = [0.07, 0.13] as const;
/** The share of its place that a disc or a tile fills. */
const FILL = 0.86;

const AGENT: SceneStyle = { label: '', colour: 'grey' };
const LANE: SceneStyle = { ...AGENT, pale: true };
const PROPOSER: SceneStyle = { label: 'Proposer', colour: 'ink' };
const MESSAGE: SceneStyle = { label: 'Message making a majority', colour: 'pink' };
const OTHER_MESSAGE: SceneStyle = { label: 'Message', colour: 'pink', pale: true };
const EXPIRED: SceneStyle = { label: 'Timed out', colour: 'wrong', glyph: '×' };
const COMMITTED: SceneStyle = { label: 'Committed command', colour: 'blue', glyph: '✓' };

type Drawing = Pick<PlotScene, 'lines' | 'points'>;

interface Lane {
  agent: number;
  y: number;
  height: number;
}

/** Call it after a timer, which may have started a ballot. */
export function recordBallot({ servers, races }: State, host: Host, agent: number): void {
  const { role, ballot, electionTimeout, electionTimerSetAt } = servers[agent];
  if (!host.log || role !== PREPARING || electionTimerSetAt !== host.now) return;
  const timeout = electionTimeout * host.skew[agent];
  const known = races.findLast((race) => race.ballot === ballot);
  // A ballot that is not on disk yet gets more time.
  if (known) known.timeout = host.now - known.startedAt + timeout;
  else races.push({ ballot, startedAt: host.now, timeout, promises: new Map() });
  if (races.length > MAX_RACES) races.shift();
}

/** Call it after a proposer has handled a promise. */
export function recordPromise(
  state: State,
  host: Host,
  proposer: number,
  from: number,
  ballot: number,
): void {
  const race = state.races.findLast((one) => one.ballot === ballot);
  if (!race) return;
  const arrived = host.now - race.startedAt;
  if (from !== proposer && !race.promises.has(from))
    race.promises.set(from, { sent: host.sentAt - race.startedAt, arrived });
  if (race.reply || race.promises.size + 1 < standardRules.majority(state.acceptors)) return;
  const server = state.servers[proposer];
  const hasWon = server.role === LEADER && server.ballot === ballot;
  race.reply = { from, arrived, isLate: !hasWon && arrived >= race.timeout };
  // The winning ballot stays in view for as long as anyone leads.
  if (hasWon || (race.reply.isLate && state.servers.every(({ role }) => role !== LEADER)))
    state.decidedRace = race;
}

const formatTime = (seconds: number): string => `${Math.round(1000 * seconds)} ms`;

const hasMajority = ({ acceptors }: State, host: Host, agent: number): boolean =>
  host.alive[agent] === 1 && countReachable(host, agent, acceptors) >= standardRules.majority(acceptors);

/** The last ballot that won or timed out, unless its proposer has since lost its majority or its lead. Else an open one. */
function chooseRace(state: State, host: Host): Race | undefined {
  const { servers, races, decidedRace } = state;
  const isHeld = ({ ballot }: Race, role: number): boolean => {
    const server = servers[proposerOf(ballot, host.n)];
    return server.role === role && server.ballot === ballot;
  };
  const isCurrent =
    decidedRace &&
    hasMajority(state, host, proposerOf(decidedRace.ballot, host.n)) &&
    (decidedRace.reply?.isLate || isHeld(decidedRace, LEADER));
  return isCurrent ? decidedRace : races.findLast((race) => !race.reply && isHeld(race, PREPARING));
}

/** A ballot that timed out follows those of its proposer that did too, as far as they fit in `seconds`. */
function listShownRaces({ races }: State, { n }: Host, last: Race, seconds: number): Race[] {
  if (!last.reply?.isLate) return [last];
  const since = last.startedAt + last.reply.arrived - seconds;
  const earlier = races.filter(
    ({ ballot, startedAt, reply }) =>
      reply?.isLate &&
      proposerOf(ballot, n) === proposerOf(last.ballot, n) &&
      startedAt >= since &&
      startedAt < last.startedAt,
  );
  return [...earlier, last].slice(-MAX_SHOWN_RACES);
}

/** The proposer's lane comes first. A large group keeps its first agents, and those whose promises were decisive. */
function layOutLanes({ alive }: Host, proposer: number, races: readonly Race[]): Lane[] {
  const others = [...alive.keys()].filter(
    (agent) => agent !== proposer && (agent < MAX_LANES || races.some(({ reply }) => reply?.from === agent)),
  );
  const pitch = (1 - Y.acceptors) / others.length;
  const height = Math.min(DISC_ROOM[1], FILL * pitch);
  return [
    { agent: proposer, y: Y.proposer, height: DISC_ROOM[1] },
    ...others.map((agent, row) => ({ agent, y: 1 - (row + 0.4) * pitch, height })),
  ];
}

function drawLane({ alive }: Host, { agent, y, height }: Lane, style: SceneStyle): Drawing {
  const disc = { at: [X.disc, y], size: 'node', room: [DISC_ROOM[0], height], agent } as const;
  return {
    lines: [{ positions: [disc.at, [1, y]], style: LANE }],
    points: [
      alive[agent]
        ? { ...disc, name: `Agent ${agent}`, style, text: String(agent) }
        : { ...disc, name: `Agent ${agent}, crashed`, style: LANE, icon: 'cross' },
    ],
  };
}

/** The promise that completed a majority is bold. `toX` places a time since the ballot's start. */
function drawRace(
  { ballot, timeout, promises, reply }: Race,
  lanes: readonly Lane[],
  toX: (seconds: number) => number,
): Drawing {
  const [start, end] = [toX(0), Math.min(1, toX(timeout))];
  const foot = Y.bar + BAR_HEIGHT / 2;
  const lines = lanes.flatMap(({ agent, y }): PlotLine[] => {
    const promise = promises.get(agent);
    if (!promise) return [];
    const positions = archBetween([start, foot], [toX(promise.sent), y], [toX(promise.arrived), foot]);
    return [
      agent === reply?.from
        ? { positions, style: MESSAGE, look: 'ribbon', isArrow: true }
        : { positions, style: OTHER_MESSAGE, look: 'thin' },
    ];
  });
  const bar: PlotPoint = {
    name: `Timeout of ballot ${ballot}`,
    at: [(start + end) / 2, Y.bar],
    style: { label: '', colour: reply?.isLate ? EXPIRED.colour : COMMITTED.colour, pale: true },
    text: end < 1 ? formatTime(timeout) : `timeout ${formatTime(timeout)} →`,
    size: 'tile',
    room: [end - start, BAR_HEIGHT],
  };
  const cross: PlotPoint = {
    name: `Ballot ${ballot} timed out`,
    at: [end, Y.bar],
    style: EXPIRED,
    size: 'node',
    room: MARK_ROOM,
  };
  return { lines, points: reply?.isLate ? [bar, cross] : [bar] };
}

/** A tile for each command that the agent has applied. The last counts any others. */
function drawCommits({ servers }: State, { agent, y, height }: Lane): PlotPoint[] {
  const count = servers[agent].commandsApplied;
  const pitch = (1 - X.tiles) / MAX_TILES;
  return Array.from({ length: Math.min(count, MAX_TILES) }, (_, tile) => ({
    name: `Agent ${agent}: committed command`,
    at: [X.tiles + (tile + 0.5) * pitch, y],
    style: COMMITTED,
    text: count > MAX_TILES && tile === MAX_TILES - 1 ? `+${count - tile}` : undefined,
    size: 'tile',
    room: [FILL * pitch, Math.min(height, MARK_ROOM[1])],
    agent,
  }));
}

function describeRace(
  state: State,
  host: Host,
  race?: Race,
): { text: string; colour?: SceneStyle['colour'] } {
  if (race?.reply) {
    const { arrived, isLate } = race.reply;
    return {
      text: `reply at ${formatTime(arrived)}, ${isLate ? 'after' : 'within'} the timeout`,
      colour: (isLate ? EXPIRED : COMMITTED).colour,
    };
  }
  if (!state.servers.some((_, agent) => hasMajority(state, host, agent)))
    return { text: 'no majority can reply', colour: EXPIRED.colour };
  return { text: race ? 'waiting for replies' : 'no open ballot' };
}

export function raceScenes(state: State, host: Host, values: Values): PlotScene[] {
  const race = chooseRace(state, host);
  // A slow reply stretches the scale, so that it lands before the tiles.
  const fitted = ((race?.reply?.arrived ?? 0) * (1 - X.start)) / (X.tiles - X.start);
  const seconds = Math.max(ROUND_TRIPS * roundTripSeconds(host, values), fitted) || values.timeoutMin;
  const races = race ? listShownRaces(state, host, race, seconds) : [];
  const lanes = layOutLanes(host, race ? proposerOf(race.ballot, host.n) : host.n - 1, races);
  const toX = (time: number): number => X.start + ((1 - X.start) * (time - races[0].startedAt)) / seconds;
  const parts = [
    ...lanes.map((lane, index) => drawLane(host, lane, race && index === 0 ? PROPOSER : AGENT)),
    // Latest first, so that each cross lies over the next bar.
    ...races.toReversed().map((one) => drawRace(one, lanes, (delay) => toX(one.startedAt + delay))),
  ];
  const commits = races.length > 1 ? [] : lanes.flatMap((lane) => drawCommits(state, lane));
  return [
    {
      kind: 'plot',
      label: 'Round trip and timeout',
      isLabelled: true,
      showsFigure: true,
      data: races.map(({ ballot, startedAt, timeout, reply }) => ({
        Ballot: ballot,
        Proposer: proposerOf(ballot, host.n),
        'Start (s)': startedAt,
        'Timeout (s)': timeout,
        'Majority after (s)': reply?.arrived ?? '',
      })),
      x: { range: [0, 1] },
      y: { range: [0, 1] },
      lines: parts.flatMap(({ lines }) => lines),
      points: [...parts.flatMap(({ points }) => points), ...commits],
      landmarks: [{ at: [X.label, Y.label], ...describeRace(state, host, race), isLarge: true }],
    },
  ];
}
