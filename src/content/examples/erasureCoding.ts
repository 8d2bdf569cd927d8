import { formatShare } from '../../engine/contract/format.ts';
import { defineExamples } from './define.ts';
import type { CauseNote, Example, LiveRun } from './example.ts';
import { type CardFinding, type Evidence, type Finding, named, say, type Wording } from './finding.ts';
import { doublingFactor, endsAhead, lastPoint, sizeOf, worsens } from './lines.ts';
import { askPercentage } from './question.ts';
import { capitalize, count } from './resultPhrases.ts';

const REACHED = 'environment.spread';
const ARRIVED = 'remedies.0.arrived';
const MENDED = 'remedies.0.mended';
const LOSS = 'network.loss';
const PARTS = 'remedies.0.parts';
const SPARES = 'remedies.0.spares';

/** Both runs split a message into the same packets, so they differ only in the spares. */
const packets = { id: 'parity', parts: 4, gapSeconds: 0.04 };

/** From this percentage on, a message reaches nearly all agents. */
const NEARLY_ALL = 90;
/** A share that keeps this much of itself in a group of twice the size has stopped falling. */
const LEVEL = 0.97;

function wordCode(finding: CardFinding): Wording | undefined {
  const [coded, plain] = finding.designs;
  const overhead = Number(coded.setting(SPARES)) / Number(coded.setting(PARTS));
  if (!overhead || plain.setting(SPARES) !== 0 || plain.setting(PARTS) !== coded.setting(PARTS))
    return undefined;
  if (finding.designs.every(({ points }) => points.every(({ mean }) => mean === 100)))
    return say`Everyone gets the message either way, in a group of any size. So ${named(coded, 'erasure coding')} only costs ${Math.round(100 * overhead)}% more packets.`;
  if (!worsens(plain) || !endsAhead(coded, plain)) return finding.general;
  const { mean, at } = lastPoint(coded);
  const reach = mean >= NEARLY_ALL ? 'nearly everyone gets' : say`${Math.round(mean)}% of ${sizeOf(at)} get`;
  const message = named(plain, 'a plain message');
  const loss =
    doublingFactor(plain) > LEVEL
      ? say`about ${Math.round(lastPoint(plain).mean)}% of a large group get ${message}`
      : say`the larger the group, the smaller the share that gets ${message}`;
  const [first, ...rest] = loss;
  const opening =
    !finding.hasOtherSettings && Number(plain.setting(LOSS)) > 0
      ? say`Every hop can lose a packet, so ${loss}`
      : say`${capitalize(first.text)}${rest}`;
  return say`${opening}. With ${named(coded, 'spare packets')}, ${reach} it.`;
}

function explainDelivery({ designs: [coded, plain] }: Finding): Evidence {
  const [parts, spares] = [PARTS, SPARES].map((path) => Number(coded.setting(path)));
  // The mean of the runs' delivery rates would be too low, since a run with early losses sends few messages.
  const allArrive = formatShare((1 - Number(plain.setting(LOSS))) ** parts, 2);
  const rebuilt = count(coded.now.metric(MENDED), 'agent');
  return {
    phrase: say`A ${named(plain, 'plain message')} needs all ${parts} of its packets, so it crosses a link ${allArrive} of the time, and a link that fails cuts off every agent below it. A ${named(coded, 'coded one')} needs any ${parts} of ${parts + spares}, and ${rebuilt} rebuilt it with a spare.`,
    metric: MENDED,
  };
}

function noteLoss({ setting, result }: LiveRun): CauseNote {
  if (setting(LOSS) === 0) return { text: 'The network loses no packet' };
  const spares = Number(setting(SPARES));
  if (spares > 0 && result(REACHED) < 50)
    return { text: `Too many packets are lost for ${count(spares, 'spare')}`, isBad: true };
  return spares === 0
    ? { text: 'One lost packet cuts off a whole branch', isBad: true }
    : { text: `Spare (parity) packets replace up to ${count(spares, 'lost one')}` };
}

export const erasureCodingExamples: Example[] = defineExamples([
  {
    id: 'erasure-coding',
    listing: { chapter: 'robustness', card: 3, lesson: 'robustness' },
    source: 'Reed & Solomon (1960)',
    title: 'Error correction on a lossy network',
    question: 'Can a message survive lost packets?',
    description:
      'A message of several packets travels down a tree. Packets are lost independently, and neither design resends.',
    describes: ['topology', 'protocol'],
    summary:
      'A Reed–Solomon code adds spare packets that can replace any lost ones, at the price of more data.',
    answer: {
      word: wordCode,
      why: explainDelivery,
      ask: ({ designs: [, plain], at }) =>
        askPercentage(`Without spare packets, how many of the ${at} agents get a message?`, plain.now.mean),
      metrics: [ARRIVED, MENDED],
    },
    cause: noteLoss,
    suggestion: 'lower Packet loss to 0%.',
    action: { set: { [LOSS]: 0 } },
    sliderStops: {
      agents: [3, 7, 15, 31, 63],
      [LOSS]: [0, 0.05, 0.1, 0.15, 0.2, 0.25, 0.3, 0.4],
      [SPARES]: [1, 2, 3, 4, 5],
    },
    curveRanges: { coverage: [0, 100] },
    mainFigure: REACHED,
    labels: { [REACHED]: 'Agents reached', coverage: 'Agents reached', [SPARES]: 'Spare packets' },
    stillAt: 2.1,
    slidersReplayFrom: 0,
    replayAt: 3.3,
    keywords: 'forward error correction, FEC, erasure coding, robustness',
    scenario: {
      seed: 2,
      agents: 31,
      topology: { id: 'tree' },
      network: { id: 'constant', meanSeconds: 0.4, loss: 0.15 },
      environment: { id: 'facts', limit: 1 },
      remedies: [{ ...packets, spares: 3 }],
    },
    label: 'Erasure coding',
    pinned: {
      'No error correction': { own: ['remedies.parity.spares'], remedies: [{ ...packets, spares: 0 }] },
    },
    view: {
      charts: [REACHED, 'world.bytes'],
      scaling: { measure: 'coverage', seeds: 48 },
      controls: ['agents', LOSS, SPARES],
      pace: 0.22,
      // A lost packet has cut off one branch, and the next level is about to show it.
      start: 1,
      duration: 3.5,
    },
  },
]);
