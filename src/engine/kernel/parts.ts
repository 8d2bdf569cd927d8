import type { Architecture } from '../contract/architecture.ts';
import type { Environment } from '../contract/environment.ts';
import type { Fault } from '../contract/fault.ts';
import type { Graph } from '../contract/graph.ts';
import type { Learner } from '../contract/learner.ts';
import type { WorldMetric } from '../contract/metric.ts';
import type { Network } from '../contract/network.ts';
import type { Population } from '../contract/population.ts';
import type { Protocol } from '../contract/protocol.ts';
import type { Remedy } from '../contract/remedy.ts';
import type { Choice, Scenario } from '../contract/scenario.ts';

/** A module of any family: the kernel asks each for the steps it has, and never which it is. */
export type Part = Protocol & Environment & Architecture & Learner & Population & Fault & Remedy;

/** One module in its place, with the values chosen for it. */
export interface Placed {
  /** Where it stands in the scenario: "protocol", "faults.0". */
  path: string;
  part: Part;
  choice: Choice;
}

/** All that a world is made of. */
export interface Parts {
  /** With all defaults written out. */
  scenario: Scenario;
  graph: Graph;
  network: Network;
  /** The protocol first, then in the order in which layers act. */
  layers: readonly Placed[];
  /** What is measured in every world, beside what its modules measure. */
  metrics: readonly WorldMetric[];
}
