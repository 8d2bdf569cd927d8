import { PERCENT_MARGIN } from '../../analysis/statistics/relation.ts';
import { defineExamples } from './define.ts';
import type { CauseNote, Example, LiveRun } from './example.ts';
import {
  type CardFinding,
  type DesignResult,
  type Evidence,
  type Finding,
  marked,
  named,
  say,
  type Wording,
} from './finding.ts';
import { because, findFinalLead, findFirstLead, pointAt, sizeOf } from './lines.ts';
import { capitalize, count, spellNumber } from './resultPhrases.ts';

const HOUR = 3600;
const HELPED = 'environment.helped';
const OPINIONS = 'environment.readers';
const OPINION_MINUTES = 'environment.readMinutes';
const IN_TIME = 'environment.in-time';
const CORRECT = 'environment.correct';

const triage = { id: 'triage', perHour: 15, refer: 'anyone' };

/** From this percentage of patients seen in time, a clinic keeps up. */
const MOST_IN_TIME = 80;

const nameOpinions = (opinions: number): string =>
  `${spellNumber(opinions)} opinion${opinions === 1 ? '' : 's'}`;

const opinionsOf = ({ setting }: DesignResult): number => Number(setting(OPINIONS));

function wordOpinions(finding: CardFinding): Wording | undefined {
  const [few, many] = finding.designs.toSorted((a, b) => opinionsOf(a) - opinionsOf(b));
  if (opinionsOf(few) === opinionsOf(many)) return undefined;
  const gain = (metric: string, at: number): number =>
    pointAt(many, at).metric(metric) - pointAt(few, at).metric(metric);
  const large = findFinalLead(finding, many);
  const small = finding.leads.findLast(({ design }) => design === few);
  const [ofFew, ofMany] = [few, many].map(opinionsOf);
  const isBetter = `${ofFew === 1 ? 'is' : 'are'} better`;
  const keepWaiting = (subject: string): Wording | false | undefined =>
    small && because(finding, gain(IN_TIME, small.to) < -PERCENT_MARGIN, `${subject} keep patients waiting`);
  if (large) {
    const opening = say`With ${marked(large.from)} or more clinicians, ${named(many, nameOpinions(ofMany))} help more patients than ${spellNumber(ofFew)} ${ofFew === 1 ? 'does' : 'do'}`;
    if (!small)
      return say`${opening}${because(finding, gain(CORRECT, large.to) > PERCENT_MARGIN, 'together they make fewer mistakes')}.`;
    const orFewer = small.from < small.to && small === findFirstLead(finding, few) && ' or fewer';
    return say`${opening}. With ${small.to}${orFewer}, ${named(few, spellNumber(ofFew))} ${isBetter}${keepWaiting(spellNumber(ofMany))}.`;
  }
  if (!small || small !== findFirstLead(finding, few)) return finding.general;
  return say`${small === findFinalLead(finding, few) ? 'Even with' : 'With up to'} ${sizeOf(small.to, 'clinician')}, ${named(few, nameOpinions(ofFew))} ${isBetter}${keepWaiting(nameOpinions(ofMany))}.`;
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

function noteWaiting({ setting, value }: LiveRun, others: readonly LiveRun[]): CauseNote {
  const hasMany = Number(setting(OPINIONS)) > 1;
  if (value(IN_TIME) < MOST_IN_TIME)
    return {
      text: `${hasMany ? 'Extra opinions take time' : 'Clinicians are too few'}, so patients wait too long`,
      isBad: true,
    };
  if (hasMany) return { text: 'Extra opinions outvote mistakes' };
  return others.some((other) => other.value(HELPED) > value(HELPED))
    ? { text: 'Nobody checks a single opinion', isBad: true }
    : { text: 'One opinion is quick, so few wait too long' };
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
      metrics: [IN_TIME, CORRECT],
    },
    cause: noteWaiting,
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
    nameRun: (setting) => capitalize(nameOpinions(Number(setting(OPINIONS)))),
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
    pinned: { 'One opinion': { own: ['environment.readers'], environment: { ...triage, readers: 1 } } },
    winner: 'One opinion',
    view: {
      main: 'environment',
      panel: 'Opinions',
      charts: [HELPED, IN_TIME],
      scaling: { measure: HELPED, axes: 'linear', seeds: 24 },
      controls: ['agents', OPINION_MINUTES, 'environment.perHour'],
      pace: 180,
      // The queue for five opinions has grown for long enough to show in the totals.
      start: 20 * HOUR,
      duration: 24 * HOUR,
      window: 0,
    },
  },
]);
