import { defineExamples } from './define.ts';
import type { CauseNote, LiveRun } from './example.ts';
import {
  type CardFinding,
  type DesignResult,
  type Evidence,
  type Finding,
  named,
  say,
  type Wording,
} from './finding.ts';
import { because, endsAhead, lastPoint, pointAt, sizeOf } from './lines.ts';
import { count } from './resultPhrases.ts';
import { teamNetwork } from './teamSettings.ts';

const LARGEST = 'environment.largest';
const CHAIN = 'environment.chainSteps';
const PARALLEL = 'environment.parallelShare';
const IDLE = 'architecture.timeWaiting';

/** A chain of up to this many steps is a few. */
const FEW_STEPS = 4;

const tasks = {
  id: 'tasks',
  arrivals: 'one',
  steps: 12,
  grows: true,
  parallelShare: 0.8,
  deadlineSeconds: 15,
  difficulty: 0,
  spread: 0,
  tools: 1,
};

const hasFixedChain = ({ setting }: Pick<DesignResult, 'setting'>): boolean => Number(setting(CHAIN)) > 0;

function wordChains(finding: CardFinding): Wording | undefined {
  const { designs } = finding;
  if (designs.length !== 2 || !hasFixedChain(designs[0]) || hasFixedChain(designs[1])) return undefined;
  const [fixed, growing] = designs;
  if (fixed.shape.kind !== 'improves') return finding.general;
  const chain = Number(fixed.setting(CHAIN));
  const steps = named(fixed, `only ${chain > FEW_STEPS ? chain : 'a few'} steps`);
  const opening = say`A larger team can finish a larger task if ${steps} must be done in order.`;
  const early = finding.leads.find(({ design }) => design === growing);
  const isHeldUp = early && pointAt(fixed, early.to).metric(IDLE) > pointAt(growing, early.to).metric(IDLE);
  const delay = because(finding, Boolean(isHeldUp), 'even a small task must wait for them');
  if (early && delay)
    return say`${opening} But that design is behind with ${early.from < early.to && `${early.from} to `}${sizeOf(early.to)}${delay}.`;
  if (!endsAhead(fixed, growing) || early) return say`${opening} ${finding.contest}`;
  const { at, metric } = lastPoint(growing);
  const mostlyWait =
    !finding.hasOtherSettings &&
    metric(IDLE) / at > Number(growing.setting('environment.deadlineSeconds')) / 2;
  return say`${opening} If ${named(growing, 'that part grows')} with the task, extra agents ${mostlyWait ? 'mostly wait' : 'add less'}.`;
}

function explainChains({ designs: [fixed, growing], at }: Finding): Evidence {
  const [withFixed, withGrowing] = [fixed, growing].map(({ now }) => (now.metric(IDLE) / at).toFixed(1));
  return {
    phrase: say`Only one agent at a time can work on a chain. A ${named(fixed, 'fixed one')} leaves time for every new agent (Gustafson’s law), but a ${named(growing, 'growing one')} fills that time in the end (Amdahl’s law). Here an agent waits ${withFixed} s per task with the first, and ${withGrowing} s with the second.`,
    metric: IDLE,
  };
}

function noteChain({ setting, value }: LiveRun, others: readonly LiveRun[]): CauseNote {
  if (value('world.alive') === 1) return { text: 'One agent does every step in turn' };
  const isBad = others.some((other) => other.value(LARGEST) > value(LARGEST));
  if (!hasFixedChain({ setting }))
    return { text: 'A larger task has a longer chain, and the team waits for it', isBad };
  const steps = count(Number(setting(CHAIN)), 'step');
  return isBad
    ? { text: `Even in a small task, the team waits for a chain of ${steps}`, isBad }
    : { text: `The chain stays at ${steps}, so the team shares all added work` };
}

export const largerTasksExamples = defineExamples([
  {
    id: 'larger-tasks',
    listing: { chapter: 'architecture', more: 1, lesson: 'scaling' },
    source: 'Amdahl (1967) and Gustafson (1988)',
    title: 'Larger tasks for larger teams',
    question: 'How large a task can a team finish in time?',
    description:
      'A task has parallel steps, and after them a chain of steps that must be done one at a time.',
    summary:
      'If the steps that must go in order are fixed, the task can grow with the team. If they grow too, they soon fill the time.',
    answer: { word: wordChains, why: explainChains, metrics: [IDLE] },
    cause: noteChain,
    suggestion: 'lengthen the fixed chain to 10 steps.',
    action: { set: { [CHAIN]: 10 } },
    nameRun(setting, others) {
      const agents = Number(setting('agents'));
      if (others.some((other) => other('agents') !== agents)) return count(agents, 'agent');
      return hasFixedChain({ setting }) ? 'Fixed chain' : 'Growing chain';
    },
    mainFigure: LARGEST,
    labels: {
      [CHAIN]: 'Steps in the fixed chain',
      [PARALLEL]: 'Parallel steps, if it grows',
      [LARGEST]: 'Largest task finished',
    },
    // With more agents or a shorter chain, tasks would reach the 200 steps that can be generated.
    sliderStops: {
      agents: [1, 2, 4, 8, 12, 16, 20, 24],
      [CHAIN]: [4, 5, 6, 7, 8, 9, 10],
      [PARALLEL]: [0.5, 0.7, 0.8, 0.9, 0.95],
    },
    curveRanges: { [LARGEST]: [0, 200] },
    slidersReplayFrom: 0,
    stillAt: 142,
    keywords:
      'task size, task complexity, scale up, Gustafson, Amdahl, critical path, serial steps, deadline, big huge job context window too long split up due parallel finish sooner project divide',
    scenario: {
      agents: 12,
      network: teamNetwork,
      population: { id: 'alike', skill: 1, memory: 1000 },
      environment: { ...tasks, chainSteps: 4 },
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
    label: 'Fixed chain',
    pinned: { 'Growing chain': { own: ['environment.chainSteps'], environment: tasks } },
    view: {
      main: 'environment',
      panel: 'Task in progress',
      charts: [LARGEST],
      controls: ['agents', CHAIN, PARALLEL],
      scaling: { measure: LARGEST, seeds: 2, axes: 'linear' },
      // Both teams have nearly found their largest task, so the sizes on screen are the result.
      start: 88,
      pace: 2,
      duration: 240,
    },
  },
]);
