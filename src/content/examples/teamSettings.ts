import type { Choice } from '../../engine/contract/scenario.ts';
import type { DesignPoint } from './finding.ts';

/** Network latency is negligible next to an LLM turn. */
export const teamNetwork: Choice = { id: 'constant', meanSeconds: 0.0001 };

/** Tasks of 12 independent steps, each handed to the team when the previous one is finished. */
export const taskStream: Choice = { id: 'tasks', arrivals: 'one', steps: 12, parallelShare: 1 };

/** Values of `architecture.voting`. */
export const MAJORITY_VOTE = 'alike';
export const REPUTATION_VOTE = 'record';

/** A relay in which rewrites are the only source of loss. */
export const relayScenario = {
  network: teamNetwork,
  population: { id: 'alike', skill: 1, memory: 1000 },
  environment: { id: 'tasks', arrivals: 'one', shape: 'relay', difficulty: 0, spread: 0, tools: 1 },
  architecture: {
    id: 'chain',
    handoffModel: 'gpt-5-chat',
    budget: 100_000,
    tests: false,
    stateLoss: 0,
    firstTurn: 0,
  },
};

/** The rates are assumed. */
export const handoffReview = { checks: 'handover', catches: 0.8, falseAlarms: 0.05 };

/** A budget of a million tokens, and no automated tests. */
export const effort = { budget: 1000, tests: false };
export const team = {
  network: { id: 'constant', meanSeconds: 0.2 },
  population: { id: 'alike', skill: 0.9 },
};
export const singleAgent = { agents: 1, architecture: { id: 'single', ...effort, tries: 'once' } };

/** Whether one kind of failure amounts to most of the change in success between two sizes of a team. */
export const explainsChange = (from: DesignPoint, to: DesignPoint, failure: string): boolean =>
  (from.metric(failure) - to.metric(failure)) / (to.mean - from.mean) > 0.5;

export const teamView = {
  main: 'stage',
  charts: ['environment.allRight', 'environment.tokens'],
  start: 400,
  pace: 20,
  duration: 2400,
  window: 0,
} as const;

export const benchmark = { id: 'attempts' };
/** The sampling architecture, whose default strategy is a majority vote. */
export const vote = { id: 'sampling' };
export const VOTE_NOTE = 'the most votes win';
/** These sliders appear when the user describes a model of their own in place of a preset. */
export const customModelControls = [
  'environment.accuracy',
  'environment.correlation',
  'environment.sameError',
];
/** Lets the user enter their model's numbers, or import them from an evaluation. */
export const customModelOptions = { offersEvaluation: true, conditionalControls: customModelControls };
export const attemptView = {
  main: 'stage',
  charts: ['environment.success', 'environment.cost'],
  pace: 3,
  duration: 3000,
  start: 750,
  window: 0,
} as const;
/** The numbers of attempts at which the real models' results were recorded. */
export const ATTEMPT_STOPS = [1, 2, 4, 8, 16, 32, 64];

/** The budget is in thousands of tokens. Every design compacts its context, and retries while it can. */
export const sharedBudget = { budget: 30, turnSeconds: 1, notes: true };
