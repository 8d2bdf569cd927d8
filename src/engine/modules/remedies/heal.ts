import { degree, neighbour } from '../../contract/graph.ts';
import type { Host } from '../../contract/host.ts';
import type { Envelope } from '../../contract/envelope.ts';
import type { FullName } from '../../contract/metric.ts';
import { number } from '../../contract/params.ts';
import { defineRemedy } from '../../contract/remedy.ts';
import type { Scaling } from '../../contract/scaling.ts';
import type { Scenario } from '../../contract/scenario.ts';

/** The only message kind. */
const ENVELOPE = 0;

const RULES = {
  send: { when: 'You know of no crash at the receiver', action: 'Send over the usual link.' },
  reroute: {
    when: 'The receiver has crashed',
    action: 'Its neighbours have linked up in a ring. Send along that instead.',
  },
};

const params = {
  noticeSeconds: number({
    label: 'Repair delay',
    help: 'Time from a crash until its neighbours detect it and reconnect.',
    default: 1,
    min: 0,
    max: 1000,
    unit: 's',
    live: true,
  }),
};

interface State {
  /** When each agent crashed, or Infinity if it is alive. */
  crashedAt: Float64Array;
  /** Caches `repairRing` by crashed agent. Cleared on every crash and restart. */
  rings: Map<number, readonly number[]>;
  /** Links added by repairs, as lower index × n + higher index. */
  newLinks: Set<number>;
  sent: number;
  rerouted: number;
}

/**
 * Repairs the topology after crashes. The live neighbours of each connected group of crashed agents form a
 * ring, which keeps the survivors connected. A message to a crashed agent goes to the sender's successor in
 * that ring.
 */
export const heal = defineRemedy<typeof params, State>({
  id: 'heal',
  label: 'Self-healing topology',
  summary: 'When an agent crashes, its neighbours link to each other to keep the network connected.',
  listing: { topic: 'containment', tagline: 'Link the neighbours of a crashed agent' },
  words: 'overlay repair, reconnect, rewire, churn, adaptation, resilience',
  source:
    'Repair after each crash follows Hayes, Rustagi, Saia & Trehan, The forgiving tree, PODC 2008, with a ring instead of a tree.',
  profile: { needs: ['sparseTopology', 'neighbourMessages'] },
  params,
  messages: [{ id: 'envelope', label: 'Message', glyph: 'payload' }],
  rules: RULES,
  addedLinks: (state, host, { noticeSeconds: repairDelay }) => listRepairLinks(state, host, repairDelay),
  metrics: [
    {
      id: 'led',
      label: 'Rerouted messages',
      unit: '%',
      help: 'Percentage of messages redirected around a crashed agent.',
      primary: true,
      count: ({ sent }) => sent,
      read: ({ rerouted, sent }) => (100 * rerouted) / sent,
    },
    {
      id: 'joined',
      label: 'New links',
      unit: '',
      help: 'Links added by repairs.',
      better: 'less',
      read: ({ newLinks }) => newLinks.size,
    },
  ],

  scaling: healingScaling,

  init: ({ n }) => ({
    crashedAt: new Float64Array(n).fill(Infinity),
    rings: new Map(),
    newLinks: new Set(),
    sent: 0,
    rerouted: 0,
  }),
  // Every message of the other modules passes through this hook, wrapped in an envelope.
  carry(state, host, { noticeSeconds: repairDelay }, envelope) {
    const { from, routed, bytes } = envelope;
    state.sent += 1;
    // A routed message already takes a path around crashed agents.
    if (routed) return host.route(from, envelope.to, ENVELOPE, 0, envelope, bytes);
    const isCrashNoticed = !host.graph.complete && host.now >= state.crashedAt[envelope.to] + repairDelay;
    const to = isCrashNoticed ? successor(repairRing(state, host, envelope.to), from) : envelope.to;
    if (to === envelope.to) {
      host.log?.followed(from, RULES.send);
      return host.send(from, to, ENVELOPE, 0, envelope, bytes);
    }
    host.log?.followed(from, RULES.reroute);
    state.rerouted += 1;
    state.newLinks.add(Math.min(from, to) * host.n + Math.max(from, to));
    host.send(from, to, ENVELOPE, 0, Object.freeze({ ...envelope, to }), bytes);
  },
  receive: (_state, host, _values, _to, _from, _kind, _value, envelope) => host.deliver(envelope as Envelope),

  crash({ crashedAt, rings }, host, _values, agent) {
    crashedAt[agent] = host.now;
    rings.clear();
  },
  restart({ crashedAt, rings }, _host, _values, agent) {
    crashedAt[agent] = Infinity;
    rings.clear();
  },
});

/** Tells the Scaling view why the share of connected survivors stays flat as more agents crash. */
function healingScaling(_values: unknown, { faults = [] }: Scenario, path: string): Scaling {
  const crashFault = `faults.${faults.findIndex(({ id }) => id === 'crash')}`;
  const repair = {
    text: 'The neighbours of crashed agents link up with each other',
    explains: 'flat',
    shows: { atLeast: 1 },
    against: `${crashFault}.many`,
    label: 'New links',
    unit: '',
    metric: `${path}.joined` as FullName,
  } as const;
  return { refine: { [`${crashFault}.connected`]: { mechanisms: [repair] } } };
}

/** The connected group of crashed agents that contains `agent`, and its live neighbours in index order. */
function findCrashedGroup({ graph, alive }: Host, agent: number): { group: Set<number>; ring: number[] } {
  const group = new Set([agent]);
  const liveNeighbours = new Set<number>();
  // A breadth-first search: the loop also visits the agents that it adds to the set.
  for (const crashed of group)
    for (let k = 0; k < degree(graph, crashed); k++) {
      const other = neighbour(graph, crashed, k);
      if (alive[other] === 1) liveNeighbours.add(other);
      else group.add(other);
    }
  return { group, ring: [...liveNeighbours].toSorted((a, b) => a - b) };
}

function repairRing({ rings }: State, host: Host, agent: number): readonly number[] {
  const cached = rings.get(agent);
  if (cached !== undefined) return cached;
  const { group, ring } = findCrashedGroup(host, agent);
  for (const crashed of group) rings.set(crashed, ring);
  return ring;
}

/**
 * The links to draw, as a flat list of pairs. An agent links to its successor in a ring once it has noticed
 * the crash of a neighbour inside that ring.
 */
function listRepairLinks({ crashedAt }: State, host: Host, repairDelay: number): number[] {
  const { graph, alive, now } = host;
  if (graph.complete || host.down === 0) return [];
  const links: number[] = [];
  const isVisited = new Uint8Array(host.n);
  for (let agent = 0; agent < host.n; agent++) {
    if (alive[agent] || isVisited[agent]) continue;
    const { group, ring } = findCrashedGroup(host, agent);
    const noticing = new Set<number>();
    for (const crashed of group) {
      isVisited[crashed] = 1;
      if (now < crashedAt[crashed] + repairDelay) continue;
      for (let k = 0; k < degree(graph, crashed); k++) noticing.add(neighbour(graph, crashed, k));
    }
    for (const [index, from] of ring.entries())
      if (ring.length > 1 && noticing.has(from)) links.push(from, ring[(index + 1) % ring.length]);
  }
  return links;
}

/** The next agent in the ring, or `agent` itself if there is no other. */
const successor = (ring: readonly number[], agent: number): number =>
  ring[(ring.indexOf(agent) + 1) % ring.length] ?? agent;
