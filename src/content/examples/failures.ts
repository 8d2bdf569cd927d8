/** How far a failure reaches: in a monolith, and in teams of language models. */
import { defineExamples } from './define.ts';
import type { Example } from './example.ts';
import { type CardFinding, named, say, type Wording } from './finding.ts';
import { worsens } from './lines.ts';
import { NOTABLE_FAILURES, numberOf } from './resultPhrases.ts';
import { MAJORITY_VOTE, teamNetwork } from './teamSettings.ts';
import { conclude, contrast } from './verdict.ts';

const MISSED = 'environment.missed';
const DEGRADED = 'environment.degraded';
const STEPS_RIGHT = 'environment.stepsRight';
const SOLVED = 'environment.allRight';

function wordOutages({ designs: [monolith, services], quote }: CardFinding): Wording {
  const isContained = monolith.now.mean >= NOTABLE_FAILURES && services.beats(monolith);
  const subject = isContained
    ? say`In ${named(monolith, 'a monolith')}, yes: it`
    : named(monolith, 'The monolith');
  const price =
    services.now.metric(DEGRADED) >= 1 && `, but omit Reviews from ${quote(services.now, DEGRADED)}`;
  return say`${subject} misses ${quote(monolith.now)} of requests. ${named(services, 'Microservices')} miss ${quote(services.now)}${price}.`;
}

const deployment = {
  serviceNames: 'Orders, Inventory, Reviews',
  workers: 4,
  routing: 'shortest',
  capacity: 12,
  crashing: 0.05,
  deploySeconds: 3,
  timeoutSeconds: 10,
  retries: 2,
  retryBudget: 0.2,
  backoffSeconds: 0.1,
};

/** Nobody overlooks a part, since that would favour the team even without crashes. */
const effort = { budget: 1000, turnSeconds: 1, tries: 'all', overlook: 0 };

