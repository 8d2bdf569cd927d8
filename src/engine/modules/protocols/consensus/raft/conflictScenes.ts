// What follows when a leader crashes while the logs conflict (Figure 8), for the picture. No server reads this.

import type { Host } from '../../../../contract/host.ts';
import type { MatrixCell, MatrixScene, SceneStyle } from '../../../../contract/scene.ts';
import { lastLogIndex, lastLogTerm, termAt } from './log.ts';
import { standardRules } from './rules.ts';
import type { Conflict, State } from './state.ts';

/** The contested entry and the one after it. */
const SHOWN_ENTRIES = 2;
const MAX_SERVERS = 25;

const AT_STAKE: SceneStyle = { label: 'Entry on a majority', colour: 'blue' };
const RIVAL: SceneStyle = { label: 'Conflicting entry', colour: 'wrong' };
const LATER: SceneStyle = { label: 'Later entry', colour: 'paleBlue' };
const VOTE: SceneStyle = { label: '', colour: 'grey', pale: true };
const CANDIDACY: SceneStyle = { label: '', colour: 'ink' };
const CRASHED: SceneStyle = { label: '', colour: 'wrong', isMissing: true };

/** By server, the terms of its entries from `index` on. 0 where it has none. */
const readTerms = ({ servers }: State, index: number): number[][] =>
  servers.map(({ log }) =>
    Array.from({ length: SHOWN_ENTRIES }, (_, offset) => Math.max(0, termAt(log, index + offset))),
  );

const countHolders = (terms: number[][], offset: number, term: number): number =>
  terms.filter((entries) => entries[offset] === term).length;

/** Call it when an agent crashes, before the leader is updated. */
export function recordConflict(state: State, { n, log }: Host, agent: number): void {
  if (!log || n > MAX_SERVERS || agent !== state.currentLeader) return;
  const leaderLog = state.servers[agent].log;
  const index = lastLogIndex(leaderLog) - 1;
  if (index < 1) return;
  const [term, terms] = [termAt(leaderLog, index), readTerms(state, index)];
  const rival = terms.findIndex(([other]) => other >= 1 && other !== term);
  if (rival < 0 || 2 * countHolders(terms, 0, term) <= n) return;
  const rivalLog = state.servers[rival].log;
  const request = { lastLogIndex: lastLogIndex(rivalLog), lastLogTerm: lastLogTerm(rivalLog) };
  const ballots = state.servers.map((server) => ({
    lastTerm: lastLogTerm(server.log),
    isWilling: standardRules.logIsUpToDate(server.log, request),
  }));
  state.conflict = { index, term, terms, leader: agent, rival, ballots };
}

const countWilling = ({ ballots, leader }: Conflict): number =>
  ballots.filter(({ isWilling }, agent) => isWilling && agent !== leader).length;

/** How a server must answer the rival, by the last terms of their logs (section 5.4.1). */
function describeBallot(conflict: Conflict, agent: number): MatrixCell {
  const { ballots, leader, rival } = conflict;
  if (agent === leader) return { style: CRASHED, text: 'crashed' };
  if (agent === rival)
    return { style: CANDIDACY, text: 2 * countWilling(conflict) > ballots.length ? 'can win' : 'must lose' };
  const { lastTerm, isWilling } = ballots[agent];
  const rivalTerm = ballots[rival].lastTerm;
  const reason =
    rivalTerm === lastTerm ? '' : `: ${rivalTerm} ${rivalTerm > lastTerm ? '>' : '<'} ${lastTerm}`;
  return { style: VOTE, text: `${isWilling ? 'yes' : 'no'}${reason}` };
}

/** The logs at the crash, the election that they allow, and the contested entry now. None once the logs grow past it. */
export function conflictScenes(state: State, { n }: Host): MatrixScene[] {
  const { conflict, servers } = state;
  if (!conflict || servers.some(({ log }) => lastLogIndex(log) > conflict.index + SHOWN_ENTRIES)) return [];
  const { index, term, terms, rival } = conflict;
  const now = readTerms(state, index);
  const copies = countHolders(now, 0, term);
  const toCell = (entryTerm: number, offset: number): MatrixCell | null => {
    if (entryTerm === 0) return null;
    const contested = entryTerm === term ? AT_STAKE : RIVAL;
    return { style: offset > 0 ? LATER : contested, text: `term ${entryTerm}` };
  };
  return [
    {
      kind: 'matrix',
      label: `Agent ${rival} can get ${countWilling(conflict)} of ${n} votes`,
      caption: `term ${term} is ${copies > 0 ? `still on ${copies} of ${n}` : 'erased'}`,
      main: true,
      columnTitle: 'Nobody votes for an older last term',
      columns: [`Entry ${index}`, `Entry ${index + 1}`, `Elect ${rival}?`, `Entry ${index} now`],
      rows: terms.map((entries, agent) => ({
        label: `Agent ${agent}`,
        agent,
        cells: [...entries.map(toCell), describeBallot(conflict, agent), toCell(now[agent][0], 0)],
      })),
    },
  ];
}
