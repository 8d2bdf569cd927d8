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
import { because, findFinalLead, findFirstLead, lastPoint, pointAt } from './lines.ts';
import { taskStream, teamNetwork } from './teamSettings.ts';

const SOLVED = 'environment.allRight';
const PARTS_RIGHT = 'environment.stepsRight';
const MISROUTING = 'architecture.misrouting';
const OWN_SKILL = 'population.own';

/** `own` and `foreign` are the skill inside and outside an agent's specialty. */
const specialists = { id: 'specialists', kinds: 4, own: 0.95, foreign: 0.5 };
const generalists = { ...specialists, generalists: 1, own: 0.75, foreign: 0.75 };

/** True whether a part was routed wrongly or found no expert free. */
const OUT_OF_FIELD = 'specialists get too much work outside their field';

function wordTeams(finding: CardFinding): Wording {
  const [narrow, broad] = finding.designs;
  const partsLead = lastPoint(narrow).metric(PARTS_RIGHT) - lastPoint(broad).metric(PARTS_RIGHT);
  const isBetterInSpecialty = Number(narrow.setting(OWN_SKILL)) > generalists.own;
  const [large, small] = [findFinalLead(finding, narrow), findFirstLead(finding, broad)];
  if (large && small) {
    const findsExpert = !finding.hasOtherSettings && isBetterInSpecialty && partsLead > 0;
    const opening = say`${named(narrow, 'Specialists')} win in teams of ${marked(large.from)} or more`;
    const sizes = `teams of ${small.to}${small.from < small.to ? ' or fewer' : ''}`;
    return findsExpert
      ? say`${opening}, where the right expert is usually free. No part waits for one, so ${named(broad, 'generalists')} win in ${sizes}.`
      : say`${opening}. In ${sizes}, ${named(broad, 'generalists')} do better.`;
  }
  if (!small) return finding.general;
  if (small.to !== lastPoint(broad).at) {
    const [ofNarrow, ofBroad] = [narrow, broad].map((one) => pointAt(one, small.to).metric(PARTS_RIGHT));
    const cause = because(finding, isBetterInSpecialty && ofNarrow < ofBroad, OUT_OF_FIELD);
    const beyond = finding.leads.length === 1 && ' In larger teams, neither is clearly ahead.';
    return say`${named(broad, 'Generalists')} win in teams of ${marked(small.to)}${small.from < small.to && ' or fewer'}${cause}.${beyond}`;
  }
  const cause = because(finding, isBetterInSpecialty && partsLead < 0, OUT_OF_FIELD);
  return say`${named(broad, 'Generalists')} win in teams of any size${cause}.`;
}

function explainParts({ designs: [narrow, broad] }: Finding): Evidence {
  const [ofNarrow, ofBroad] = [narrow, broad].map(({ now }) => Math.round(now.metric(PARTS_RIGHT)));
  const skill = `${narrow.setting(OWN_SKILL)} in its specialty and ${specialists.foreign} outside it`;
  return {
    phrase: say`A specialist has a skill of ${skill}, and a generalist ${generalists.own} throughout. A part goes astray after a routing error, or if no expert in it is free. So ${named(narrow, 'specialists')} get ${ofNarrow}% of parts right, and ${named(broad, 'generalists')} ${ofBroad}%.`,
    metric: PARTS_RIGHT,
  };
}

export const specialistExamples = defineExamples([
  {
    id: 'specialists',
    listing: { chapter: 'heterogeneity', card: 1, lesson: 'trust' },
    title: 'Specialists and generalists',
    question: 'Do specialists beat generalists?',
    description:
      'Every part needs one skill, shown as a shape. It goes astray if that is misjudged, or if its experts are busy.',
    summary:
      'Specialists win if each part reaches the right one. If no part waits for its expert, generalists win in a small team, as they do with poor routing.',
    answer: {
      word: wordTeams,
      why: explainParts,
      metrics: [PARTS_RIGHT],
    },
    suggestion: 'raise Routing errors to 50%.',
    action: { set: { [MISROUTING]: 0.5 } },
    runNotes: {
      Specialists: 'each excels at one skill, and has 0.5 in the rest',
      Generalists: 'each has a skill of 0.75 in all four',
    },
    labels: { [SOLVED]: 'Tasks solved', success: 'Tasks solved', [PARTS_RIGHT]: 'Parts right' },
    sliderStops: {
      agents: [2, 3, 5, 7, 9, 13, 17],
      [MISROUTING]: [0, 0.05, 0.1, 0.2, 0.3, 0.4, 0.5],
      [OWN_SKILL]: [0.8, 0.85, 0.9, 0.95, 1],
    },
    curveRanges: { success: [0, 100] },
    hasRealAlternatives: true,
    keywords: 'capability heterogeneity, task allocation, routing, division of labour',
    scenario: {
      agents: 9,
      network: teamNetwork,
      environment: { ...taskStream, shape: 'apart', steps: 4, difficulty: 0.45, spread: 0.1 },
      population: specialists,
      // One unchecked attempt per step, so that the results show each worker's own skill.
      architecture: {
        id: 'centralized',
        tests: false,
        tries: 'once',
        budget: 100,
        giving: 'skill',
        misrouting: 0.05,
      },
    },
    label: 'Specialists',
    pinned: {
      Generalists: {
        own: ['population.own', 'population.foreign', 'population.generalists'],
        population: generalists,
      },
    },
    view: {
      main: 'stage',
      scaling: { seeds: 24, axes: 'linear' },
      colour: 'field',
      charts: [SOLVED],
      controls: [MISROUTING, 'agents', OWN_SKILL],
      pace: 10,
      duration: 1200,
      start: 300,
      window: 0,
    },
  },
]);
