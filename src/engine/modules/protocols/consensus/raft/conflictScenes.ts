// Draws the situation of Figure 8 in the Raft paper. A majority stores entry A, while a rival server has entry
// B from a later term at the same index. If the leader crashes, the rival may win and overwrite A, unless the
// leader has already replicated a newer entry C. No server reads what is recorded here.

import type { Host } from '../../../../contract/host.ts';
import type { PlotLine, PlotPoint, PlotPosition, PlotScene, SceneStyle } from '../../../../contract/scene.ts';
import { createOutline } from '../../shared/outline.ts';
import { entryAt, lastLogIndex, lastLogTerm, NO_OP_ENTRY, termAt } from './log.ts';
import type { Conflict, State } from './state.ts';

const MAX_SERVERS = 25;
/** The picture gives way to the logs once they have grown by more entries than this. */
const MAX_LATER_ENTRIES = 1;

/** Lengths are shares of the picture's side. The rival stands at the right, and every other server has a row. */
const X = { server: 0.06, firstEntry: 0.235, rival: 0.92, reason: 0.76 };
const Y = { majority: 0.97, rows: 0.92, rival: 0.345, reason: 0.72 };
const MAX_TILE_SIDE = 0.135;
const TILE_SHARE_OF_ROW = 0.7;
/** The distance between the centres of a row's tiles, in tile sides. */
const TILE_PITCH = 1.25;
const RIVAL_DIAMETER = 0.15;
const CURVE_STEPS = 20;
/** The rest of a curve is level, to leave room for an arrowhead. */
const BEND_SHARE = 0.8;

const OLD_ENTRY: SceneStyle = { label: 'Old entry', colour: 'blue', glyph: 'A' };
const RIVAL_ENTRY: SceneStyle = { label: 'Rival entry', colour: 'wrong', glyph: 'B' };
const NEWER_ENTRY: SceneStyle = { label: 'Newer entry', colour: 'green', glyph: 'C' };
const NO_OP: SceneStyle = { ...NEWER_ENTRY, label: 'Newer no-op' };
const OTHER_ENTRY: SceneStyle = { label: 'Other entry', colour: 'grey' };
const RIVAL: SceneStyle = { label: '', colour: RIVAL_ENTRY.colour };
const WALL: SceneStyle = { label: '', colour: NEWER_ENTRY.colour };
const SERVER: SceneStyle = { label: '', colour: 'grey', pale: true };
const MAJORITY: SceneStyle = { label: '', colour: OLD_ENTRY.colour };

type Landmark = NonNullable<PlotScene['landmarks']>[number];

interface Tile {
  style: SceneStyle;
  term: number;
  isErased?: boolean;
}

/** The term of each server's entry at `index`. It is below 1 if the server has no such entry. */
const readTerms = ({ servers }: State, index: number): number[] =>
  servers.map(({ log }) => termAt(log, index));

const countCopies = (terms: readonly number[], term: number): number =>
  terms.filter((other) => other === term).length;

/**
 * Finds a rival whose last term starts at an index where the leader has an entry from an earlier term that a
 * majority stores. Null if there is none, or if the run is not recorded.
 */
function findConflict(state: State, { n, log: recorder }: Host): Conflict | null {
  const { servers, currentLeader: leader } = state;
  if (!recorder || n > MAX_SERVERS || leader < 0) return null;
  const { log: leaderLog, currentTerm } = servers[leader];
  for (const [rival, { log: rivalLog }] of servers.entries()) {
    const rivalTerm = lastLogTerm(rivalLog);
    if (rivalTerm < 1 || rivalTerm >= currentTerm) continue;
    let index = lastLogIndex(rivalLog);
    while (termAt(rivalLog, index - 1) === rivalTerm) index -= 1;
    // `index` is the first entry of the rival's last term (B), and `term` is that of the leader's entry there (A).
    const term = termAt(leaderLog, index);
    const terms = readTerms(state, index);
    const isOlderThanRival = term >= 1 && term < rivalTerm;
    if (!isOlderThanRival || 2 * countCopies(terms, term) <= n) continue;
    const lastTerms = servers.map((server) => lastLogTerm(server.log));
    const lastIndex = lastLogIndex(leaderLog);
    return {
      index,
      term,
      terms,
      lastTerms,
      isNoOp: entryAt(leaderLog, index + 1)?.kind === NO_OP_ENTRY,
      lastIndex,
      rival,
      votes: terms.map(() => null),
      hasWon: false,
    };
  }
  return null;
}

