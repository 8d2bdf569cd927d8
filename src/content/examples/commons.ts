import { formatRounded, formatShare } from '../../engine/contract/format.ts';
import type { Reading } from './answer.ts';
import { defineExamples } from './define.ts';
import { conclude, count, findTop, numberOf, relationOf, unlessMissing } from './resultPhrases.ts';

const CATCH = 'environment.total';
const FEE = 'environment.fee';
/** A curve still rises at its end if its last step multiplies the catch by more than this. */
const STILL_RISING = 1.02;

const sea = {
  id: 'bandit',
  subject: 'boats',
  arms: [[1, 0]],
  reward: 'gaussian',
  deviation: 0.1,
  crowding: 0.08,
};

function describeFee(fee: number): string {
  if (fee === 0) return 'nobody pays';
  return `each pays for ${fee === 1 ? '' : `${formatShare(fee)} of `}its harm`;
}

/** How far more boats help, by the run's curve. */
function describeTop(run: Reading): string | undefined {
  const top = findTop(run, CATCH);
  if (!top) return undefined;
  const [before, last] = (run.curve?.points ?? []).slice(-2).map((point) => point.run.value(CATCH));
  if (top.to < top.last) return `Only up to about ${count((top.from + top.to) / 2, 'boat')}`;
  return last > STILL_RISING * before
    ? `Yes, up to at least ${top.last} boats`
    : `Only up to about ${count(top.from, 'boat')}`;
}

const formatCatch = (run: Reading): string => `${formatRounded(run.value(CATCH), 1)}\u00a0tonnes`;

function describeCatch(own: Reading, other: Reading): string {
  const boats = numberOf(own, 'agents');
  const isSame = relationOf(CATCH, own, other) === 'tied' || formatCatch(own) === formatCatch(other);
  if (!isSame && numberOf(own, FEE) === 0 && own.value(CATCH) < other.value(CATCH) / 2) {
    const remedy = `If ${describeFee(numberOf(other, FEE))}, it catches ${formatCatch(other)}`;
    return conclude(
      own,
      CATCH,
      'No',
      `a fleet of ${boats} catches only ${formatCatch(own)} a day. ${remedy}`,
    );
  }
  const rival = isSame
    ? 'whatever the fee'
    : `or ${formatCatch(other)} if ${describeFee(numberOf(other, FEE))}`;
  const facts = `${boats === 1 ? 'one boat' : `a fleet of ${boats}`} catches ${formatCatch(own)}, ${rival}`;
  return conclude(own, CATCH, describeTop(own), facts);
}

export const commonsExamples = defineExamples([
  {
    id: 'commons',
    listing: { chapter: 'heterogeneity', card: 3, lesson: 'trust' },
    title: 'The tragedy of the commons',
    question: 'Do more boats catch more fish?',
    description:
      'Each boat learns whether fishing pays. Alone it catches a tonne a day. Every other boat lowers that.',
    summary:
      'Selfish boats go out until fishing hardly pays. A fee equal to the harm that each does keeps the catch at its best.',
    answer: { source: 'curve', state: unlessMissing(CATCH, 'The boats do not fish', describeCatch) },
    suggestion: 'lower Boats to 6.',
    action: { set: { agents: 6 } },
    nameRun(setting) {
      const fee = Number(setting(FEE));
      return fee === 0 ? 'Each for itself' : `Pay for ${fee === 1 ? '' : `${formatShare(fee)} of `}the harm`;
    },
    labels: {
      agents: 'Boats',
      'environment.crowding': 'Harm to each other boat',
      [FEE]: 'Share of harm paid',
      [CATCH]: 'Tonnes caught per day',
    },
    sliderRanges: { agents: [1, 36], 'environment.crowding': [0, 0.2] },
    stillAt: 10,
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
    pinned: { 'Pay for the harm': { environment: { ...sea, fee: 1 } } },
    view: {
      main: 'environment',
      panel: 'Boats',
      charts: [CATCH],
      controls: ['agents', 'environment.crowding', FEE],
      scaling: { measure: CATCH, from: 1, to: 24, steps: 12, spacing: 'linear', seeds: 4, axes: 'linear' },
      window: 0,
      start: 2,
      pace: 0.4,
      duration: 60,
    },
  },
]);
