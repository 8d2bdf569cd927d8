import type { BuiltInLesson } from '../lesson.ts';
import { fromExample } from './fromExample.ts';

const views = ['scaling', 'environment', 'charts'] as const;
/** While the prediction is open, the picture shows who works and who has or awaits the lock. */
const view = { colour: 'lock', start: 4, pace: 0.5, scaling: { tile: true, from: 1, to: 48, steps: 12 } };
/** The servers share one queue, for which the machine-repair formula is exact. */
export const pool = (lockShare: number, coherency: number) => ({
  architecture: { id: 'monolith', layout: 'pooled', lockShare, coherency },
});
const nothingShared = pool(0, 0);
const lockOnly = pool(0.1, 0);
const lockAndUpdates = pool(0.1, 0.003);

export const scaling: BuiltInLesson = {
  id: 'scaling',
  keywords:
    'scalability, Amdahl, Universal Scalability Law, contention, coherency, bottleneck, capacity planning',
  lesson: {
    title: 'How far does it scale?',
    goal: 'Recognize linear growth, a plateau and a peak in a scaling curve, and name the cause of each.',
    minutes: 8,
    notes:
      'No prior knowledge is needed. As a warm-up, ask how long ten people take to sign one birthday card, and whether a hundred would be faster per signature.',
    steps: [
      {
        title: 'Nothing shared',
        text: 'Each agent is a server that takes 100 ms per request, and there are always requests waiting. The agents share nothing, and one completes 10 requests a second. We start with 16 agents, and then add more.',
        ...fromExample('how-far', { changes: nothingShared, views, view, controls: ['agents'] }),
        prediction: {
          prompt: 'How many do 48 agents complete?',
          options: ['About 70 a second', 'About 200 a second', 'About 480 a second'],
          answer: 2,
          explanation:
            'Every agent spends its time on useful work, so throughput grows in proportion to their number.',
        },
        notes:
          'Press “Test this prediction”: the formula that matches the smaller sizes is then checked at a larger one.',
      },
      {
        title: 'One lock',
        text: 'Now 10% of each request holds a lock that all agents share, such as a row in one database. That is the “Serial fraction”; the other 90% still runs in parallel. We start with 16 agents.',
        ...fromExample('how-far', {
          changes: lockOnly,
          label: 'Shared lock',
          pinned: { 'Nothing shared': { own: ['architecture.lockShare'], ...nothingShared } },
          views,
          view,
          controls: ['agents', 'architecture.lockShare'],
        }),
        prediction: {
          prompt: 'How many requests do 48 agents complete now?',
          options: ['About 100 a second', 'About 250 a second', 'About 430 a second'],
          answer: 0,
          picture: 'environment',
          explanation:
            'The lock is held for 10 ms per request, so it passes at most 100 a second. By 16 agents it is always busy, and each new one only waits for it.',
        },
        notes:
          'Point at the bars: the share of time spent waiting for the lock is the gap between the two curves. The line is the machine-repair formula, from queueing theory.',
      },
      {
        title: 'Keeping everyone up to date',
        text: 'While it holds the lock, an agent now also updates the cache of every other agent. Each update takes 0.3% of a request’s time, which is the “Coherency cost”.',
        ...fromExample('how-far', {
          changes: lockAndUpdates,
          label: 'Lock and updates',
          pinned: { 'Shared lock': { own: ['architecture.coherency'], ...lockOnly } },
          winner: 'Shared lock',
          views,
          view,
          controls: ['agents', 'architecture.coherency'],
        }),
        prediction: {
          prompt: 'What does throughput do from 16 to 48 agents?',
          options: ['It rises', 'It stays level', 'It falls'],
          answer: 2,
          picture: 'environment',
          explanation:
            'It falls by about 40%, because every added agent makes the lock slower for all. Waiting gives a plateau; a cost that grows with the group gives a peak.',
        },
        notes:
          'These are the contention and coherency terms of the Universal Scalability Law. Ask where a team of people or of LLM agents pays each.',
      },
      {
        title: 'Size the cluster',
        text: 'The lock and the updates stay as they are. With 48 agents, most only wait. Set “Agents” so that the cluster completes at least 65 requests a second.',
        ...fromExample('how-far', {
          changes: { ...lockAndUpdates, agents: 48 },
          views: ['environment', 'scaling', 'network', 'charts'],
          controls: ['agents'],
          view: {
            ...view,
            pace: 4,
            window: 0,
            ranges: { 'environment.throughput': { y: [0, 120] } },
          },
        }),
        challenge: {
          seconds: 20,
          goals: [
            { label: 'Throughput', kind: 'metric', id: 'environment.throughput', unit: '1/s', atLeast: 65 },
          ],
          hint: 'Both too few and too many agents miss the goal. The Scaling tab shows the whole curve.',
          explanation:
            'Past the peak, removing machines is the cheapest speed-up: twelve complete about 75% more than 48. One short run can land a little above or below the averages of step 3.',
          solution: { set: { agents: 12 } },
        },
        notes:
          '12 agents solve it; 6 are too few and 24 too many. To go further, the lock or the updates must get cheaper.',
      },
    ],
    takeaway:
      'Independent work scales linearly. A shared resource caps it, and a cost that grows with the group turns the cap into a peak. Before adding agents, find out which part of their time is growing.',
    sources: [
      'Amdahl, AFIPS Spring Joint Computer Conference, 1967.',
      'Gunther, Guerrilla Capacity Planning, 2007 (the Universal Scalability Law).',
    ],
  },
};
