import { NO_LATENCY } from '../../../../contract/comparing.ts';
import type { AlgorithmRule } from '../../../../contract/explanation.ts';
import type { Host } from '../../../../contract/host.ts';
import type { ValuesOf } from '../../../../contract/params.ts';
import { defineProtocol } from '../../../../contract/protocol.ts';
import { fields } from '../../shared/details.ts';
import { forEachAlive } from '../../shared/forEachAlive.ts';
import { contactLoss, mode, periodSeconds, randomNeighbour, timing } from '../../shared/gossipTiming.ts';
import { countUpdatesInMessage } from '../../shared/inspectUpdates.ts';
import { type BitArray, HEADER_BYTES } from '../../shared/seenSet.ts';
import {
  acceptSet,
  copyWords,
  copyWordsExcept,
  countUpdates,
  isEmpty,
  readWord,
  sendSet,
  setMessageBytes,
  type SetPayload,
} from '../../shared/updateSets.ts';
import { antiEntropyDemo } from '../demos.ts';
import {
  createExchangeHooks,
  createExchangeState,
  type ExchangeState,
  failedContactsMetric,
  listUpdates,
  missingGlyph,
  roundsMetric,
} from '../exchange.ts';
import { antiEntropyScaling } from '../scaling.ts';
import { WAITS_FOR_ROUND } from '../weaknesses.ts';
import { digestGlyph, scenes } from './explanation.ts';

/**
 * Message kinds. Each carries a set of updates as a bit set: in its value if that fits in one word, and otherwise
 * in its payload. `readWord` reads either.
 */
const DIGEST = 0;
const REQUEST = 1;
const UPDATES = 2;

/** The size of one entry of a digest: an update's id and version. */
const DIGEST_ENTRY_BYTES = 8;

const RULES = {
  digest: { when: 'A round begins', action: 'Send a random neighbour a digest: the list of your updates.' },
  supply: {
    when: 'A digest lacks updates that you have',
    action: 'Send them.',
    onlyIf: { key: 'mode', is: ['pull', 'push-pull'] },
  },
  request: {
    when: 'A digest lists updates that you lack',
    action: 'Request them.',
    onlyIf: { key: 'mode', is: ['push', 'push-pull'] },
  },
  answer: {
    when: 'A request arrives',
    action: 'Send those updates.',
    onlyIf: { key: 'mode', is: ['push', 'push-pull'] },
  },
  keep: { when: 'Updates arrive', action: 'Keep those that are new.' },
} satisfies Record<string, AlgorithmRule>;

const ONLY_PUSHES = [{ key: 'mode', is: ['push'] }];

const params = { mode, timing, periodSeconds: { ...periodSeconds, default: 2 }, contactLoss };
type Values = ValuesOf<typeof params>;

interface AntiEntropyState extends ExchangeState {
  /** Missing updates that were received through a digest exchange. */
  repaired: number;
}

/**
 * Anti-entropy. Each agent periodically sends a random neighbour a digest, which lists the updates that it
 * has. In pull mode the neighbour replies with the updates missing from the digest. In push mode it requests
 * the listed updates that it lacks. Push-pull does both.
 */
