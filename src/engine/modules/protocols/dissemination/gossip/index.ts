import { NO_LATENCY } from '../../../../contract/comparing.ts';
import type { Host } from '../../../../contract/host.ts';
import { defineProtocol } from '../../../../contract/protocol.ts';
import { describeUpdateSet } from '../../shared/inspectUpdates.ts';
import { gossipDemo } from '../demos.ts';
import { createExchangeHooks, createExchangeState, failedContactsMetric, roundsMetric } from '../exchange.ts';
import { WAITS_FOR_ROUND } from '../weaknesses.ts';
import { receiveInBulk } from './bulkReceive.ts';
import { contactInBulk } from './bulkRound.ts';
import { contactPeers, receiveMessage } from './contacts.ts';
import { RULES } from './explanation.ts';
import { createInformers, informersGlyph } from './informers.ts';
import { messages, PULL_REQUEST, PUSH_PULL } from './messages.ts';
import { params, type Values } from './params.ts';
import {
  createInformedSet,
  type GossipState,
  markInformed,
  refreshAllInformed,
  refreshInformedAgent,
} from './state.ts';
import { gossipScaling } from '../scaling.ts';

const hasStopped = ({ items, n }: Host, { stopsWhenDone }: Values): boolean =>
  stopsWhenDone && items.live.every((isLive, slot) => !isLive || items.reached[slot] === n);

/** The hooks shared with anti-entropy. On a tick of its Poisson clock, a single agent makes its contacts. */
const exchangeHooks = createExchangeHooks<GossipState, Values>((state, host, values, agent) => {
  if (!hasStopped(host, values)) contactPeers(state, host, values, agent, agent + 1);
});

/**
 * Gossip in the random phone call model. In every round, or on every tick of its Poisson clock, an agent
 * contacts `fanout` random neighbours, drawn with replacement. It pushes all its updates, pulls theirs, or
 * both. By default agents never stop; `rumour` is the variant in which they lose interest.
 *
 * contacts.ts has the whole algorithm. bulkRound.ts and bulkReceive.ts are faster equivalents for common cases.
 */
export const gossip = defineProtocol<typeof params, GossipState>({
  id: 'gossip',
  label: 'Gossip',
  summary: 'Each round, agents push the updates they know to random neighbours, or pull updates from them.',
  words: 'epidemic protocol, push-pull, rumor spreading, dissemination, peer-to-peer, P2P',
  source:
    'Demers et al., PODC 1987; Karp, Schindelhauer, Shenker & Vöcking, FOCS 2000; Boyd et al. 2006 (random clocks).',
  profile: {
    hasTimers: [{ key: 'timing', is: ['poisson'] }],
    weaknesses: [
      WAITS_FOR_ROUND,
      {
        clause: 'it must ask for each update, which takes a round trip',
        test: NO_LATENCY,
        when: [{ key: 'mode', is: ['pull'] }],
      },
    ],
  },
  demo: gossipDemo,
  params,
  messages,
  rules: RULES,
  metrics: [
    {
      id: 'contacts',
      label: 'Contacts',
      unit: '',
      help: 'Total contacts attempted.',
      read: ({ contacts }) => contacts,
    },
    failedContactsMetric,
    roundsMetric,
  ],
  maxReplies: (kind) => (kind === PULL_REQUEST || kind === PUSH_PULL ? 1 : 0),
  ...exchangeHooks,
  glyphs: [...exchangeHooks.glyphs, informersGlyph],
  describeMessage: describeUpdateSet,

  scaling: gossipScaling,

  // The object spread comes last. If it came first, JavaScript engines would give each simulation's state a
  // different hidden class, which slows down the hooks.
  init: (host) => ({
    informed: createInformedSet(host.n),
    informers: createInformers(host),
    ...createExchangeState(host),
  }),

  // These three hooks extend the shared ones to keep `state.informed` up to date.
  share(state, host, values, agent, slot) {
    markInformed(state.informed, agent);
    exchangeHooks.share(state, host, values, agent, slot);
  },

  restart(state, host, values, agent, wiped) {
    exchangeHooks.restart(state, host, values, agent, wiped);
    refreshInformedAgent(state, agent);
  },

  retired(state, host, values, slot) {
    exchangeHooks.retired(state, host, values, slot);
    refreshAllInformed(state);
  },

  round(state, host, values) {
    if (hasStopped(host, values)) return;
    state.rounds += 1;
    if (values.mode !== 'push') state.newThisRound.fill(0);
    const fitsInOneWord = state.seen.words === 1;
    if (fitsInOneWord && values.contactLoss === 0) contactInBulk(state, host, values.mode, values.fanout);
    else contactPeers(state, host, values, 0, host.n);
  },

  receive: receiveMessage,
  receiveMany: receiveInBulk,
});