/** Call it when an agent crashes, before the leader is updated. */
export function recordConflict(state: State, host: Host, agent: number): void {
  if (agent === state.currentLeader) state.conflict = findConflict(state, host) ?? state.conflict;
}

/** Call it when a server answers a candidate, or a candidate votes for itself. Only the latest election is kept. */
export function recordVote({ conflict }: State, voter: number, candidate: number, isGranted: boolean): void {
  if (conflict?.rival !== candidate || conflict.hasWon) return;
  if (voter === candidate) conflict.votes.fill(null);
  conflict.votes[voter] = isGranted;
}

export function recordWinner({ conflict }: State, agent: number): void {
  if (conflict?.rival === agent) conflict.hasWon = true;
}

const hasNewerEntry = ({ lastTerms, rival }: Conflict, agent: number): boolean =>
  lastTerms[agent] > lastTerms[rival];

const measureRow = ({ terms }: Conflict): number => Y.rows / (terms.length - 1);

const measureTile = (conflict: Conflict): number =>
  Math.min(MAX_TILE_SIDE, TILE_SHARE_OF_ROW * measureRow(conflict));

const rowY = (conflict: Conflict, agent: number): number =>
  Y.rows - ((agent > conflict.rival ? agent - 1 : agent) + 0.5) * measureRow(conflict);

const tileX = (conflict: Conflict, place: number): number =>
  X.firstEntry + place * TILE_PITCH * measureTile(conflict);

/** A server's contested entry at the crash, followed by its replacement or else by the newer entry. */
function listTiles({ servers }: State, conflict: Conflict, agent: number): Tile[] {
  const { index, terms, lastTerms, rival, isNoOp } = conflict;
  const styles = { [conflict.term]: OLD_ENTRY, [terms[rival]]: RIVAL_ENTRY };
  const { log } = servers[agent];
  const before = terms[agent];
  const now = termAt(log, index);
  const tiles: Tile[] = [...new Set([before, now])]
    .filter((term) => term >= 1)
    .map((term) => ({
      style: styles[term] ?? OTHER_ENTRY,
      term,
      isErased: term !== now && index >= log.baseIndex,
    }));
  if (before === now && hasNewerEntry(conflict, agent))
    tiles.push({ style: isNoOp ? NO_OP : NEWER_ENTRY, term: lastTerms[agent] });
  return tiles;
}

function createTile(
  conflict: Conflict,
  agent: number,
  { style, term, isErased }: Tile,
  at: PlotPosition,
): PlotPoint {
  const label = `${style.label}, term ${term}`;
  return {
    name: `Agent ${agent}: ${label}${isErased ? ', overwritten' : ''}`,
    at,
    style: { ...style, label, pale: isErased },
    icon: isErased ? 'strike' : undefined,
    size: 'tile',
    room: [measureTile(conflict), measureTile(conflict)],
    agent,
  };
}

/** A server's disc and entries. The rival's entry is under its disc. */
function drawServer(conflict: Conflict, { alive }: Host, agent: number, tiles: Tile[]): PlotPoint[] {
  const isRival = agent === conflict.rival;
  const diameter = isRival ? RIVAL_DIAMETER : 0.8 * measureTile(conflict);
  const y = rowY(conflict, agent);
  const disc: PlotPoint = {
    name: `Agent ${agent}${alive[agent] ? '' : ', crashed'}`,
    at: isRival ? [X.rival, Y.rival] : [X.server, y],
    style: isRival && alive[agent] ? RIVAL : SERVER,
    ...(alive[agent] ? { text: isRival ? 'rival' : `S${agent}` } : { icon: 'cross' }),
    size: 'node',
    room: [diameter, diameter],
    agent,
  };
  if (isRival)
    return [
      disc,
      ...tiles
        .slice(-1)
        .map((tile) => createTile(conflict, agent, tile, [X.rival, Y.rival - 1.1 * diameter])),
    ];
  return [
    disc,
    ...tiles.map((tile, place) => createTile(conflict, agent, tile, [tileX(conflict, place), y])),
  ];
}

/** An outline around each run of adjacent rows that stored A before the crash. */
function outlineMajority(conflict: Conflict): PlotLine[] {
  const rows = [...conflict.terms.keys()].filter((agent) => agent !== conflict.rival);
  const holdsOld = (row: number): boolean => conflict.terms[rows[row]] === conflict.term;
  const reach = (TILE_PITCH * measureTile(conflict)) / 2;
  return rows.flatMap((agent, first) => {
    if (!holdsOld(first) || holdsOld(first - 1)) return [];
    let last = first;
    while (holdsOld(last + 1)) last += 1;
    const [top, bottom] = [rowY(conflict, agent) + reach, rowY(conflict, rows[last]) - reach];
    return createOutline({ left: X.firstEntry - reach, right: X.firstEntry + reach, top, bottom }, MAJORITY);
  });
}

