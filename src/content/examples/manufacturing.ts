import { defineExamples } from './define.ts';
import type { CauseNote, LiveRun } from './example.ts';
import { type CardFinding, type Evidence, type Finding, named, say, type Wording } from './finding.ts';
import { because, doublingFactor, findFinalLead, pointAt, sizeOf, SLIGHT, worsens } from './lines.ts';
import { count } from './resultPhrases.ts';

const HOUR = 3600;
const DELAY = 'environment.delay';
const LAST_WAIT = 'environment.last-wait';
const HELD = 'environment.held';
const RULE = 'environment.rule';
const BETWEEN_BREAKDOWNS = 'faults.0.betweenSeconds';

// Every seed draws another shop, with a machine for each agent. Most work left is the best of the local rules here.
const jobShop = {
  id: 'job-shop',
  shop: 'random',
  jobs: 12,
  machines: 0,
  redraws: true,
  rule: 'most-work-left',
  moves: 10_000,
  unitSeconds: 6,
  transport: 'at-once',
};

function wordPlanning(finding: CardFinding): Wording | undefined {
  const { designs, winner, at } = finding;
  const [local, plan] = designs;
  if (local.setting(RULE) === 'plan' || plan.setting(RULE) !== 'plan') return undefined;
  const keepGrowing = designs.every((design) => worsens(design) && doublingFactor(design) >= SLIGHT);
  const opening = 'The larger the factory, the longer the delays.';
  if (!winner) return keepGrowing ? say`${opening} ${finding.contest}` : finding.general;
  const lead = findFinalLead(finding, winner);
  const where =
    lead && lead.from <= at && lead.from < lead.to
      ? say`From ${sizeOf(lead.from, 'machine')} on`
      : say`With ${sizeOf(at, 'machine')}`;
  // If its curve is lower throughout, only noise hides its lead at some sizes, and a place would mislead.
  const loser = winner === plan ? local : plan;
  const isAlwaysLower = winner.points.every((point) => point.mean < pointAt(loser, point.at).mean);
  const central = named(plan, `${isAlwaysLower && winner === plan ? 'A' : 'a'} central plan`);
  const own = named(
    local,
    `${isAlwaysLower && winner === local ? 'Letting' : 'letting'} each machine decide`,
  );
  const contest =
    winner === plan
      ? say`${central} beats ${own}${because(finding, plan.now.metric(LAST_WAIT) < local.now.metric(LAST_WAIT), 'it looks ahead')}`
      : say`${own} beats ${central}${because(finding, plan.now.metric(HELD) > 0, 'the plan keeps machines waiting for late jobs')}`;
  return say`${keepGrowing && `${opening} `}${!isAlwaysLower && say`${where}, `}${contest}.`;
}

function explainPlanning({ designs: [local, plan] }: Finding): Evidence {
  const [byRule, byPlan] = [local, plan].map(({ now }) =>
    count((now.metric(LAST_WAIT) * jobShop.unitSeconds) / 60, 'minute'),
  );
  return {
    phrase: say`The ${named(local, 'local rule')} sees only one machine’s queue. The ${named(plan, 'plan')} looks ahead, and keeps a machine free for an urgent job even if another is ready: ${count(plan.now.metric(HELD), 'minute')} on average. The last job waits ${byPlan} with the plan, and ${byRule} with the rule.`,
    metric: local.beats(plan) ? HELD : LAST_WAIT,
  };
}

function notePlanning({ setting, value }: LiveRun, others: readonly LiveRun[]): CauseNote {
  // The rule explains a gap only to another rule in the same shop, which a kept run may not be.
  const rivals = others.filter(
    (other) =>
      other.setting(RULE) !== setting(RULE) &&
      ['agents', 'environment.jobs', BETWEEN_BREAKDOWNS].every(
        (path) => other.setting(path) === setting(path),
      ),
  );
  const isBehind = rivals.some((other) => other.value(DELAY) < value(DELAY));
  if (setting(RULE) === 'plan')
    return isBehind && value(HELD) > 0
      ? { text: 'The plan keeps machines waiting for late jobs', isBad: true }
      : { text: 'Looks ahead, and keeps machines free for urgent jobs' };
  return isBehind
    ? { text: 'Nobody looks ahead, so a job gets stuck in queues', isBad: true }
    : { text: 'No machine waits while a job is ready for it' };
}

export const manufacturingExamples = defineExamples([
  {
    id: 'manufacturing',
    listing: { chapter: 'industries', card: 3, lesson: 'industries' },
    title: 'Manufacturing: job-shop scheduling',
    question: 'Do machines need a central plan?',
    description:
      'Each job visits every machine. Machines choose for themselves, or follow a plan that no breakdown changes.',
    summary:
      'A central plan beats the best local rule, unless machines often break down and it is not revised.',
    answer: {
      word: wordPlanning,
      why: explainPlanning,
      metrics: [LAST_WAIT, HELD],
    },
    cause: notePlanning,
    suggestion: 'let each break down every 30 minutes.',
    action: { set: { [BETWEEN_BREAKDOWNS]: HOUR / 2 } },
    labels: {
      agents: 'Machines',
      [BETWEEN_BREAKDOWNS]: 'Time to a breakdown',
      [RULE]: 'Which job goes next',
      [DELAY]: 'Delay beyond the ideal',
      'environment.operations': 'Work done',
      'makespan-ratio': 'Finish time ÷ ideal time',
    },
    sliderStops: {
      agents: [2, 4, 6, 8, 10, 12],
      [BETWEEN_BREAKDOWNS]: [0.5, 1, 2, 4, 8, 16, 24].map((hours) => hours * HOUR),
      'environment.jobs': [4, 6, 8, 12, 16],
    },
    curveRanges: { [DELAY]: [0, 240] },
    nameRun: (setting) => (setting(RULE) === 'plan' ? 'Central plan' : 'Local rule'),
    stillAt: 2.2 * HOUR,
    replayAt: 3.1 * HOUR,
    slidersReplayFrom: 0,
    hasRealAlternatives: true,
    keywords: 'factory, production, makespan, Gantt chart, breakdown, ft06',
    scenario: {
      agents: 12,
      environment: jobShop,
      faults: [{ id: 'crash', each: true, betweenSeconds: 24 * HOUR, lastsSeconds: 600 }],
    },
    label: 'Local rule',
    pinned: { 'Central plan': { own: ['environment.rule'], environment: { ...jobShop, rule: 'plan' } } },
    winner: 'Central plan',
    view: {
      main: 'environment',
      panel: 'Schedule',
      charts: [DELAY],
      agentValue: 'busy',
      controls: [BETWEEN_BREAKDOWNS, 'agents', 'environment.jobs'],
      scaling: { measure: DELAY, seeds: 24, axes: 'linear' },
      pace: 450,
      // The second shop is about to finish, which marks its last job.
      start: 1.8 * HOUR,
      duration: 6 * HOUR,
    },
  },
]);
