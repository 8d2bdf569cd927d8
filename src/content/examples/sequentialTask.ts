import type { ResultStatement } from './answer.ts';
import { type Contest, wordContest, wordVerdict } from './contest.ts';
import { defineExamples } from './define.ts';
import { type Evidence, type Finding, named, say, type Wording } from './finding.ts';
import { count, numberOf } from './resultPhrases.ts';
import { effort, explainsGap, singleAgent, team, teamView } from './teamSettings.ts';

const LOSS = 'architecture.stateLoss';
const STEPS = 'environment.steps';
const STATE_LOST = 'architecture.failedByStateLost';
const WRONG = 'architecture.failedByError';
const READ = 'architecture.inputTokens';
/** With reliable handoffs, each of these teams beats one agent on a task of this many parts. */
const LONG_TASK = 30;
const TEAM_SIZES = [2, 3, 4, 5, 6];

/** The loss of state is the only harm that a handoff does, so that one slider decides. */
const oneLoss = { handoffLoss: 0 };

function wordHandoffs(finding: Finding): Wording {
  const { designs, hasOtherSettings, at, turn, change } = finding;
  const [group, single] = designs.map(({ now }) => now);
  const readsLess =
    !hasOtherSettings && explainsGap(finding, WRONG) && group.metric(READ) < single.metric(READ);
  const contest: Contest = {
    sides: [
      { name: 'the team', cause: readsLess && 'each agent has less to keep in mind' },
      {
        name: 'the single agent',
        cause: explainsGap(finding, STATE_LOST) && 'the team loses track at handoffs',
      },
    ],
    onAxis: (size) => `With ${count(size, 'agent')}`,
    onAssumption: (share) =>
      share === 0 && !hasOtherSettings
        ? 'If handoffs lose nothing'
        : `If ${Math.round(100 * share)}% of handoffs fail`,
  };
  const endsLead = turn?.at === 0 && !turn.winner && !change?.winner;
  const isShort = !hasOtherSettings && Number(designs[0].setting(STEPS)) < LONG_TASK;
  return endsLead && isShort && TEAM_SIZES.includes(at)
    ? say`${wordVerdict(finding, contest)} If handoffs lose nothing, ${named(designs[0], 'the team')} needs a longer task to win.`
    : wordContest(finding, contest);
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

const describeCrash: ResultStatement = (group) => {
  const alive = group.value('world.alive');
  const risk = numberOf(group, LOSS) > 0 ? ' at which to lose track' : '';
  return group.architecture === 'chain' && alive > 0 && alive < numberOf(group, 'agents')
    ? `Each new task skips a crashed agent, which leaves fewer handoffs${risk}.`
    : undefined;
};

export const sequentialTaskExamples = defineExamples([
  {
    id: 'sequential-task',
    listing: { chapter: 'teams', card: 2, lesson: 'more-agents' },
    title: 'A team that loses state at handoffs',
    question: 'What if handoffs lose track of the task?',
    description:
      'LLMs pass a task along. That 28% of handoffs fail is fitted to a planning test. In most coding tests, far fewer fail.',
    summary:
      'If handoffs lose state, as fitted to one planning benchmark (PlanCraft), one agent beats a team. With reliable handoffs, the team wins on long tasks.',
    answer: {
      word: wordHandoffs,
      why: explainHandoffs,
      assumption: LOSS,
      metrics: [STATE_LOST, WRONG, READ],
      inThisRun: describeCrash,
    },
    suggestion: 'set Handoffs that fail to 0%.',
    action: { set: { [LOSS]: 0 } },
    labels: { [LOSS]: 'Handoffs that fail', [STEPS]: 'Parts of the task' },
    runNotes: { 'Single agent': 'no handoffs, but assumed to err more as its context fills' },
    sliderStops: {
      agents: [1, ...TEAM_SIZES],
      [LOSS]: [0, 0.05, 0.1, 0.15, 0.2, 0.28, 0.4],
      [STEPS]: [6, 12, 18, 24, LONG_TASK],
    },
    curveRanges: { success: [0, 100] },
    slidersReplayFrom: 0,
    stillAt: 381,
    keywords:
      'handoff, error propagation, context loss, planning, Gantt chart, LLM, compounding errors, step accuracy, forgotten instructions, long chain',
    scenario: {
      ...team,
      agents: 3,
      architecture: { id: 'chain', ...effort, ...oneLoss },
      environment: { id: 'tasks', arrivals: 'one', steps: 6, difficulty: 0.3, parallelShare: 0, spread: 0.1 },
    },
    label: 'Team',
    pinned: {
      'Single agent': {
        ...singleAgent,
        architecture: { ...singleAgent.architecture, ...oneLoss },
      },
    },
    view: {
      ...teamView,
      colour: 'lastResult',
      scaling: { axes: 'linear', seeds: 20 },
      controls: ['agents', LOSS, STEPS],
    },
  },
]);
