import { qLearning } from '../../../content/examples/sharedQLearning.ts';
import type { BuiltInLesson } from '../lesson.ts';
import { fromExample } from './fromExample.ts';

const maze = { id: 'grid-world', board: 'maze' };

/** These steps are about the sharing interval, which only value tables have. */
const sharingTables = {
  title: 'Q-learning with shared Q-values',
  environment: maze,
  learner: { shares: 'policy', shareEvery: 20 },
};

export const learning: BuiltInLesson = {
  id: 'learning',
  keywords: 'reinforcement learning, Q-learning, MARL, VDN, QMIX, federated learning, non-IID',
  lesson: {
    title: 'Learning alone and together',
    goal: 'Distinguish agents that share what they learn from agents that must learn to act together.',
    minutes: 10,
    notes:
      'Introduce state, action and reward first. A Q-value estimates the future reward of taking an action in a state; the update rule is not needed.',
    steps: [
      {
        title: 'One agent in a maze',
        text: 'This agent has no map, and loses a point for every step until it reaches the goal. Q-learning estimates the reward still to come from each cell. Trips shrink from hundreds of steps to about 20. What if it explores more?',
        ...fromExample('q-learning', {
          views: ['environment', 'charts'],
          controls: ['learner.epsilon'],
          view: { panel: 'Gridworld' },
        }),
        action: {
          label: 'Set “Exploration rate ε” to 0.5',
          set: { 'learner.epsilon': 0.5 },
          from: 600,
          after: 20,
          outcome: 'Half of its moves are now random, so its trips stay longer.',
        },
        notes:
          'Ask why the agent still takes detours at the end: with ε = 0.1, one move in ten is random. With ε = 0.5, episodes stay over 1.5 times as long.',
      },
      {
        title: 'Sixteen agents compare notes',
        text: 'Sixteen agents explore their own copies of the maze, now rewarded only at the goal. One group shares its Q-values every 20 steps. Without sharing, each agent reaches the goal fewer than six times in 200 s.',
        ...fromExample('shared-q-learning', {
          changes: sharingTables,
          label: 'Sharing',
          pinned: { 'No sharing': { own: ['learner.shares'], learner: qLearning } },
          views: ['compare', 'environment', 'network', 'charts'],
          controls: ['agents'],
          view: { charts: ['environment.episodes'], xAxis: undefined, pace: 10, duration: 200 },
        }),
        prediction: {
          prompt: 'How often does each reach it with sharing?',
          options: ['About 5 times', 'About 20 times', 'More than 60 times'],
          answer: 2,
          picture: 'environment',
          explanation:
            'The slow part is finding the goal by chance. With sharing, one agent’s discovery guides all the others. They leave the random search early, and from then on every episode is short.',
        },
        notes:
          'This does not mean that learning is 25 times faster: the count of episodes takes off once the path is known. The group also gathers 16 times as much experience per second as one agent. With a cost per step, as in the first maze, averaging tables gains little, but sharing episodes still saves most of the steps.',
      },
      {
        title: 'Talk less, learn as much',
        text: 'Sharing costs messages. Set “Sharing interval” so that the agents learn the maze within 200 s on a small fraction of the traffic.',
        ...fromExample('shared-q-learning', {
          changes: sharingTables,
          views: ['environment', 'network', 'charts'],
          controls: ['learner.shareEvery'],
          view: { charts: ['environment.routed'], xAxis: undefined, pace: 15, duration: 200 },
        }),
        challenge: {
          seconds: 200,
          goals: [
            { label: 'Episode length', kind: 'metric', id: 'environment.steps', atMost: 25 },
            { label: 'Messages', kind: 'metric', id: 'world.sent', atMost: 3000 },
          ],
          hint: 'Doubling the sharing interval halves the messages. How far can you go?',
          explanation: 'Q-values change slowly, so most exchanges carried little news. About ten are enough.',
          solution: { set: { 'learner.shareEvery': 200 } },
        },
        notes:
          'A sharing interval of 200 steps solves it. At 100 there are too many messages, and at 1,000 the agents have not learned the maze in time.',
      },
      {
        title: 'Learning to coordinate',
        text: 'Two agents choose between a safe game that pays 7, and a risky one that pays 8 only if both commit. They learn from random play. IQL judges each move separately, VDN adds the two values, and QMIX mixes them.',
        ...fromExample('value-factorization', {
          views: ['compare', 'charts'],
          controls: ['learner.epsilon'],
          view: { xAxis: undefined, pace: 25 },
        }),
        prediction: {
          prompt: 'Which of them learn to earn 8?',
          options: ['All three', 'VDN and QMIX', 'Only QMIX'],
          answer: 2,
          picture: 'compare',
          explanation:
            'While the partner explores, the risky game often fails, so separate values favour the safe one. A sum cannot express a payoff that needs both moves. QMIX’s nonlinear mix can.',
        },
        notes:
          'In the maze, other agents were a source of data. Here they are part of the environment. The ranking depends on exploration: with ε = 0.5, VDN also learns to earn 8.',
      },
      {
        title: 'Sharing models, not data',
        text: 'In federated learning, 12 clients train on private data and a server averages their models. With “Even data”, each client holds all ten classes. With “Uneven data”, it holds mostly a few.',
        ...fromExample('fedavg', {
          views: ['compare', 'environment', 'network', 'charts'],
          controls: ['learner.participation'],
          view: { compared: 'environment', charts: ['learner.accuracy'], pace: 2 },
        }),
        prediction: {
          prompt: 'Which split learns faster?',
          options: ['Even data', 'Uneven data', 'Averaging makes them equal'],
          answer: 0,
          picture: 'compare',
          verdictAt: 16,
          explanation:
            'A client with uneven data pulls the model towards its own classes, and only two take part in a round.',
        },
        action: {
          label: 'Raise “Client participation” to 100%',
          set: { 'learner.participation': 1 },
          after: 10,
          outcome: 'The pulls balance, and learning from uneven data speeds up.',
        },
        notes:
          'Ask for real data that is uneven, such as the patients of different hospitals or the words typed on different phones. The literature calls even data IID, and uneven data non-IID.',
      },
      {
        title: 'One score for the whole team',
        text: 'Each of 64 agents tries four options, of which one pays. With “Own score”, they learn in about a dozen tries. With “One team score”, no agent can tell whether its own choice helped, and they need hundreds. Lower “Agents” to see the gap close.',
        ...fromExample('team-reward', {
          views: ['compare', 'charts'],
          controls: ['agents'],
          view: { window: 0.5 },
        }),
        notes:
          'This is the credit assignment problem. The team is slower and not worse: it finds the best option in the end. Ask where each member’s part can be scored, and where it cannot.',
      },
    ],
    takeaway:
      'Agents that face the same problem learn faster by sharing, and need not share often. Learning together gets harder when their data differs, or when one agent’s reward depends on what another is still learning.',
    sources: [
      'Sutton & Barto, Reinforcement Learning, 2018, section 6.5.',
      'Tan, ICML 1993 (independent and sharing agents).',
      'Sunehag et al., AAMAS 2018 (VDN); Rashid et al., ICML 2018 (QMIX).',
      'McMahan et al., AISTATS 2017 (FedAvg).',
      'Bagnell & Ng, NIPS 2005 (local and global rewards).',
    ],
  },
};
