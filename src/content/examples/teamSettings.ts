import type { Choice } from '../../engine/contract/scenario.ts';

/** Network latency is negligible next to an LLM turn. */
export const teamNetwork: Choice = { id: 'constant', meanSeconds: 0.0001 };

/** Tasks of 12 independent steps, each handed to the team when the previous one is finished. */
export const taskStream: Choice = { id: 'tasks', arrivals: 'one', steps: 12, parallelShare: 1 };

/** Values of `architecture.voting`. */
export const MAJORITY_VOTE = 'alike';
export const REPUTATION_VOTE = 'record';