export const failureExamples: Example[] = defineExamples([
  {
    id: 'services',
    listing: { chapter: 'architecture', more: 2, lesson: 'microservices' },
    title: 'A faulty feature',
    question: 'Can one faulty feature take everything down?',
    description:
      'Reviews is optional, but a bug in it can crash the machine. In a monolith, every machine runs it.',
    summary:
      'In a monolith, yes. Microservices contain the crashes, and answer many requests without that feature.',
    answer: { reads: 'dots', metrics: [DEGRADED], word: wordOutages },
    suggestion: 'lower Calls that crash to 0%.',
    action: { set: { 'architecture.crashing': 0 } },
    sliderRanges: {
      agents: [3, 24],
      'architecture.crashing': [0, 0.1],
      'architecture.deploySeconds': [0.5, 10],
    },
    figures: [DEGRADED],
    labels: {
      agents: 'Machines',
      'architecture.crashing': 'Calls that crash',
      [MISSED]: 'Requests missed',
      [DEGRADED]: 'Reviews left out',
    },
    hasRealAlternatives: true,
    keywords: 'monolith, microservices, fault isolation, blast radius, graceful degradation, bulkhead, bug',
    scenario: {
      agents: 6,
      network: { id: 'exponential', meanSeconds: 0.02 },
      environment: {
        id: 'requests',
        rate: 3,
        forEach: true,
        services: [[0.3, 0.3, 0.3]],
        optional: 1,
        deadlineSeconds: 3,
      },
      architecture: { id: 'monolith', ...deployment },
    },
    label: 'Monolith',
    pinned: {
      Microservices: {
        own: ['architecture'],
        architecture: { id: 'microservices', services: 3, ...deployment },
      },
    },
    winner: 'Microservices',
    view: {
      main: 'environment',
      panel: 'Services',
      charts: [MISSED, DEGRADED],
      scaling: {
        measure: MISSED,
        against: 'architecture.crashing',
        from: 0,
        to: 0.1,
        steps: 5,
        spacing: 'linear',
        seeds: 4,
      },
      agentValue: 'queue',
      controls: ['agents', 'architecture.crashing', 'architecture.deploySeconds'],
      pace: 1,
      start: 20,
      duration: 90,
      window: 20,
    },
  },
  {
    id: 'turned',
    listing: { chapter: 'teams', more: 8, lesson: 'trust' },
    title: 'Prompt injection in a team',
    question: 'Does prompt injection spread through a team?',
    description:
      'A compromised LLM agent’s messages can compromise their readers. Whoever collects the votes is assumed immune.',
    summary: 'Yes, if agents read each other’s messages. Voters who work alone outvote the compromised one.',
    answer: {
      // An injection spreads if the talking team does worse than it would if no message could compromise its reader.
      reads: { dotsAnd: { design: 0, at: 0 } },
      word: ({ designs: [talking, voting], duration, quote }) =>
        conclude(
          talking,
          worsens(talking) && 'Yes',
          say`over ${duration}, ${named(talking, 'a team that talks')} gets ${quote(talking.now)} of steps right, and ${named(voting, 'one that only votes')} ${quote(voting.now)}`,
        ),
    },
    suggestion: 'lower Compromise probability to 0%.',
    action: { set: { 'faults.0.turning': 0 } },
    labels: { 'faults.0.liars': 'Compromised at first' },
    runNotes: { Talking: 'agents read each other', Voting: 'agents work alone' },
    sliderRanges: { agents: [5, 15], 'faults.0.turning': [0, 0.1], 'faults.0.liars': [1, 4] },
    stillAt: 45,
    slidersReplayFrom: 0,
    hasRealAlternatives: true,
    keywords: 'jailbreak, worm, infection, security, Byzantine, trust, attack',
    scenario: {
      agents: 7,
      network: teamNetwork,
      population: { id: 'alike', skill: 0.9 },
      environment: { id: 'tasks', arrivals: 'one', steps: 6 },
      architecture: { id: 'decentralized', turnSeconds: 1 },
      faults: [{ id: 'byzantine', behaviour: 'lying', who: 'last', turning: 0.02 }],
    },
    label: 'Talking',
    pinned: {
      Voting: {
        own: ['architecture'],
        architecture: { id: 'independent', turnSeconds: 1, voting: MAJORITY_VOTE },
      },
    },
    winner: 'Voting',
    view: {
      main: 'environment',
      panel: 'Compromised agents',
      charts: [STEPS_RIGHT],
      scaling: {
        measure: STEPS_RIGHT,
        against: 'faults.0.turning',
        from: 0,
        to: 0.1,
        steps: 6,
        spacing: 'linear',
        axes: 'linear',
      },
      controls: ['agents', 'faults.0.turning', 'faults.0.liars'],
      pace: 6,
      duration: 180,
      window: 15,
      seeds: 6,
    },
  },
  {
    id: 'storm',
    listing: { chapter: 'robustness', more: 1, lesson: 'robustness' },
    title: 'A team whose agents crash',
    question: 'Does a team beat one agent when agents crash?',
    description:
      'Simulated LLM agents crash at random, and restart. One agent alone is assumed unable to resume its task.',
    summary: 'Yes, if one agent cannot resume its task: in a team, the others carry on.',
    answer: {
      reads: 'dots',
      word({ designs: [team, single], quote }) {
        // With rarer crashes, much of the team's lead comes from catching mistakes.
        const crashesOften = numberOf(team, 'faults.0.betweenSeconds') <= 10;
        return contrast(
          team,
          single,
          { ahead: crashesOften ? 'Yes, if a lone agent cannot resume' : 'Yes', behind: 'No' },
          say`${named(team, 'the team')} solves ${quote(team.now)} of tasks, and ${named(single, 'one agent')} ${quote(single.now)}`,
        );
      },
    },
    suggestion: 'raise Time between crashes to 200 s.',
    labels: { 'faults.0.betweenSeconds': 'Time between crashes', 'faults.0.lastsSeconds': 'Time to restart' },
    action: { set: { 'faults.0.betweenSeconds': 200 } },
    sliderRanges: { agents: [2, 12], 'faults.0.betweenSeconds': [5, 200], 'faults.0.lastsSeconds': [1, 16] },
    slidersReplayFrom: 0,
    hasRealAlternatives: true,
    keywords: 'crash, churn, MTBF, MTTR, fault tolerance, resilience, robustness',
    scenario: {
      agents: 4,
      network: teamNetwork,
      population: { id: 'alike', skill: 0.9 },
      environment: { id: 'tasks', arrivals: 'one', steps: 6, parallelShare: 1, difficulty: 0.34 },
      architecture: { id: 'decentralized', ...effort },
      faults: [{ id: 'crash', each: true, betweenSeconds: 10, lastsSeconds: 4 }],
    },
    label: 'Team',
    pinned: {
      'Single agent': { own: ['architecture'], agents: 1, architecture: { id: 'single', ...effort } },
    },
    view: {
      main: 'stage',
      charts: [SOLVED, 'environment.tokens'],
      scaling: { from: 1, to: 12, steps: 5, seeds: 8 },
      controls: ['agents', 'faults.0.betweenSeconds', 'faults.0.lastsSeconds'],
      start: 250, // just after one of the rare moments at which the whole team is down
      pace: 10,
      duration: 800,
      window: 0,
    },
  },
]);
