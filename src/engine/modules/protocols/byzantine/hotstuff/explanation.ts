import type { AlgorithmRule, Glyph } from '../../../../contract/explanation.ts';
import { isMalicious } from '../shared/adversary.ts';
import { byzantineQuorum } from '../shared/quorums.ts';
import type { Values } from './params.ts';
import { leaderOfView } from './rules.ts';
import type { State } from './state.ts';

export const RULES = {
  propose: { when: 'You lead a view', action: 'Propose a block that extends the highest certificate.' },
  vote: { when: 'A safe proposal arrives', action: 'Vote for it, once per view.' },
  certify: { when: 'The leader has a quorum of votes', action: 'Combine them into a certificate.' },
  nextPhase: { when: 'A certificate arrives', action: 'Vote in the next phase. Lock on the second.' },
  decide: { when: 'The third certificate arrives', action: 'Execute the block, and start the next view.' },
  threeChain: { when: 'Blocks of three views in a row are certified', action: 'Execute the first.' },
  timeout: { when: 'A view takes too long', action: 'Ask for the next leader.' },
} satisfies Record<string, AlgorithmRule>;

export function listRules(chained: boolean): Record<string, AlgorithmRule> {
  const { propose, vote, certify, nextPhase, decide, threeChain, timeout } = RULES;
  return { propose, vote, certify, ...(chained ? { threeChain } : { nextPhase, decide }), timeout };
}

export const glyphs: Glyph<State, Values>[] = [
  { kind: 'number', label: 'View', read: ({ replicas }, _host, _values, agent) => replicas[agent].view },
  {
    kind: 'badge',
    label: 'Commands executed',
    read: ({ replicas }, _host, _values, agent) => replicas[agent].commandCount,
  },
  {
    kind: 'pips',
    label: 'Votes towards a certificate',
    read({ replicas }, { n }, values, agent) {
      const { view, tallies } = replicas[agent];
      if (leaderOfView({ n, values }, view) !== agent) return undefined;
      const quorum = byzantineQuorum(n);
      return [Math.min(quorum, tallies.at(-1)?.count ?? 0), quorum];
    },
  },
  {
    kind: 'caption',
    label: 'Progress',
    read({ replicas }, host, _values, agent) {
      const { wishes, view } = replicas[agent];
      return wishes[agent] > view && !isMalicious(host, agent) ? 'wants a new leader' : undefined;
    },
  },
];