/** A line of a fan: it leaves the hub at an angle, and levels off before it reaches its row. */
function createCurve([hubX, hubY]: PlotPosition, [x, y]: PlotPosition): PlotPosition[] {
  const bend = Array.from({ length: CURVE_STEPS + 1 }, (_, step): PlotPosition => {
    const share = step / CURVE_STEPS;
    return [hubX + BEND_SHARE * share * (x - hubX), hubY + share * (2 - share) * (y - hubY)];
  });
  return [...bend, [x, y]];
}

const isProtected = (conflict: Conflict, agent: number): boolean =>
  conflict.votes[agent] === false && hasNewerEntry(conflict, agent);

/** The rival's request to a server that has answered. It is bold if granted, and a newer entry stops it at a wall. */
function drawRequest(conflict: Conflict, agent: number, tileCount: number): PlotLine[] {
  const isGranted = conflict.votes[agent];
  if (isGranted === null || agent === conflict.rival) return [];
  const y = rowY(conflict, agent);
  const end = tileX(conflict, tileCount - 0.5);
  const createArrow = (x: number, style: SceneStyle): PlotLine => ({
    positions: createCurve([X.rival, Y.rival], [x, y]),
    style,
    look: 'thick',
    isArrow: true,
  });
  if (isGranted) return [createArrow(end, RIVAL)];
  const refused = createArrow(end + 0.03, { ...RIVAL, pale: true });
  if (!isProtected(conflict, agent)) return [refused];
  const reach = measureRow(conflict) / 2;
  const wall = createOutline(
    { left: end + 0.005, right: end + 0.015, top: y + reach, bottom: y - reach },
    WALL,
  );
  return [refused, { ...wall, look: 'thick' }];
}

/** How the servers that hold the old entry, and so decide the election, answered. */
function explainVotes(conflict: Conflict): Landmark[] {
  const { votes, terms, term, hasWon } = conflict;
  const note = `rival ${hasWon ? 'wins' : 'gets'} ${votes.filter(Boolean).length} of ${votes.length} votes`;
  const label = { at: [X.reason, Y.reason], note, isLarge: true } as const;
  if (!hasWon && votes.some((_, agent) => isProtected(conflict, agent)))
    return [{ ...label, text: 'C is newer than B', colour: WALL.colour }];
  const isGranted = votes.some((vote, agent) => vote === true && terms[agent] === term);
  return isGranted ? [{ ...label, text: 'B is newer than A', colour: RIVAL.colour }] : [];
}

const rankByLetter = ({ style }: PlotPoint): number => style.glyph?.charCodeAt(0) ?? 0;

function labelMajority({ term, terms }: Conflict, rows: Tile[][]): Landmark {
  const copies = rows.flat().filter((tile) => tile.term === term && !tile.isErased).length;
  const text = 2 * copies > terms.length ? `A is on ${copies} of ${terms.length}` : 'A is overwritten';
  return { at: [X.firstEntry, Y.majority], text, colour: MAJORITY.colour, isLarge: true };
}

/**
 * Before the leader crashes, only the logs are drawn. The crash records them, and the election and its outcome are
 * then drawn over that record, until the logs have grown past it.
 */
export function conflictScenes(state: State, host: Host): PlotScene[] {
  const isCurrent = ({ lastIndex }: Conflict): boolean =>
    state.servers.every(({ log }) => lastLogIndex(log) <= lastIndex + MAX_LATER_ENTRIES);
  const conflict = state.conflict && isCurrent(state.conflict) ? state.conflict : findConflict(state, host);
  if (!conflict) return [];
  const rows = conflict.terms.map((_, agent) => listTiles(state, conflict, agent));
  const points = rows.flatMap((tiles, agent) => drawServer(conflict, host, agent, tiles));
  return [
    {
      kind: 'plot',
      label: `Two versions of entry ${conflict.index}`,
      main: true,
      isLabelled: true,
      x: { range: [0, 1] },
      y: { range: [0, 1] },
      lines: [
        ...outlineMajority(conflict),
        ...rows.flatMap(({ length }, agent) => drawRequest(conflict, agent, length)),
      ],
      // The legend follows this order.
      points: points.sort((a, b) => rankByLetter(a) - rankByLetter(b)),
      landmarks: [labelMajority(conflict, rows), ...explainVotes(conflict)],
    },
  ];
}
