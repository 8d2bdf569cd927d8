import { degree, neighbour } from '../../../../contract/graph.ts';
import type { Host } from '../../../../contract/host.ts';
import { integer, type ValuesOf } from '../../../../contract/params.ts';
import { defineProtocol } from '../../../../contract/protocol.ts';
import { contactLoss, mode, periodSeconds, timing } from '../../shared/gossipTiming.ts';
import { describeUpdateSet } from '../../shared/inspectUpdates.ts';
import { type BitArray, HEADER_BYTES } from '../../shared/seenSet.ts';
import {
  acceptSet,
  copyWords,
  copyWordsExcept,
  isEmpty,
  sendSet,
  setMessageBytes,
  type SetPayload,
  wordMessageBytes,
} from '../../shared/updateSets.ts';
import { gossipDemo } from '../demos.ts';
import {
  createExchangeHooks,
  createExchangeState,
  type ExchangeState,
  failedContactsMetric,
  roundsMetric,
} from '../exchange.ts';
import { acceptInBulk } from './bulkReceive.ts';
import { contactInBulk } from './bulkRound.ts';
import { RULES } from './explanation.ts';
import { messages, PULL_REPLY, PULL_REQUEST, PUSH, PUSH_PULL } from './messages.ts';
import { createInformedSet, type GossipState, isInformed, markInformed, refreshInformed } from './state.ts';
import { gossipScaling } from '../scaling.ts';

const params = {
  mode,
  fanout: integer({
    label: 'Fanout',
    help: 'Number of peers each agent contacts per round.',
    words: 'fan-out',
    default: 1,
    min: 1,
    max: 16,
    live: true,
  }),
  timing,
  periodSeconds,
  contactLoss,
};
type Values = ValuesOf<typeof params>;

const exchangeHooks = createExchangeHooks<GossipState, Values>((state, host, values, agent) =>
  contactPeers(state, host, values, agent, agent + 1),
);

/**
 * Gossip in the random phone call model. In every round, or on every tick of its Poisson clock, an agent
 * contacts `fanout` random neighbours, drawn with replacement. It pushes all its updates, pulls theirs, or
 * both. Agents never stop; `rumour` is the variant in which they lose interest.
 *
 * `contactPeers` and `receive` are the whole algorithm. bulkRound.ts and bulkReceive.ts are faster
 * equivalents for common cases.
 */
export const gossip = defineProtocol<typeof params, GossipState>({
  id: 'gossip',
  label: 'Gossip',
  summary: 'Each round, agents push the updates they know to random neighbours, or pull updates from them.',
  words: 'epidemic protocol, push-pull, rumor spreading, dissemination, peer-to-peer, P2P',
  source:
    'Demers et al., PODC 1987; Karp, Schindelhauer, Shenker & Vöcking, FOCS 2000; Boyd et al. 2006 (random clocks).',
  profile: { hasTimers: [{ key: 'timing', is: ['poisson'] }] },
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
  describeMessage: describeUpdateSet,

  scaling: gossipScaling,

  // The object spread comes last. If it came first, JavaScript engines would give each simulation's state a
  // different hidden class, which slows down the hooks.
  init: (host) => ({ informed: createInformedSet(host.n), ...createExchangeState(host) }),

  share(state, host, values, agent, slot) {
    markInformed(state.informed, agent);
    exchangeHooks.share(state, host, values, agent, slot);
  },

  restart(state, host, values, agent, wiped) {
    exchangeHooks.restart(state, host, values, agent, wiped);
    refreshInformed(state, agent >> 5, (agent >> 5) + 1);
  },

  retired(state, host, values, slot) {
    exchangeHooks.retired(state, host, values, slot);
    refreshInformed(state);
  },

  round(state, host, values) {
    state.rounds += 1;
    if (values.mode !== 'push') state.newThisRound.fill(0);
    if (state.seen.words === 1 && values.contactLoss === 0)
      contactInBulk(state, host, values.mode, values.fanout);
    else contactPeers(state, host, values, 0, host.n);
  },

  receive(state, host, values, to, from, kind, value, payload) {
    const { seen } = state;
    if (kind !== PULL_REQUEST) {
      // A set of updates that fits in one word is sent as `value`, with one bit per slot (updateSets.ts).
      const hasAll = seen.words === 1 && (value & ~seen.bits[to]) === 0;
      const isNew =
        !hasAll &&
        acceptSet(seen, host, to, from, value, payload as SetPayload, roundMarks(state, values)) !== 0;
      host.log?.followed(to, isNew ? RULES.learn : RULES.ignore);
      if (isNew) markInformed(state.informed, to);
      else host.redundant();
    }
    if ((kind === PULL_REQUEST || kind === PUSH_PULL) && isInformed(state.informed, to))
      sendPullReply(state, host, to, from);
  },

  receiveMany(state, host, values, to, from, value, kind, count) {
    const isOneWayWord = (kind === PUSH || kind === PULL_REPLY) && state.seen.words === 1;
    if (isOneWayWord && roundMarks(state, values) === null && acceptInBulk(state, host, to, value, count))
      return;
    const { bits } = state.seen;
    const { log } = host;
    let redundant = 0;
    for (let i = 0; i < count; i++)
      if (isOneWayWord && (value & ~bits[to[i]]) === 0) {
        log?.followed(to[i], RULES.ignore);
        redundant += 1;
      } else gossip.receive?.(state, host, values, to[i], from[i], kind, value, undefined);
    host.redundant(redundant);
  },
});

