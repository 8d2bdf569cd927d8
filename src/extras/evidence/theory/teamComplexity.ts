/** The symbols of arXiv:2512.08296, table 1. */
export interface Sizes {
  /** Agents, not counting the orchestrator. */
  n: number;
  /** Iterations per agent. */
  k: number;
  /** Orchestrator rounds. */
  r: number;
  /** Debate rounds. */
  d: number;
  /** Peer rounds, and requests per round. */
  p: number;
  m: number;
}

/** LLM calls, sequential depth and messages. The constants of the table's O() terms are taken as 1. */
export interface Complexity {
  calls: number;
  depth: number;
  messages: number;
}

/** Complexity of the five architectures, arXiv:2512.08296, table 1. */
export const architectureComplexity: Readonly<Record<string, (sizes: Sizes) => Complexity>> = {
  single: ({ k }) => ({ calls: k, depth: k, messages: 0 }),
  independent: ({ n, k }) => ({ calls: n * k + 1, depth: k, messages: 1 }),
  decentralized: ({ n, k, d }) => ({ calls: d * n * k + 1, depth: d, messages: d * n }),
  centralized: ({ n, k, r }) => ({ calls: r * n * k + r, depth: r, messages: r * n }),
  hybrid: ({ n, k, r, p, m }) => ({ calls: r * n * k + r + p, depth: r, messages: r * n + p * m }),
};

/**
 * Coordination overhead: the percentage of extra turns over a single agent (equation 2 of the same paper).
 */
export const overheadPercent = (turns: number, singleTurns: number): number =>
  (100 * (turns - singleTurns)) / singleTurns;
