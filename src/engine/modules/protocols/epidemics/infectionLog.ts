// Observes who infected whom, for the glyphs and scenes. No agent or metric reads this.

import type { Host } from '../../../contract/host.ts';

/** A larger population gets no pictures, because they are rebuilt in every frame. */
const MAX_TRACED_AGENTS = 5000;

/** The typed arrays are indexed by agent. */
export interface InfectionLog {
  /** Who last infected the agent. -1 for a first case, and for an agent that was never infected. */
  infectedBy: Int32Array;
  timesInfected: Int32Array;
  /** The number of transmissions between a first case and the agent's last infection. */
  generation: Int32Array;
  /** The agents in the order of their first infections, and who caused those. They form trees even without immunity. */
  cases: number[];
  firstInfectedBy: Int32Array;
}

/** Null in studies and in large populations. */
export function createInfectionLog({ log, n }: Host): InfectionLog | null {
  if (!log || n > MAX_TRACED_AGENTS) return null;
  return {
    infectedBy: new Int32Array(n).fill(-1),
    timesInfected: new Int32Array(n),
    generation: new Int32Array(n),
    cases: [],
    firstInfectedBy: new Int32Array(n).fill(-1),
  };
}

interface InfectionObserver {
  /** `from` is -1 for a first case. */
  infected(agent: number, from: number): void;
}

export function observeInfections(log: InfectionLog | null): InfectionObserver | undefined {
  if (!log) return undefined;
  return {
    infected(agent, from) {
      if (log.timesInfected[agent] === 0) {
        log.cases.push(agent);
        log.firstInfectedBy[agent] = from;
      }
      log.infectedBy[agent] = from;
      log.timesInfected[agent] += 1;
      log.generation[agent] = from < 0 ? 0 : log.generation[from] + 1;
    },
  };
}
