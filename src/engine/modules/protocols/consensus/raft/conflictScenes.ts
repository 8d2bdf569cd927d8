// Draws the situation of Figure 8 in the Raft paper. A majority stores entry A, while a rival server has entry
// B from a later term at the same index. If the leader crashes, the rival may win and overwrite A, unless the
// leader has already replicated a newer entry C. No server reads what is recorded here.

import type { Host } from '../../../../contract/host.ts';
import type { PlotLine, PlotPoint, PlotPosition, PlotScene, SceneStyle } from '../../../../contract/scene.ts';
import { entryAt, lastLogIndex, lastLogTerm, NO_OP_ENTRY, termAt } from './log.ts';
import type { Conflict, State } from './state.ts';

const MAX_SERVERS = 25;
/** The picture gives way to the logs once they have grown by more entries than this. */
const MAX_LATER_ENTRIES = 1;

/** The centres of the columns, the width of a tile and the height of all rows, as shares of the picture. */
const X = { server: 0.02, before: 0.125, newer: 0.24, vote: 0.46, rival: 0.745, after: 0.905 };
const TILE_WIDTH = 0.1;
const VOTE_WIDTH = 0.32;
const ROWS_HEIGHT = 0.85;

const OLD_ENTRY: SceneStyle = { label: '', colour: 'blue', glyph: 'A' };
const RIVAL_ENTRY: SceneStyle = { label: '', colour: 'wrong', glyph: 'B' };
const NEWER_ENTRY: SceneStyle = { label: '', colour: 'paleBlue', glyph: 'C' };
const INK: SceneStyle = { label: '', colour: 'ink' };
const GREY: SceneStyle = { label: '', colour: 'grey' };

/** The term of each server's entry at `index`. It is below 1 if the server has no such entry. */
const readTerms = ({ servers }: State, index: number): number[] =>
  servers.map(({ log }) => termAt(log, index));

const countCopies = (terms: readonly number[], term: number): number =>
  terms.filter((other) => other === term).length;

/**
 * Finds a rival whose last term starts at an index where the leader has an entry from an earlier term that a
 * majority stores. Null if there is none, or if the run is not recorded.
 */
