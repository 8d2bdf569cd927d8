import { percentage } from '../../../contract/params.ts';
import { defineProtocol } from '../../../contract/protocol.ts';
import type { MatrixCell } from '../../../contract/scene.ts';
import { byzantineActions } from '../shared/byzantineActions.ts';
import { exchangeGlyph, listExchangeRules } from '../shared/pairwise/explanation.ts';
import { createPairwiseHooks, pairwiseTimers } from '../shared/pairwise/hooks.ts';
import { describeExchange, pairwiseMessages } from '../shared/pairwise/messages.ts';
import { pairwiseParams } from '../shared/pairwise/params.ts';
import { exchangesScene } from '../shared/pairwise/scene.ts';
import {
  awaitedValue,
  createPairwiseMetrics,
  createPairwiseState,
  type Exchange,
  type ExchangeRule,
  type PairwiseState,
} from '../shared/pairwise/state.ts';
import { majorityGossipDemo } from './demos.ts';
import { exactMajorityScaling } from './scaling.ts';

/** An agent's state is its vote, which `state.x` holds. The order matters: `transition` takes the lower vote first. */
const STRONG_A = 0;
const WEAK_A = 1;
const WEAK_B = 2;
const STRONG_B = 3;
const voteNames = ['strong A', 'weak A', 'weak B', 'strong B'];

/** The new votes of the agent that held `low` and of the one that held `high`, in that order. The swap is included. */
function transition(low: number, high: number): readonly [number, number] {
  if (low === STRONG_A && high === STRONG_B) return [WEAK_A, WEAK_B];
  if (low === STRONG_A && high === WEAK_B) return [WEAK_A, STRONG_A];
  if (low === WEAK_A && high === STRONG_B) return [STRONG_B, WEAK_B];
  return [high, low];
}

const RESPONSES = {
  cancel: { when: 'Opposite strong votes meet', action: 'Both become weak.' },
  convert: { when: 'A strong vote meets an opposite weak one', action: 'Convert the weak one, and swap.' },
  swap: { when: 'Any other votes meet', action: 'Swap them.' },
};

function classifyExchange(a: number, b: number): keyof typeof RESPONSES {
  const low = Math.min(a, b);
  const high = Math.max(a, b);
  if (low === STRONG_A && high === STRONG_B) return 'cancel';
  const isConversion = (low === STRONG_A && high === WEAK_B) || (low === WEAK_A && high === STRONG_B);
  return isConversion ? 'convert' : 'swap';
}

const rule: ExchangeRule = {
  invariant: 'Votes conserved',
  // Opposite strong votes cancel, and a strong vote converts a weak one. The agents then swap votes.
  exchange(responder, initiator) {
    const [first, second] = transition(Math.min(responder, initiator), Math.max(responder, initiator));
    return responder <= initiator ? [first, second] : [second, first];
  },
  explain(responder, initiator) {
    return RESPONSES[classifyExchange(responder, initiator)];
  },
  // The conserved sum is the lead of A among the strong votes.
  mass: (vote) => Number(vote === STRONG_A) - Number(vote === STRONG_B),
};

const params = {
  share: percentage({
    label: 'Initial support for A',
    help: 'Share of agents that vote A, drawn at random and rounded to whole agents; the others vote B.',
    default: 0.55,
  }),
  ...pairwiseParams,
};

const isStrong = (vote: number): boolean => vote === STRONG_A || vote === STRONG_B;
const supportsA = (vote: number): boolean => vote === STRONG_A || vote === WEAK_A;

function describeVote(vote: number): MatrixCell {
  const isA = supportsA(vote);
  const letter = isA ? 'A' : 'B';
  return {
    style: { label: voteNames[vote] ?? 'forged vote', colour: isA ? 'blue' : 'ochre', pale: !isStrong(vote) },
    text: isStrong(vote) ? letter : letter.toLowerCase(),
  };
}

const nameOutcome = ({ before: [responder, initiator] }: Exchange): string =>
  responder === initiator ? 'same' : classifyExchange(responder, initiator);

