/** Pictures of the critic's latest TD error, and of how it moved the actor's policy. */
import { formatFixed } from '../../../contract/format.ts';
import type { GridAnnotation, MatrixScene, SceneStyle } from '../../../contract/scene.ts';
import { softmax } from '../shared/actionSelection.ts';
import type { Context, Transition } from '../shared/algorithm.ts';
import {
  defineObserver,
  fitsTable,
  formatTarget,
  markPolicy,
  percentCell,
  type Update,
} from '../shared/latestUpdate.ts';
import { rowIndex } from '../shared/tableLayout.ts';
import { agentDiscount } from '../shared/traits.ts';
import { actionNames, formatSigned, workingsScene } from '../shared/workings.ts';
import { styleOfChange } from './policyChange.ts';

const ACTOR: SceneStyle = { label: 'Actor’s probabilities', colour: 'ink' };

/** The critic's update, and the actor's probabilities before and after its own. */
interface ActorCriticUpdate extends Update {
  tdError: number;
  policyBefore: number[];
  policyAfter: number[];
}

/** The part of the learner's memory that the pictures read. `actorCritic.ts` explains the fields. */
export interface ObservedActorCritic {
  states: number;
  actions: number;
  preference: Float64Array;
  value: Float64Array;
  probabilities: Float64Array;
  /** The latest update of each recorded agent. */
  latest: (ActorCriticUpdate | undefined)[];
}

/** The learner reports each update to this observer, which exists only for the agents that can be drawn. */
export const observeActorCritic = defineObserver(
  (memory: ObservedActorCritic, context: Context<{ gamma: number }>, agent) => ({
    /** Call it while `probabilities` hold the policy before the update. */
    updated(step: Transition, nextValue: number, before: number, tdError: number): void {
      const { states, actions, preference, value, probabilities } = memory;
      const policy = new Float64Array(actions);
      softmax(preference, rowIndex(memory, agent, step.state), actions, 1, policy);
      const discount = agentDiscount(context, agent, context.values.gamma);
      const critic = { ...step, discount, nextValue, before, after: value[agent * states + step.state] };
      memory.latest[agent] = {
        ...critic,
        tdError,
        policyBefore: [...probabilities],
        policyAfter: [...policy],
      };
    },
  }),
);

/** The learner's drawing hooks. `readPolicy` writes the actor's action probabilities in a state. */
export const createActorCriticPictures = <M extends ObservedActorCritic>(
  readPolicy: (
    memory: M,
    context: Context<unknown>,
    agent: number,
    state: number,
    into: Float64Array,
  ) => void,
) => ({
  scene({ latest, actions }: M, { play }: Context<unknown>, agent: number): MatrixScene | null {
    const update = latest[agent];
    if (!update || !fitsTable(actions)) return null;
    const { action, tdError, before, policyBefore, policyAfter } = update;
    return workingsScene({
      label: 'Critic’s TD error',
      caption: `${formatSigned(tdError)}: it expected ${formatFixed(before)}, and ${actionNames(play)[action]} gave ${formatTarget(update)}`,
      columns: actionNames(play),
      rows: [
        { label: 'Actor before', cells: policyBefore.map((p) => percentCell(p)) },
        {
          label: 'Actor after',
          cells: policyAfter.map((p, i) => percentCell(p, i === action ? styleOfChange(tdError) : undefined)),
        },
      ],
    });
  },
  annotateGrid(memory: M, context: Context<unknown>, agent: number): GridAnnotation | null {
    const update = memory.latest[agent];
    return {
      marks: [
        ...(update ? [{ state: update.state, style: styleOfChange(update.tdError) }] : []),
        ...markPolicy(memory, ACTOR, (state, into) => readPolicy(memory, context, agent, state, into)),
      ],
      valueLabel: context.host.n > 1 ? `Agent ${agent}’s critic` : 'Critic’s value',
    };
  },
});
