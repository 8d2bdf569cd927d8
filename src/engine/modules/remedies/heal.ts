import { degree, listNeighbours, neighbour } from '../../contract/graph.ts';
import type { Host } from '../../contract/host.ts';
import type { Envelope } from '../../contract/envelope.ts';
import type { FullName } from '../../contract/metric.ts';
import { integer, number, toggle, type ValuesOf } from '../../contract/params.ts';
import { defineRemedy } from '../../contract/remedy.ts';
import type { Scaling } from '../../contract/scaling.ts';
import type { Scenario } from '../../contract/scenario.ts';
import { listedAgents } from '../../contract/wording.ts';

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
  enabled: toggle({
    label: 'Enabled',
    help: 'While this is off, only the links of the topology are used.',
    default: true,
    live: true,
  }),
  noticeSeconds: number({
    label: 'Repair delay',
    help: 'Time from a crash until its neighbours detect it and reconnect.',
    default: 1,
    min: 0,
    max: 1000,
    unit: 's',
    live: true,
  }),
  searchHops: integer({
    label: 'Search distance',
    help: 'How many of the former links apart two survivors can be and still find each other. 2 crosses one crashed agent, 1 crosses none, and 0 means any distance.',
    zeroLabel: 'Any',
    default: 0,
    min: 0,
    max: 100,
  }),
  spreads: toggle({
    label: 'Replace every lost link',
    help: 'An agent that has lost several neighbours links to as many agents along the ring, in both directions, and not only to the next one.',
    default: false,
    live: true,
  }),
};

type Values = ValuesOf<typeof params>;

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
 * ring, which keeps the survivors connected if they can search any distance. A message to a crashed agent goes
 * to the sender's successor in that ring.
 */
