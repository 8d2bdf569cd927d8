// Draws the situation of Figure 8 in the Raft paper. A majority stores entry A, while a rival server has entry
// B from a later term at the same index. If the leader crashes, the rival may win and overwrite A, unless the
// leader has already replicated a newer entry C. No server reads what is recorded here.

import type { Hue } from '../../../../contract/frame.ts';
import type { Host } from '../../../../contract/host.ts';
import type { PlotLine, PlotPoint, PlotScene, SceneStyle } from '../../../../contract/scene.ts';
import { createOutline } from '../../shared/outline.ts';
import { entryAt, lastLogIndex, lastLogTerm, NO_OP_ENTRY, termAt } from './log.ts';
import type { Conflict, State } from './state.ts';

const MAX_SERVERS = 25;
/** The picture gives way to the logs once they have grown by more entries than this. */
const MAX_LATER_ENTRIES = 1;

/** The centres of the columns, the widths of tiles and the height of all rows, as shares of the picture. */
const X = { server: 0.04, before: 0.175, newer: 0.31, vote: 0.545, after: 0.79, newerAfter: 0.925 };
const TILE_WIDTH = 0.115;
const VOTE_WIDTH = 0.25;
const SERVER_WIDTH = 0.08;
const OUTLINE_WIDTH = 1.2 * TILE_WIDTH;
const ROWS_HEIGHT = 0.81;
/** A mark (a server, an entry or a vote) is less tall than its row. */
const MARK_SHARE_OF_ROW = 0.76;
/** The heights of the texts above and below the rows. */
const Y = { title: 0.955, heading: 0.875, reason: -0.07, bottom: -0.1 };
/** The left and right edge of each step's tinted panel. */
const PANELS = { Before: [0.095, 0.385], Election: [0.405, 0.685], After: [0.705, 1] };
const PANEL_BOTTOM = -0.02;

const OLD_ENTRY: SceneStyle = { label: 'Old entry', colour: 'blue', glyph: 'A' };
const RIVAL_ENTRY: SceneStyle = { label: 'Rival entry', colour: 'wrong', glyph: 'B' };
const NEWER_ENTRY: SceneStyle = { label: 'Newer entry', colour: 'green', glyph: 'C' };
const NO_OP: SceneStyle = { ...NEWER_ENTRY, label: 'Newer entry, a no-op' };
const OTHER_ENTRY: SceneStyle = { label: '', colour: 'grey', glyph: 'other' };
/** An answer has the colour of the entry that decides it. */
const GRANTED: SceneStyle = { label: '', colour: RIVAL_ENTRY.colour, pale: true };
const REFUSED: SceneStyle = { label: '', colour: NEWER_ENTRY.colour, pale: true };
const SERVER: SceneStyle = { label: '', colour: 'grey', pale: true };
const MAJORITY: SceneStyle = { label: '', colour: 'ink' };
const PANEL: SceneStyle = { label: '', colour: 'grey', pale: true };

/** What is drawn on one of the three PANELS. */
type Step = Required<Pick<PlotScene, 'lines' | 'points' | 'landmarks'>>;
type Landmark = Step['landmarks'][number];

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

const hasNewerEntry = ({ lastTerms, rival }: Conflict, agent: number): boolean =>
  lastTerms[agent] > lastTerms[rival];

/** The centre of an agent's row, with agent 0 at the top. The row's edges are at `agent` ± 0.5. */
const rowY = ({ terms }: Conflict, agent: number): number => ROWS_HEIGHT * (1 - (agent + 0.5) / terms.length);

const measureMarkHeight = ({ terms }: Conflict): number => (MARK_SHARE_OF_ROW * ROWS_HEIGHT) / terms.length;

function createTile(
  conflict: Conflict,
  agent: number,
  x: number,
  style: SceneStyle,
  term: number,
  when: string,
): PlotPoint {
  return {
    name: `Agent ${agent} ${when}: entry ${style.glyph}`,
    at: [x, rowY(conflict, agent)],
    style,
    note: `term ${term}`,
    size: 'tile',
    room: [TILE_WIDTH, measureMarkHeight(conflict)],
    agent,
  };
}

