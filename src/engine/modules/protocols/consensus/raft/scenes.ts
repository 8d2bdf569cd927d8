// Draws the servers' logs as a table, with a caption on what Raft's safety rules are doing to them. Terms start at 1,
// so a `termAt` below 1 means that the log has no entry there: it is too short, or the entry is in a snapshot.

import type { Hue } from '../../../../contract/frame.ts';
import type { Host } from '../../../../contract/host.ts';
import type { MatrixCell, MatrixRow, MatrixScene, Scene, SceneStyle } from '../../../../contract/scene.ts';
import { historyAt } from '../../shared/replicatedLog/history.ts';
import { entryAt, lastLogIndex, lastLogTerm, latestConfiguration, NO_OP_ENTRY, termAt } from './log.ts';
import { standardRules } from './rules.ts';
import { CANDIDATE, LEADER, type State } from './state.ts';

/** Up to this many entries of several terms get cells that are wide enough for longer texts. */
const MAX_WIDE_ENTRIES = 4;
/** With more empty columns, a phone has no room for those texts. */
const MIN_WIDE_ENTRIES = 3;
const MAX_SHOWN_ENTRIES = 10;
const MAX_SHOWN_SERVERS = 50;
const MAX_NAMED_SERVERS = 9;
/** A larger ring has no room for a strip of entries at each server. */
const MAX_SERVERS_WITH_STRIPS = 7;
const STRIP_ENTRIES = 4;

const TERM_HUES: readonly Hue[] = ['blue', 'purple', 'cyan', 'green', 'ochre'];
const NO_OP: SceneStyle = { label: 'Start of a term', colour: 'grey', pale: true };
const OVERWRITTEN: SceneStyle = { label: 'Overwritten', colour: 'wrong' };
const ON_MAJORITY = 'Reached a majority';
const COMPACTED: SceneStyle = { label: 'In a snapshot', colour: 'ink' };
const ENTRY_KEY: SceneStyle = { label: 'End of log (pale: uncommitted)', colour: 'blue', glyph: '1' };
const TERM_KEY: SceneStyle = { label: 'Log terms (pale: uncommitted)', colour: 'blue', glyph: '1' };

const OLD_ENTRY: SceneStyle = { label: 'Old entry', colour: 'blue' };
const RIVAL_ENTRY: SceneStyle = { label: 'Rival entry', colour: 'wrong', pale: true };
const NEWER_ENTRY: SceneStyle = { label: 'Newer entry', colour: 'green' };
const OTHER_ENTRY: SceneStyle = { label: '', colour: 'grey', pale: true };

/** Two entries for one index, of which the older has reached a majority (Figure 8). */
interface Contest {
  index: number;
  oldTerm: number;
  rivalTerm: number;
}

/** A crash resets a server's commit index. Until it has caught up, the picture shows what is in fact committed. */
function isKnownCommitted(
  { servers, history, commandsDelivered }: State,
  agent: number,
  index: number,
): boolean {
  const { log, commitIndex, commandsApplied } = servers[agent];
  if (index <= Math.max(commitIndex, log.baseIndex)) return true;
  const isReplayingAfterCrash = commandsApplied < commandsDelivered[agent];
  // `history` has every entry that any server has committed, counted from 0.
  return isReplayingAfterCrash && historyAt(history, index - 1)?.term === termAt(log, index);
}

const countCopies = ({ servers }: State, index: number, term: number): number =>
  servers.filter(({ log }) => termAt(log, index) === term).length;

/** The contest among the first `length` entries that is open, or that the rival has won. */
function findContest(state: State, length: number): Contest | undefined {
  const { servers, lastOverwrite: lost } = state;
  if (lost && 2 * lost.copies > servers.length && lost.newTerm > lost.oldTerm)
    return { index: lost.index, oldTerm: lost.oldTerm, rivalTerm: lost.newTerm };
  for (let index = 1; index <= length; index++) {
    const terms = servers.map(({ log }) => termAt(log, index)).filter((term) => term >= 1);
    const [oldTerm, rivalTerm] = [Math.min(...terms), Math.max(...terms)];
    if (oldTerm < rivalTerm && 2 * countCopies(state, index, oldTerm) > servers.length)
      return { index, oldTerm, rivalTerm };
  }
  return undefined;
}

function styleByPart(
  { index: contested, oldTerm, rivalTerm }: Contest,
  index: number,
  term: number,
): SceneStyle {
  if (index === contested && term === oldTerm) return OLD_ENTRY;
  if (term === rivalTerm) return RIVAL_ENTRY;
  return term > rivalTerm ? NEWER_ENTRY : OTHER_ENTRY;
}

/**
 * One entry of one server's log. `termPrefix` is written before its term; if it is undefined, the term is left out.
 * In a `contest`, its colour is its part in that.
 */
