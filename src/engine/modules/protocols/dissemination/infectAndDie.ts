import { type Glyph, MAX_GLYPH_AGENTS } from '../../../contract/explanation.ts';
import type { Host } from '../../../contract/host.ts';
import { integer } from '../../../contract/params.ts';
import { defineProtocol } from '../../../contract/protocol.ts';
import { sampleNeighbours } from '../shared/gossipTiming.ts';
import { describeUpdate, inspectUpdates } from '../shared/inspectUpdates.ts';
import {
  acceptIfNew,
  clearAgent,
  clearSlot,
  createSeenSet,
  hasPlainUpdate,
  hasSeen,
  HEADER_BYTES,
  informedChannel,
  isCurrent,
  markSeen,
  newestSlot,
  type SeenSet,
} from '../shared/seenSet.ts';
import { infectAndDieDemo } from './demos.ts';
import { residueScaling } from './scaling.ts';

const UPDATE = 0;
/** Spreading is presumed to have stopped this many mean latencies after the last forward. */
const QUIET_LATENCIES = 64;

const RULES = {
  forward: {
    when: 'You get a new update',
    action: 'Send it to random neighbours, as many as the fanout. Then stop.',
  },
  ignore: { when: 'It arrives again', action: 'Ignore it.' },
};

/** When an agent forwarded an update, and from whom it got copies. */
interface Forwarding {
  forwardedAt: number;
  senders: number[];
}

interface InfectAndDieState extends SeenSet {
  /** For the picture: each agent's record for the last update that it got while that was the newest. */
  forwardings: Forwarding[];
  /** By slot: when any agent last forwarded the update. Only the verdict reads this. */
  lastForwardAt: Float64Array;
}

const readForwarding = (state: InfectAndDieState, host: Host, agent: number): Forwarding | undefined =>
  hasSeen(state, agent, newestSlot(host)) ? state.forwardings[agent] : undefined;

const isDrawn = (host: Host, slot: number): boolean =>
  Boolean(host.log) && host.n <= MAX_GLYPH_AGENTS && slot === newestSlot(host);

const glyphs: Glyph<InfectAndDieState>[] = [
  {
    kind: 'arc',
    label: 'Forwarding, once only',
    colour: 'blue',
    applies: (_state, host) => hasPlainUpdate(host),
    read(state, host, _values, agent) {
      const forwarding = readForwarding(state, host, agent);
      return forwarding && host.now < forwarding.forwardedAt + host.expectedLatencySeconds ? 1 : undefined;
    },
  },
  {
    kind: 'links',
    label: 'Delivered',
    colour: 'blue',
    isDirected: true,
    applies: (_state, host) => hasPlainUpdate(host),
    read: (state, host, _values, agent) => readForwarding(state, host, agent)?.senders,
  },
];

const params = {
  fanout: integer({
    label: 'Fanout',
    help: 'Number of distinct neighbours to which an agent forwards a new update.',
    words: 'fan-out',
    default: 3,
    min: 1,
    max: 64,
    live: true,
  }),
};

/**
 * Infect-and-die gossip. An agent that receives an update for the first time forwards it to `fanout` distinct
 * random neighbours, and never sends it again. It therefore reaches only a fraction of the agents.
 */
export const infectAndDie = defineProtocol<typeof params, InfectAndDieState>({
  id: 'infect-and-die',
  label: 'Infect-and-die gossip',
  summary:
    'Each agent forwards a new update once to a few random neighbours. Some agents may never receive it.',
  words: 'probabilistic broadcast, epidemic, virus',
  source:
    'Eugster, Guerraoui, Kermarrec & Massoulié, Epidemic information dissemination, Computer 37(5), 2004.',
  profile: { hasTimers: false },
  demo: infectAndDieDemo,
  params,
  scaling: residueScaling,
  messages: [{ id: 'news', label: 'Update', glyph: 'payload' }],
  describeMessage: describeUpdate,
  channels: [
    {
      id: 'role',
      label: 'State',
      categories: ['susceptible', 'removed'],
      categoryLabels: () => ['Not reached', 'Informed'],
      colours: ['grey', 'blue'],
      read: informedChannel,
    },
  ],
  glyphs,
  rules: RULES,

  inspect: inspectUpdates,

  init: (host) => ({
    forwardings: [],
    lastForwardAt: new Float64Array(host.items.capacity),
    ...createSeenSet(host),
  }),

  share(seen, host, values, agent, slot) {
    if (hasSeen(seen, agent, slot)) return;
    markSeen(seen, agent, slot);
    host.learned(agent, slot, -1);
    forward(seen, host, values.fanout, agent, slot);
  },

  receive(seen, host, values, to, from, _kind, slot) {
    if (acceptIfNew(seen, host, to, from, slot)) forward(seen, host, values.fanout, to, slot);
    else host.log?.followed(to, RULES.ignore);
    if (isDrawn(host, slot) && isCurrent(host, slot)) seen.forwardings[to]?.senders.push(from);
  },

  restart(seen, host, _values, agent, wiped) {
    if (wiped) clearAgent(seen, host, agent);
  },

  retired: (seen, _host, _values, slot) => clearSlot(seen, slot),

  verdict({ lastForwardAt }, host) {
    const slot = newestSlot(host);
    if (slot < 0 || host.items.reached[slot] === host.n) return null;
    // Each agent forwards only once, so coverage is final when the last message has arrived.
    const quietSince = Math.max(host.items.bornAt[slot], lastForwardAt[slot]);
    if (host.now < quietSince + QUIET_LATENCIES * host.expectedLatencySeconds) return null;
    const missing = host.n - host.items.reached[slot];
    return {
      state: 'stalled',
      text: `Spreading stopped: ${missing} of ${host.n} agents never received the update.`,
    };
  },
});

function forward(
  { forwardings, lastForwardAt }: InfectAndDieState,
  host: Host,
  fanout: number,
  agent: number,
  slot: number,
): void {
  host.log?.followed(agent, RULES.forward);
  lastForwardAt[slot] = host.now;
  const bytes = HEADER_BYTES + host.items.bytes[slot];
  if (isDrawn(host, slot)) forwardings[agent] = { forwardedAt: host.now, senders: [] };
  for (const peer of sampleNeighbours(host, agent, fanout))
    host.send(agent, peer, UPDATE, slot, undefined, bytes);
}
