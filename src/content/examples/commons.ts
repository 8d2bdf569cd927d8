import { formatRounded, formatShare } from '../../engine/contract/format.ts';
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
import { sizeOf } from './lines.ts';
import { count, spellShare } from './resultPhrases.ts';

const CATCH = 'environment.yield';
const AT_SEA = 'environment.crowd';
const HARM = 'environment.crowding';
const FEE = 'environment.fee';

const sea = {
  id: 'bandit',
  subject: 'boats',
  arms: [[1, 0]],
  reward: 'gaussian',
  deviation: 0.1,
  crowding: 0.08,
};

const feeOf = ({ setting }: DesignResult): number => Number(setting(FEE));

function describeFee(fee: number): string {
  if (fee === 0) return 'nobody pays';
  return `each pays for ${fee === 1 ? '' : `${formatShare(fee)} of `}its harm`;
}

function wordCatch({ designs, winner, noLead, at, hasOtherSettings, general }: CardFinding): Wording {
  const [selfish, paying] = designs.toSorted((a, b) => feeOf(a) - feeOf(b));
  if (hasOtherSettings || winner === selfish) return general;
  const isFree = feeOf(selfish) === 0;
  const fee = named(paying, isFree ? 'a fee' : 'the full fee');
  if (winner) {
    if (paying.now.metric(AT_SEA) >= selfish.now.metric(AT_SEA)) return general;
    const { peak = Infinity } = selfish.shape;
    const loss = peak < at ? say`Beyond ${sizeOf(peak, 'boat')} the catch falls` : 'The fleet overfishes';
    const cause = named(
      selfish,
      isFree ? 'each boat ignores its harm' : 'each boat pays for only part of its harm',
    );
    return say`${loss}, because ${cause} to the rest. With ${fee} for that harm, the extra boats stay in port.`;
  }
  // Exploration alone keeps a few boats in port.
  const hasRoom = paying.now.metric(AT_SEA) > 0.9 * at;
  const fleet = hasRoom ? `There is room for ${count(at, 'boat')}` : `Some of the ${at} boats stay in port`;
  if (feeOf(selfish) === feeOf(paying))
    return say`${fleet}. Both fleets pay for their harm, so they catch the same.`;
  const lead = paying.points.find((point) => point.at > at && paying.beats(selfish, point.at));
  const overfishing =
    lead &&
    say` With ${sizeOf(lead.at, 'boat')}, ${named(selfish, isFree ? 'a fleet without it' : `a fleet that pays ${spellShare(feeOf(selfish))} of it`)} overfishes.`;
  const effect = noLead?.kind === 'tie' ? 'changes the catch little' : 'makes no clear difference';
  return say`${hasRoom ? `${fleet}, so` : `With ${count(at, 'boat')},`} ${fee} ${effect}.${overfishing}`;
}

function explainCrowd({ designs, at }: Finding): Evidence {
  const [first, second] = designs.map(
    (design) =>
      say`${formatRounded(design.now.metric(AT_SEA), 1)} if ${named(design, describeFee(feeOf(design)))}`,
  );
  return {
    phrase: say`A boat goes out as long as its own trip pays, whatever that costs the rest. Of ${count(at, 'boat')}, the number at sea on an average day is ${first}, and ${second}.`,
    metric: AT_SEA,
  };
}

function noteCrowding({ setting, value }: LiveRun): CauseNote {
  if (value('world.alive') === 1) return { text: 'A lone boat harms nobody' };
  return setting(FEE) === 0
    ? { text: 'Each boat lowers the others’ catch, at no cost to itself', isBad: true }
    : { text: 'A fee keeps boats in port when the sea is crowded' };
}

export const commonsExamples = defineExamples([
  {
    id: 'commons',
    listing: { chapter: 'heterogeneity', card: 3, lesson: 'trust' },
    source: 'Hardin (1968)',
    title: 'The tragedy of the commons',
    question: 'Do more boats catch more fish?',
    description:
      'Each boat learns whether fishing pays. Alone it catches a tonne a day. Every other boat lowers that.',
    describes: ['environment'],
    summary:
      'Selfish boats go out until fishing hardly pays. A fee equal to the harm that each does keeps the catch at its best.',
    answer: {
      word: wordCatch,
      why: explainCrowd,
      metrics: [AT_SEA],
    },
    cause: noteCrowding,
    suggestion: 'lower Boats to 7.',
    action: { set: { agents: 7 } },
    nameRun(setting) {
      const fee = Number(setting(FEE));
      return fee === 0 ? 'Each for itself' : `Pay for ${fee === 1 ? '' : `${formatShare(fee)} of `}the harm`;
    },
    labels: {
      agents: 'Boats',
      [HARM]: 'Harm to each other boat',
      [FEE]: 'Harm paid by first fleet',
      [CATCH]: 'Tonnes caught per day',
      [AT_SEA]: 'Boats at sea',
      'learner.rounds': 'Days',
      'environment.total': 'Profit per day',
    },
    sliderStops: {
      agents: [1, 4, 7, 10, 13, 16, 20, 24, 28],
      [HARM]: [0.04, 0.06, 0.08, 0.1, 0.12, 0.14, 0.16],
      [FEE]: [0, 0.25, 0.5, 0.75, 1],
    },
    curveRanges: { [CATCH]: [0, 7] },
    stillAt: 10,
    hasRealAlternatives: true,
    keywords:
      'competition, shared resource, congestion, overfishing, externality, Pigouvian tax, price of anarchy, tragedy of the commons selfish greedy overuse shared resource grab hog fight compete jam',
    scenario: {
      agents: 24,
      network: { id: 'constant', meanSeconds: 0.05 },
      protocol: { id: 'broadcast' },
      environment: { ...sea, fee: 0 },
      learner: { id: 'q-learning', alpha: 0.1, gamma: 0, epsilon: 0.05, roundSeconds: 0.1 },
    },
    label: 'Each for itself',
    pinned: { 'Pay for the harm': { own: ['environment.fee'], environment: { ...sea, fee: 1 } } },
    winner: 'Pay for the harm',
    view: {
      main: 'environment',
      panel: 'Boats',
      charts: [CATCH],
      xAxis: 'learner.rounds',
      agentValue: 'value',
      controls: ['agents', HARM, FEE],
      scaling: { measure: CATCH, seeds: 4, axes: 'linear' },
      window: 0,
      start: 2,
      pace: 0.4,
      duration: 60,
    },
  },
]);