/** The contested entry of each server that has one. */
function listEntries(conflict: Conflict, terms: readonly number[], x: number, when: string): PlotPoint[] {
  const styles = { [conflict.term]: OLD_ENTRY, [conflict.terms[conflict.rival]]: RIVAL_ENTRY };
  return terms.flatMap((term, agent) =>
    term < 1 ? [] : createTile(conflict, agent, x, styles[term] ?? OTHER_ENTRY, term, when),
  );
}

/** An outline around each run of adjacent servers that stored A before the crash. */
function outlineMajority(conflict: Conflict, x: number): PlotLine[] {
  const { terms, term } = conflict;
  const [left, right] = [x - OUTLINE_WIDTH / 2, x + OUTLINE_WIDTH / 2];
  return terms.flatMap((own, first): PlotLine[] => {
    if (own !== term || terms[first - 1] === term) return [];
    // `first` starts a run of holders of A. The appended 0 is no term, so it ends a run that reaches the last server.
    const end = [...terms, 0].findIndex((other, agent) => agent > first && other !== term);
    const [top, bottom] = [rowY(conflict, first - 0.5), rowY(conflict, end - 0.5)];
    return [createOutline({ left, right, top, bottom }, MAJORITY)];
  });
}

function createServer(conflict: Conflict, agent: number): PlotPoint {
  return {
    name: `Agent ${agent}`,
    at: [X.server, rowY(conflict, agent)],
    style: SERVER,
    text: `S${agent}`,
    size: 'node',
    room: [SERVER_WIDTH, measureMarkHeight(conflict)],
    agent,
  };
}

/** Puts a step on a tinted panel, under its title and a heading that says what happened in it. */
function frameStep(title: keyof typeof PANELS, heading: string, colour: Hue, step: Step): Step {
  const [left, right] = PANELS[title];
  const centre = (left + right) / 2;
  const panel = createOutline({ left, right, top: 1, bottom: PANEL_BOTTOM }, PANEL);
  return {
    lines: [{ ...panel, look: 'area' }, ...step.lines],
    points: step.points,
    landmarks: [
      { at: [centre, Y.title], text: title, isLarge: true },
      { at: [centre, Y.heading], text: heading, colour, isLarge: true },
      ...step.landmarks,
    ],
  };
}

/** The servers and their logs, up to the leader's crash. */
function drawBefore(conflict: Conflict): Step {
  const { term, terms, lastTerms, isNoOp } = conflict;
  const agents = [...terms.keys()];
  const newerEntries = agents
    .filter((agent) => hasNewerEntry(conflict, agent))
    .map((agent) =>
      createTile(conflict, agent, X.newer, isNoOp ? NO_OP : NEWER_ENTRY, lastTerms[agent], 'before'),
    );
  const heading = `A is on ${countCopies(terms, term)} of ${terms.length}`;
  return frameStep('Before', heading, OLD_ENTRY.colour, {
    lines: outlineMajority(conflict, X.before),
    points: [
      ...agents.map((agent) => createServer(conflict, agent)),
      ...listEntries(conflict, terms, X.before, 'before'),
      ...newerEntries,
    ],
    landmarks: [],
  });
}

/** Nothing where the logs at the crash do not explain the answer. */
function explainVote(conflict: Conflict, agent: number, isGranted: boolean): string | undefined {
  if (agent === conflict.rival) return 'the candidate';
  if (hasNewerEntry(conflict, agent)) return isGranted ? undefined : 'C is newer';
  return isGranted && conflict.terms[agent] === conflict.term ? 'B is newer' : undefined;
}

function createVote(conflict: Conflict, agent: number, isGranted: boolean): PlotPoint {
  return {
    name: `Agent ${agent} ${isGranted ? 'votes for' : 'refuses'} agent ${conflict.rival}`,
    at: [X.vote, rowY(conflict, agent)],
    style: isGranted ? GRANTED : REFUSED,
    text: isGranted ? 'yes' : 'no',
    note: explainVote(conflict, agent, isGranted),
    size: 'tile',
    room: [VOTE_WIDTH, measureMarkHeight(conflict)],
    agent,
  };
}

