// Bracha's reliable broadcast: G. Bracha, "Asynchronous Byzantine agreement protocols", 1987, Figure 1.
//
// The origin sends its value to all agents, and each echoes it to all. An agent sends Ready after more than
// (n + f)/2 matching echoes or f + 1 readies, and delivers after 2f + 1 readies. With f < n/3 Byzantine
// agents, either all honest agents deliver the same value or none does.
//
// Each item is one broadcast. Its content is modelled as one of two versions: the original or a forgery. Lost
// messages are not retransmitted.

import { perAgent } from '../../../../contract/channel.ts';
import type { AlgorithmRule } from '../../../../contract/explanation.ts';
import { EQUIVOCATING, HONEST, type Host, LYING } from '../../../../contract/host.ts';
import { defineProtocol } from '../../../../contract/protocol.ts';
import { byzantineActions } from '../../shared/byzantineActions.ts';
import {
  clearAgent,
  clearSlot,
  hasSeen,
  HEADER_BYTES,
  isCurrent,
  markSeen,
  newestSlot,
} from '../../shared/seenSet.ts';
import { brachaBroadcastDemo } from '../demos.ts';
import { reliableBroadcastScaling } from '../shared/scaling.ts';
import { glyphs, measureQuorums, RULES } from './explanation.ts';
import { describeMessage, inspect } from './inspect.ts';
import {
  clearInstances,
  clearSenders,
  createState,
  recordSender,
  type State,
  thresholds,
  VERSIONS,
} from './state.ts';

/** Message kinds. A message's value is 2 × item slot + version, where the version indexes VERSIONS. */
const INITIAL = 0;
const ECHO = 1;
const READY = 2;

export const bracha = defineProtocol<Record<string, never>, State>({
  id: 'bracha',
  label: 'Bracha reliable broadcast',
  summary:
    'Echo and Ready phases ensure that all honest agents deliver the same value or none, if fewer than a third are Byzantine.',
  words: 'RBC, BRB, Byzantine broadcast, double echo',
  source:
    'Bracha, Asynchronous Byzantine agreement protocols, Information and Computation 75 (1987), figure 1.',
  profile: {
    sendsToNeighbours: false,
    hasTimers: false,
    isFalsifiable: true,
    maxAgents: 200,
    maxAgentsWhenChosen: 40,
    charts: ['environment.spread'],
  },
  demo: brachaBroadcastDemo,
  params: {},
  actions: byzantineActions,
  messages: [
    { id: 'send', label: 'Initial', glyph: 'payload' },
    { id: 'echo', label: 'Echo', glyph: 'vote', colour: 'green' },
    { id: 'ready', label: 'Ready', glyph: 'control', colour: 'purple' },
  ],
  inspect,
  describeMessage,
  channels: [
    {
      id: 'role',
      label: 'State',
      categories: ['waiting', 'echoed', 'ready', 'delivered'],
      colours: ['grey', 'green', 'purple', 'blue'],
      read(state, host) {
        const slot = newestSlot(host);
        return perAgent(host, (agent) => {
          if (slot < 0) return 0;
          const index = agent * host.items.capacity + slot;
          if (state.delivered[index]) return 3;
          if (state.readied[index]) return 2;
          return state.echoed[index] ? 1 : 0;
        });
      },
    },
  ],
  glyphs,
  rules: RULES,
  scaling: reliableBroadcastScaling,
  metrics: [
    {
      id: 'echoed',
      label: 'Agents that echoed',
      unit: '',
      help: 'Agents that have echoed the latest update.',
      read: ({ echoed }, host) => countForNewestItem(echoed, host),
    },
    {
      id: 'ready',
      label: 'Agents ready',
      unit: '',
      help: 'Agents that are ready to deliver the latest update.',
      read: ({ readied }, host) => countForNewestItem(readied, host),
    },
    {
      id: 'delivered',
      label: 'Agents that delivered',
      unit: '',
      help: 'Agents that have delivered the latest update.',
      better: 'more',
      primary: true,
      read: ({ delivered }, host) => countForNewestItem(delivered, host),
    },
    {
      id: 'echoQuorums',
      label: 'Progress to Echo quorums',
      short: 'Echo progress',
      unit: '%',
      help: 'Matching Echoes for the latest update, as a percentage of those that the agents need to send Ready.',
      read: ({ echoes }, host) => measureQuorums(echoes, host, thresholds(host.n).echo),
    },
    {
      id: 'readyQuorums',
      label: 'Progress to Ready quorums',
      short: 'Ready progress',
      unit: '%',
      help: 'Matching Readies for the latest update, as a percentage of those that the agents need to deliver it.',
      read: ({ readies }, host) => measureQuorums(readies, host, thresholds(host.n).deliver),
    },
  ],
  warnings({ n }) {
    const warnings = [];
    if (n < 4)
      warnings.push(
        `Reliable broadcast needs 3f + 1 agents to tolerate f Byzantine agents; ${n} agents tolerate none.`,
      );
    if (n > 2000)
      warnings.push(
        `Each update costs about ${2 * n * n} messages, because Echo and Ready are both all-to-all.`,
      );
    return warnings;
  },

  init: createState,

  share(state, host, _values, agent, slot) {
    host.log?.followed(agent, RULES.send);
    for (let to = 0; to < host.n; to++) {
      const version = host.byzantine[agent] === EQUIVOCATING ? to & 1 : 0;
      if (to !== agent) send(host, agent, to, INITIAL, slot, version, host.items.bytes[slot]);
    }
    sendEcho(state, host, agent, slot, 0);
  },

  receive(state, host, _values, to, from, kind, value) {
    const slot = value >> 1;
    const version = value & 1;
    if (!isCurrent(host, slot)) return;
    if (kind === INITIAL) {
      // Only the origin can start a broadcast.
      if (from === host.items.origin[slot]) sendEcho(state, host, to, slot, version);
    } else if (kind === ECHO) handleEcho(state, host, to, from, slot, version);
    else handleReady(state, host, to, from, slot, version);
  },

  restart(state, host, _values, agent, wiped) {
    if (!wiped) return;
    clearAgent(state.reported, host, agent);
    const slots = Array.from({ length: host.items.capacity }, (_, slot) => slot);
    clearInstances(state, host, slots, [agent]);
    clearSenders(state, host.n, agent);
  },

  retired(state, host, _values, slot) {
    clearSlot(state.reported, slot);
    clearInstances(
      state,
      host,
      [slot],
      Array.from({ length: host.n }, (_, agent) => agent),
    );
    state.echoSenders[slot] = null;
    state.readySenders[slot] = null;
    state.firstDelivered[slot] = 0;
  },
});

