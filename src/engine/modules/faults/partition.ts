import { choice, toggle } from '../../contract/params.ts';
import type { Host } from '../../contract/host.ts';
import { partitionScaling } from './partitionScaling.ts';
import { defineNetworkFault } from './schedule/network.ts';
import { findNamedAgents, targetParams, targetRoles, warnOfNoNamedAgent } from './schedule/targets.ts';

/** `links.partition` encodes a blocked direction as fromSide × 65536 + toSide. */
const BLOCK_0_TO_1 = 1;
const BLOCK_1_TO_0 = 65536;

const params = {
  how: choice({
    label: 'Partition type',
    help: 'How agents are split.',
    default: 'random',
    options: [
      {
        value: 'random',
        label: 'Random split',
        help: 'Each agent joins either side with equal probability.',
      },
      { value: 'minority', label: 'Random minority' },
      { value: 'one', label: 'One agent' },
      { value: 'named', label: 'Specific agents' },
      { value: 'groups', label: 'By group', help: 'Splits along the topology’s groups, if it has any.' },
    ],
    live: true,
  }),
  named: { ...targetParams.named, when: { key: 'how', is: ['named'] } },
  oneWay: toggle({
    label: 'Asymmetric',
    help: 'Messages are dropped in one direction only.',
    words: 'one-way',
    default: false,
    live: true,
  }),
};

/** Splits the agents into sides and drops all messages between the sides until the partition heals. */
export const partition = defineNetworkFault({
  id: 'partition',
  label: 'Network partition',
  summary: 'The network splits into groups that cannot communicate, then heals.',
  listing: {
    topic: 'networkFaults',
    tagline: 'The network splits into groups, then heals',
    shownOn: { example: 'partition' },
  },
  words: 'split-brain, netsplit, CAP theorem, disconnect, cut, flapping',
  source:
    'Gilbert & Lynch, Brewer’s conjecture, SIGACT News 33(2), 2002; asymmetric as in TigerBeetle’s simulator.',
  profile: { needs: ['messages'], dropsMessages: true },
  params,
  betweenSeconds: 20,
  lastsSeconds: 6,
  scaling: partitionScaling,
  warnings: ({ n }, { how, named }, _scenario, modules) =>
    how === 'named' ? warnOfNoNamedAgent(n, String(named), modules) : [],
  roles: ({ how, named }) => (how === 'named' ? targetRoles({ who: how, named }) : []),

  inject(host, { how: partitionType, named, oneWay }) {
    const blockedPairs = drawBlockedPairs(host, oneWay);
    const sides = assignSides(host, partitionType, named);
    host.partition(sides, blockedPairs);
    host.note('partition', `Network partitioned${oneWay ? ' in one direction' : ''}.`, undefined, 'bad');
    return sides;
  },
  update(host, { how: partitionType, named, oneWay }, previousSides, key) {
    const sides = key === 'how' ? assignSides(host, partitionType, named) : previousSides;
    host.partition(sides, drawBlockedPairs(host, oneWay));
    return sides;
  },
  recover(host) {
    host.partition(null);
    host.note('heal', 'Partition healed.', undefined, 'good');
  },
});

const drawBlockedPairs = ({ moduleRandom }: Host, oneWay: boolean): Set<number> | null =>
  oneWay ? new Set([moduleRandom.flip(0.5) ? BLOCK_0_TO_1 : BLOCK_1_TO_0]) : null;

/** Each agent's side of the partition. */
function assignSides(host: Host, partitionType: string, named: string): Int32Array {
  const { n, moduleRandom, graph } = host;
  const side = new Int32Array(n);
  const isolate = (agents: ArrayLike<number>): Int32Array => {
    for (let i = 0; i < agents.length; i++) side[agents[i]] = 1;
    return side;
  };
  if (partitionType === 'groups' && graph.groups) return graph.groups.slice();
  if (partitionType === 'one') return isolate([moduleRandom.below(n)]);
  if (partitionType === 'named') return isolate(findNamedAgents(host, named));
  if (partitionType === 'minority') {
    const largestMinority = Math.max(1, Math.floor((n - 1) / 2));
    return isolate(moduleRandom.sample(n, 1 + moduleRandom.below(largestMinority)));
  }
  return side.map(() => moduleRandom.below(2));
}
