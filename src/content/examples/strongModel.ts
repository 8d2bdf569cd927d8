import { formatNumber } from '../../engine/contract/format.ts';
import type { Workflow } from '../../engine/contract/workflow.ts';
import { defineExamples } from './define.ts';
import { type DesignResult, type Evidence, type Finding, named, say, type Wording } from './finding.ts';
import { because, findFinalLead, sizeOf } from './lines.ts';

const VARIATION = 'environment.correlation';
const STRONG_FOR = 'environment.strongFor';
const COST = 'environment.cost-per-success';
const OUT_OF_RETRIES = 'environment.still-rejected';
const UNNOTICED = 'environment.unnoticed';

/** Costs within this factor of each other are called equal. */
const SIMILAR_COST = 1.1;

const team: Workflow = {
  nodes: {
    start: { next: [{ to: ['Planner'] }] },
    Planner: {
      accuracy: { cheap: 0.95, strong: 0.99 },
      input: 2000,
      output: { base: 200, per: { width: 50 } },
      seconds: 4,
      next: [{ to: ['Worker'] }],
    },
    Worker: {
      copies: 'width',
      work: 'total',
      accuracy: { cheap: 0.4, strong: 0.7 },
      input: { base: 2000, per: { '1/width': 20_000 } },
      output: { per: { '1/width': 8000 } },
      seconds: { base: 2, per: { '1/width': 80 } },
      next: [{ to: ['Reviewer'] }],
    },
    Reviewer: {
      check: { catches: { cheap: 0.3, strong: 0.95 }, falseRejections: { cheap: 0.1, strong: 0.05 } },
      input: { base: 1000, per: { 'Worker.output': 1 } },
      output: 200,
      seconds: 4,
      next: [{ to: ['Worker'], ifRejected: true, atMost: 2 }, { to: ['end'] }],
    },
  },
};

const environment = {
  id: 'workflow',
  pattern: 'custom',
  graph: JSON.stringify(team),
  inputPrice: 1,
  outputPrice: 5,
  strongTime: 2,
  correlation: 0.5,
  // Both designs then show the same task at the same time.
  periodSeconds: 70,
};

const costOf = ({ now }: DesignResult): number => now.metric(COST);

/** The design that pays clearly less for a success, if one does. */
const findCheaper = (a: DesignResult, b: DesignResult): DesignResult | undefined =>
  [a, b].find((design) => SIMILAR_COST * costOf(design) < costOf(design === a ? b : a));

function wordRoles(finding: Finding): Wording | undefined {
  if (finding.designs.length !== 2) return undefined;
  const [workers, reviewer] = finding.designs;
  const theWorkers = named(workers, 'workers');
  const theReviewer = named(reviewer, 'reviewer');
  const cheaper = findCheaper(workers, reviewer);
  if (finding.winner === reviewer) {
    const price = cheaper === reviewer && ' That also costs less.';
    return say`The ${theReviewer} deserves the strong model${because(finding, true, 'a cheap retry usually mends a part that it catches')}.${price}`;
  }
  const lead = findFinalLead(finding, reviewer);
  const later =
    lead &&
    lead.from > finding.at &&
    say` With ${sizeOf(lead.from, 'part')} or more, the ${theReviewer} wins.`;
  if (finding.winner === workers) {
    const runsOut = reviewer.now.metric(OUT_OF_RETRIES) > reviewer.now.metric(UNNOTICED);
    return say`The ${theWorkers} deserve the strong model${because(finding, runsOut, 'cheap ones keep failing a hard part')}.${later}`;
  }
  const price =
    cheaper &&
    say`, but ${named(cheaper, cheaper === reviewer ? 'a strong reviewer' : 'strong workers')} cost${cheaper === reviewer && 's'} less`;
  return say`Here, either role gives about the same success${price}.${later}`;
}

function explainRoles({ designs: [workers, reviewer] }: Finding): Evidence {
  const share = ({ now }: DesignResult, metric: string): string =>
    `${formatNumber(Math.round(now.metric(metric)))}%`;
  return {
    phrase: say`With ${named(workers, 'strong workers')}, the cheap reviewer lets a wrong result through in ${share(workers, UNNOTICED)} of runs. A ${named(reviewer, 'strong reviewer')} does so in ${share(reviewer, UNNOTICED)}, but runs out of retries in ${share(reviewer, OUT_OF_RETRIES)}.`,
    metric: OUT_OF_RETRIES,
  };
}

export const strongModelExamples = defineExamples([
  {
    id: 'strong-model',
    listing: { chapter: 'teams', card: 4, lesson: 'attempts' },
    title: 'A model for each role',
    question: 'Which role deserves the strong model?',
    description:
      'Workers divide one job, and a reviewer sends wrong parts back. All rates are assumed: enter your own under Roles.',
    summary:
      'The reviewer, if the parts are small enough for a cheap retry to succeed. Otherwise the workers.',
    answer: { word: wordRoles, why: explainRoles, metrics: [COST, OUT_OF_RETRIES, UNNOTICED] },
    suggestion: 'raise Variation between tasks to 75%.',
    action: { set: { [VARIATION]: 0.75 } },
    keywords:
      'LLM workflow, my task, model per role, planner, reviewer, critic, verifier, cost per success, accuracy, LangGraph, Mermaid',
    hasRealAlternatives: true,
    mainFigure: 'environment.success',
    sliderStops: {
      agents: [1, 2, 4, 8, 16, 32],
      [VARIATION]: [0, 0.25, 0.4, 0.5, 0.6, 0.75, 0.9],
      'environment.strongPrice': [2, 5, 10, 20],
    },
    slidersReplayFrom: 0,
    stillAt: 1644,
    scenario: { agents: 8, environment: { ...environment, strongFor: 'workers' } },
    label: 'Strong workers',
    pinned: {
      'Strong reviewer': { own: [STRONG_FOR], environment: { ...environment, strongFor: 'reviewer' } },
    },
    winner: 'Strong reviewer',
    view: {
      main: 'environment',
      charts: ['environment.success'],
      controls: ['agents', VARIATION, 'environment.strongPrice'],
      window: 0,
      pace: 12,
      duration: 4900,
      // A run in which the strong reviewer sends parts back.
      start: 1615,
    },
  },
]);
