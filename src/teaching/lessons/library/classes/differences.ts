import { playableExample } from '../fromExample.ts';
import { trust } from '../trust.ts';
import { buildClass, reuse } from './buildClass.ts';

export const differencesClass = buildClass({
  id: 'class-5',
  keywords: 'heterogeneity, specialists, incentives, free riding, trust',
  goal: 'Test the claim that unlike agents are an obstacle. You will route work by skill, repair a reward, and set a trust threshold.',
  preparation:
    'Students need no prior knowledge. Skills, effort and dishonesty are assumptions of the model, so the runs show mechanisms and do not measure real teams.',
  claim: {
    words: 'Differences between agents are an obstacle',
    text: 'Identical agents can stand in for each other. Agents that differ in skill, in interest or in honesty must be managed. So a team should be as uniform as possible.',
    notes:
      'Write the vote on the board, and under it three columns: skill, interest and honesty. For each, the class will note what goes wrong and what mends it.',
  },
  demonstrations: [
    {
      id: 'skills',
      title: 'Specialists or generalists',
      minutes: 10,
      text: 'First, skill. A task has four parts, and each needs one of four skills. “Specialists” excel at one and are weak at the rest. “Generalists” are fair at all. Each team has four workers, and no part waits for a busy expert.',
      ...playableExample('specialists', {
        changes: { agents: 5 },
        keepsPinned: true,
        winner: 'Generalists',
        views: ['compare', 'charts'],
        view: { time: 0, pace: 100, window: 0, scaling: { tile: false } },
      }),
      controls: ['agents'],
      prediction: {
        prompt: 'Which team solves more tasks?',
        options: ['The specialists', 'The generalists', 'About the same'],
        answer: 1,
        picture: 'network',
        explanation:
          '“Generalists” win by 57% to 41%. Two parts often need the same skill, and then one goes to a specialist who is weak at it.',
      },
      action: {
        label: 'Double the workers',
        set: { agents: 9 },
        from: 900,
        after: 300,
        outcome: 'Now the right expert is usually free, and the specialists win by 74% to 57%.',
      },
      notes:
        'Most see four experts for four parts. Ask how often four random parts need four different skills: in 9% of tasks. The claim wins the first round, and loses it after the action.',
    },
    {
      id: 'records',
      minutes: 8,
      ...reuse(trust, 2, {
        text: 'That team’s orchestrator knew each worker’s skill, which is rare. With “Skills unknown”, it is told nothing. It keeps a record of each worker’s results on each kind of part, and assigns the work by that.',
        notes:
          'Many expect it to stay behind. Ask how a new manager finds out who is good at what. Bidding relies on workers who report honestly, so what if they have interests of their own?',
      }),
    },
    {
      id: 'interests',
      minutes: 10,
      ...reuse(trust, 3, {
        text: 'Second, interest. Six selfish workers learn how hard to work, and effort costs them something. Paid its “Own reward”, the difference that it made, each settles at about 85% effort. With a “Shared reward”, the team splits its pay equally.',
        prediction: {
          prompt: 'How hard do they work for a shared reward?',
          options: ['Under 40% effort', 'About 65%', 'About 85% as well'],
          answer: 0,
          picture: 'network',
          explanation:
            'A worker bears the whole cost of its effort, and gets only a seventh of the benefit, since the orchestrator has a share too. So it learns to free ride.',
        },
        notes:
          'Students know this from group projects. No agent is malicious, and the two teams have the same agents. Only the reward differs, so that is what to mend.',
      }),
    },
    {
      id: 'honesty',
      minutes: 12,
      ...reuse(trust, 4, {
        text: 'Third, honesty. Ten agents vote on answers. Two are dishonest, and agree on wrong ones, but honest agents make mistakes too. An answer key grades each result, and moves its author’s trust score.',
        prediction: {
          prompt: 'When can the scores tell dishonesty from bad luck?',
          options: ['After one answer', 'After several tasks', 'Never: honest mistakes hide it'],
          answer: 1,
          picture: 'network',
          explanation:
            'One mistake proves nothing, but a record does. Honest agents are mostly right, and their scores climb. The dishonest ones sink, and lose their vote in quarantine.',
        },
        action: {
          label: 'Make eight of the ten dishonest',
          set: { 'population.dishonest': 0.8 },
          from: 120,
          after: 60,
          outcome: 'The scores still tell them apart, but the liars now win every vote.',
        },
        notes:
          'Ask what the scores depend on: an answer key, and identities that last. The action shows a limit. Quarantine compares each score with the mean, and a majority of liars drags the mean down.',
      }),
    },
  ],
  verdict: {
    options: [
      'Differences always hurt, so make all agents alike',
      'Differences always help, because errors cancel out',
      'Differences hurt if the system ignores them',
      'Differences in skill hurt, and the others do not matter',
    ],
    answer: 2,
    explanation:
      'Specialists lost until work reached the right one, and then they won. Selfish agents worked once their own effort paid. A few liars were harmless once a record exposed them.',
    notes:
      'Compare with the first vote, and complete the three columns: routing, rewards and reputation. Only skill became an advantage. The other two were merely contained.',
  },
  homework: [
    {
      id: 'threshold',
      ...reuse(trust, 5),
      explain:
        'Name a job for which you would raise the threshold, and one for which you would lower it. Why?',
      modelAnswer:
        'Raise it where a wrong answer is costly, as in medicine. Lower it where workers are scarce and errors cheap.',
    },
  ],
  modelAnswer:
    'Differences are an obstacle if the system ignores them. With enough experts and routing by skill, specialists beat generalists.',
  takeaway:
    'In this model, differences hurt a system that ignores them. Route work by skill, reward each agent for its own contribution, and base trust on a record, knowing that suspicion has a cost too.',
  sources: trust.lesson.sources ?? [],
});
