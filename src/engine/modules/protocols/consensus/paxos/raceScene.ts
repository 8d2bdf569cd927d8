// Draws one ballot against time: its request goes out to an acceptor, and the promise that completes a majority comes
// back before or after the proposer's timeout. No server reads what is recorded here.

import type { Host } from '../../../../contract/host.ts';
import type { PlotLine, PlotPoint, PlotPosition, PlotScene, SceneStyle } from '../../../../contract/scene.ts';
import { createOutline } from '../../shared/outline.ts';
import { roundTripSeconds } from './explanation.ts';
import type { Values } from './params.ts';
import { standardRules } from './rules.ts';
import { LEADER, PREPARING, proposerOf, type Race, type State } from './state.ts';

const MAX_RACES = 400;
const MAX_TILES = 14;

/** As shares of the picture. The round trip spans the same width in every run, and sets the scale of time. */
const X = { start: 0.08, reply: 0.87, verdict: 0.8 };
const Y = { tiles: 0.05, bar: 0.25, proposer: 0.46, acceptor: 0.89, wall: 0.82, verdict: 0.91 };
const BAR_HEIGHT = 0.13;
const DISC_ROOM = [0.12, 0.21] as const;
/** An arrow stops at this share of its way, at the rim of its disc. */
const ARROW_SHARE = 0.86;

const AGENT: SceneStyle = { label: '', colour: 'grey' };
const DEADLINE: SceneStyle = { label: '', colour: 'ink' };
const MESSAGE: SceneStyle = { label: 'Message', colour: 'pink' };
const CANCELLED: SceneStyle = { label: 'Cancelled ballot', colour: 'wrong', glyph: '×' };
const COMMITTED: SceneStyle = { label: 'Committed command', colour: 'blue', glyph: '✓' };
const LATE: SceneStyle = { label: '', colour: 'wrong' };
const IN_TIME: SceneStyle = { label: '', colour: 'blue' };

type Drawing = Required<Pick<PlotScene, 'lines' | 'points' | 'landmarks'>>;

/** Call it after a timer, which may have started a ballot. */
export function recordBallot({ servers, races }: State, host: Host, agent: number): void {
  const { role, ballot, electionTimeout, electionTimerSetAt } = servers[agent];
  if (!host.log || role !== PREPARING || electionTimerSetAt !== host.now) return;
  const timeout = electionTimeout * host.skew[agent];
  const known = races.findLast((race) => race.ballot === ballot);
  // A ballot that is not on disk yet gets more time.
  if (known) known.timeout = host.now - known.startedAt + timeout;
  else races.push({ ballot, startedAt: host.now, timeout, promised: new Set([agent]) });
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
  if (!race || race.reply || race.promised.add(from).size < standardRules.majority(state.acceptors)) return;
  const server = state.servers[proposer];
  const hasWon = server.role === LEADER && server.ballot === ballot;
  const arrived = host.now - race.startedAt;
  race.reply = {
    from,
    sent: host.sentAt - race.startedAt,
    arrived,
    isLate: !hasWon && arrived >= race.timeout,
  };
  if (hasWon) state.ballotsWon += 1;
  // The winning ballot stays in view for as long as anyone leads.
  if (hasWon || (race.reply.isLate && state.servers.every(({ role }) => role !== LEADER)))
    state.decidedRace = race;
}

const formatTime = (seconds: number): string => `${Math.round(1000 * seconds)} ms`;

const createDisc = (agent: number, text: string, at: PlotPosition, style: SceneStyle): PlotPoint => ({
  name: `Agent ${agent}: ${text}`,
  at,
  style,
  text,
  size: 'node',
  room: DISC_ROOM,
  agent,
});

function createArrow([x0, y0]: PlotPosition, [x1, y1]: PlotPosition): PlotLine {
  const tip = [x0 + ARROW_SHARE * (x1 - x0), y0 + ARROW_SHARE * (y1 - y0)] as const;
  return { positions: [[x0, y0], tip], style: MESSAGE, look: 'thick', isArrow: true };
}