function send(
  host: Host,
  from: number,
  to: number,
  kind: number,
  slot: number,
  version: number,
  bytes: number,
): void {
  host.route(from, to, kind, 2 * slot + version, undefined, HEADER_BYTES + bytes);
}

/**
 * An equivocating agent alternates between the versions, and a lying agent sends the other one. As in the
 * paper, every message carries the whole item.
 */
function sendToAll(host: Host, from: number, kind: number, slot: number, version: number): void {
  const behaviour = host.byzantine[from];
  const claimed = behaviour === LYING ? 1 - version : version;
  for (let to = 0; to < host.n; to++) {
    if (to === from) continue;
    const sentVersion = behaviour === EQUIVOCATING ? to & 1 : claimed;
    send(host, from, to, kind, slot, sentVersion, host.items.bytes[slot]);
  }
}

function sendEcho(state: State, host: Host, agent: number, slot: number, version: number): void {
  const index = agent * host.items.capacity + slot;
  if (state.echoed[index]) return;
  host.log?.followed(agent, RULES.echo);
  state.echoed[index] = 1 + version;
  sendToAll(host, agent, ECHO, slot, version);
  // A Byzantine agent does not wait for a quorum.
  if (host.byzantine[agent] === EQUIVOCATING || host.byzantine[agent] === LYING)
    sendReady(state, host, agent, slot, version);
  handleEcho(state, host, agent, agent, slot, version);
}

/** `rule` is absent if a Byzantine agent sends it without following one. */
function sendReady(
  state: State,
  host: Host,
  agent: number,
  slot: number,
  version: number,
  rule?: AlgorithmRule,
): void {
  const index = agent * host.items.capacity + slot;
  if (state.readied[index]) return;
  if (rule) host.log?.followed(agent, rule);
  state.readied[index] = 1 + version;
  sendToAll(host, agent, READY, slot, version);
  handleReady(state, host, agent, agent, slot, version);
}

function handleEcho(state: State, host: Host, to: number, from: number, slot: number, version: number): void {
  if (!recordSender(state.echoSenders, slot, host.n, to, from)) return;
  const index = 2 * (to * host.items.capacity + slot) + version;
  state.echoes[index] += 1;
  if (state.echoes[index] >= thresholds(host.n).echo) sendReady(state, host, to, slot, version, RULES.ready);
}

function handleReady(
  state: State,
  host: Host,
  to: number,
  from: number,
  slot: number,
  version: number,
): void {
  if (!recordSender(state.readySenders, slot, host.n, to, from)) return;
  const index = 2 * (to * host.items.capacity + slot) + version;
  state.readies[index] += 1;
  const needed = thresholds(host.n);
  if (state.readies[index] >= needed.amplify) sendReady(state, host, to, slot, version, RULES.amplify);
  if (state.readies[index] >= needed.deliver) deliver(state, host, to, slot, version);
}

/** Delivers a version, and checks agreement and validity among the honest agents. */
function deliver(state: State, host: Host, agent: number, slot: number, version: number): void {
  const index = agent * host.items.capacity + slot;
  if (state.delivered[index]) return;
  host.log?.followed(agent, RULES.deliver);
  state.delivered[index] = 1 + version;
  if (!hasSeen(state.reported, agent, slot)) {
    markSeen(state.reported, agent, slot);
    host.learned(agent, slot, agent === host.items.origin[slot] ? -1 : host.items.origin[slot]);
  }
  if (host.byzantine[agent] !== HONEST) return;
  const item = `item ${host.items.serial[slot] + 1}`;
  if (state.firstDelivered[slot] === 0) state.firstDelivered[slot] = 1 + version;
  else if (state.firstDelivered[slot] !== 1 + version)
    host.violate(
      'Agreement',
      `agent ${agent} delivered ${VERSIONS[version]} of ${item}, another honest agent ${VERSIONS[1 - version]}.`,
    );
  if (version !== 0 && host.byzantine[host.items.origin[slot]] === HONEST)
    host.violate(
      'Validity',
      `agent ${agent} delivered ${VERSIONS[version]} of ${item}, which its honest origin never sent.`,
    );
}

/** The number of agents whose flag is set for the newest item. */
function countForNewestItem(flags: Uint8Array, host: Host): number {
  const slot = newestSlot(host);
  let count = 0;
  if (slot >= 0)
    for (let index = slot; index < flags.length; index += host.items.capacity) count += flags[index] ? 1 : 0;
  return count;
}
