import type { Reading } from './answer.ts';
import { defineExamples } from './define.ts';
import { asSentence, count, numberOf, sortBySetting } from './resultPhrases.ts';
import { teamNetwork } from './teamSettings.ts';

const LARGEST = 'environment.largest';
/** No generated task is larger. */
const MAX_STEPS = 200;

/** Sets the smallest team against the first run, or against the largest if the first is the smallest. */
function describeTeams(...runs: Reading[]): string {
  const [smallest, ...larger] = sortBySetting('agents', runs);
  const team = larger.find((run) => run === runs[0]) ?? larger.at(-1);
  const describe = (run: Reading, qualifier = ''): string => {
    const [steps, agents] = [Math.round(run.value(LARGEST)), numberOf(run, 'agents')];
    const subject = agents === 1 ? 'one agent finishes' : `${agents} agents finish`;
    return `${subject} ${steps === MAX_STEPS ? 'at least ' : qualifier}${count(steps, 'step')}`;
  };
  const first = `by the deadline, ${describe(smallest)}`;
  if (!team) return asSentence(first);
  const gain = team.value(LARGEST) / smallest.value(LARGEST);
  const growth = numberOf(team, 'agents') / numberOf(smallest, 'agents');
  const fallsShort = gain < growth / 2 && team.value(LARGEST) < MAX_STEPS;
  return asSentence(`${first}, and ${describe(team, fallsShort ? 'only ' : '')}`);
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
    // The search for the largest task takes longer at other settings.
    slidersResumeAt: 142,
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
      // By then, the two runs of the headline have finished their largest tasks.
      start: 81,
      pace: 1.5,
      duration: 240,
    },
  },
]);
