import { params } from '../../engine/modules/environments/workloads/learningTeam/params.ts';
import type { Obstacle, Row } from '../schema/display.ts';
import { defineExamples } from './define.ts';
import { answerDesign } from './designATeamResult.ts';

const CRASHES = 'faults.0.enabled';
const READING = 'environment.readSeconds';

function rowOfParameter(key: 'roles' | 'rule' | 'models'): Row {
  const id = `environment.${key}`;
  const { label, options } = params[key];
  return {
    id,
    label,
    options: options.map((option) => ({
      label: option.label,
      help: option.help,
      set: { [id]: option.value },
    })),
  };
}

/** The modules of each way to communicate. */
export const teamTalk = {
  nobody: { topology: { id: 'gnp', by: 'probability', probability: 0 }, protocol: { id: 'broadcast' } },
  everyone: { topology: { id: 'complete' }, protocol: { id: 'broadcast' } },
  hub: { topology: { id: 'star' }, protocol: { id: 'broadcast', hubSeconds: 0.5 } },
  gossip: { topology: { id: 'complete' }, protocol: { id: 'gossip' } },
};

const communication: Row = {
  id: 'communication',
  label: 'Communication',
  options: [
    {
      label: 'Nobody',
      help: 'Agents keep what they learn to themselves.',
      set: teamTalk.nobody,
    },
    {
      label: 'Everyone',
      help: 'Each report goes to every agent, as a message of its own.',
      set: teamTalk.everyone,
    },
    {
      label: 'Hub',
      help: 'Reports go to one agent, which passes them on in a bundle twice a second.',
      set: teamTalk.hub,
    },
    {
      label: 'Gossip',
      help: 'Once a second, each agent swaps a bundle of reports with a random other one.',
      set: teamTalk.gossip,
    },
  ],
};

export const teamRows: readonly Row[] = [
  rowOfParameter('roles'),
  communication,
  rowOfParameter('rule'),
  rowOfParameter('models'),
];

const obstacles: readonly Obstacle[] = [
  {
    label: 'Crashes',
    path: CRASHES,
    restarts: true,
    help: 'Each agent crashes about every 25 s, is down for 8 s, and loses its notes.',
    effect: 'agents crash and lose their notes',
    remedy: {
      label: 'Standby',
      path: 'environment.standby',
      help: 'The next agent takes over from a crashed one, whose notes survive. Tasks take 5% longer.',
      effect: 'another agent takes over from a crashed one',
    },
  },
  {
    label: 'Liars',
    path: 'faults.1.enabled',
    restarts: true,
    help: '15% of the agents report the same wrong method after every task.',
    effect: 'liars report wrong methods',
    remedy: {
      label: 'Checks',
      path: 'environment.checks',
      help: 'Each report is checked in 0.1 s before it is sent. That rejects 95% of false ones and 10% of true ones.',
      effect: 'a check rejects most false reports',
    },
  },
  {
    label: 'Changes',
    path: 'environment.changes',
    help: 'The right method for each kind of task changes every 30 s. The choice of learning decides how much that hurts.',
    effect: 'the right methods change',
  },
  {
    label: 'Surges',
    path: 'environment.surges',
    help: '30% of the tasks are of one kind, which moves every 15 s. The choice of architecture decides how much that hurts.',
    effect: 'many tasks are of one kind',
  },
];

export const designATeamExamples = defineExamples([
  {
    id: 'design-a-team',
    listing: { chapter: 'architecture', card: 3, lesson: 'design-a-team' },
    title: 'Design a team',
    question: 'Design a team',
    description: 'Agents learn to solve 24 kinds of task.',
    summary:
      'Choose how a team is organized, talks and learns. See where its time goes, mend that, and meet the next limit.',
    answer: answerDesign,
    suggestion: 'switch on Crashes.',
    action: { set: { [CRASHES]: true } },
    caveat: {
      text: 'Costs and success rates are assumed.',
      link: 'Costs are assumed.',
      anchor: 'the-learning-team',
    },
    keywords:
      'build, combine, architecture, communication, learning, mix of models, generalists, orchestrator, hub, whole system',
    rows: teamRows,
    buildsDesign: true,
    obstacles,
    mainFigure: 'environment.output',
    figures: ['environment.failed', 'environment.cost'],
    labels: {
      'environment.output': 'Solved a second',
      'environment.failed': 'Failed',
      'environment.cost': 'Cost a second',
    },
    sliderStops: {
      agents: [1, 2, 4, 8, 16, 24, 32, 48, 64],
      // The assumptions that decide most comparisons, as the rows of When?.
      [READING]: [0, 0.01, 0.04, 0.1, 0.2, 0.5],
      'environment.overlap': [0, 0.25, 0.5, 0.75, 1],
      'environment.openTasks': [1, 3, 10, 30],
      'environment.fading': [0.1, 0.3, 0.5, 0.7, 0.9],
      'environment.briefSeconds': [0, 0.025, 0.05, 0.1, 0.2],
    },
    // Several reports are under way then.
    stillAt: 30.1,
    slidersReplayFrom: 0,
    scenario: {
      agents: 32,
      ...teamTalk.everyone,
      network: { id: 'constant', meanSeconds: 0.2 },
      environment: { id: 'learning-team', roles: 'generalists', rule: 'score', models: 'cheap' },
      faults: [
        { id: 'crash', enabled: false, each: true, betweenSeconds: 25, lastsSeconds: 8, wiped: 1 },
        { id: 'byzantine', enabled: false, behaviour: 'lying', liars: 0.15 },
      ],
    },
    view: {
      main: 'environment',
      panel: 'Team',
      charts: ['environment.known'],
      controls: ['agents', ...teamRows.map(({ id }) => id)],
      row: communication.id,
      scaling: { measure: 'output', axes: 'linear' },
      mapRows: READING,
      // Live figures then cover the run so far, as a live bar of time does.
      window: 0,
      pace: 1,
      start: 10,
      duration: 60,
    },
  },
]);
