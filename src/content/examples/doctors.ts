import { PERCENT_MARGIN } from '../../analysis/statistics/relation.ts';
import { wordContest } from './contest.ts';
import { defineExamples } from './define.ts';
import type { Example } from './example.ts';
import { type DesignResult, type Evidence, type Finding, named, say, type Wording } from './finding.ts';
import { count } from './resultPhrases.ts';

const HOUR = 3600;
const HELPED = 'environment.helped';
const OPINIONS = 'environment.readers';
const OPINION_MINUTES = 'environment.readMinutes';
const IN_TIME = 'environment.in-time';
const CORRECT = 'environment.correct';

const triage = { id: 'triage', perHour: 15, refer: 'anyone' };

const NUMBERS = ['one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine'];

const nameOpinions = (opinions: number): string =>
  `${NUMBERS[opinions - 1]} opinion${opinions === 1 ? '' : 's'}`;

const opinionsOf = ({ setting }: DesignResult): number => Number(setting(OPINIONS));

function wordOpinions(finding: Finding): Wording | undefined {
  const [few, many] = finding.designs.toSorted((a, b) => opinionsOf(a) - opinionsOf(b));
  if (opinionsOf(few) === opinionsOf(many)) return undefined;
  const gain = (metric: string): number => many.now.metric(metric) - few.now.metric(metric);
  const forFew = gain(IN_TIME) < -PERCENT_MARGIN && 'extra opinions keep patients waiting';
  const forMany = gain(CORRECT) > PERCENT_MARGIN && 'together they make fewer mistakes';
  return wordContest(finding, {
    sides: finding.designs.map((design) => ({
      name: nameOpinions(opinionsOf(design)),
      isPlural: opinionsOf(design) > 1,
      cause: design === few ? forFew : forMany,
    })),
    onAxis: (at) => `With ${at < finding.at ? 'only ' : ''}${count(at, 'clinician')}`,
    onAssumption: (minutes) => `If an extra opinion takes ${count(minutes, 'minute')}`,
  });
}

function explainOpinions({ designs, at }: Finding): Evidence {
  const [few, many] = designs
    .toSorted((a, b) => opinionsOf(a) - opinionsOf(b))
    .map((design) => ({
      name: named(design, nameOpinions(opinionsOf(design))),
      seen: Math.round(design.now.metric(IN_TIME)),
      correct: Math.round(design.now.metric(CORRECT)),
    }));
  return {
    phrase: say`Extra opinions can catch mistakes, but take time from other patients. With ${count(at, 'clinician')} and ${many.name}, ${many.seen}% are seen in time and ${many.correct}% of diagnoses are correct. With ${few.name}, it is ${few.seen}% and ${few.correct}%.`,
    metric: IN_TIME,
  };
}

export const doctorExamples: Example[] = defineExamples([
  {
    id: 'doctors',
    listing: { chapter: 'industries', card: 1, lesson: 'industries' },
    title: 'Healthcare: second opinions',
    question: 'How many doctors should see each patient?',
    description:
      'Help must be correct and in time. A first opinion takes about 26 min. Opinions are assumed independent.',
    summary: 'With 8 clinicians one opinion wins, because five fill the waiting room. With 16, five win.',
    answer: {
      word: wordOpinions,
      why: explainOpinions,
      assumption: OPINION_MINUTES,
      metrics: [IN_TIME, CORRECT],
    },
    suggestion: 'raise Clinicians to 16.',
    action: { set: { agents: 16 } },
    sliderStops: {
      agents: [6, 8, 10, 12, 14, 16, 18, 20],
      [OPINION_MINUTES]: [1, 3, 5, 7, 9, 12, 15],
      'environment.perHour': [6, 9, 12, 15, 18, 21, 24],
    },
    curveRanges: { [HELPED]: [0, 100] },
    labels: {
      agents: 'Clinicians',
      [OPINION_MINUTES]: 'Time per extra opinion',
      [HELPED]: 'Patients helped',
      [IN_TIME]: 'Seen in time',
    },
    nameRun: (setting) =>
      nameOpinions(Number(setting(OPINIONS))).replace(/^./, (first) => first.toUpperCase()),
    slidersReplayFrom: 0,
    stillAt: 20 * HOUR,
    keywords: 'healthcare, hospital, second opinion, diagnosis, queueing, medicine, panel, clinic, nurse',
    scenario: {
      agents: 8,
      network: { id: 'constant', meanSeconds: 10 },
      environment: { ...triage, readers: 5 },
      population: { id: 'specialists', kinds: 4 },
    },
    label: 'Five opinions',
    pinned: { 'One opinion': { environment: { ...triage, readers: 1 } } },
    view: {
      main: 'environment',
      panel: 'Opinions',
      charts: [HELPED, IN_TIME],
      scaling: { measure: HELPED, axes: 'linear', seeds: 12 },
      controls: ['agents', OPINION_MINUTES, 'environment.perHour'],
      pace: 180,
      // The queue for five opinions has grown for long enough to show in the totals.
      start: 20 * HOUR,
      duration: 24 * HOUR,
      window: 0,
    },
  },
]);
