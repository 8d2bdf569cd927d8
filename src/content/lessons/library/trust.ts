import { taskStream } from '../../examples/teamSettings.ts';
import type { BuiltInLesson } from '../lesson.ts';
import { fromExample } from './fromExample.ts';

const views = ['network', 'charts'] as const;

/** More steps than workers, and tests that allow retries, so that the way of assigning them has limits. */
const busyTeam = (giving: string) => ({
  environment: taskStream,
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
        text: 'Each specialist is good at one of four kinds of step, A to D. “By skill” gives a step to the best idle worker, who is not always its expert. “First free” ignores skill. A third team has only “Generalists”.',
        ...fromExample('specialists', {
          changes: busyTeam('skill'),
          label: 'By skill',
          pinned: {
            'First free': { architecture: { giving: 'turn' } },
            Generalists: { population: { generalists: 1 } },
          },
          views: ['compare', 'stage', 'environment', 'network', 'charts'],
          controls: ['population.foreign'],
          view: { time: 15, pace: 200, duration: 3600, window: 0, charts: ['environment.stepsRight'] },
        }),
        prediction: {
          prompt: 'How much of the specialists’ lead over generalists survives without assignment by skill?',
          options: ['All of it', 'Most of it', 'Less than half'],
          answer: 2,
          picture: 'stage',
          explanation:
            'Even “By skill” mismatches a step when its experts are busy, but “First free” mismatches most steps. One task can go either way, so compare the totals: “First free” does hardly better than “Generalists”.',
        },
        notes:
          'Ask how an orchestrator could know who is good at what. The next step removes that knowledge.',
      },
      {
        title: 'When skills are unknown',
        text: 'This orchestrator is not told the workers’ specialties, which are the colours here. It keeps a track record of each worker’s results on each kind of step, and assigns by that.',
        ...fromExample('specialists', {
          changes: busyTeam('learned'),
          label: 'Skills unknown',
          pinned: { 'Skills known': { architecture: { giving: 'skill' } } },
          views: ['compare', 'stage', 'environment', 'network', 'charts'],
          controls: ['architecture.giving'],
          view: {
            compared: 'network',
            time: 15,
            pace: 200,
            duration: 3600,
            window: 0,
            charts: ['environment.stepsRight'],
          },
        }),
        prediction: {
          prompt: 'In the long run, how does it compare with one that knows every skill?',
          options: ['It stays far behind', 'It does about as well', 'It does far better'],
          answer: 1,
          picture: 'network',
          explanation:
            'The results soon reveal each worker’s specialty, and “Skills unknown” catches up. Set “Task allocation” to “Best bid”, which asks the workers themselves, and reset: that does better still.',
        },
        notes:
          'Bidding relies on workers reporting honestly. Ask what happens if they have interests of their own.',
      },
      {
        title: 'Different interests',
        text: 'Six selfish workers learn how hard to work, and effort costs them something. With a “Shared reward”, the team splits its pay equally, with a share for the orchestrator. With its “Own reward”, each agent is paid the difference that it made.',
        ...fromExample('incentives', {
          views: ['compare', 'environment', 'network', 'charts'],
          controls: ['agents', 'architecture.effortCost'],
          view: { time: 5, charts: ['architecture.effort'], pace: 60 },
        }),
        prediction: {
          prompt: 'Which team works harder?',
          options: ['Shared reward', 'Own reward', 'Both work equally hard'],
          answer: 1,
          picture: 'compare',
          verdictAt: 900,
          explanation:
            'With a shared reward, an agent bears the whole cost of its effort and gets a seventh of the benefit, so it learns to free ride. With its own reward, also called a difference reward, it works more than 1.5 times as hard.',
        },
        notes: 'Students know this from group projects. No agent is malicious; each responds to its reward.',
      },
      {
        title: 'Different honesty',
        text: 'Ten agents vote on answers, and two of them collude on wrong ones. Honest agents make mistakes too. The team keeps a trust score for each agent, based on past results.',
        ...fromExample('trust', {
          pinned: {},
          views,
          controls: ['population.dishonest'],
          view: { time: 5, pace: 12, charts: ['remedies.0.trust-untrustworthy', 'remedies.0.trust-honest'] },
        }),
        prediction: {
          prompt: 'Can the scores tell dishonesty from bad luck?',
          options: ['Yes, over several tasks', 'No, honest mistakes hide it'],
          answer: 0,
          verdictAt: 180,
          explanation:
            'Honest agents average 0.65 to 0.9, and colluders below 0.35. A low score means quarantine, which early bad luck can bring on an honest agent too. Release resets the score to 0.5: the honest agent then climbs, and the colluders fall again.',
        },
        notes:
          'Reputation needs feedback on results and identities that last. Ask how an attacker would exploit the lack of either.',
      },
      {
        title: 'How suspicious should you be?',
        text: 'Now four agents in ten are dishonest, and the team trusts almost anyone. Set “Trust threshold”, below which an agent is quarantined, to get the answers right without shutting out too much good work.',
        ...fromExample('trust', {
          changes: { population: { dishonest: 0.4 }, remedies: [{ id: 'quarantine', below: 0.05 }] },
          views,
          controls: ['remedies.0.below', 'remedies.0.tasks'],
          view: {
            charts: ['environment.stepsRight', 'remedies.0.forgone'],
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
          hint: 'The threshold is a percentage of the mean trust score. Put it just above the colluders’ level.',
          explanation:
            'A lower threshold lets colluders vote. A higher one quarantines honest agents after a run of bad luck.',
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
