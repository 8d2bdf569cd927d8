import type { AlgorithmRule, Glyph } from '../../../../contract/explanation.ts';
import type { Host } from '../../../../contract/host.ts';
import { COORDINATOR, type State } from './state.ts';

export const RULES = {
  begin: { when: 'The coordinator has a command', action: 'Send Prepare to everyone.' },
  prepare: { when: 'Prepare arrives', action: 'Vote. After voting to commit, wait for the decision.' },
  commit: { when: 'Everyone has voted to commit', action: 'Send Commit.' },
  abort: { when: 'A vote is against or overdue', action: 'Send Abort.' },
  inDoubt: { when: 'The decision is overdue', action: 'Keep asking the coordinator. Never decide alone.' },
} satisfies Record<string, AlgorithmRule>;

/** The votes that have reached the coordinator for its oldest open transaction, without its own. */
function countVotes({ active }: State): number | undefined {
  const [oldest] = active.values();
  if (!oldest) return undefined;
  const voters = oldest.prepared;
  return voters.has(COORDINATOR) ? voters.size - 1 : voters.size;
}

function describeCoordinator(state: State, { n }: Host): string {
  const votes = countVotes(state);
  if (votes !== undefined) return `received ${votes} of ${n - 1} votes: needs all`;
  return state.participants[COORDINATOR].hasJustAborted ? 'lacked a vote: aborted' : 'needs all votes';
}

function describeParticipant({ participants }: State, { alive }: Host, agent: number): string | undefined {
  const { prepared, hasJustAborted } = participants[agent];
  if (prepared.size === 0) return hasJustAborted ? 'told to abort' : undefined;
  return alive[COORDINATOR] ? 'voted yes' : 'voted yes: must wait';
}

export const glyphs: Glyph<State>[] = [
  {
    kind: 'number',
    label: 'Commands applied',
    read: ({ participants }, _host, _values, agent) => participants[agent].distinctCommands,
  },
  {
    kind: 'pips',
    label: 'Votes received',
    read(state, { n }, _values, agent) {
      const votes = agent === COORDINATOR && n > 1 ? countVotes(state) : undefined;
      return votes === undefined ? undefined : [votes, n - 1];
    },
  },
  {
    kind: 'caption',
    label: 'Quorum',
    read: (state, host, _values, agent) =>
      agent === COORDINATOR ? describeCoordinator(state, host) : describeParticipant(state, host, agent),
  },
  {
    kind: 'badge',
    label: 'Commands waiting',
    read: ({ participants }, _host, _values, agent) => participants[agent].pendingRequests.size || undefined,
  },
];
