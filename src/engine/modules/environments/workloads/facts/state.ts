import type { ArrivalTimes } from './arrivalTimes.ts';
import type { SpreadTree } from './spreadTree.ts';
import type { ToldPairs } from './talkScene.ts';

export interface FactsState extends ArrivalTimes {
  /** The slot of the newest update, which the views follow, or -1. */
  newestSlot: number;
  spreadTree: SpreadTree | null;
  toldPairs: ToldPairs | null;
  created: number;
  /** Updates that have reached every agent. */
  completed: number;
  /** By slot, the serial number of the latest of them. An agent with a wiped disk can receive it again. */
  completedSerials: Map<number, number>;
  /** The sum and number of delivery times, over all updates that an agent received from another agent. */
  delaySum: number;
  delayCount: number;
  /** How long the most recently completed update took to reach every agent. */
  lastCompletionSeconds: number;
  /** How long the newest update took to reach half of the agents, or -1 if it has not. */
  halfSeconds: number;
  /** The same for all of them. */
  fullSeconds: number;
}