/**
 * Binary interval consensus, a four-state protocol that finds the exact majority. Every agent starts with a
 * strong vote. Opposite strong votes cancel into weak ones, which conserves the lead of A over B, and the
 * strong votes that remain convert all weak ones. shared/pairwise/hooks.ts carries out the exchange with
 * messages.
 */
export const majorityGossip = defineProtocol<typeof params, PairwiseState>({
  id: 'majority-gossip',
  label: 'Majority gossip',
  summary:
    'Pairs of agents exchange votes. Opposite votes cancel and the surplus converts the rest, so even a majority of one wins.',
  words: 'exact majority, interval consensus, population protocol, voting, election, poll',
  source:
    'Bénézit, Thiran & Vetterli, Interval consensus, ICASSP 2009; Draief & Vojnović, SIAM J. Control Optim. 50 (2012) 1087.',
  profile: { purpose: 'opinions', isFalsifiable: true },
  demo: majorityGossipDemo,
  params,
  actions: byzantineActions,
  scaling: exactMajorityScaling,
  messages: pairwiseMessages,
  describeMessage: (kind, vote, payload) => describeExchange(kind, voteNames[vote] ?? vote, payload),
  timers: pairwiseTimers,
  channels: [
    {
      id: 'role',
      label: 'Vote',
      categories: voteNames,
      colours: ['blue', 'paleBlue', 'paleOchre', 'ochre'],
      read: ({ x }) => x,
    },
  ],
  glyphs: [
    exchangeGlyph,
    {
      kind: 'caption',
      label: 'Vote in the reply',
      read(state, _host, _values, agent) {
        const vote = awaitedValue(state, agent);
        return vote === undefined ? undefined : `awaits ${describeVote(vote).style?.label}`;
      },
    },
  ],
  scenes: (state) => [exchangesScene(state, describeVote, nameOutcome)],
  rules: listExchangeRules(RESPONSES),
  metrics: [
    {
      id: 'share-a',
      label: 'Support for A',
      unit: '%',
      help: 'Share of agents with a strong or weak vote for A.',
      primary: true,
      read: ({ x }, { n }) => (100 * x.filter(supportsA).length) / n,
    },
    {
      id: 'strong',
      label: 'Strong votes',
      unit: '',
      help: 'Agents that hold a strong vote. It is off by one for each exchange that has moved or cancelled one at only one end.',
      primary: true,
      read: ({ x }) => x.filter(isStrong).length,
    },
    {
      id: 'uncancelled',
      label: 'Uncancelled votes',
      unit: '',
      help: 'Strong votes, counting the vote in an awaited reply in place of the one that it will replace.',
      read: (state) => state.x.filter((vote, agent) => isStrong(awaitedValue(state, agent) ?? vote)).length,
    },
    ...createPairwiseMetrics(rule),
  ],
  paceSeconds: (values) => values.periodSeconds,

  ...createPairwiseHooks(rule),

  inspect: ({ x }, _host, _values, agent) => [
    { label: 'Contribution to the lead of A', value: rule.mass(x[agent]) },
  ],

  init(host, values) {
    const x = new Float64Array(host.n).fill(STRONG_B);
    const supporters = host.moduleRandom.sample(host.n, Math.round(values.share * host.n));
    for (const agent of supporters) x[agent] = STRONG_A;
    return createPairwiseState(host, x, rule);
  },

  verdict({ x, initialMass: initialLeadOfA }, { alive }) {
    const first = alive.indexOf(1);
    // A tie leaves only weak votes, which never converge.
    if (first < 0 || initialLeadOfA === 0) return null;
    const isA = supportsA(x[first]);
    for (let agent = first; agent < x.length; agent++)
      if (supportsA(x[agent]) !== isA && alive[agent] === 1) return null;
    const wasALeading = initialLeadOfA > 0;
    const isCorrect = wasALeading === isA;
    const name = isA ? 'A' : 'B';
    return isCorrect
      ? { state: 'agreed', text: `All agents chose ${name}, the initial majority.` }
      : {
          state: 'diverged',
          text: `All agents chose ${name}, the initial minority, because exchanges were interrupted.`,
        };
  },
});
