// Draws Figure 8 of the Raft paper as three frames: the logs, the election and its outcome. A majority stores an old
// entry, while a rival has one from a later term at the same index. If the leader crashes, the rival may win and
// overwrite the old entry, unless the leader has replicated a newer one. No server reads what is recorded here.

import type { Host } from '../../../../contract/host.ts';
import { archBetween } from '../../../../contract/plotLayout.ts';
import type { PlotLine, PlotPoint, PlotScene, SceneStyle } from '../../../../contract/scene.ts';
import { createOutline } from '../../shared/outline.ts';
import { historyAt } from '../../shared/replicatedLog/history.ts';
import { entryAt, lastLogIndex, lastLogTerm, NO_OP_ENTRY, termAt } from './log.ts';
import type { Conflict, State } from './state.ts';

const MAX_SERVERS = 25;
/** The picture gives way to the logs once they have grown by more entries than this. */
const MAX_LATER_ENTRIES = 1;

/** Lengths are shares of the picture's side. Every frame has a heading, and a row of discs at its bottom. */
const FRAMES = [
  { top: 1, bottom: 0.655 },
  { top: 0.64, bottom: 0.36 },
  { top: 0.345, bottom: 0 },
];
const [BEFORE, ELECTION, AFTER] = FRAMES.keys();
const MARGIN = 0.025;
const HEADING_DROP = 0.038;
const DISC_HEIGHT = 0.108;
const TILE_HEIGHT = 0.064;
const GAP = 0.012;
/** The share of its column's width that a tile or a disc may fill. */
const FILL = 0.84;
/** The height of a vote's arch is the first, plus the second times its width. */
const ARCH = [0.065, 0.13];

const OLD_ENTRY: SceneStyle = { label: 'Old entry', colour: 'blue' };
const RIVAL_ENTRY: SceneStyle = { label: 'Rival entry', colour: 'wrong' };
const NEWER_ENTRY: SceneStyle = { label: 'Newer entry', colour: 'green' };
const NO_OP: SceneStyle = { ...NEWER_ENTRY, label: 'Newer no-op' };
const OTHER_ENTRY: SceneStyle = { label: 'Other entry', colour: 'grey' };
const RIVAL: SceneStyle = { label: '', colour: RIVAL_ENTRY.colour };
const NEWER: SceneStyle = { label: '', colour: NEWER_ENTRY.colour };
const LEADER: SceneStyle = { label: '', colour: 'ink' };
const PLAIN: SceneStyle = { label: '', colour: 'grey', pale: true };
const MAJORITY: SceneStyle = { label: '', colour: OLD_ENTRY.colour };

const LOOKS = {
  server: { style: { label: '', colour: 'grey' } },
  leader: { style: LEADER, text: 'leader' },
  crashed: { style: PLAIN, icon: 'cross' },
  rival: { style: RIVAL, text: 'rival' },
  'votes yes': { style: { ...RIVAL, pale: true }, text: 'yes' },
  'votes no': { style: PLAIN, text: 'no' },
  'votes no, having a newer entry': { style: NEWER, text: 'no' },
} satisfies Record<string, Partial<PlotPoint>>;
type Status = keyof typeof LOOKS;

interface Frame {
  heading: string;
  colour?: SceneStyle['colour'];
  lines: PlotLine[];
  points: PlotPoint[];
}

/** The term of each server's entry at `index`, in its log or its snapshot. It is below 1 if there is none. */
const readTerms = ({ servers, history }: State, index: number): number[] =>
  servers.map(({ log }) =>
    index < log.baseIndex ? (historyAt(history, index - 1)?.term ?? 0) : termAt(log, index),
  );

const countCopies = (terms: readonly number[], term: number): number =>
  terms.filter((other) => other === term).length;

/**
 * Finds a rival whose last term starts at an index where the leader has an entry from an earlier term that a
 * majority stores. Null if there is none, or if the run is not recorded.
 */
