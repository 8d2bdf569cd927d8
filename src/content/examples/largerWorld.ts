import type { Reading } from './answer.ts';
import { defineExamples } from './define.ts';
import type { CauseNote, Example, LiveRun } from './example.ts';
import {
  type CardFinding,
  type DesignPoint,
  type Evidence,
  type Finding,
  marked,
  say,
  type Wording,
} from './finding.ts';
import { because, startsBlank, worsens } from './lines.ts';
import { askRange, type Question } from './question.ts';
import { count, roughly } from './resultPhrases.ts';

const STEPS = 'environment.stepsToKnow';
const TRIPS = 'environment.walksToKnow';
const SIDE = 'environment.side';
const REPLAYS = 'learner.planning';
/** From this multiple of the smallest grid's steps on, a grid counts as slower to learn. */
const SLOWER = 1.5;

const room = { id: 'grid-world', board: 'room', ends: 'known' };

const nameGrid = (setting: Reading['setting']): string => `${setting(SIDE)} × ${setting(SIDE)} grid`;
const nameSize = (side: number): string => `${side}\u00a0×\u00a0${side}`;
const routeLength = ({ at }: DesignPoint): number => 2 * (at - 1);

/** The smallest grid, and the present one or else the largest. */
function chooseGrids({ current: { points, now } }: Finding): DesignPoint[] {
  return [points[0], now.at === points[0].at ? points[points.length - 1] : now];
}

function askGrowth(finding: Finding): Question | undefined {
  const [small, large] = chooseGrids(finding);
  const cells = roughly((large.at / small.at) ** 2);
  const prompt = `A grid has ${cells} times the cells. How much longer does it take to learn?`;
  return askRange(prompt, large.mean / small.mean, [2, 10, 30, 100], ' times');
}

function wordGrowth(finding: CardFinding): Wording {
  const { current } = finding;
  const [small, large] = chooseGrids(finding);
  const factor = roughly(large.mean / small.mean);
  if (!worsens(current) || factor < SLOWER) return finding.general;
  const cells = marked(large.at, `${roughly((large.at / small.at) ** 2)} times the cells`);
  const growth = say`grid with ${cells} takes about ${factor} times as long to learn`;
  const wanders = large.mean / large.metric(TRIPS) > small.mean / small.metric(TRIPS);
  if (current.setting(REPLAYS) !== 0)
    return say`Even with replays, a ${growth}${because(finding, wanders, 'trips get longer')}.`;
  const needsTripPerCell = large.metric(TRIPS) * Number(current.setting('agents')) >= routeLength(large);
  const cause = because(
    finding,
    wanders && needsTripPerCell,
    'trips get longer and each teaches only a little',
  );
  return say`${startsBlank(current) ? 'From blank values, a' : 'A'} ${growth}${cause}.`;
}

function explainTrips(finding: Finding): Evidence {
  const [small, large] = chooseGrids(finding).map(
    (grid) =>
      `${nameSize(grid.at)}, the route has ${routeLength(grid)} steps, and an agent makes ${count(grid.metric(TRIPS), 'trip')} of about ${count(roughly(grid.mean / grid.metric(TRIPS)), 'step')}`,
  );
  const start =
    startsBlank(finding.current) && ' It starts from blank values; optimistic ones would narrow the gap.';
  return {
    phrase: say`An agent wanders until it meets news of the goal. On ${small}. On ${large}.${start}`,
    metric: TRIPS,
  };
}

function noteDistance({ setting }: LiveRun, others: readonly LiveRun[]): CauseNote {
  const side = Number(setting(SIDE));
  if (Number(setting(REPLAYS)) > 0) return { text: 'Replays spread news of the goal' };
  const sides = others.map((other) => Number(other.setting(SIDE)));
  if (sides.some((other) => other < side)) return { text: 'Far goal: many long, blind trips', isBad: true };
  return {
    text: sides.some((other) => other > side)
      ? 'Near goal: a few short trips'
      : 'Each trip teaches about one cell',
  };
}

export const largerWorldExamples: Example[] = defineExamples([
  {
    id: 'larger-world',
    listing: { chapter: 'learning', card: 1, lesson: 'learning' },
    source: 'Whitehead (1991) and Lin (1992)',
    title: 'Q-learning in a larger grid',
    question: 'Does trial and error get slow in a larger world?',
    description:
      'An agent wanders until it finds the goal, and only the goal pays. It may also replay steps that it remembers.',
    summary:
      'Yes: from blank values, a route that is five times as long takes over a hundred times the steps to learn. Replaying past steps saves most of them.',
    answer: { word: wordGrowth, why: explainTrips, ask: askGrowth, metrics: [TRIPS] },
    cause: noteDistance,
    suggestion: 'raise Replays per step to 10.',
    action: { set: { [REPLAYS]: 10 }, from: 30 },
    mainFigure: STEPS,
    sliderStops: { [SIDE]: [4, 6, 8, 10, 12, 14, 16], [REPLAYS]: [0, 1, 2, 5, 10], agents: [1, 2, 3, 4, 6] },
    curveRanges: { 'steps-to-route': [0, 30_000] },
    labels: {
      agents: 'Agents that share trips',
      [REPLAYS]: 'Replays per step',
      'steps-to-route': 'Steps to learn the route',
      [STEPS]: 'Learning effort',
      [TRIPS]: 'Trips per agent',
      'environment.routed': 'Cells with a known way',
    },
    nameRun: nameGrid,
    stillAt: 600,
    slidersReplayFrom: 0,
    keywords:
      'complexity of the environment, environment size, state space, sample complexity, curse of dimensionality, sparse reward, exploration',
    scenario: {
      agents: 1,
      network: { id: 'constant', meanSeconds: 0.001 },
      protocol: { id: 'broadcast' },
      environment: { ...room, side: 16 },
      learner: {
        // Without planning, Dyna-Q is Q-learning.
        id: 'dyna-q',
        planning: 0,
        alpha: 0.5,
        epsilon: 0.1,
        gamma: 0.95,
        roundSeconds: 0.1,
        shares: 'episode',
      },
    },
    label: '16 × 16 grid',
    pinned: { '4 × 4 grid': { own: ['environment.side'], environment: { ...room, side: 4 } } },
    view: {
      main: 'environment',
      panel: 'Learned route',
      charts: ['environment.routed'],
      xAxis: 'learner.rounds',
      scaling: { against: SIDE, axes: 'linear', seeds: 8 },
      controls: [SIDE, REPLAYS, 'agents'],
      // The small grid is learned, while the large one's first trip goes on.
      start: 25,
      pace: 5,
      fastForward: [30, 3000],
      duration: 4000,
    },
  },
]);