export const heal = defineRemedy<typeof params, State>({
  id: 'heal',
  label: 'Self-healing links',
  summary: 'When an agent crashes, its neighbours link to each other to keep the network connected.',
  listing: {
    topic: 'containment',
    tagline: 'Link the neighbours of a crashed agent',
    shownOn: { example: 'self-healing' },
  },
  words: 'self-healing topology, overlay repair, reconnect, rewire, churn, adaptation, resilience',
  source:
    'Repair after each crash follows Hayes, Rustagi, Saia & Trehan, The forgiving tree, PODC 2008, with a ring instead of a tree.',
  profile: {
    needs: ['sparseTopology', 'neighbourMessages'],
    compareNotes: [
      {
        lists: ['topology'],
        text: 'Needs the healing once its hub is lost',
        when: [
          { key: 'topology', is: ['star'] },
          { key: 'remedies.heal', is: ['with'] },
        ],
      },
    ],
  },
  params,
  messages: [{ id: 'envelope', label: 'Message', glyph: 'payload' }],
  rules: RULES,
  addedLinks: (state, host, values) => (values.enabled ? listRepairLinks(state, host, values) : []),
  inside(state, host, values, agent) {
    const ends = values.enabled ? listRepairLinks(state, host, values) : [];
    const partners = new Set(ends.filter((_, i) => ends[i % 2 === 0 ? i + 1 : i - 1] === agent));
    if (partners.size === 0) return undefined;
    return {
      condition: `It has linked up with ${listedAgents([...partners])}, in place of neighbours that crashed.`,
    };
  },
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
  isCarrying: ({ enabled }) => enabled,
  // Every message of the other modules passes through this hook, wrapped in an envelope.
  carry(state, host, values, envelope) {
    const { from, routed, bytes } = envelope;
    state.sent += 1;
    // A routed message already takes a path around crashed agents.
    if (routed) return host.route(from, envelope.to, ENVELOPE, 0, envelope, bytes);
    const isCrashNoticed =
      !host.graph.complete && host.now >= state.crashedAt[envelope.to] + values.noticeSeconds;
    const to = isCrashNoticed ? findSubstitute(state.rings, host, values, from, envelope.to) : envelope.to;
    if (to === envelope.to) {
      host.log?.followed(from, RULES.send);
      return host.send(from, to, ENVELOPE, 0, envelope, bytes);
    }
    host.log?.followed(from, RULES.reroute);
    state.rerouted += 1;
    if (to !== from) state.newLinks.add(Math.min(from, to) * host.n + Math.max(from, to));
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

/**
 * The live neighbours of the crashed `agent`, and all that they can find, in index order. A search follows up to `hops`
 * links through crashed agents, and whoever is found searches on. `group` has the crashed agents beside them.
 */
function findCrashedGroup(
  { graph, alive }: Host,
  agent: number,
  hops: number,
): { group: Set<number>; ring: number[] } {
  const group = new Set<number>();
  const liveNeighbours = new Set<number>();
  /** For each crashed agent that was reached: the most links that a search could still follow from it. */
  const hopsLeft = new Map<number, number>();
  const queue = [[agent, hops - 1]];
  // The loop also visits the agents that it adds to the queue.
  for (const [crashed, onArrival] of queue) {
    if (onArrival <= (hopsLeft.get(crashed) ?? 0)) continue;
    const neighbours = listNeighbours(graph, crashed);
    const survivors = neighbours.filter((other) => alive[other] === 1);
    const left = survivors.length > 0 ? hops - 1 : onArrival;
    hopsLeft.set(crashed, left);
    if (left === hops - 1) group.add(crashed);
    for (const other of survivors) liveNeighbours.add(other);
    for (const other of neighbours) if (!alive[other]) queue.push([other, left - 1]);
  }
  return { group, ring: [...liveNeighbours].toSorted((a, b) => a - b) };
}

function repairRing(rings: State['rings'], host: Host, agent: number, searchHops: number): readonly number[] {
  const cached = rings.get(agent);
  if (cached !== undefined) return cached;
  const { group, ring } = findCrashedGroup(host, agent, searchHops || Infinity);
  for (const crashed of group) rings.set(crashed, ring);
  return ring;
}

/** The links to draw, as a flat list of pairs: from each agent to the substitutes for its crashed neighbours. */
function listRepairLinks({ crashedAt }: State, host: Host, values: Values): number[] {
  const { graph, alive, now } = host;
  if (graph.complete || host.down === 0) return [];
  const links: number[] = [];
  // Drawing must not change the state's cache.
  const rings: State['rings'] = new Map();
  for (let agent = 0; agent < host.n; agent++) {
    if (!alive[agent]) continue;
    const substitutes = new Set<number>();
    for (let k = 0; k < degree(graph, agent); k++) {
      const other = neighbour(graph, agent, k);
      if (now >= crashedAt[other] + values.noticeSeconds)
        substitutes.add(findSubstitute(rings, host, values, agent, other));
    }
    for (const substitute of substitutes) if (substitute !== agent) links.push(agent, substitute);
  }
  return links;
}

/**
 * Who gets an agent's messages to a crashed one: the next in the ring, or the agent itself if there is no other. With
 * `spreads`, its crashed neighbours are replaced by those 1, −1, 2, −2, … places along the ring.
 */
function findSubstitute(
  rings: State['rings'],
  host: Host,
  { searchHops, spreads }: Values,
  agent: number,
  crashed: number,
): number {
  const ring = repairRing(rings, host, crashed, searchHops);
  const turn = spreads && ring.length > 1 ? countCrashedBefore(host, agent, crashed) % (ring.length - 1) : 0;
  const places = turn % 2 === 0 ? turn / 2 + 1 : -(turn + 1) / 2;
  return ring.at((ring.indexOf(agent) + places) % ring.length) ?? agent;
}

/** How many of an agent's crashed neighbours have a lower index than `crashed`. */
function countCrashedBefore({ graph, alive }: Host, agent: number, crashed: number): number {
  let count = 0;
  for (let k = 0; k < degree(graph, agent); k++) {
    const other = neighbour(graph, agent, k);
    if (other < crashed && !alive[other]) count += 1;
  }
  return count;
}