function createCell(
  state: State,
  agent: number,
  index: number,
  termPrefix?: string,
  contest?: Contest,
): MatrixCell | null {
  const { servers, lastOverwrite } = state;
  const { log } = servers[agent];
  if (index > lastLogIndex(log)) return null;
  const term = termAt(log, index);
  if (term < 1) return { style: COMPACTED };
  const isCommitted = isKnownCommitted(state, agent, index);
  const isNoOp = entryAt(log, index)?.kind === NO_OP_ENTRY;
  const style: SceneStyle = isNoOp
    ? NO_OP
    : {
        label: isCommitted ? 'Solid: committed' : 'Faint: awaits commit',
        colour: TERM_HUES[(term - 1) % TERM_HUES.length],
        pale: !isCommitted,
      };
  if (lastOverwrite?.index === index && lastOverwrite.servers.includes(agent))
    return {
      style: OVERWRITTEN,
      text: `${lastOverwrite.oldTerm}→${term}`,
      mark: 2 * lastOverwrite.copies > servers.length ? ON_MAJORITY : undefined,
    };
  if (contest) {
    const part = styleByPart(contest, index, term);
    // Whether the newer entry reaches a majority too decides the old one's fate.
    const hasReachedMajority =
      part === OLD_ENTRY || (part === NEWER_ENTRY && 2 * countCopies(state, index, term) > servers.length);
    return { style: part, text: `${termPrefix}${term}`, mark: hasReachedMajority ? ON_MAJORITY : undefined };
  }
  // Terms are left out only while there is one, whose no-op is the first entry.
  const commandText = isCommitted ? '✓' : undefined;
  const plainText = isNoOp ? 'start' : commandText;
  return { style, text: termPrefix === undefined ? plainText : `${termPrefix}${term}` };
}

/** Whether the agent is a candidate to which a majority must refuse its vote (section 5.4.1). */
function isUnelectable({ servers }: State, agent: number): boolean {
  const { log, role } = servers[agent];
  if (role !== CANDIDATE) return false;
  const request = { lastLogIndex: lastLogIndex(log), lastLogTerm: lastLogTerm(log) };
  const { voters } = latestConfiguration(log);
  const willing = voters.filter((voter) => standardRules.logIsUpToDate(servers[voter].log, request));
  return willing.length < standardRules.majority(voters.length);
}

/** The leader's first uncommitted entry, if a majority stores it but it is from an earlier term (section 5.4.2). */
function describeOldEntry({ servers, currentLeader }: State): string | undefined {
  if (currentLeader < 0) return undefined;
  const { log, currentTerm } = servers[currentLeader];
  const index = Math.max(...servers.map((server) => server.commitIndex)) + 1;
  const term = termAt(log, index);
  const { voters } = latestConfiguration(log);
  const copies = voters.filter((voter) => termAt(servers[voter].log, index) === term).length;
  if (term < 1 || term === currentTerm || copies < standardRules.majority(voters.length)) return undefined;
  return `Entry ${index} is on ${copies} of ${voters.length}, but uncommitted: its term is old`;
}

/**
 * Looks for a server whose last entry conflicts with one that a majority stores, and says whether it can win
 * an election (Figure 8).
 */
function describeRival({ servers }: State): string | undefined {
  const { voters } = latestConfiguration(servers[0].log);
  const logs = voters.map((voter) => servers[voter].log);
  const majority = standardRules.majority(voters.length);
  // A majority of the logs end in this term or an earlier one.
  const termToBeat = logs.map(lastLogTerm).sort((a, b) => a - b)[majority - 1];
  for (const agent of voters) {
    const index = lastLogIndex(servers[agent].log);
    const term = lastLogTerm(servers[agent].log);
    const otherTerms = logs.map((log) => termAt(log, index)).filter((other) => other >= 1 && other !== term);
    const conflictsWithMajority = otherTerms.filter((other) => other === otherTerms[0]).length >= majority;
    if (term === termToBeat || !conflictsWithMajority) continue;
    return term > termToBeat
      ? `Agent ${agent} can win: its term ${term} beats term ${termToBeat}`
      : `Agent ${agent} cannot win: its term ${term} loses to term ${termToBeat}`;
  }
  return undefined;
}

/** The first entry that is not committed, while no majority stores it. */
function describeMinority(state: State): string | undefined {
  const { servers } = state;
  const index = Math.max(...servers.map((server) => server.commitIndex)) + 1;
  const terms = [...new Set(servers.map(({ log }) => termAt(log, index)))].filter((term) => term >= 1);
  if (terms.length > 1) return `The leaders of terms ${terms.join(' and ')} each wrote an entry ${index}`;
  const copies = terms.length === 1 ? countCopies(state, index, terms[0]) : 0;
  return copies > 0 && 2 * copies <= servers.length
    ? `Entry ${index} is on only ${copies} of ${servers.length}`
    : undefined;
}

/**
 * The caption: what Raft's safety rules are doing to the entries from `firstIndex` on. Undefined if nothing.
 */
