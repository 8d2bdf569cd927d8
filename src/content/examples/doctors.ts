import type { Reading } from './answer.ts';
import { defineExamples } from './define.ts';
import type { Example } from './example.ts';
import { count, numberOf, relationOf, sortBySetting, unlessMissing } from './resultPhrases.ts';

const HOUR = 3600;
const HELPED = 'environment.helped';
const OPINIONS = 'environment.readers';

const triage = { id: 'triage', perHour: 15, refer: 'anyone' };

const NUMBERS = ['one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine'];

const nameOpinions = (opinions: number): string =>
  `${NUMBERS[opinions - 1]} opinion${opinions === 1 ? '' : 's'}`;

/** Whether fewer opinions lead now, and more opinions at the end of the curve, where there are more clinicians. */
function reversesWithStaff(few: Reading, many: Reading): boolean {
  const [fewAtEnd, manyAtEnd] = [few, many].map((run) => run.curve?.points.at(-1));
  if (!fewAtEnd || !manyAtEnd || manyAtEnd.at <= numberOf(few, 'agents')) return false;
  return (
    relationOf(HELPED, few, many) === 'ahead' && relationOf(HELPED, manyAtEnd.run, fewAtEnd.run) === 'ahead'
  );
}

function compareOpinions(...runs: Reading[]): string | undefined {
  const [few, many] = sortBySetting(OPINIONS, runs);
  if (few.setting(OPINIONS) === many.setting(OPINIONS)) return undefined;
  const [fewer, more] = [few, many].map((run) => numberOf(run, OPINIONS));
  const staff = count(numberOf(few, 'agents'), 'clinician');
  const helps = fewer === 1 ? 'helps' : 'help';
  const facts = `With ${staff}, ${nameOpinions(fewer)} ${helps} ${few.text(HELPED)} of patients, and ${nameOpinions(more)} help ${many.text(HELPED)}.`;
  return reversesWithStaff(few, many) ? `${facts} More staff reverses that.` : facts;
}

export const doctorExamples: Example[] = defineExamples([
  {
    id: 'doctors',
    listing: { chapter: 'industries', card: 1, lesson: 'industries' },
    title: 'Healthcare: second opinions',
    question: 'How many doctors should see each patient?',
    description:
      'A diagnosis helps if it is correct and in time. Extra opinions take time, and are assumed to be independent.',
    summary: 'With 8 clinicians one opinion wins, because five fill the waiting room. With 16, five win.',
    answer: { source: 'curve', state: unlessMissing(HELPED, 'Patients are not diagnosed', compareOpinions) },
    suggestion: 'raise Clinicians to 16.',
    action: { set: { agents: 16 } },
    sliderStops: {
      agents: [6, 8, 10, 12, 14, 16, 18, 20],
      [OPINIONS]: [2, 3, 4, 5, 6],
      'environment.perHour': [6, 9, 12, 15, 18, 21, 24],
    },
    curveRanges: { [HELPED]: [0, 100] },
    labels: { agents: 'Clinicians', [HELPED]: 'Patients helped', 'environment.in-time': 'Seen in time' },
    nameRun: (setting) =>
      nameOpinions(Number(setting(OPINIONS))).replace(/^./, (first) => first.toUpperCase()),
    slidersReplayFrom: 0,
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
      charts: [HELPED, 'environment.in-time'],
      scaling: { measure: HELPED, from: 6, to: 20, steps: 8, spacing: 'linear', axes: 'linear', seeds: 12 },
      controls: ['agents', OPINIONS, 'environment.perHour'],
      pace: 180,
      start: 20 * HOUR,
      duration: 24 * HOUR,
      window: 0,
    },
  },
]);
