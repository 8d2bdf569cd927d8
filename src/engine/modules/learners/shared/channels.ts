import { type Channel, perAgent } from '../../../contract/channel.ts';
import { countKnownPeers } from './peerCounts.ts';
import type { RlState } from './state.ts';

/** Actions 6 to 10 reuse these colours. The number on a node tells them from actions 1 to 5. */
const ACTION_COLOURS = ['blue', 'ochre', 'green', 'purple', 'cyan'] as const;
const COLOURED_ACTIONS = 2 * ACTION_COLOURS.length;

/** Category 0 is "no action" (-1), and the last holds every action without a colour. */
const actionCategory = (action: number): number => Math.min(COLOURED_ACTIONS + 1, action + 1);

const meanReward = ({ totalReward, stepCounts }: RlState<unknown>, agent: number): number =>
  stepCounts[agent] > 0 ? totalReward[agent] / stepCounts[agent] : 0;

/**
 * The per-agent values by which the nodes of any reinforcement learner can be coloured. Where a channel has
 * `categories`, `read` returns each agent's index into them.
 */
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
    read: ({ actions }) => actions.map(actionCategory),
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
    // The two flags are the low and the high bit of the category's index.
    read: ({ frozen, exploiting }) => frozen.map((isFrozen, agent) => isFrozen + 2 * exploiting[agent]),
  },
  {
    id: 'teachers',
    label: 'Peers learned from',
    read: ({ peerCounts }, host) => perAgent(host, (agent) => countKnownPeers(peerCounts, agent)),
  },
];
