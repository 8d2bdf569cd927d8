import { perAgent } from '../../../../contract/channel.ts';
import { edgeCount } from '../../../../contract/graph.ts';
import { type Host, NO_AGENT } from '../../../../contract/host.ts';
import { defineProtocol } from '../../../../contract/protocol.ts';
import { percent } from '../../../../math/ratio.ts';
import { fields, formatAgent } from '../../shared/details.ts';
import { inspectUpdates } from '../../shared/inspectUpdates.ts';
import { clearAgent, clearSlot, hasSeen, isCurrent } from '../../shared/seenSet.ts';
import { timeOutAction } from '../../shared/timeOutAction.ts';
import type { SetPayload } from '../../shared/updateSets.ts';
import { spanningTreeDemo } from '../demos.ts';
import { spanningTreeScaling } from '../scaling.ts';
import { NEVER_BUNDLES } from '../weaknesses.ts';
import { glyphs, RULES } from './explanation.ts';
import {
  describeMessage,
  HELLO,
  helloRoot,
  helloSequence,
  JOIN,
  LEAVE,
  messages,
  REQUEST,
} from './messages.ts';
import { params } from './params.ts';
import { createTreeState, removeChild, type TreeState } from './state.ts';
import {
  becomeRoot,
  deliver,
  HELLO_TIMER,
  onHelloTimer,
  receiveHello,
  receiveJoin,
  resetRootTimeout,
  sendUpdates,
  ROOT_TIMEOUT_TIMER,
} from './tree.ts';

/** Indices into the categories of the `role` channel. */
const DETACHED = 0;
const LEAF = 1;
const INTERNAL = 2;
const ROOT = 3;

/** Above this many edges, the user is warned about the cost of the Hello floods. */
const DENSE_EDGES = 1e6;

/**
 * Broadcast along a self-repairing spanning tree. The root periodically floods a Hello, and each agent takes
 * the neighbour from which it first receives it as its parent. Updates then travel only along tree edges. An
 * agent that misses too many Hellos becomes a root, and the root with the lowest index wins.
 *
 * Unlike Perlman's algorithm, the parent is chosen by arrival time instead of path cost, and a child's Join
 * lists its updates, so that lost ones are recovered.
 */