function findConflict(state: State, { n, links, log: recorder }: Host): Conflict | null {
  const { servers, currentLeader: leader } = state;
  if (!recorder || n > MAX_SERVERS || leader < 0) return null;
  const { log: leaderLog, currentTerm } = servers[leader];
  for (const [rival, { log: rivalLog }] of servers.entries()) {
    const rivalTerm = lastLogTerm(rivalLog);
    if (rivalTerm < 1 || rivalTerm >= currentTerm) continue;
    let index = lastLogIndex(rivalLog);
    while (termAt(rivalLog, index - 1) === rivalTerm) index -= 1;
    // `index` is the first entry of the rival's last term, and `term` is that of the leader's entry there.
    const terms = readTerms(state, index);
    const term = terms[leader];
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
      leader,
      isCutOff: terms.map((_, agent) => agent !== leader && links.distance(leader, agent) === 0),
      rival,
      votes: terms.map(() => null),
      hasWon: false,
      wasRefused: false,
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
  conflict.wasRefused ||= !isGranted && hasNewerEntry(conflict, voter);
}

export function recordWinner({ conflict }: State, agent: number): void {
  if (conflict?.rival === agent) conflict.hasWon = true;
}

const hasNewerEntry = ({ lastTerms, rival }: Conflict, agent: number): boolean =>
  lastTerms[agent] > lastTerms[rival];

/** The servers from left to right: the leader, the others that hold the old entry, the rest, and the rival. */
function orderServers(conflict: Conflict): number[] {
  const { terms, term, leader, rival } = conflict;
  const rank = (agent: number): number =>
    Number(terms[agent] === term) + Number(hasNewerEntry(conflict, agent));
  const others = [...terms.keys()].filter((agent) => agent !== leader && agent !== rival);
  return [leader, ...others.sort((a, b) => rank(b) - rank(a)), rival];
}

const measureColumn = ({ terms }: Conflict): number => (1 - 2 * MARGIN) / terms.length;
const columnX = (conflict: Conflict, agent: number): number =>
  MARGIN + (orderServers(conflict).indexOf(agent) + 0.5) * measureColumn(conflict);
const discY = (frame: number): number => FRAMES[frame].bottom + GAP + DISC_HEIGHT / 2;
const tileY = (frame: number, level: number): number =>
  discY(frame) + (DISC_HEIGHT + GAP) / 2 + (level + 0.5) * (TILE_HEIGHT + GAP);

const drawDiscs = (conflict: Conflict, frame: number, statusOf: (agent: number) => Status): PlotPoint[] =>
  conflict.terms.map((_, agent) => ({
    name: `Frame ${frame + 1}, agent ${agent}: ${statusOf(agent)}`,
    at: [columnX(conflict, agent), discY(frame)],
    ...LOOKS[statusOf(agent)],
    size: 'node',
    room: [FILL * measureColumn(conflict), DISC_HEIGHT],
    agent,
  }));

/** Each server's contested entry, with any newer one on top of the old. Only the first of each is named. */
function drawTiles(
  conflict: Conflict,
  frame: number,
  { terms, lastTerms }: Pick<Conflict, 'terms' | 'lastTerms'>,
): PlotPoint[] {
  const rivalTerm = conflict.terms[conflict.rival];
  const createTile = (agent: number, level: number, style: SceneStyle, text?: string): PlotPoint => {
    const label = `${style.label}, term ${(level === 0 ? terms : lastTerms)[agent]}`;
    return {
      name: `Frame ${frame + 1}, agent ${agent}: ${label}`,
      at: [columnX(conflict, agent), tileY(frame, level)],
      style: { ...style, label },
      text: frame === BEFORE && agent === conflict.leader ? text : undefined,
      size: 'tile',
      room: [FILL * measureColumn(conflict), TILE_HEIGHT],
      agent,
    };
  };
  const contested = terms.flatMap((term, agent) => {
    if (term === conflict.term) return createTile(agent, 0, OLD_ENTRY, 'entry');
    if (term === rivalTerm) return createTile(agent, 0, RIVAL_ENTRY);
    return term < 1 ? [] : createTile(agent, 0, OTHER_ENTRY);
  });
  const newer = terms.flatMap((term, agent) =>
    term === conflict.term && lastTerms[agent] > rivalTerm
      ? createTile(agent, 1, conflict.isNoOp ? NO_OP : NEWER_ENTRY, 'newer')
      : [],
  );
  return [...contested, ...newer];
}

/** Rings the places that the old entry had before the crash. */
function outlineMajority(conflict: Conflict, frame: number): PlotLine {
  const right = MARGIN + countCopies(conflict.terms, conflict.term) * measureColumn(conflict);
  const [y, reach] = [tileY(frame, 0), (TILE_HEIGHT + GAP) / 2];
  return createOutline({ left: MARGIN, right, top: y + reach, bottom: y - reach }, MAJORITY);
}

/** A crossed arrow from the newer entry, over the holders of the old one that it cannot reach. */
function drawCut(conflict: Conflict): Pick<Frame, 'lines' | 'points'> {
  const { terms, term, leader, isCutOff } = conflict;
  const missed = orderServers(conflict).filter(
    (agent) => terms[agent] === term && isCutOff[agent] && !hasNewerEntry(conflict, agent),
  );
  if (missed.length === 0 || !hasNewerEntry(conflict, leader)) return { lines: [], points: [] };
  const y = tileY(BEFORE, 1);
  const cut = [columnX(conflict, missed[0]), y] as const;
  const end = columnX(conflict, missed[missed.length - 1]) + (FILL * measureColumn(conflict)) / 2;
  return {
    lines: [
      { positions: [[columnX(conflict, leader), y], cut], style: NEWER, look: 'thick' },
      { positions: [cut, [end, y]], style: NEWER, look: 'dashed', isArrow: true },
    ],
    points: [
      {
        name: 'The newer entry is cut off',
        at: cut,
        style: PLAIN,
        icon: 'cross',
        size: 'node',
        room: [TILE_HEIGHT, TILE_HEIGHT],
      },
    ],
  };
}

function drawBefore(conflict: Conflict): Frame {
  const { terms, term, leader, rival } = conflict;
  const roles: Partial<Record<number, Status>> = { [leader]: 'leader', [rival]: 'rival' };
  const cut = drawCut(conflict);
  return {
    heading: `The entry is on ${countCopies(terms, term)} of ${terms.length} servers`,
    lines: [outlineMajority(conflict, BEFORE), ...cut.lines],
    points: [
      ...drawDiscs(conflict, BEFORE, (agent) => roles[agent] ?? 'server'),
      ...drawTiles(conflict, BEFORE, conflict),
      ...cut.points,
    ],
  };
}

function readVote(conflict: Conflict, agent: number): Status {
  const { votes, leader, rival } = conflict;
  if (agent === rival) return 'rival';
  if (votes[agent] === null) return agent === leader ? 'crashed' : 'server';
  if (votes[agent]) return 'votes yes';
  return hasNewerEntry(conflict, agent) ? 'votes no, having a newer entry' : 'votes no';
}

function drawElection(conflict: Conflict): Frame {
  const { votes, rival, hasWon } = conflict;
  const [rivalX, y] = [columnX(conflict, rival), discY(ELECTION)];
  const reasons = votes.flatMap((isGranted, agent): PlotPoint[] => {
    if (isGranted !== false || !hasNewerEntry(conflict, agent)) return [];
    return [
      {
        name: `Why agent ${agent} refuses: its log is newer`,
        at: [columnX(conflict, agent), tileY(ELECTION, 0)],
        style: NEWER,
        text: 'newer',
        size: 'tile',
        room: [FILL * measureColumn(conflict), TILE_HEIGHT],
        agent,
      },
    ];
  });
  const tally = `; rival ${hasWon ? 'wins' : 'gets'} ${votes.filter(Boolean).length} of ${votes.length} votes`;
  return {
    heading: `Leader crashes${votes[rival] ? tally : ''}`,
    lines: votes.flatMap((isGranted, agent): PlotLine[] => {
      if (!isGranted || agent === rival) return [];
      const x = columnX(conflict, agent);
      const positions = archBetween(
        [x, y],
        [(x + rivalX) / 2, y + ARCH[0] + ARCH[1] * (rivalX - x)],
        [rivalX, y],
      );
      return [{ positions, style: RIVAL, look: 'ribbon' }];
    }),
    points: [...drawDiscs(conflict, ELECTION, (agent) => readVote(conflict, agent)), ...reasons],
  };
}

/** The logs as they are now, once the election has a result or a copy of the old entry has come or gone. */
function drawAfter(state: State, { alive }: Host, conflict: Conflict): Frame[] {
  const { index, term, hasWon, wasRefused } = conflict;
  const terms = readTerms(state, index);
  const copies = countCopies(terms, term);
  if (!hasWon && !wasRefused && copies === countCopies(conflict.terms, term)) return [];
  const lastTerms = state.servers.map(({ log }) => lastLogTerm(log));
  const isOnMajority = 2 * copies > terms.length;
  // A wiped server has no entry, which is not an overwrite.
  const isReplaced = terms.some((now, agent) => conflict.terms[agent] === term && now >= 1 && now !== term);
  const frame: Frame = {
    heading: `The entry is on ${copies} of ${terms.length}`,
    lines: [outlineMajority(conflict, AFTER)],
    points: [
      ...drawDiscs(conflict, AFTER, (agent) => {
        if (!alive[agent]) return 'crashed';
        return agent === conflict.rival ? 'rival' : 'server';
      }),
      ...drawTiles(conflict, AFTER, { terms, lastTerms }),
    ],
  };
  if (isReplaced && !isOnMajority) return [{ ...frame, heading: 'Overwritten', colour: RIVAL.colour }];
  // The rival can still win until a majority has a newer last term.
  const rivalTerm = conflict.terms[conflict.rival];
  const protectedCopies = terms.filter((now, agent) => now === term && lastTerms[agent] > rivalTerm).length;
  const isKept = !hasWon && 2 * protectedCopies > terms.length;
  return [isKept ? { ...frame, heading: 'Kept', colour: MAJORITY.colour } : frame];
}

/** The leader's crash freezes the first frame. The others follow, until the logs have grown past the conflict. */
export function conflictScenes(state: State, host: Host): PlotScene[] {
  const isCurrent = ({ lastIndex }: Conflict): boolean =>
    state.servers.every(({ log }) => lastLogIndex(log) <= lastIndex + MAX_LATER_ENTRIES);
  const conflict = state.conflict && isCurrent(state.conflict) ? state.conflict : findConflict(state, host);
  if (!conflict) return [];
  const frames = [drawBefore(conflict)];
  if (conflict === state.conflict) frames.push(drawElection(conflict), ...drawAfter(state, host, conflict));
  const backdrops = FRAMES.map(
    (edges): PlotLine => ({ ...createOutline({ left: 0, right: 1, ...edges }, PLAIN), look: 'area' }),
  );
  return [
    {
      kind: 'plot',
      label: `Two versions of entry ${conflict.index}`,
      main: true,
      isLabelled: true,
      data: readTerms(state, conflict.index).map((term, agent) => ({
        Agent: agent,
        'Term of the entry before': conflict.terms[agent] > 0 ? conflict.terms[agent] : '',
        'Last term before': conflict.lastTerms[agent],
        Election: conflict === state.conflict ? readVote(conflict, agent) : '',
        'Term of the entry now': term > 0 ? term : '',
      })),
      x: { range: [0, 1] },
      y: { range: [0, 1] },
      lines: [...backdrops, ...frames.flatMap(({ lines }) => lines)],
      points: frames.flatMap(({ points }) => points),
      landmarks: frames.map(({ heading, colour = 'ink' }, frame) => ({
        at: [MARGIN, FRAMES[frame].top - HEADING_DROP],
        text: `${frame + 1}. ${heading}`,
        colour,
        isLarge: true,
        anchor: 'start',
      })),
    },
  ];
}
