import { type Channel, perAgent } from '../../../contract/channel.ts';
import { countKnownPeers } from './peerCounts.ts';
import type { RlState } from './state.ts';

/** The colours repeat once, and the number on a node tells such actions apart. */
const ACTION_COLOURS = ['blue', 'ochre', 'green', 'purple', 'cyan'] as const;
const COLOURED_ACTIONS = 2 * ACTION_COLOURS.length;

const meanReward = ({ totalReward, stepCounts }: RlState<unknown>, agent: number): number =>
  stepCounts[agent] > 0 ? totalReward[agent] / stepCounts[agent] : 0;

export const rlChannels: readonly Channel<RlState<unknown>>[] = [
  {
    id: 'action',
    label: 'Last action',
    categories: [
      'no action',
      ...Array.from({ length: COLOURED_ACTIONS }, (_, i) => `action ${i + 1}`),
      'other action',
    ],
    colours: ['grey', ...ACTION_COLOURS, ...ACTION_COLOURS, 'ink'],
    read: ({ actions }) => actions.map((action) => Math.min(COLOURED_ACTIONS + 1, action + 1)),
  },
  {
    id: 'value',
    label: 'Mean reward',
    read: (state, host) => perAgent(host, (agent) => meanReward(state, agent)),
  },
  {
    id: 'hand',
    label: 'Learning mode',
    categories: ['learning', 'frozen', 'greedy', 'frozen and greedy'],
    colours: ['blue', 'grey', 'ochre', 'purple'],
    read: ({ frozen, exploiting }) => frozen.map((isFrozen, agent) => isFrozen + 2 * exploiting[agent]),
  },
  {
    id: 'teachers',
    label: 'Peers learned from',
    read: ({ peerCounts }, host) => perAgent(host, (agent) => countKnownPeers(peerCounts, agent)),
  },
];
