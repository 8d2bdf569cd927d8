/** The facts that reinforcement learners report to `host.log`. The environments that know their meaning draw them. */
import type { Host } from './host.ts';
import type { ShownMessage } from './inside.ts';
import { findCarriedSlot } from './items.ts';

/** A shared transition is encoded as five numbers, at these offsets. */
export const [STATE, ACTION, REWARD, NEXT, DONE] = [0, 1, 2, 3, 4];
export const TRANSITION_LENGTH = 5;

/** A peer's episode has changed some of the agent's best actions. */
export const LESSON = 'lesson';

export interface Lesson {
  /** The agent that made the episode, which need not be the one that forwarded it. */
  from: number;
  transitions: readonly number[];
  /** By state: the best action, or -1 if all are equal. */
  before: readonly number[];
  after: readonly number[];
}

/** An agent has tried an action in an environment with one state. Its inputs are `PeerResults`. */
export const TRY = 'try';

export interface Try {
  action: number;
  /** What it learns from, which may be partly the rewards of others. */
  reward: number;
  ownReward: number;
  /** By action, when it chose: its value, or its probability if the learner has no values. */
  scores: number[];
  areChances: boolean;
  /** By action, if the learner explores by them: the upper bound of its value, and the tries behind it. */
  bounds?: number[];
  tries?: number[];
  /** The reward that a critic expected. */
  expected?: number;
}

/** Encoded transitions, or else the pulls of each action followed by the sums of their rewards. */
export type PeerResults = readonly number[] | Readonly<Float64Array>;

export const decodeSteps = (
  transitions: readonly number[],
): { state: number; action: number; reward: number }[] =>
  Array.from({ length: transitions.length / TRANSITION_LENGTH }, (_, step) => {
    const first = step * TRANSITION_LENGTH;
    return {
      state: transitions[first + STATE],
      action: transitions[first + ACTION],
      reward: transitions[first + REWARD],
    };
  });

/** The transitions in a protocol's message with one item, and their author, while the item is still being spread. */
export function readSharedSteps(
  { items }: Host,
  message: ShownMessage,
): { from: number; transitions: readonly number[] } | undefined {
  const slot = findCarriedSlot(items, message);
  const { transitions } = (items.bodies[slot] ?? {}) as { transitions?: readonly number[] };
  return transitions && { from: items.origin[slot], transitions };
}