function findConflict(state: State, { n, log }: Host): Conflict | null {
  const { servers, currentLeader: leader } = state;
  if (!log || n > MAX_SERVERS || leader < 0) return null;
  const { log: leaderLog, currentTerm } = servers[leader];
  for (const [rival, { log: rivalLog }] of servers.entries()) {
    const rivalTerm = lastLogTerm(rivalLog);
    if (rivalTerm < 1 || rivalTerm >= currentTerm) continue;
    let index = lastLogIndex(rivalLog);
    while (termAt(rivalLog, index - 1) === rivalTerm) index -= 1;
    const [term, terms] = [termAt(leaderLog, index), readTerms(state, index)];
    const isOlderThanRival = term >= 1 && term < rivalTerm;
    if (!isOlderThanRival || 2 * countCopies(terms, term) <= n) continue;
    const hasNewer = servers.map((server) => lastLogTerm(server.log) > rivalTerm);
    const lastIndex = lastLogIndex(leaderLog);
    return {
      index,
      term,
      terms,
      hasNewer,
      isNoOp: entryAt(leaderLog, index + 1)?.kind === NO_OP_ENTRY,
      lastIndex,
      leader,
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

const rowOf = ({ terms }: Conflict, agent: number): number =>
  ROWS_HEIGHT * (1 - (agent + 0.5) / terms.length);

const rivalPosition: PlotPosition = [X.rival, ROWS_HEIGHT / 2];

function createTile(
  conflict: Conflict,
  agent: number,
  x: number,
  style: SceneStyle,
  when: string,
): PlotPoint {
  return {
    name: `Agent ${agent} ${when}: entry ${style.glyph}`,
    at: [x, rowOf(conflict, agent)],
    style,
    size: 'tile',
    room: [TILE_WIDTH, (0.76 * ROWS_HEIGHT) / conflict.terms.length],
    agent,
  };
}

/** The contested entry of each server that has one. */
function listEntries(conflict: Conflict, terms: readonly number[], x: number, when: string): PlotPoint[] {
  const styles = { [conflict.term]: OLD_ENTRY, [conflict.terms[conflict.rival]]: RIVAL_ENTRY };
  return terms.flatMap((term, agent) =>
    term < 1 ? [] : createTile(conflict, agent, x, styles[term] ?? { ...GREY, glyph: 'other' }, when),
  );
}

/** A ring around each run of servers that belonged to the majority. */
function ringMajority(conflict: Conflict, x: number): PlotLine[] {
  const { terms, term } = conflict;
  const [left, right] = [x - 0.6 * TILE_WIDTH, x + 0.6 * TILE_WIDTH];
  return terms.flatMap((own, first): PlotLine[] => {
    if (own !== term || terms[first - 1] === term) return [];
    const end = [...terms, 0].findIndex((other, agent) => agent > first && other !== term);
    const [top, bottom] = [rowOf(conflict, first - 0.5), rowOf(conflict, end - 0.5)];
    const positions: PlotPosition[] = [
      [left, top],
      [right, top],
      [right, bottom],
      [left, bottom],
      [left, top],
    ];
    return [{ positions, style: INK }];
  });
}

/** A server's answer to the rival, with its reason. */
function describeVote({ votes, terms, term, hasNewer, isNoOp, rival }: Conflict, agent: number): string {
  if (agent === rival) return 'yes: B is its own';
  if (!votes[agent]) return hasNewer[agent] ? `no: ${isNoOp ? 'no-op' : 'C'} newer than B` : 'no';
  if (terms[agent] === term) return 'yes: B newer than A';
  return terms[agent] < 1 ? 'yes: has neither' : 'yes';
}

/** Each answer that the rival has received, with a line from those that are votes. */
function drawVotes(conflict: Conflict, { alive }: Host): Required<Pick<PlotScene, 'lines' | 'landmarks'>> {
  const { votes, terms, term, leader } = conflict;
  const voters = [...terms.keys()].filter((agent) => votes[agent] !== null);
  const labelAt = (agent: number): PlotPosition => [X.vote, rowOf(conflict, agent)];
  const absence = alive[leader] ? 'crashed, restarted' : 'crashed';
  return {
    lines: voters
      .filter((agent) => votes[agent])
      .map((agent) => ({
        positions: [[X.vote + VOTE_WIDTH / 2, rowOf(conflict, agent)], rivalPosition],
        style: INK,
      })),
    landmarks: [
      ...voters.map((agent) => {
        const { colour } = votes[agent] ? RIVAL_ENTRY : OLD_ENTRY;
        // The holders of the old entry decide the election.
        const isDecisive = terms[agent] === term;
        return {
          at: labelAt(agent),
          text: describeVote(conflict, agent),
          colour: isDecisive ? colour : undefined,
        };
      }),
      ...(votes[leader] !== null ? [] : [{ at: labelAt(leader), text: absence }]),
    ],
  };
}

/** The election that followed the leader's crash, and the contested entry now. */
function drawOutcome(
  state: State,
  host: Host,
  conflict: Conflict,
): Required<Pick<PlotScene, 'lines' | 'points' | 'landmarks'>> {
  const { index, term, terms, rival, votes, hasWon } = conflict;
  const now = readTerms(state, index);
  const copies = countCopies(now, term);
  const { lines, landmarks } = drawVotes(conflict, host);
  const overwrites = now.flatMap((own, agent): PlotLine[] =>
    hasWon && own === terms[rival]
      ? [
          {
            positions: [rivalPosition, [X.after - TILE_WIDTH / 2, rowOf(conflict, agent)]],
            style: RIVAL_ENTRY,
          },
        ]
      : [],
  );
  const tally = `${votes.filter(Boolean).length} of ${terms.length} votes`;
  const isLost = 2 * copies <= terms.length;
  return {
    lines: [...lines, ...overwrites, ...ringMajority(conflict, X.after)],
    points: [
      {
        name: `Agent ${rival} with entry B: ${tally}`,
        at: rivalPosition,
        style: hasWon ? RIVAL_ENTRY : { ...RIVAL_ENTRY, pale: true },
        size: 'node',
        agent: rival,
      },
      ...listEntries(conflict, now, X.after, 'now'),
    ],
    landmarks: [
      ...landmarks,
      { at: [0.53, 1], text: 'Election', note: `B ${hasWon ? 'wins with' : 'has'} ${tally}`, colour: 'ink' },
      { at: [X.after, 1], text: 'After', note: isLost ? 'A overwritten' : 'A still there', colour: 'ink' },
    ],
  };
}

/** The logs up to the leader's crash, and from then on what became of them. None once the logs have grown past it. */
export function conflictScenes(state: State, host: Host): PlotScene[] {
  const isCurrent = ({ lastIndex }: Conflict): boolean =>
    state.servers.every(({ log }) => lastLogIndex(log) <= lastIndex + MAX_LATER_ENTRIES);
  const past = state.conflict && isCurrent(state.conflict) ? state.conflict : null;
  const conflict = past ?? findConflict(state, host);
  if (!conflict) return [];
  const { index, terms, hasNewer, isNoOp } = conflict;
  const newer = isNoOp ? { ...NEWER_ENTRY, glyph: 'no-op' } : NEWER_ENTRY;
  const { lines = [], points = [], landmarks = [] } = past ? drawOutcome(state, host, past) : {};
  return [
    {
      kind: 'plot',
      label: `Two versions of entry ${index}`,
      main: true,
      isLabelled: true,
      x: { range: [0, 1] },
      y: { range: [-0.01, 1] },
      lines: [...ringMajority(conflict, X.before), ...lines],
      points: [
        ...terms.map(
          (_, agent): PlotPoint => ({
            name: `Agent ${agent}`,
            at: [X.server, rowOf(conflict, agent)],
            style: { ...GREY, pale: true },
            text: String(agent),
            size: 'node',
            room: [0.065, (0.76 * ROWS_HEIGHT) / terms.length],
            agent,
          }),
        ),
        ...listEntries(conflict, terms, X.before, 'before'),
        ...hasNewer.flatMap((has, agent) =>
          has ? createTile(conflict, agent, X.newer, newer, 'before') : [],
        ),
        ...points,
      ],
      landmarks: [
        { at: [X.before, 1], text: 'Before', note: 'a majority has A', colour: 'ink' },
        ...landmarks,
      ],
    },
  ];
}