function describeLogs(state: State, { n, alive }: Host, firstIndex: number): string | undefined {
  const { servers, lastOverwrite, currentLeader } = state;
  const isOverwriteShown = lastOverwrite && lastOverwrite.index >= firstIndex;
  const rival = isOverwriteShown ? undefined : describeRival(state);
  if (rival) return rival;
  const unelectable = servers.findIndex((_, agent) => alive[agent] && isUnelectable(state, agent));
  if (unelectable >= 0 && currentLeader < 0)
    return `Agent ${unelectable} cannot win: a majority has newer entries`;
  if (!isOverwriteShown) return describeOldEntry(state);
  const { index, oldTerm, newTerm, copies } = lastOverwrite;
  return 2 * copies > n && newTerm > oldTerm
    ? `Term ${newTerm} overwrote an entry that ${copies} of ${n} held`
    : `A new leader overwrote entry ${index}, which was on ${copies} of ${n}`;
}

function describeRole(
  { servers, lastOverwrite }: State,
  { alive }: Host,
  agent: number,
  hasWideCells: boolean,
): string | undefined {
  const { role, currentTerm } = servers[agent];
  if (!alive[agent]) return 'crashed';
  if (role === LEADER) return hasWideCells && !lastOverwrite ? `leads term ${currentTerm}` : 'leader';
  return role === CANDIDATE ? 'candidate' : undefined;
}

/** A column is named after its part in the `contest`, if it has one. */
function nameWideColumn({ servers }: State, index: number, contest?: Contest): string {
  if (index === contest?.index) return 'Old';
  const isNewer = contest && servers.some(({ log }) => termAt(log, index) > contest.rivalTerm);
  return isNewer ? 'Newer' : `Entry ${index}`;
}

/** Many rows shrink to stripes, so the leader's comes first and keeps its height. */
const setLeaderApart = (rows: MatrixRow[], leader: number): MatrixRow[] =>
  rows[leader] ? [{ ...rows[leader], isSummary: true }, ...rows.toSpliced(leader, 1)] : rows;

/** The same few positions of every log, up to the `longest`. */
function createStrips(state: State, longest: number, showsTerms: boolean): MatrixScene['strips'] {
  const { servers, history } = state;
  const firstIndex = Math.max(1, longest - STRIP_ENTRIES + 1);
  const tiles = servers.map(({ log }, agent) =>
    Array.from({ length: STRIP_ENTRIES }, (_, slot): SceneStyle | null => {
      const index = firstIndex + slot;
      const entry = index <= log.baseIndex ? historyAt(history, index - 1) : entryAt(log, index);
      if (!entry) return null;
      const isCommitted = isKnownCommitted(state, agent, index);
      return {
        label: `${isCommitted ? 'Committed' : 'Uncommitted'} entry of term ${entry.term}`,
        colour: ENTRY_KEY.colour,
        pale: !isCommitted,
        glyph: String(showsTerms ? entry.term : index),
      };
    }),
  );
  return { tiles, legend: [showsTerms ? TERM_KEY : ENTRY_KEY] };
}

/** The end of each server's log, with entries coloured by term as in Figures 6 to 8 of the Raft paper. */
export function scenes(state: State, host: Host): Scene[] {
  const shown = state.servers.slice(0, MAX_SHOWN_SERVERS);
  const longest = Math.max(...shown.map(({ log }) => lastLogIndex(log)));
  const hasSeveralTerms = shown.some(({ log }) => lastLogTerm(log) > 1);
  const hasWideCells = hasSeveralTerms && longest <= MAX_WIDE_ENTRIES;
  const lastIndex = Math.max(hasWideCells ? MIN_WIDE_ENTRIES : MAX_WIDE_ENTRIES, longest);
  const count = Math.min(lastIndex, MAX_SHOWN_ENTRIES);
  const firstIndex = lastIndex - count + 1;
  const indices = Array.from({ length: count }, (_, i) => firstIndex + i);
  // In a longer log, entries reach a majority too quickly for this caption to be read.
  const minorityCaption = hasWideCells ? describeMinority(state) : undefined;
  const termPrefix = hasWideCells ? 'term ' : '';
  const contest = hasWideCells ? findContest(state, longest) : undefined;
  const rows = shown.map((_, agent) => ({
    agent,
    note: describeRole(state, host, agent, hasWideCells),
    staysClear: contest && !host.alive[agent],
    cells: indices.map((index) =>
      createCell(state, agent, index, hasSeveralTerms ? termPrefix : undefined, contest),
    ),
  }));
  // With one term and no snapshots, a caption can replace the legend.
  const isPlain = !hasSeveralTerms && shown.every(({ log }) => log.baseIndex === 0);
  const safetyCaption =
    host.n <= MAX_SHOWN_SERVERS ? (describeLogs(state, host, firstIndex) ?? minorityCaption) : undefined;
  return [
    {
      kind: 'matrix',
      label: 'Logs by term',
      caption: safetyCaption ?? (isPlain ? 'commands turn solid once committed' : undefined),
      hidesLegend: isPlain,
      main: true,
      rowTitle: hasWideCells ? undefined : 'Entry',
      columns: indices.map((index) => (hasWideCells ? nameWideColumn(state, index, contest) : String(index))),
      rows: rows.length > MAX_NAMED_SERVERS ? setLeaderApart(rows, state.currentLeader) : rows,
      strips: host.n <= MAX_SERVERS_WITH_STRIPS ? createStrips(state, longest, hasWideCells) : undefined,
    },
  ];
}
