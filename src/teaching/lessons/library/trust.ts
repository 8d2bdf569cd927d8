import { taskStream } from '../../../content/examples/teamSettings.ts';
import type { BuiltInLesson } from '../lesson.ts';
import { fromExample } from './fromExample.ts';

const views = ['environment', 'network', 'charts'] as const;

const skillView = {
  time: 15,
  pace: 200,
  duration: 3600,
  window: 0,
  charts: ['environment.stepsRight'],
  ranges: { 'environment.stepsRight': { y: [40, 100] } },
} as const;

/** More steps than workers, and tests that allow retries, so that the way of assigning them has limits. */
const busyTeam = (giving: string) => ({
  environment: taskStream,
  population: { id: 'specialists', kinds: 4 },
  architecture: { id: 'centralized', giving },
});

export const trust: BuiltInLesson = {
  id: 'trust',
  keywords: 'heterogeneity, specialists, task allocation, incentives, free riding, trust, reputation',
  lesson: {
    title: 'Heterogeneity and trust',
    goal: 'Match each way in which agents differ (skill, interest, honesty) with a mechanism that handles it.',
    minutes: 8,
    notes:
      'No prior knowledge is needed. Skills, effort costs and dishonesty are assumptions of the model, so the runs illustrate mechanisms and do not measure real teams.',
    steps: [
      {
        title: 'Different skills',
        text: 'Tasks have four kinds of part, A to D. Two teams have specialists: “By skill” gives a part to its expert unless those are busy, and “First free” to any worker. The third team has only “Generalists”.',
        ...fromExample('specialists', {
          changes: busyTeam('skill'),
          label: 'By skill',
          pinned: {
            'First free': { own: ['architecture.giving'], architecture: { giving: 'turn' } },
            Generalists: { own: ['population.generalists'], population: { generalists: 1 } },
          },
          views: ['compare', 'stage', 'environment', 'network', 'charts'],
          controls: ['population.foreign'],
          view: skillView,
        }),
        prediction: {
          prompt: 'How much of the specialists’ lead over generalists survives without assignment by skill?',
          options: ['All of it', 'Most of it', 'Less than half'],
          answer: 2,
          picture: 'network',
          explanation:
            'In steps correct, “By skill” is over 10 points ahead, but “First free” does hardly better than “Generalists”. A specialist helps only on its own kind of part.',
        },
        notes:
          'The large figures count steps, which are a task’s parts. The rivers count whole tasks, and one wrong part fails a task. Ask how an orchestrator could know who is good at what. The next step removes that knowledge.',
      },
      {
        title: 'When skills are unknown',
        text: 'This orchestrator is not told the workers’ specialties, A to D. It keeps a track record of each worker’s results on each kind of part, and assigns by that.',
        ...fromExample('specialists', {
          changes: busyTeam('learned'),
          label: 'Skills unknown',
          pinned: {
            'Skills known': { own: ['architecture.giving'], architecture: { giving: 'skill' } },
            'First free': { own: ['architecture.giving'], architecture: { giving: 'turn' } },
          },
          views: ['charts', 'stage', 'environment', 'network'],
          controls: ['architecture.giving'],
          view: skillView,
        }),
        prediction: {
          prompt: 'In the long run, how does it compare with one that knows every skill?',
          options: ['It stays far behind', 'It does about as well', 'It does far better'],
          answer: 1,
          picture: 'stage',
          explanation:
            'A few results reveal each worker’s specialty, so “Skills unknown” ends level with “Skills known”, far above “First free”, which ignores skill.',
        },
        action: {
          label: 'Set “Task allocation” to “Best bid”',
          set: { 'architecture.giving': 'bids' },
          from: 3000,
          after: 600,
          outcome: 'Asking the workers themselves does better still.',
        },
        notes:
          'Bidding relies on workers reporting honestly. Ask what happens if they have interests of their own.',
      },
      {
        title: 'Different interests',
        text: 'Six selfish workers learn how hard to work, and effort costs them something. With a “Shared reward”, the team splits its pay equally. With its “Own reward”, each is paid the difference that it made.',
        ...fromExample('incentives', {
          views: ['compare', 'environment', 'network', 'charts'],
          controls: ['architecture.effortCost'],
          view: { time: 5, charts: ['architecture.effort'], pace: 60 },
        }),
        prediction: {
          prompt: 'Which team works harder?',
          options: ['Shared reward', 'Own reward', 'Both work equally hard'],
          answer: 1,
          picture: 'compare',
          verdictAt: 900,
          explanation:
            'With a shared reward, an agent bears the whole cost of its effort and gets a seventh of the benefit, so it learns to free ride. With its own reward, hard work pays.',
        },
        action: {
          label: 'Make effort free',
          set: { 'architecture.effortCost': 0 },
          from: 900,
          after: 200,
          outcome: 'Now even a seventh of the benefit is worth working for.',
        },
        notes: 'Students know this from group projects. No agent is malicious; each responds to its reward.',
      },
      {
        title: 'Different honesty',
        text: 'Ten agents vote on answers. Two are dishonest, and agree on wrong ones. Honest agents make mistakes too. An answer key grades each result, and moves its author’s trust score, which starts at 0.5.',
        ...fromExample('trust', {
          changes: { population: { dishonest: 0.2 } },
          label: 'Ten voters',
          own: ['agents', 'architecture.voting'],
          views: ['environment', 'network'],
          controls: ['population.dishonest'],
          view: { time: 5, pace: 12, charts: undefined },
        }),
        prediction: {
          prompt: 'Can the scores tell dishonesty from bad luck?',
          options: ['Yes, over several tasks', 'No, honest mistakes hide it'],
          answer: 0,
          verdictAt: 180,
          explanation:
            'One mistake proves nothing, but a record does. Honest agents are mostly right, and their scores climb. The two dishonest ones fall far below the mean and go into quarantine, where they cannot vote.',
        },
        notes:
          'Early bad luck can quarantine an honest agent too. Release resets a score to 0.5, and then the honest agent climbs. Reputation needs feedback on results and identities that last. Ask how an attacker would exploit the lack of either.',
      },
      {
        title: 'How suspicious should you be?',
        text: 'Now four agents in ten are dishonest. Set “Trust threshold”, a percentage of the mean score, to quarantine them without shutting out much good work.',
        ...fromExample('trust', {
          changes: { population: { dishonest: 0.4 }, remedies: [{ id: 'quarantine', below: 0.05 }] },
          label: 'Ten voters',
          own: ['agents', 'architecture.voting'],
          views,
          controls: ['remedies.0.below', 'remedies.0.tasks'],
          view: {
            charts: ['environment.stepsRight'],
            ranges: { 'environment.stepsRight': { y: [60, 100] } },
            start: 150,
            duration: 1200,
            pace: 40,
            window: 0,
          },
        }),
        challenge: {
          seconds: 1200,
          goals: [
            { label: 'Steps correct', kind: 'metric', id: 'environment.stepsRight', unit: '%', atLeast: 90 },
            {
              label: 'Correct work forgone',
              kind: 'metric',
              id: 'remedies.0.forgone',
              unit: '%',
              atMost: 7.5,
            },
          ],
          hint: 'Raise the threshold until the fence holds the dishonest agents, but few honest ones.',
          explanation:
            'A lower threshold lets dishonest agents vote. A higher one quarantines honest agents after a run of bad luck.',
          solution: { set: { 'remedies.0.below': 0.4 } },
        },
        notes:
          'A threshold of 30% or 40% solves it; 10% is too lenient and 70% too strict. Relate the two goals to false negatives and false positives.',
      },
    ],
    takeaway:
      'In this model, differences between agents help most when the system takes them into account. Route work by skill, reward each agent for its own contribution, and base trust on a record, knowing that suspicion has a cost too.',
    sources: [
      'Gerkey & Matarić, IJRR 23(9), 2004 (task allocation).',
      'Jøsang & Ismail, The beta reputation system, 2002.',
    ],
  },
};
