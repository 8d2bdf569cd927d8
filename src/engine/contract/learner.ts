import type { LearnerCommand } from './command.ts';
import type { Host } from './host.ts';
import type { Module } from './module.ts';
import type { Params, ValuesOf } from './params.ts';
import type { JointValues, PolicyView } from './play.ts';
import type { Profile } from './profile.ts';
import type { Scaling } from './scaling.ts';
import type { Scenario } from './scenario.ts';
import type { GridAnnotation } from './scene.ts';

/**
 * A learning algorithm. It uses `host.play` (reinforcement learning) or `host.training` (training data),
 * takes steps in `round`, and communicates with `host.share` without knowing the protocol.
 *
 *     export const wanderer = defineLearner({
 *       id: 'wanderer', label: 'Wanderer', summary: 'Does anything.', source: '…', params: {}, roundSeconds: () => 1,
 *       init: () => null,
 *       round(_state, { play, chance, n }) {
 *         if (!play) return;
 *         const actions = Int32Array.from({ length: n }, (_, agent) => chance.at(agent).below(play.actionCount()));
 *         play.step(actions, new Float64Array(n), new Uint8Array(n));
 *       },
 *     });
 *
 * Most reinforcement learners are an update rule passed to `defineRlLearner`. Register a new one in
 * `learners/index.ts`.
 */
export interface Learner<P extends Params = Params, S = unknown> extends Module<P, S> {
  /** As for any module. The Scaling view also passes the profile of the environment. */
  scaling?(values: ValuesOf<P>, scenario: Scenario, path: string, environment?: Profile): Scaling;
  /** An agent's policy and values in the given states. Must not change state or draw random numbers. */
  policy?(state: S, host: Host, values: ValuesOf<P>, agent: number, states: Int32Array): PolicyView | null;
  /** An agent's workings, such as its latest update, for a grid of states. Read-only like `policy`. */
  annotateGrid?(state: S, host: Host, values: ValuesOf<P>, agent: number): GridAnnotation | null;
  /** The learned values of two partners' joint actions when both observe `at`. Read-only like `policy`. */
  jointValues?(
    state: S,
    host: Host,
    values: ValuesOf<P>,
    first: number,
    second: number,
    at: number,
  ): JointValues | null;
  /** With training data: an agent's model, or what a liar sends instead. Read-only like `policy`. */
  claimedModel?(state: S, host: Host, values: ValuesOf<P>, agent: number): Float64Array;
  /** Handles the `freeze`, `exploit` and `forget` commands. `on` is false to undo one. */
  hand?(state: S, host: Host, values: ValuesOf<P>, command: LearnerCommand, agent: number, on: boolean): void;
}

export type { PolicyView };

/** Returns its argument, inferring the types of the parameters and the state. */
export const defineLearner = <P extends Params, S>(learner: Learner<P, S>): Learner<P, S> => learner;