export const spanningTree = defineProtocol<typeof params, TreeState>({
  id: 'spanning-tree',
  label: 'Spanning tree',
  summary:
    'Periodic Hello floods from a root build and repair a tree. Each update crosses each tree edge once.',
  words: 'tree broadcast, multicast tree, overlay, STP',
  source:
    'Perlman, An algorithm for distributed computation of a spanning tree, SIGCOMM 1985; Lynch, Distributed Algorithms, 1996, 15.3.',
  profile: {
    maxAgentsIfComplete: 1000,
    charts: ['environment.spread'],
    compareNotes: [
      { lists: ['protocol'], text: 'Builds its tree first' },
      { lists: ['protocol'], text: 'Resends', when: [{ key: 'network.loss', not: 0 }] },
    ],
    weaknesses: [NEVER_BUNDLES],
  },
  demo: spanningTreeDemo,
  params,
  messages,
  inspect: ({ root, parent, sequence, seen }, host, values, agent) => [
    ...fields({
      Root: formatAgent(root[agent]),
      Parent: formatAgent(parent[agent]),
      'Latest Hello': sequence[agent],
    }),
    ...inspectUpdates(seen, host, values, agent),
  ],
  describeMessage,
  timers: ['wave', 'silence'],
  timerSeconds: (values) => ({ wave: values.helloSeconds, silence: values.patience * values.helloSeconds }),
  actions: [timeOutAction(ROOT_TIMEOUT_TIMER, 'It gives up on the root and becomes a root itself.')],
  channels: [
    {
      id: 'role',
      label: 'Tree role',
      categories: ['detached', 'leaf', 'internal', 'root'],
      colours: ['grey', 'paleBlue', 'blue', 'ink'],
      meanings: { main: 3 },
      read: ({ root, parent, children }, host) =>
        perAgent(host, (agent) => {
          if (root[agent] === agent) return ROOT;
          if (parent[agent] === NO_AGENT) return DETACHED;
          return children[agent].length > 0 ? INTERNAL : LEAF;
        }),
    },
    { id: 'children', label: 'Children', read: ({ children }) => children.map(({ length }) => length) },
  ],
  glyphs,
  rules: RULES,
  scaling: spanningTreeScaling,
  metrics: [
    {
      id: 'joined',
      label: 'Agents in a tree',
      unit: '%',
      intermittent: true,
      help: 'Percentage of running agents that have a parent or are a root.',
      better: 'more',
      primary: true,
      read: ({ root, parent }, host) =>
        percent(
          countRunning(host, (agent) => root[agent] === agent || parent[agent] !== NO_AGENT),
          host.n - host.down,
        ),
    },
    {
      id: 'roots',
      label: 'Roots',
      unit: '',
      help: 'Agents acting as root. A connected graph converges to one.',
      read: ({ root }, host) => countRunning(host, (agent) => root[agent] === agent),
    },
    {
      id: 'moves',
      label: 'Parent changes',
      unit: '',
      help: 'Total number of times an agent switched parent.',
      read: ({ parentChanges }) => parentChanges,
    },
  ],
  warnings({ graph }) {
    const edges = edgeCount(graph);
    return edges > DENSE_EDGES
      ? [
          `Each Hello flood crosses all ${edges} edges, so on this dense graph the tree costs more than it saves.`,
        ]
      : [];
  },

  init: createTreeState,

  start(state, host, values, agent) {
    // Agent 0 starts as the root, and the others wait for its Hello.
    if (agent === 0) becomeRoot(state, host, agent);
    else resetRootTimeout(host, values, agent);
  },

  share(state, host, _values, agent, slot) {
    deliver(state, host, agent, slot, NO_AGENT);
  },

  onTimer(state, host, values, agent, timer) {
    if (timer === HELLO_TIMER) onHelloTimer(state, host, values, agent);
    else {
      host.log?.followed(agent, RULES.timeout);
      host.note('root', `Agent ${agent} times out on the root and becomes a root itself.`, agent);
      becomeRoot(state, host, agent);
    }
  },

  receive(state, host, values, to, from, kind, value, payload) {
    if (kind === HELLO) receiveHello(state, host, values, to, from, helloRoot(value), helloSequence(value));
    else if (kind === JOIN) receiveJoin(state, host, to, from, value, payload as SetPayload);
    else if (kind === LEAVE) removeChild(state, to, from);
    else if (kind === REQUEST) sendUpdates(state, host, to, from, value, payload as SetPayload);
    else receiveUpdate(state, host, to, from, value);
  },

  // The tree is volatile, and the seen set is persistent.
  crash(state, _host, _values, agent) {
    state.root[agent] = NO_AGENT;
    state.parent[agent] = NO_AGENT;
    state.children[agent] = [];
    state.lastHelloAt[agent] = -Infinity;
  },

  restart(state, host, values, agent, wiped) {
    if (wiped) clearAgent(state.seen, host, agent);
    if (agent === 0) becomeRoot(state, host, agent);
    else resetRootTimeout(host, values, agent);
  },

  retired: ({ seen }, _host, _values, slot) => clearSlot(seen, slot),
});

/** An update is identified by its slot in `host.items`. */
function receiveUpdate(state: TreeState, host: Host, to: number, from: number, slot: number): void {
  if (!isCurrent(host, slot)) return;
  if (hasSeen(state.seen, to, slot)) host.redundant();
  else deliver(state, host, to, slot, from);
}

function countRunning({ n, alive }: Host, matches: (agent: number) => boolean): number {
  let count = 0;
  for (let agent = 0; agent < n; agent++) if (alive[agent] && matches(agent)) count += 1;
  return count;
}