export const antiEntropy = defineProtocol<typeof params, AntiEntropyState>({
  id: 'anti-entropy',
  label: 'Anti-entropy',
  summary:
    'Each round, every agent compares digests with a random neighbour and missing updates are transferred.',
  words: 'reconciliation, replica synchronization, eventual consistency, Demers',
  source: 'Demers et al., Epidemic algorithms for replicated database maintenance, PODC 1987, section 1.3.',
  profile: {
    hasTimers: [{ key: 'timing', is: ['poisson'] }],
    compareNotes: [{ lists: ['protocol'], text: 'In push mode, not its usual push-pull', when: ONLY_PUSHES }],
    weaknesses: [
      WAITS_FOR_ROUND,
      {
        clause: 'it compares digests before it sends an update, which takes further trips',
        test: NO_LATENCY,
        when: ONLY_PUSHES,
      },
    ],
  },
  demo: antiEntropyDemo,
  params,
  messages: [
    { id: 'digest', label: 'Digest', glyph: 'request', colour: 'grey' },
    { id: 'want', label: 'Request', glyph: 'request', colour: 'purple' },
    { id: 'items', label: 'Updates', glyph: 'payload' },
  ],
  rules: RULES,
  scaling: antiEntropyScaling,
  describeMessage: (kind, value, payload) =>
    fields({
      [kind === UPDATES ? 'Updates carried' : 'Updates listed']: countUpdatesInMessage(value, payload),
    }),
  metrics: [
    {
      id: 'contacts',
      label: 'Digest exchanges',
      unit: '',
      help: 'Total digest comparisons started.',
      read: ({ contacts }) => contacts,
    },
    {
      id: 'repaired',
      label: 'Total repairs',
      unit: '',
      help: 'Missing updates received through a digest exchange.',
      read: ({ repaired }) => repaired,
    },
    {
      id: 'gaps',
      label: 'Gaps in the digests',
      unit: '',
      help: 'Updates that agents have yet to receive, summed over all agents.',
      better: 'less',
      read: (_state, host) =>
        listUpdates(host).reduce((sum, slot) => sum + host.n - host.items.reached[slot], 0),
    },
    failedContactsMetric,
    roundsMetric,
  ],
  ...createExchangeHooks<AntiEntropyState, Values>(sendDigest),
  glyphs: [missingGlyph, digestGlyph],
  scenes,

  // The object spread comes last for speed, as in gossip/index.ts.
  init: (host) => ({ repaired: 0, ...createExchangeState(host) }),

  *round(state, host, values) {
    state.rounds += 1;
    state.newThisRound.fill(0);
    yield* forEachAlive(host, (agent) => sendDigest(state, host, values, agent));
  },

  receive(state, host, values, to, from, kind, value, payload) {
    const set = payload as SetPayload;
    if (kind === DIGEST) receiveDigest(state, host, values, to, from, value, set);
    else if (kind === REQUEST) receiveRequest(state, host, to, from, value, set);
    else receiveUpdates(state, host, values, to, from, value, set);
  },
});

function sendDigest(state: AntiEntropyState, host: Host, values: Values, agent: number): void {
  const peer = randomNeighbour(host, agent);
  if (peer < 0) return;
  host.log?.followed(agent, RULES.digest);
  state.contacts += 1;
  if (values.contactLoss > 0 && host.chance.at(agent).flip(values.contactLoss)) {
    state.failedContacts += 1;
    return;
  }
  const digest = copyWords(state.seen, agent);
  sendSet(host, agent, peer, DIGEST, digest, HEADER_BYTES + DIGEST_ENTRY_BYTES * countUpdates(digest));
}

/** Compares a peer's digest with the updates that the agent had at the start of the round. */
function receiveDigest(
  state: AntiEntropyState,
  host: Host,
  values: Values,
  agent: number,
  peer: number,
  value: number,
  digest: SetPayload,
): void {
  // `onlyLocal` starts as all of those updates. The loop then takes out the ones that the peer has too.
  const onlyLocal = copyWordsExcept(state.seen, state.newThisRound, agent);
  const onlyRemote = new Int32Array(onlyLocal.length);
  for (let w = 0; w < onlyLocal.length; w++) {
    const remote = readWord(value, digest, w);
    onlyRemote[w] = remote & ~onlyLocal[w];
    onlyLocal[w] &= ~remote;
  }
  if (values.mode !== 'push' && !isEmpty(onlyLocal)) {
    host.log?.followed(agent, RULES.supply);
    sendUpdates(host, agent, peer, onlyLocal);
  }
  if (values.mode !== 'pull' && !isEmpty(onlyRemote)) {
    host.log?.followed(agent, RULES.request);
    sendSet(host, agent, peer, REQUEST, onlyRemote, HEADER_BYTES);
  }
}

/** Sends those of the requested updates that the agent had at the start of the round. */
function receiveRequest(
  state: AntiEntropyState,
  host: Host,
  agent: number,
  peer: number,
  value: number,
  requested: SetPayload,
): void {
  host.log?.followed(agent, RULES.answer);
  const updates = copyWordsExcept(state.seen, state.newThisRound, agent);
  for (let w = 0; w < updates.length; w++) updates[w] &= readWord(value, requested, w);
  sendUpdates(host, agent, peer, updates);
}

function receiveUpdates(
  state: AntiEntropyState,
  host: Host,
  values: Values,
  agent: number,
  peer: number,
  value: number,
  updates: SetPayload,
): void {
  host.log?.followed(agent, RULES.keep);
  const newThisRound = values.timing === 'rounds' ? state.newThisRound : null;
  const accepted = acceptSet(state.seen, host, agent, peer, value, updates, newThisRound);
  if (accepted === 0) host.redundant();
  state.repaired += accepted;
}

function sendUpdates(host: Host, from: number, to: number, set: BitArray): void {
  if (!isEmpty(set)) sendSet(host, from, to, UPDATES, set, setMessageBytes(host, set[0], set));
}
