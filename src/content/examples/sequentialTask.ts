import { defineExamples } from './define.ts';
import { type CardFinding, type Evidence, type Finding, named, say, type Wording } from './finding.ts';
import {
  because,
  findEnough,
  firstPoint,
  gains,
  lastPoint,
  pointAt,
  sizeOf,
  upToBend,
  worsens,
} from './lines.ts';
import { effort, explainsChange, singleAgent, team, teamView } from './teamSettings.ts';

const LOSS = 'architecture.stateLoss';
const STEPS = 'environment.steps';
const STATE_LOST = 'architecture.failedByStateLost';
const WRONG = 'architecture.failedByError';
const READ = 'architecture.inputTokens';

/** The loss of state is the only harm that a handoff does, so that one slider decides. */
const oneLoss = { handoffLoss: 0 };

/** Percentages of tasks solved. */
const HARDLY_ANY = 5;
const NEARLY_ALL = 85;

const LOSING_TRACK = 'every handoff can lose track of the task';

function wordHandoffs(finding: CardFinding): Wording {
  const [group, single] = finding.designs;
  const [first, last] = [firstPoint(group), lastPoint(group)];
  const name = named(group, 'the team');
  const { peak } = group.shape;
  if (peak !== undefined) {
    const losesTrack = explainsChange(pointAt(group, peak), last, STATE_LOST);
    return say`${named(group, 'The team')} does best with ${sizeOf(peak)}. More make it worse${because(finding, losesTrack, LOSING_TRACK)}.`;
  }
  if (worsens(group)) {
    const losesTrack = explainsChange(first, last, STATE_LOST);
    const collapse = findEnough(group, (solved) => solved < HARDLY_ANY);
    const ending = collapse !== undefined && say` From ${sizeOf(collapse)} on, it solves almost nothing.`;
    return say`More agents make ${name} worse${because(finding, losesTrack, LOSING_TRACK)}.${ending}`;
  }
  if (group.setting(LOSS) === 0 && finding.leads.length === 0) {
    const cause = because(finding, single.now.mean >= NEARLY_ALL, 'one can keep so short a task in mind');
    return say`With reliable handoffs, ${name} does about as well as ${named(single, 'one agent')}${cause}.`;
  }
  if (!gains(group)) return finding.general;
  const readsLess = explainsChange(first, last, WRONG) && last.metric(READ) < first.metric(READ);
  return say`More agents help ${name}${upToBend(group)}${because(finding, readsLess, 'each has less to keep in mind')}.`;
}

function explainHandoffs({ designs: [group, single] }: Finding): Evidence {
  const [lost, wrong, wrongAlone] = [
    group.now.metric(STATE_LOST),
    group.now.metric(WRONG),
    single.now.metric(WRONG),
  ].map(Math.round);
  return {
    phrase: say`Every handoff can lose track, but it also gives the task a fresh context. The ${named(group, 'team')} fails ${lost}% of tasks at a handoff, and ${wrong}% on a wrong step. The ${named(single, 'single agent')} fails ${wrongAlone}% on a wrong step.`,
    metric: STATE_LOST,
  };
}

export const sequentialTaskExamples = defineExamples([
  {
    id: 'sequential-task',
    listing: { chapter: 'teams', more: 2, lesson: 'more-agents' },
    source: 'Kim et al. (2025)',
    title: 'A team that loses state at handoffs',
    question: 'What if handoffs lose track of the task?',
    description:
      'LLMs pass a task along. A failure rate of 28% is fitted to a planning test. Most coding tests show far lower rates.',
    summary:
      'If handoffs lose state, as fitted to one planning benchmark (PlanCraft), one agent beats a team. With reliable handoffs, the team wins on long tasks.',
    answer: {
      word: wordHandoffs,
      why: explainHandoffs,
      metrics: [STATE_LOST, WRONG, READ],
    },
    suggestion: 'set Handoffs that fail to 0%.',
    action: { set: { [LOSS]: 0 } },
    labels: { [LOSS]: 'Handoffs that fail', [STEPS]: 'Parts of the task' },
    runNotes: { 'Single agent': 'no handoffs, but assumed to err more as its context fills' },
    measuredTeams: true,
    sliderStops: {
      agents: [1, 2, 3, 4, 5, 6],
      [LOSS]: [0, 0.05, 0.1, 0.15, 0.2, 0.28, 0.4],
      [STEPS]: [6, 12, 18, 24, 30],
    },
    curveRanges: { success: [0, 100] },
    slidersReplayFrom: 0,
    hasRealAlternatives: true,
    keywords:
      'handoff, error propagation, context loss, planning, Gantt chart, LLM, compounding errors, step accuracy, forgotten instructions, long chain',
    scenario: {
      ...team,
      // Both runs of this seed stay near the curve's means.
      seed: 7,
      agents: 3,
      architecture: { id: 'chain', ...effort, ...oneLoss },
      environment: { id: 'tasks', arrivals: 'one', steps: 6, difficulty: 0.3, parallelShare: 0, spread: 0.1 },
    },
    label: 'Team',
    pinned: {
      'Single agent': {
        own: ['architecture', 'architecture.tries'],
        ...singleAgent,
        architecture: { ...singleAgent.architecture, ...oneLoss },
      },
    },
    winner: 'Single agent',
    view: {
      ...teamView,
      start: 1000,
      colour: 'lastResult',
      scaling: { axes: 'linear', seeds: 20 },
      controls: ['agents', LOSS, STEPS],
    },
  },
]);