/** How the servers that hold the old entry, and so decide the election, answered. */
function explainVotes(conflict: Conflict): Landmark[] {
  const { votes, terms, term, hasWon } = conflict;
  const at = [X.vote, Y.reason] as const;
  const isRefused = votes.some((vote, agent) => vote === false && hasNewerEntry(conflict, agent));
  if (isRefused && !hasWon)
    return [{ at, text: 'A newer entry protects A', colour: REFUSED.colour, isLarge: true }];
  const isGranted = votes.some((vote, agent) => vote === true && terms[agent] === term);
  return isGranted
    ? [{ at, text: 'Holders of A vote for its rival', colour: GRANTED.colour, isLarge: true }]
    : [];
}

/** The rival's latest election since the leader's crash. */
function drawElection(conflict: Conflict): Step {
  const { votes, leader, hasWon } = conflict;
  const heading = `S${conflict.rival} ${hasWon ? 'wins' : 'gets'} ${votes.filter(Boolean).length} of ${votes.length}`;
  const absence: Landmark[] =
    votes[leader] === null ? [{ at: [X.vote, rowY(conflict, leader)], text: 'crashed' }] : [];
  return frameStep('Election', heading, 'ink', {
    lines: [],
    points: votes.flatMap((vote, agent) => (vote === null ? [] : createVote(conflict, agent, vote))),
    landmarks: [...absence, ...explainVotes(conflict)],
  });
}

/** The newer entry on each server that had it at the crash and still has. */
function listKeptNewerEntries(state: State, conflict: Conflict): PlotPoint[] {
  const style = conflict.isNoOp ? NO_OP : NEWER_ENTRY;
  return state.servers.flatMap(({ log }, agent) => {
    if (!hasNewerEntry(conflict, agent)) return [];
    const term = conflict.lastTerms[agent];
    for (let index = conflict.index + 1; index <= conflict.lastIndex; index++)
      if (termAt(log, index) === term) return createTile(conflict, agent, X.newerAfter, style, term, 'now');
    return [];
  });
}

/** The contested entry as each server has it now. */
function drawAfter(state: State, conflict: Conflict): Step {
  const terms = readTerms(state, conflict.index);
  const isLost = 2 * countCopies(terms, conflict.term) <= terms.length;
  const { colour } = isLost ? RIVAL_ENTRY : OLD_ENTRY;
  return frameStep('After', isLost ? 'A is lost' : 'A remains', colour, {
    lines: outlineMajority(conflict, X.after),
    points: [...listEntries(conflict, terms, X.after, 'now'), ...listKeptNewerEntries(state, conflict)],
    landmarks: [],
  });
}

/**
 * Before the leader crashes, only the logs are drawn. The crash records them, and the election and its outcome are
 * then drawn beside that record, until the logs have grown past it.
 */
export function conflictScenes(state: State, host: Host): PlotScene[] {
  const isCurrent = ({ lastIndex }: Conflict): boolean =>
    state.servers.every(({ log }) => lastLogIndex(log) <= lastIndex + MAX_LATER_ENTRIES);
  const atCrash = state.conflict && isCurrent(state.conflict) ? state.conflict : null;
  const conflict = atCrash ?? findConflict(state, host);
  if (!conflict) return [];
  const steps = [drawBefore(conflict)];
  if (atCrash) steps.push(drawElection(atCrash), drawAfter(state, atCrash));
  return [
    {
      kind: 'plot',
      label: `Two versions of entry ${conflict.index}`,
      main: true,
      isLabelled: true,
      x: { range: [0, 1] },
      y: { range: [Y.bottom, 1] },
      lines: steps.flatMap(({ lines }) => lines),
      points: steps.flatMap(({ points }) => points),
      landmarks: steps.flatMap(({ landmarks }) => landmarks),
    },
  ];
}
