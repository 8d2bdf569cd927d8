/** Examples of teams whose members differ in skill, motive or honesty. */
import { relateSeeds } from '../../analysis/statistics/relation.ts';
import type { Reading } from './answer.ts';
import { defineExamples } from './define.ts';
import type { Example } from './example.ts';
import { asSentence, conclude, contrast, unlessMissing, YES_IF_HIGHER } from './resultPhrases.ts';
import { MAJORITY_VOTE, taskStream, teamNetwork } from './teamSettings.ts';

// Names for published ids.
const EQUAL_SKILLS = 'alike';
const ALLOCATION = { firstAvailable: 'turn', mostSkilled: 'skill' };

const TASKS_SOLVED = { 'environment.allRight': 'Tasks solved', success: 'Tasks solved' };

const parallelSubtasks = { ...taskStream, shape: 'apart' };

/** Each agent repeats its attempts until it has spent its own budget, in thousands of tokens. */
const voters = {
  id: 'independent',
  tests: false,
  tries: 'all',
  budget: 5,
  budgetFor: 'each',
  voting: MAJORITY_VOTE,
};

/** One unchecked attempt per step, so that the results show each worker's own skill and effort. */
const oneAttempt = { id: 'centralized', tests: false, tries: 'once', budget: 100 };
const paidTeam = { ...oneAttempt, effortCost: 0.2 };

const describeQuarantine = (guarded: Reading, open: Reading): string =>
  `with suspects in quarantine, the team solves ${guarded.text('environment.allRight')} of its tasks instead of ${open.text('environment.allRight')}`;

