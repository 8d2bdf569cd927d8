import type { AlgorithmRule, Glyph, SentMessage } from '../../../../contract/explanation.ts';
import { type Host, LYING } from '../../../../contract/host.ts';
import { isMalicious } from '../shared/adversary.ts';
import { byzantineQuorum } from '../shared/quorums.ts';
import * as kinds from './messages.ts';
import { acceptedTally, isPrimary, type Replica, type State } from './state.ts';

export const RULES = {
  propose: { when: 'The primary has a request', action: 'Pre-prepare it.' },
  prePrepare: {
    when: 'Pre-prepare arrives',
    action: 'Prepare only the first.',
  },
  prepared: { when: 'A quorum of Prepares match', action: 'Send Commit.' },
  committed: { when: 'A quorum of Commits match', action: 'Execute it.' },
  viewChange: { when: 'A request waits too long', action: 'Change primary.' },
} satisfies Record<string, AlgorithmRule>;

/** The vote that a replica is collecting for the next batch that it will execute. */
function currentPhase(replica: Replica, { n }: Host): { name: string; votes: number } | undefined {
  const tally = acceptedTally(replica, replica.lastExecuted + 1);
  const quorum = byzantineQuorum(n);
  if (!tally) return undefined;
  return tally.prepareCount < quorum
    ? { name: 'Prepare', votes: tally.prepareCount }
    : { name: 'Commit', votes: Math.min(quorum, tally.commitCount) };
}

export const glyphs: Glyph<State>[] = [
  {
    kind: 'number',
    label: 'Commands executed',
    read: ({ replicas }, _host, _values, agent) => replicas[agent].commandCount,
  },
  {
    kind: 'pips',
    label: 'Matching votes in this phase',
    read({ replicas }, host, _values, agent) {
      const phase = isMalicious(host, agent) ? undefined : currentPhase(replicas[agent], host);
      return phase && [phase.votes, byzantineQuorum(host.n)];
    },
  },
  {
    kind: 'caption',
    label: 'Progress',
    read({ replicas }, host, _values, agent) {
      if (isMalicious(host, agent)) {
        if (!isPrimary(host.n, agent, replicas[agent])) return 'votes for anything';
        return host.byzantine[agent] === LYING ? 'forges requests' : 'proposes both A and B';
      }
      if (!replicas[agent].active) return 'wants a new primary';
      const phase = currentPhase(replicas[agent], host);
      return phase && `${phase.name}: ${phase.votes} of ${byzantineQuorum(host.n)} match`;
    },
  },
];

/** A Byzantine replica also sends genuine messages. Only those with invented or altered contents are wrong. */
export function isWrongMessage(
  state: State,
  host: Host,
  _values: unknown,
  { from, kind, payload }: SentMessage,
): boolean {
  if (!isMalicious(host, from)) return false;
  switch (kind) {
    case kinds.PRE_PREPARE:
      return state.fakeDigests.includes((payload as kinds.PrePrepare).batch.digest);
    case kinds.PREPARE:
    case kinds.COMMIT:
    case kinds.CHECKPOINT:
      return state.fakeDigests.includes((payload as { digest: number }).digest);
    default:
      return kind === kinds.REPLY || kind === kinds.VIEW_CHANGE || kind === kinds.NEW_VIEW;
  }
}
