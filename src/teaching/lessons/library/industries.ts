import type { BuiltInLesson } from '../lesson.ts';
import { fromExample } from './fromExample.ts';

const views = ['scaling', 'environment', 'charts'] as const;
const oldestFirst = { environment: { order: 'first' } };

export const industries: BuiltInLesson = {
  id: 'industries',
  keywords:
    'healthcare, triage, manufacturing, job shop, entertainment, moderation, finance, fraud review, staffing, diminishing returns',
  lesson: {
    title: 'Four industries, one question',
    goal: 'See what more agents buy, and what they cost, in healthcare, manufacturing, entertainment and finance.',
    minutes: 10,
    notes:
      'No prior knowledge is needed. These are teaching models with synthetic patients, posts and payments, not forecasts. Each Scaling view has the benefit in its first chart and a cost in its second. Click a point to run that size, and ask what limits the result there.',
    steps: [
      {
        title: 'Healthcare: how many clinicians?',
        text: 'Patients reach an emergency department at random, 17 an hour. Each agent is a clinician. Six cannot keep up, and see only about a quarter of the patients on time.',
        ...fromExample('healthcare', {
          changes: { agents: 6 },
          views,
          controls: ['agents', 'environment.perHour'],
          view: {
            time: 57_600,
            pace: 7200,
            charts: ['environment.in-time', 'environment.busy'],
            ranges: undefined,
            scaling: {
              measure: 'environment.in-time',
              cost: 'environment.busy',
              from: 6,
              to: 16,
              steps: 6,
              spacing: 'linear',
              axes: 'linear',
            },
          },
        }),
        prediction: {
          prompt: 'How many clinicians see nine patients in ten on time?',
          options: ['About 7', 'About 10', 'About 16'],
          answer: 1,
          picture: 'environment',
          explanation:
            'Once capacity exceeds demand, the queue drains. Short waits are paid for in idle time: ten clinicians are free a quarter of the time. Sixteen are free half of the time, and add under 5 points.',
        },
        action: {
          label: 'Watch 10 clinicians',
          set: { agents: 10 },
          from: 43_200,
          after: 21_600,
          outcome: 'They keep up, and see most patients on time.',
        },
        notes:
          'Proportional reasoning suggests 16. Ask why a department cannot be both fully used and punctual: arrivals are random, so someone must be free for a burst. Raise Patients per hour to 22, and ten clinicians are too few again.',
      },
      {
        title: 'Manufacturing: an agent per machine',
        text: 'Six jobs each visit six machines. One agent runs all the machines, always starts the shortest operation, and finishes in 88 units of time (the makespan).',
        ...fromExample('manufacturing', {
          changes: {
            agents: 1,
            network: { id: 'constant', meanSeconds: 2 },
            environment: { id: 'job-shop', rule: 'shortest', unitSeconds: 60 },
            faults: [],
          },
          label: 'Shortest operation',
          pinned: {
            'Most work left': { own: ['environment.rule'], environment: { rule: 'most-work-left' } },
          },
          views,
          controls: ['agents', 'environment.rule'],
          view: {
            duration: 6000,
            time: 5200,
            pace: 360,
            scaling: {
              measure: 'makespan',
              cost: 'world.sent',
              from: 1,
              to: 6,
              steps: 6,
              spacing: 'linear',
              axes: 'linear',
            },
          },
        }),
        prediction: {
          prompt: 'With one agent per machine, the jobs finish…',
          options: ['much sooner', 'at about the same time', 'much later'],
          answer: 1,
          picture: 'environment',
          explanation:
            'The machines set the pace, and agents that only decide add none. Under either rule, six agents cost 30 messages, one for each move of a job. The better rule, “Most work left”, saves 27 units at every size.',
        },
        notes:
          'Ask which resource is scarce here, and which was in step 1. In the Environment view, find the long job that runs alone at the end. This is one benchmark instance, ft06; other shops favour other rules.',
      },
      {
        title: 'Entertainment: more moderators',
        text: 'A feed promotes whatever gets clicks, and harmful posts get the most. One moderator reviews the oldest flagged post first, and most views are of harmful posts.',
        ...fromExample('entertainment', {
          changes: { agents: 1, ...oldestFirst },
          label: 'Oldest first',
          pinned: { 'Most harmful first': { own: ['environment.order'], environment: { order: 'reach' } } },
          views: [...views, 'compare'],
          controls: ['agents', 'environment.order'],
          view: {
            charts: ['environment.bad-views', 'environment.removed-good'],
            time: 220,
            pace: 25,
            scaling: {
              measure: 'environment.bad-views',
              cost: 'environment.removed-good',
              from: 1,
              to: 32,
              steps: 6,
              seeds: 4,
              axes: 'log-x',
            },
          },
        }),
        prediction: {
          prompt: 'By how much do eight moderators cut harmful views?',
          options: ['By seven eighths', 'By about half', 'Hardly at all'],
          answer: 2,
          picture: 'environment',
          explanation:
            'Harmful posts get their views in the queue, which eight cannot clear. Order matters more: one moderator with “Most harmful first” beats sixteen with “Oldest first”.',
        },
        action: {
          label: 'Watch 32 moderators',
          set: { agents: 32 },
          from: 140,
          after: 80,
          outcome: 'Harmful views fall at last, but harmless posts are removed too.',
        },
        notes:
          'Ask who pays for each curve: the audience for harmful views, and authors for false removals. The feed is extreme, with 15% of uploads harmful. When few are, the result depends on whether one happens to go viral. Thirty-two moderators cut harmful views by over two thirds, but remove over 20 harmless posts.',
      },
      {
        title: 'Finance: more with fewer',
        text: 'Four agents review fraud alerts, but a payment goes through if nobody gets to it in 20 s. Set “Agents” to 2 reviewers, and choose a “Queue discipline” that stops more fraud with half the staff.',
        ...fromExample('finance', {
          changes: oldestFirst,
          views: ['environment', 'charts'],
          controls: ['agents', 'environment.order', 'environment.alertFrom'],
          view: { start: 400, pace: 45, duration: 900, window: 0, charts: ['environment.stopped'] },
        }),
        challenge: {
          seconds: 900,
          goals: [
            {
              label: 'Fraud value stopped',
              kind: 'metric',
              id: 'environment.stopped',
              unit: '%',
              atLeast: 60,
            },
            { label: 'Reviewers', kind: 'parameter', id: 'agents', atMost: 2 },
          ],
          hint: 'Fraud is counted in money. Is the most suspicious payment the most important one?',
          explanation:
            'Two reviewers who spend their time on the right alerts stop more than four who take every alert in turn.',
          solution: { set: { agents: 2, 'environment.order': 'loss' } },
        },
        notes:
          'Two agents and Highest expected loss solve it. Highest fraud probability is the tempting choice and falls short, because it ignores the amount.',
      },
      {
        title: 'Finance: the next reviewer',
        text: 'Two agents are reviewers. They take the alert with the highest expected loss first, and over many runs stop about 70% of the fraud by value. Most alerts still expire unread.',
        ...fromExample('finance', {
          changes: { agents: 2 },
          views,
          controls: ['agents', 'environment.order'],
          view: {
            time: 60,
            pace: 30,
            charts: ['environment.stopped', 'environment.refused-honest'],
            scaling: {
              measure: 'environment.stopped',
              cost: 'environment.refused-honest',
              from: 1,
              to: 32,
              steps: 6,
              axes: 'log-x',
            },
          },
        }),
        prediction: {
          prompt: 'How much do four reviewers stop?',
          options: ['About 80%', 'About 95%', 'All of it'],
          answer: 0,
          picture: 'environment',
          explanation:
            'The first reviewers took the largest cases, so each new one gets smaller ones. Beyond 16 they add almost nothing. Every review can also be wrong: 16 reviewers decline over twice as many honest payments as two.',
        },
        notes:
          'Close by naming each curve: a threshold in healthcare, a flat line in manufacturing, a late drop in entertainment, diminishing returns here. Ask how students would find out which one their own system has.',
      },
    ],
    takeaway:
      'More agents help only where agents are the bottleneck, and only until they keep up with the work. Past that point they add idle time, messages and mistakes. Before adding any, check whether a better order of work would buy more.',
    sources: [
      'Cobham 1954 (priority queues); Beveridge et al. 1999 (CTAS triage levels).',
      'Fisher & Thompson 1963, in Muth & Thompson, Industrial Scheduling; Haupt, OR Spektrum 11, 1989 (dispatching rules).',
      'Kveton et al., ICML 2015 (CascadeUCB1 ranking).',
      'Elkan, The foundations of cost-sensitive learning, IJCAI 2001.',
    ],
  },
};