export const heterogeneityExamples: Example[] = defineExamples([
  {
    id: 'specialists',
    listing: { chapter: 'heterogeneity', card: 1, lesson: 'trust' },
    title: 'Specialists and generalists',
    question: 'Do specialists beat generalists?',
    description:
      'A task is solved if every part is right. Each part needs one skill, shown as a letter, and goes to one worker.',
    summary:
      'Specialists beat generalists because the orchestrator gives each part to a worker with the skill for it.',
    answer: {
      source: 'point',
      state: unlessMissing(
        'environment.allRight',
        'Tasks do not finish',
        contrast(
          'environment.allRight',
          YES_IF_HIGHER,
          ([specialists, generalists]) =>
            `specialists solve ${specialists} of the tasks, and generalists ${generalists}`,
        ),
      ),
    },
    suggestion: 'set Task allocation to “First available worker”.',
    action: { set: { 'architecture.giving': ALLOCATION.firstAvailable } },
    runNotes: {
      Specialists: 'each has one specialty',
      Generalists: 'same total skill, spread evenly',
    },
    labels: TASKS_SOLVED,
    menu: 'population',
    // `own` and `foreign` are the skill inside and outside an agent's specialty.
    sliderRanges: { agents: [2, 64], 'population.own': [0.35, 1], 'population.foreign': [0, 0.85] },
    keywords: 'capability heterogeneity, task allocation, routing, division of labour',
    scenario: {
      agents: 9,
      network: teamNetwork,
      environment: { ...parallelSubtasks, steps: 4, difficulty: 0.45, spread: 0.1 },
      population: { id: 'specialists', kinds: 4 },
      architecture: { ...oneAttempt, giving: ALLOCATION.mostSkilled },
    },
    label: 'Specialists',
    pinned: { Generalists: { population: { id: 'specialists', kinds: 4, generalists: 1 } } },
    view: {
      main: 'stage',
      scaling: { from: 2, to: 64, steps: 8, seeds: 12 },
      colour: 'field',
      charts: ['environment.allRight'],
      controls: ['agents', 'population.own', 'population.foreign', 'architecture.giving'],
      pace: 10,
      duration: 1200,
      start: 300,
      window: 0,
    },
  },
  {
    id: 'incentives',
    listing: { chapter: 'heterogeneity', more: 1, lesson: 'trust' },
    title: 'Selfish agents and free riding',
    question: 'When do selfish agents stop working?',
    description:
      'Effort is costly, and workers learn how much pays. One team splits its reward, the other pays each for its part.',
    summary:
      'Selfish workers learn to shirk when the reward is split equally, and to work when paid for their own contribution.',
    answer: {
      source: 'point',
      state: contrast(
        'architecture.effort',
        { behind: 'They ease off when pay is shared' },
        ([shared, own]) => `effort is ${shared} for an equal share, and ${own} for their own reward`,
      ),
    },
    suggestion: 'lower Agents to 3.',
    action: { set: { agents: 3 }, effect: 'fewer share the reward' },
    sliderRanges: { agents: [2, 40], 'architecture.effortCost': [0, 1] },
    stillAt: 200,
    slidersReplayFrom: 0,
    replayAt: 240,
    keywords: 'objective heterogeneity, incentives, mechanism design, social loafing, alignment',
    scenario: {
      agents: 7,
      network: teamNetwork,
      environment: { ...parallelSubtasks, difficulty: 0.5, spread: 0 },
      population: { id: EQUAL_SKILLS, skill: 0.75, selfish: 1 },
      architecture: { ...paidTeam, incentive: 'team' },
    },
    label: 'Shared reward',
    pinned: {
      'Own reward': { architecture: { ...paidTeam, incentive: 'difference' } },
    },
    view: {
      main: 'environment',
      charts: ['architecture.effort', 'environment.stepsRight'],
      controls: ['agents', 'architecture.effortCost', 'population.selfish', 'architecture.incentive'],
      scaling: { measure: 'effort', from: 2, to: 128, steps: 7 },
      colour: 'none',
      pace: 4,
      fastForward: [0, 144],
      duration: 1200,
      window: 200,
    },
  },
  {
    id: 'trust',
    listing: { chapter: 'heterogeneity', card: 4, lesson: 'trust' },
    title: 'Trust and reputation',
    question: 'Can a team find its dishonest members?',
    description:
      'Wrong results lower an agent’s trust score. With a low score, it is quarantined until its next chance.',
    summary:
      'Dishonest agents give wrong results, so their trust scores fall and they are quarantined until their next chance.',
    answer: {
      seeds: 12,
      state(run, unguarded) {
        const [dishonest, honest] = ['remedies.0.trust-untrustworthy', 'remedies.0.trust-honest'];
        if (!run.has(dishonest)) return 'The team has no dishonest member to find.';
        if (!run.has(honest)) return 'The team has no honest member.';
        const relation = relateSeeds(run.bySeed(dishonest), run.bySeed(honest));
        const verdict = relation === 'behind' ? 'Yes' : 'Not reliably';
        return conclude(run, honest, verdict, describeQuarantine(run, unguarded));
      },
      inThisRun: (run, unguarded) => asSentence(describeQuarantine(run, unguarded)),
    },
    suggestion: 'raise Dishonest agents to 60%.',
    action: { set: { 'population.dishonest': 0.6 }, from: 150 },
    labels: { ...TASKS_SOLVED, 'remedies.0.below': 'Threshold, of mean trust' },
    sliderRanges: { agents: [5, 40], 'population.dishonest': [0.1, 0.8], 'population.skill': [0.4, 1] },
    stillAt: 150,
    slidersReplayFrom: 30,
    keywords: 'trust score, trust heterogeneity, malicious agents, reputation-weighted voting, quarantine',
    scenario: {
      agents: 10,
      network: teamNetwork,
      environment: { ...taskStream, steps: 2 },
      population: { id: EQUAL_SKILLS, skill: 0.8, dishonest: 0.4, colluding: true },
      architecture: voters,
      remedies: [{ id: 'quarantine' }],
    },
    label: 'Quarantine',
    // It keeps the scores, and never acts on them.
    pinned: { 'No quarantine': { remedies: [{ id: 'quarantine', most: 0 }] } },
    view: {
      main: 'environment',
      panel: 'Trust',
      charts: ['environment.allRight', 'remedies.0.quarantined', 'agents:reputation'],
      scaling: { against: 'population.dishonest', from: 0, to: 0.8, steps: 9, spacing: 'linear' },
      colour: 'standing',
      controls: ['agents', 'population.dishonest', 'population.skill', 'remedies.0.below'],
      pace: 6,
      // By then the dishonest agents have been found.
      start: 50,
      duration: 300,
      window: 0,
      seeds: 12,
    },
  },
]);
