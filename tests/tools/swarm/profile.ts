import type { Chance } from '../../../src/engine/contract/chance.ts';
import type { FullName } from '../../../src/engine/contract/metric.ts';
import type { Value } from '../../../src/engine/contract/params.ts';
import type { World } from '../../../src/engine/kernel/world.ts';

/** How the swarm tests one protocol: its workload, time scale and guarantees. */
export interface Profile {
  protocol: string;
  /** The workload. */
  environment: Record<string, unknown>;
  /**
   * The protocol's reaction time (an election or a round), in simulated seconds. Fault durations scale with
   * it.
   */
  unitSeconds: number;
  /** The length of a run, in units. Faults stop after two thirds of it. */
  units: number;
  agents: readonly number[];
  /** The number of Byzantine agents tolerated among n. */
  maxByzantine: (n: number) => number;
  /** The number of agents that may be down at once without loss of liveness. */
  maxCrashed: (n: number) => number;
  /** A metric that must increase after the faults have stopped. Omit it if progress is not guaranteed. */
  progressMetric?: FullName;
  /** A condition that must hold at the end of a run. */
  hasConverged?: (world: World) => boolean;
  /** The leader's role name, for faults that target it. */
  leaderRole?: string;
  /** Draws the protocol's parameters for one run. Omit it to use the defaults. */
  options?: (chance: Chance) => Record<string, Value>;
  /**
   * The keys of the minimum and maximum election timeouts. If given, some runs force constant re-election.
   */
  electionTimeoutParams?: readonly [string, string];
  /** Whether liveness is checked in this scenario. By default it always is. */
  expectsProgress?: (scenario: Record<string, unknown>) => boolean;
}
