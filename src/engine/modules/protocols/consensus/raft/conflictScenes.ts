// The logs before and after a leader crashes while they conflict (Figure 8), for the picture. No server reads this.

import type { Host } from '../../../../contract/host.ts';
import type { MatrixScene, SceneStyle } from '../../../../contract/scene.ts';
import { lastLogIndex, lastLogTerm, termAt } from './log.ts';
import type { Conflict, State } from './state.ts';

/** The contested entry and the one after it. */
const SHOWN_ENTRIES = 2;
const MAX_SERVERS = 25;

const AT_STAKE: SceneStyle = { label: 'Entry on a majority', colour: 'blue' };
const RIVAL: SceneStyle = { label: 'Conflicting entry', colour: 'wrong' };
const LATER: SceneStyle = { label: 'Later entry', colour: 'paleBlue' };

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
  const isContested = terms.some(([other]) => other >= 1 && other !== term);
  if (isContested && 2 * countHolders(terms, 0, term) > n)
    state.conflict = { index, term, nextTerm: lastLogTerm(leaderLog), terms };
}

function createScene(conflict: Conflict, terms: number[][], label: string, caption: string): MatrixScene {
  const styleOf = (term: number, offset: number): SceneStyle => {
    if (offset > 0) return LATER;
    return term === conflict.term ? AT_STAKE : RIVAL;
  };
  return {
    kind: 'matrix',
    label,
    caption,
    main: true,
    minWidth: 150,
    columns: terms[0].map((_, offset) => `Entry ${conflict.index + offset}`),
    rows: terms.map((entries, agent) => ({
      label: `Agent ${agent}`,
      agent,
      cells: entries.map((term, offset) =>
        term > 0 ? { style: styleOf(term, offset), text: `term ${term}` } : null,
      ),
    })),
  };
}

/** None once the logs have grown past the conflict. */
export function conflictScenes(state: State, { n }: Host): MatrixScene[] {
  const { conflict, servers } = state;
  if (!conflict || servers.some(({ log }) => lastLogIndex(log) > conflict.index + SHOWN_ENTRIES)) return [];
  const { index, term, nextTerm, terms } = conflict;
  const now = readTerms(state, index);
  const copies = countHolders(now, 0, term);
  return [
    createScene(
      conflict,
      terms,
      'Before the leader crashed',
      `term ${nextTerm} is on ${countHolders(terms, 1, nextTerm)} of ${n}`,
    ),
    createScene(
      conflict,
      now,
      'After',
      `term ${term} is ${copies > 0 ? `still on ${copies} of ${n}` : 'erased'}`,
    ),
  ];
}
