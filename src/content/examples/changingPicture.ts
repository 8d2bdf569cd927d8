import { PERCENT_MARGIN } from '../../analysis/statistics/relation.ts';
import { PIXEL_COUNT } from '../../engine/contract/pixels.ts';
import { defineExamples } from './define.ts';
import {
  type CardFinding,
  type Evidence,
  type Finding,
  marked,
  named,
  say,
  type Wording,
} from './finding.ts';
import { because, beyondBend, endsAhead, firstPoint, gains, lastPoint, pointAt } from './lines.ts';
import { hiddenPictureScenario, hiddenPictureTopologies } from './hiddenPictureScenario.ts';
import { capitalize, spellNumber } from './resultPhrases.ts';

const TRACKING = 'environment.tracking';
const MATCH = 'environment.match';
const SEEN = 'environment.seen';
const CLUES = 'environment.clues';
const INTERVAL = 'environment.changeSeconds';
/** A group keeps up if its mean match is at least this share of the pixels that its agents see between them. */
const KEEPING_UP = 0.5;

function wordTracking(finding: CardFinding): Wording {
  const [sharing, alone] = finding.designs;
  if (!gains(sharing) || !endsAhead(sharing, alone)) return finding.general;
  const { bend } = sharing.shape;
  const enough = bend === undefined ? lastPoint(sharing) : pointAt(sharing, bend);
  const seen = enough.metric(SEEN);
  const seesMore = seen > firstPoint(sharing).metric(SEEN);
  const gain = say`${named(sharing, 'Sharing')} helps${bend === undefined && ' more with more agents'}`;
  if (!finding.hasOtherSettings && seesMore && enough.mean < KEEPING_UP * seen)
    return say`${gain}, but the picture changes before the guesses have spread.${beyondBend(sharing)}`;
  if (bend === undefined)
    return say`${gain}${because(finding, seesMore, 'together they see more of the picture')}.`;
  const condition =
    !finding.hasOtherSettings && seesMore && seen === 100 && ' once they see every pixel between them';
  return say`Agents who ${named(sharing, 'share their guesses')} can follow the changes${condition}. ${marked(bend, capitalize(spellNumber(bend)))} are enough, and more do ${lastPoint(sharing).mean - enough.mean > PERCENT_MARGIN ? 'little' : 'no'} better.`;
}

function explainPixels({ designs: [sharing], at }: Finding): Evidence {
  const clues = Number(sharing.setting(CLUES));
  const seen = Math.round((sharing.now.metric(SEEN) * PIXEL_COUNT) / 100);
  const together = at > 1 && `, and ${at} agents see ${seen} between them`;
  return {
    phrase: say`One agent sees ${clues} of the ${PIXEL_COUNT} pixels${together}. Once every pixel is seen, more agents bring no new ones. After a change, guesses take time to spread.`,
    metric: SEEN,
  };
}

export const changingPictureExamples = defineExamples([
  {
    id: 'changing-picture',
    listing: { chapter: 'learning', lesson: 'learning' },
    title: 'A picture that changes',
    question: 'Can a group follow a picture that changes?',
    description:
      'Each agent shows its guess at the whole picture, from the pixels that it sees. Nobody is told when it changes.',
    describes: ['environment'],
    summary:
      'Neighbours who share their guesses catch up with each change, unless the next one comes too soon.',
    answer: {
      word: wordTracking,
      why: explainPixels,
      metrics: [SEEN],
    },
    suggestion: 'lower Time between changes to 5 s.',
    action: { set: { [INTERVAL]: 5 } },
    mainFigure: MATCH,
    drawing: 'environment.drawing',
    labels: { [TRACKING]: 'Average match', [CLUES]: 'Pixels that each sees' },
    sliderStops: {
      agents: [1, 2, 4, 8, 15, 32],
      [INTERVAL]: [5, 10, 20, 30, 40, 50, 60],
      [CLUES]: [3, 7, 15, 25, 35, 49],
    },
    curveRanges: { [TRACKING]: [0, 100] },
    stillAt: 59,
    keywords: 'adaptation, changing environment, non-stationary, concept drift, tracking, continual learning',
    scenario: {
      agents: 15,
      topology: hiddenPictureTopologies.neighbours,
      network: hiddenPictureScenario.network,
      protocol: { id: 'broadcast' },
      environment: { id: 'hidden-picture', clues: 7, changeSeconds: 30 },
      learner: { id: 'decentralized-sgd', rate: 0.65, stepSeconds: 0.75, waits: true, skipsBacklog: true },
    },
    label: 'With neighbours',
    pinned: { Alone: { own: ['topology.links'], topology: hiddenPictureTopologies.nobody } },
    view: {
      charts: [MATCH],
      controls: [INTERVAL, 'agents', CLUES],
      scaling: { measure: TRACKING, seeds: 4, axes: 'log-x' },
      events: ['picture'],
      colour: 'guess',
      size: 'none',
      smoothing: 3,
      start: 24,
      pace: 2.5,
      duration: 180,
    },
  },
]);
