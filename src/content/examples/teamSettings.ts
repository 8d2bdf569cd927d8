import type { Choice } from '../../engine/contract/scenario.ts';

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
