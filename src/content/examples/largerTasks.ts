import type { Reading } from './answer.ts';
import { defineExamples } from './define.ts';
import { asSentence, count, listOf, numberOf, sortBySetting } from './resultPhrases.ts';
import { teamNetwork } from './teamSettings.ts';

const LARGEST = 'environment.largest';
/** No generated task is larger. */
const MAX_STEPS = 200;

function describeTeams(...runs: Reading[]): string {
  const sorted = sortBySetting('agents', runs);
  const [smallest, largest] = [sorted[0], sorted[sorted.length - 1]];
  const gain = largest.value(LARGEST) / smallest.value(LARGEST);
  const growth = numberOf(largest, 'agents') / numberOf(smallest, 'agents');
  const results = sorted.map((run) => {
    const [steps, agents] = [Math.round(run.value(LARGEST)), numberOf(run, 'agents')];
    const qualifier = steps === MAX_STEPS ? 'at least ' : run === largest && gain < growth / 2 ? 'only ' : '';
    const team =
      agents === 1 ? 'alone' : `with ${run === largest && runs.length > 2 ? agents : count(agents, 'agent')}`;
    return `${qualifier}${run === smallest ? count(steps, 'step') : steps} ${team}`;
  });
  const winsAlone = sorted.slice(1).every((run) => run.value(LARGEST) < smallest.value(LARGEST));
  return asSentence(
    `${winsAlone && smallest.setting('agents') === 1 ? 'one agent wins: ' : ''}${listOf(results)}`,
  );
}

export const largerTasksExamples = defineExamples([
  {
    id: 'larger-tasks',
    listing: { chapter: 'architecture', card: 3, lesson: 'scaling' },
    title: 'Larger tasks for larger teams',
    question: 'How large a task can a team finish in time?',
    description:
      'Tasks grow until one misses the deadline. A step takes a second, and telling the team is assumed to take a quarter more.',
    summary:
      'A larger team finishes a larger task, until the steps that must go in order fill the time. If all must, one agent wins.',
    answer: { source: 'point', isUnordered: true, state: describeTeams },
    suggestion: 'set Parallel steps to 0%.',
    action: { set: { 'environment.parallelShare': 0 } },
    nameRun: (setting) => count(Number(setting('agents')), 'agent'),
    mainFigure: LARGEST,
    labels: { 'environment.parallelShare': 'Parallel steps', [LARGEST]: 'Largest task' },
    sliderRanges: { agents: [2, 64], 'environment.deadlineSeconds': [5, 20] },
    slidersReplayFrom: 0,
    stillAt: 142,
    keywords:
      'task size, task complexity, scale up, Gustafson, Amdahl, critical path, serial steps, deadline, big huge job context window too long split up due parallel finish sooner project divide',
    scenario: {
      agents: 64,
      network: teamNetwork,
      population: { id: 'alike', skill: 1, memory: 1000 },
      environment: {
        id: 'tasks',
        arrivals: 'one',
        steps: 6,
        grows: true,
        parallelShare: 0.9,
        deadlineSeconds: 15,
        difficulty: 0,
        spread: 0,
        tools: 1,
      },
      // No step is done twice, and the fitted effects are off.
      architecture: {
        id: 'decentralized',
        budget: 5_000_000,
        tries: 'once',
        overlook: 0,
        stateLoss: 0,
        handoffLoss: 0,
        testAlarms: 0,
      },
    },
    label: '64 agents',
    pinned: { '4 agents': { agents: 4 }, '1 agent': { agents: 1 } },
    view: {
      main: 'environment',
      panel: 'Task in progress',
      charts: [LARGEST],
      controls: ['environment.parallelShare', 'agents', 'environment.deadlineSeconds'],
      scaling: { measure: LARGEST, from: 1, to: 64, steps: 7, seeds: 2, axes: 'linear' },
      pace: 5,
      duration: 240,
    },
  },
]);