/** The timeout as a bar that ends at a wall, or that runs out of the picture. */
function drawTimeout({ timeout }: Race, end: number): Omit<Drawing, 'points'> {
  const bottom = Y.bar - BAR_HEIGHT / 2;
  const right = Math.min(1, end);
  const bar = createOutline({ left: X.start, right, bottom, top: bottom + BAR_HEIGHT }, AGENT);
  const overdue = createOutline({ left: end, right: 1, bottom, top: Y.wall }, LATE);
  const ending: PlotLine[] =
    end < 1
      ? [
          { ...overdue, look: 'area' },
          {
            positions: [
              [end, bottom],
              [end, Y.wall],
            ],
            style: DEADLINE,
            look: 'thick',
          },
        ]
      : [
          {
            positions: [
              [X.reply, Y.bar],
              [1, Y.bar],
            ],
            style: DEADLINE,
            isArrow: true,
          },
        ];
  // The label of a short bar stands after its wall.
  const labelX = end < 0.5 ? end + 0.22 : (X.start + right) / 2;
  return {
    lines: [{ ...bar, look: 'area' }, ...ending],
    landmarks: [
      { at: [labelX, Y.bar], text: `timeout ${formatTime(timeout)}`, colour: 'ink', isLarge: true },
    ],
  };
}

function drawRace(race: Race, host: Host, values: Values): Drawing {
  const { reply, ballot, timeout } = race;
  const proposer = proposerOf(ballot, host.n);
  const roundTrip = (reply?.arrived ?? roundTripSeconds(host, values)) || timeout;
  const toX = (seconds: number): number => X.start + ((X.reply - X.start) * seconds) / roundTrip;
  const { lines, landmarks } = drawTimeout(race, toX(timeout));
  const start = [X.start, Y.proposer] as const;
  const asker = createDisc(proposer, 'asks', start, DEADLINE);
  if (!reply) return { lines, points: [asker], landmarks };
  const turn = [toX(reply.sent), Y.acceptor] as const;
  const end = [toX(reply.arrived), Y.proposer] as const;
  const style = reply.isLate ? LATE : IN_TIME;
  return {
    lines: [...lines, createArrow(start, turn), createArrow(turn, end)],
    points: [
      asker,
      createDisc(reply.from, 'yes', turn, AGENT),
      createDisc(proposer, reply.isLate ? 'late' : 'wins', end, style),
    ],
    landmarks: [
      ...landmarks,
      {
        at: [X.verdict, Y.verdict],
        text: `reply at ${formatTime(reply.arrived)}`,
        colour: style.colour,
        isLarge: true,
      },
    ],
  };
}

/** A tile for each committed command or, until a ballot has won, for each cancelled one. The last counts any others. */
function listOutcomes({ servers, ballots, committed, ballotsWon }: State): PlotPoint[] {
  const open = servers.filter(({ role }) => role === PREPARING).length;
  const [style, count] = committed + ballotsWon > 0 ? [COMMITTED, committed] : [CANCELLED, ballots - open];
  const pitch = (1 - X.start) / MAX_TILES;
  return Array.from({ length: Math.min(count, MAX_TILES) }, (_, tile) => ({
    name: style.label,
    at: [X.start + (tile + 0.44) * pitch, Y.tiles],
    style,
    text: count > MAX_TILES && tile === MAX_TILES - 1 ? `+${count - tile}` : undefined,
    size: 'tile',
    room: [0.88 * pitch, 2 * Y.tiles],
  }));
}

export function raceScenes(state: State, host: Host, values: Values): PlotScene[] {
  const race = state.decidedRace ?? state.races.findLast(({ reply }) => !reply);
  const { lines, points, landmarks }: Drawing = race
    ? drawRace(race, host, values)
    : {
        lines: [],
        points: [],
        landmarks: [{ at: [0.5, Y.proposer], text: 'No open ballot', isLarge: true }],
      };
  return [
    {
      kind: 'plot',
      label: 'Round trip and timeout',
      isLabelled: true,
      showsFigure: true,
      x: { range: [0, 1] },
      y: { range: [0, 1] },
      lines,
      points: [...points, ...listOutcomes(state)],
      landmarks,
    },
  ];
}
