// Sets of agents as bit sets in 32-bit words. An agent is bit `agent & 31` of word `agent >>> 5`.

/** An empty set that can hold agents 0 to n - 1. */
export const createAgentSet = (n: number): Uint32Array => new Uint32Array((n + 31) >>> 5);
export const hasAgent = (set: Uint32Array, agent: number): boolean =>
  ((set[agent >>> 5] >>> (agent & 31)) & 1) === 1;

export function addAgent(set: Uint32Array, agent: number): void {
  set[agent >>> 5] |= 1 << (agent & 31);
}

/** The set of all agents from 0 to n - 1. */
export function createFullAgentSet(n: number): Uint32Array {
  const set = createAgentSet(n);
  for (let agent = 0; agent < n; agent++) addAgent(set, agent);
  return set;
}

export function countAgents(set: Uint32Array): number {
  let count = 0;
  for (let i = 0; i < set.length; i++) {
    // Each pass clears the lowest bit that is set.
    for (let word = set[i]; word !== 0; word &= word - 1) count += 1;
  }
  return count;
}

/** The members in ascending order. */
export function listAgents(set: Uint32Array): number[] {
  const agents: number[] = [];
  for (let i = 0; i < set.length; i++)
    for (let bit = 0; bit < 32; bit++) if ((set[i] >>> bit) & 1) agents.push(i * 32 + bit);
  return agents;
}