/** The bits that mark updates as new in this round, or null if no synchronous pull will read them. */
const roundMarks = ({ newThisRound }: ExchangeState, values: Values): BitArray | null =>
  values.timing === 'rounds' && values.mode !== 'push' ? newThisRound : null;

/** Replies with the updates that the agent had at the start of the round. */
function sendPullReply({ seen, newThisRound }: ExchangeState, host: Host, agent: number, peer: number): void {
  host.log?.followed(agent, RULES.reply);
  if (seen.words === 1) {
    const word = seen.bits[agent] & ~newThisRound[agent];
    if (word !== 0) host.send(agent, peer, PULL_REPLY, word, undefined, wordMessageBytes(host, word));
    return;
  }
  const set = copyWordsExcept(seen, newThisRound, agent);
  if (!isEmpty(set)) sendSet(host, agent, peer, PULL_REPLY, set, setMessageBytes(host, set[0], set));
}

/** Each running agent from `first` (inclusive) to `end` contacts `fanout` random neighbours. */
function contactPeers(state: GossipState, host: Host, values: Values, first: number, end: number): void {
  const { seen, informed } = state;
  const { graph, alive } = host;
  const { fanout, contactLoss: failureRate } = values;
  const pushes = values.mode !== 'pull';
  const pulls = values.mode !== 'push';
  // Consecutive agents usually have the same updates, so the last word and its size are reused.
  let value = 0;
  let bytes = HEADER_BYTES;
  for (let agent = first; agent < end; agent++) {
    const count = degree(graph, agent);
    const hasUpdates = pushes && isInformed(informed, agent);
    if (count === 0 || alive[agent] === 0 || !(hasUpdates || pulls)) continue;
    const kind = hasUpdates ? (pulls ? PUSH_PULL : PUSH) : PULL_REQUEST;
    let payload: SetPayload;
    if (seen.words > 1) {
      payload = hasUpdates ? copyWords(seen, agent) : undefined;
      bytes = setMessageBytes(host, 0, payload);
    } else if (pushes && seen.bits[agent] !== value) {
      value = seen.bits[agent];
      bytes = wordMessageBytes(host, value);
    }
    host.log?.followed(agent, RULES.contact);
    state.contacts += fanout;
    const { chance } = host;
    for (let i = 0; i < fanout; i++) {
      const peer = neighbour(graph, agent, chance.at(agent).below(count));
      if (failureRate > 0 && chance.flip(failureRate)) state.failedContacts += 1;
      else host.send(agent, peer, kind, value, payload, bytes);
    }
  }
}
