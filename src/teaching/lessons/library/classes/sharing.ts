import { playableExample } from '../fromExample.ts';
import { learning } from '../learning.ts';
import { buildClass, reuse } from './buildClass.ts';

const views = ['compare', 'charts'] as const;
const scaling = { tile: false };

export const sharingClass = buildClass({
  id: 'class-4',
  keywords: 'reinforcement learning, sharing experience, exploration, credit assignment',
  goal: 'Test the claim that learners should share everything. You will explain slow exploration, decide when to share, and recognize credit assignment.',
  preparation: 'Students need only this idea: a learner tries actions, and repeats those that were rewarded.',
  claim: {
    words: 'Sharing always makes learners better',
    text: 'An agent that learns by trial and error has only its own experience. A group could pool everything that its members try and earn. More data can hardly hurt.',
    notes:
      'Write the vote on the board. Ask when copying a classmate’s notes helps, and when it misleads. We first see why learners need help at all.',
  },
  demonstrations: [
    {
      id: 'alone',
      title: 'Learning alone',
      minutes: 10,
      text: 'One agent wanders until it finds the goal, and only the goal pays. On the “4 × 4 grid”, it learns the route in about 170 steps. The “16 × 16 grid” has 16 times the cells.',
      ...playableExample('larger-world', {
        views,
        view: { time: 0, pace: 250, duration: 3500, scaling },
      }),
      controls: ['learner.planning'],
      prediction: {
        prompt: 'How many times as many steps does the larger grid take?',
        options: ['About 4 times', 'About 16 times', 'Over 100 times'],
        answer: 2,
        picture: 'compare',
        explanation:
          'It takes about 24,000 steps. A random trip to the goal gets much longer, and each trip teaches only a little more of the route.',
      },
      action: {
        label: 'Replay 10 remembered steps after each step',
        set: { 'learner.planning': 10 },
        from: 0,
        after: 700,
        outcome: 'About 2,200 steps now suffice. Experience is worth using more than once.',
      },
      notes:
        'Most scale with the cells. Point at the route, which grows backwards from the goal. After the action, ask where else an agent could get experience without walking: from other agents.',
    },
    {
      id: 'maze',
      minutes: 10,
      ...reuse(learning, 2, {
        text: 'So let them share. Sixteen agents explore their own copies of one maze, and one group pools what it has learned every 20 steps. With “No sharing”, each agent reaches the goal about 3 times in 200 s.',
        prediction: {
          explanation:
            'About 90 times. The slow part is finding the goal by chance, and now one agent’s discovery guides all the others. From then on, every trip is short.',
        },
        action: {
          label: 'Leave only two agents',
          set: { agents: 2 },
          from: 150,
          after: 50,
          outcome: 'Two agents find the goal much later, so most of the gain is gone.',
        },
        notes:
          'This is the claim’s best case. Ask what made it work: all agents face the same maze, so whatever one learns is true for all. The next step removes that.',
      }),
    },
    {
      id: 'tastes',
      title: 'Different audiences',
      minutes: 12,
      text: 'Sixteen recommenders each learn which of six TV shows their own audience likes best. The audiences’ tastes differ widely. One group pools its clicks, so each of its members has 16 times the data.',
      ...playableExample('recommenders', {
        changes: { environment: { spread: 0.3 } },
        keepsPinned: true,
        winner: 'Alone',
        views,
        view: { time: 0, pace: 1, window: 0, scaling },
      }),
      controls: ['environment.spread'],
      prediction: {
        prompt: 'Which group picks its audiences’ favourites more often?',
        options: ['Those that learn alone', 'Those that share clicks', 'About the same'],
        answer: 0,
        picture: 'compare',
        explanation:
          '“Alone” wins by 60% to 41%. Those that share all learn the favourite of the average audience, which is often not their own.',
      },
      action: {
        label: 'Make the tastes similar',
        set: { 'environment.spread': 0.1 },
        from: 5,
        after: 5,
        outcome: 'Now sharing wins, by 78% to 55%.',
      },
      notes:
        'After the maze, most back sharing. Pooled data has less noise, but it answers somebody else’s question. Ask how a recommender could get both: by sharing only with similar audiences.',
    },
    {
      id: 'score',
      title: 'Sharing the score',
      minutes: 8,
      text: 'Agents can also share their reward. Each of 64 agents tries four options, of which one pays. With its “Own score”, an agent learns in about 10 tries. With “One team score”, it hears only the team’s mean.',
      ...playableExample('team-reward', {
        views,
        view: { time: 0, pace: 4, scaling },
        display: { mainFigure: 'environment.stepsToLearn' },
      }),
      controls: ['population.concern'],
      prediction: {
        prompt: 'How many tries does it take with one team score?',
        options: ['About 10 as well', 'About 50', 'Over 300'],
        answer: 2,
        picture: 'compare',
        explanation:
          'About 460. An agent’s choice is one of 64 in the mean, so it can hardly tell whether that choice helped. This is the credit assignment problem.',
      },
      action: {
        label: 'Make a quarter of the score its own',
        set: { 'population.concern': 0.75 },
        from: 0,
        after: 8,
        outcome: 'About 25 tries now suffice. A little feedback of its own is enough.',
      },
      notes:
        'Many expect no change, since all want the same thing. Ask how they would learn from an exam if they were told only the class average.',
    },
  ],
  verdict: {
    options: [
      'Sharing helps whenever the group is large enough',
      'Sharing rewards helps, but sharing experience does not',
      'Sharing only adds messages, and never helps',
      'Sharing experience helps if all face the same problem',
    ],
    answer: 3,
    explanation:
      'In one maze, one discovery taught all. With different audiences, the others’ data misled. And a shared score hid from each learner what its own choice had done.',
    notes: 'Compare with the first vote. Ask what a fleet of robots should share, and what each should keep.',
  },
  homework: [
    {
      id: 'interval',
      ...reuse(learning, 3),
      explain: 'If the maze kept changing, would you share more often or less often? Why?',
      modelAnswer: 'More often. Each exchange would then carry news, and old values would mislead.',
    },
    {
      id: 'federated',
      ...reuse(learning, 5, {
        notes: undefined,
      }),
      explain: 'Which run from the class does “Uneven data” resemble, and why?',
      modelAnswer: 'The recommenders. In both, one learner’s data is unlike that of the others.',
    },
  ],
  modelAnswer:
    'Sharing experience helps learners that face the same problem (the maze), even if it is rare. It can hurt when their problems differ (the audiences).',
  takeaway:
    'Trial and error scales badly, so learners gain much from each other’s experience if they face the same problem. If their problems differ, it misleads them. Each learner also needs feedback on its own actions.',
  sources: [
    'Sutton & Barto, Reinforcement Learning, 2018.',
    'Tan, ICML 1993 (independent and sharing agents).',
    'McMahan et al., AISTATS 2017 (FedAvg).',
    'Bagnell & Ng, NIPS 2005 (local and global rewards).',
  ],
});
