import { MAX_GLYPH_AGENTS } from '../../../contract/explanation.ts';
import type { Host } from '../../../contract/host.ts';
import { integer } from '../../../contract/params.ts';
import { defineProtocol } from '../../../contract/protocol.ts';
import { copiesGlyph, type CopyCounts, countCopy, createCopyCounts } from '../shared/copyCounts.ts';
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
  markSeen,
  newestSlot,
  type SeenSet,
} from '../shared/seenSet.ts';
import { infectAndDieDemo } from './demos.ts';
import { residueScaling } from './scaling.ts';

const UPDATE = 0;
/** Spreading is presumed to have stopped after this many mean latencies. */
const MAX_HOPS = 64;

const RULES = {
  forward: {
    when: 'You get a new update',
    action: 'Send it to random neighbours, as many as the fanout. Then stop.',
  },
  ignore: { when: 'It arrives again', action: 'Ignore it.' },
};

interface InfectAndDieState extends SeenSet {
  copies: CopyCounts;
  /** For the picture: the peers to which each agent has sent the latest update. Empty in large runs. */
  sentTo: number[][];
}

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
      colours: ['grey', 'blue'],
      read: informedChannel,
    },
  ],
  glyphs: [
    copiesGlyph,
    {
      kind: 'links',
      label: 'Link used, once',
      colour: 'blue',
      read: (state, host, _values, agent) =>
        hasPlainUpdate(host) && hasSeen(state, agent, newestSlot(host)) ? state.sentTo[agent] : [],
    },
  ],
  rules: RULES,

  inspect: inspectUpdates,

  init: (host) => ({
    copies: createCopyCounts(host),
    sentTo: Array.from({ length: host.n <= MAX_GLYPH_AGENTS ? host.n : 0 }, () => []),
    ...createSeenSet(host),
  }),

  share(seen, host, values, agent, slot) {
    if (hasSeen(seen, agent, slot)) return;
    markSeen(seen, agent, slot);
    host.learned(agent, slot, -1);
    forward(seen, host, values.fanout, agent, slot);
  },

  receive(seen, host, values, to, from, _kind, slot) {
    countCopy(seen.copies, host, to, slot);
    if (acceptIfNew(seen, host, to, from, slot)) forward(seen, host, values.fanout, to, slot);
    else host.log?.followed(to, RULES.ignore);
  },

  restart(seen, host, _values, agent, wiped) {
    if (wiped) clearAgent(seen, host, agent);
  },

  retired: (seen, _host, _values, slot) => clearSlot(seen, slot),

  verdict(_seen, host) {
    const slot = newestSlot(host);
    if (slot < 0 || host.items.reached[slot] === host.n) return null;
    // Each agent forwards only once, so coverage is final when the last message has arrived.
    if (host.now < host.items.bornAt[slot] + MAX_HOPS * host.expectedLatencySeconds) return null;
    const missing = host.n - host.items.reached[slot];
    return {
      state: 'stalled',
      text: `Spreading stopped: ${missing} of ${host.n} agents never received the update.`,
    };
  },
});

function forward(
  { sentTo }: InfectAndDieState,
  host: Host,
  fanout: number,
  agent: number,
  slot: number,
): void {
  host.log?.followed(agent, RULES.forward);
  const bytes = HEADER_BYTES + host.items.bytes[slot];
  const peers = sampleNeighbours(host, agent, fanout);
  if (host.log && agent < sentTo.length && slot === newestSlot(host)) sentTo[agent] = Array.from(peers);
  for (const peer of peers) host.send(agent, peer, UPDATE, slot, undefined, bytes);
}
