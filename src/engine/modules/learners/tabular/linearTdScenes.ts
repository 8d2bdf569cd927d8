/** A picture of the weights that linear TD control has just changed. */
import type { MatrixScene } from '../../../contract/scene.ts';
import type { Context, Transition } from '../shared/algorithm.ts';
import type { ActiveFeatures } from '../shared/features.ts';
import { defineObserver, describeUpdate, type Update } from '../shared/latestUpdate.ts';
import { agentDiscount } from '../shared/traits.ts';
import { numberCell, workingsScene } from '../shared/workings.ts';
import type { SelectionLog } from './selectionLog.ts';

/** With more active features, a table has no room for their weights. */
const MAX_FEATURES_SHOWN = 8;

export interface ObservedWeights extends SelectionLog {
  actions: number;
  features: number;
  /** Laid out as agents × features × actions. */
  weights: Float64Array;
  active: ActiveFeatures;
  /** The latest update of each recorded agent, with the active features' weights after it. */
  latest: ((Update & { weights: number[] }) | undefined)[];
}

/** The learner reports each update to this observer, which exists only for the agents that can be drawn. */
export const observeWeights = defineObserver(
  (memory: ObservedWeights, context: Context<{ gamma: number }>, agent) => ({
    /** Call it while the features of the updated state are `active`. */
    updated(step: Transition, nextValue: number, before: number, after: number): void {
      const { features, actions, active } = memory;
      const weights = Array.from(
        active.indices.subarray(0, active.count),
        (feature) => memory.weights[(agent * features + feature) * actions + step.action],
      );
      const discount = agentDiscount(context, agent, context.values.gamma);
      memory.latest[agent] = { ...step, discount, nextValue, before, after, weights };
    },
  }),
);

export const linearTdPictures = {
  hasExplored: ({ explored }: SelectionLog, _context: unknown, agent: number): boolean =>
    explored[agent] === 1,
  scene({ latest }: ObservedWeights, { play }: Context<unknown>, agent: number): MatrixScene | null {
    const update = latest[agent];
    if (!update || update.weights.length > MAX_FEATURES_SHOWN) return null;
    const { weights, after } = update;
    return workingsScene({
      label: 'Active weights',
      caption: describeUpdate(play, update),
      columns: [...weights.map((_, k) => `w${k + 1}`), 'Sum: Q'],
      rows: [{ label: '', cells: [...weights.map((weight) => numberCell(weight)), numberCell(after, true)] }],
    });
  },
};
