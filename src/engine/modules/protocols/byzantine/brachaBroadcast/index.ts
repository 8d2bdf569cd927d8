// Bracha's reliable broadcast: G. Bracha, "Asynchronous Byzantine agreement protocols", 1987, Figure 1.
//
// The origin sends its value to all agents, and each echoes it to all. An agent sends Ready after more than
// (n + f)/2 matching echoes or f + 1 readies, and delivers after 2f + 1 readies. With f < n/3 Byzantine
// agents, either all honest agents deliver the same value or none does.
//
// Each item is one broadcast. Its content is modelled as one of two versions: the original or a forgery. Lost
// messages are not retransmitted. handlers.ts has the algorithm.

import { perAgent } from '../../../../contract/channel.ts';
import type { Host } from '../../../../contract/host.ts';
import { defineProtocol } from '../../../../contract/protocol.ts';
import { byzantineActions } from '../../shared/byzantineActions.ts';
import { newestSlot } from '../../shared/seenSet.ts';
import { brachaBroadcastDemo } from '../demos.ts';
import { reliableBroadcastScaling } from '../shared/scaling.ts';
import { glyphs, measureQuorums, RULES } from './explanation.ts';
import { handleMessage, startBroadcast } from './handlers.ts';
import { describeMessage, inspect } from './inspect.ts';
import { createState, instanceIndex, resetAgent, resetSlot, type State, thresholds } from './state.ts';

/** The categories of the State channel. */
const [WAITING, ECHOED, READIED, DELIVERED] = [0, 1, 2, 3];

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
      read: readProgress,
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

  share: (state, host, _values, agent, slot) => startBroadcast(state, host, agent, slot),
  receive: (state, host, _values, to, from, kind, value) => handleMessage(state, host, to, from, kind, value),

  restart(state, host, _values, agent, wiped) {
    if (wiped) resetAgent(state, host, agent);
  },

  retired: (state, host, _values, slot) => resetSlot(state, host, slot),
});

/** How far each agent has come with the newest item. */
function readProgress({ echoed, readied, delivered }: State, host: Host) {
  const slot = newestSlot(host);
  return perAgent(host, (agent) => {
    if (slot < 0) return WAITING;
    const index = instanceIndex(host, agent, slot);
    if (delivered[index]) return DELIVERED;
    if (readied[index]) return READIED;
    return echoed[index] ? ECHOED : WAITING;
  });
}

/** The number of agents whose flag is set for the newest item. */
function countForNewestItem(flags: Uint8Array, host: Host): number {
  const slot = newestSlot(host);
  if (slot < 0) return 0;
  let count = 0;
  for (let agent = 0; agent < host.n; agent++) if (flags[instanceIndex(host, agent, slot)]) count += 1;
  return count;
}
