import type { BanditState } from '../../../../engine/modules/environments/rl/bandit/index.ts';
import { layerState } from '../../layerState.ts';
import { advanceToStep, startWorld } from '../../simulation.ts';
import type { Experiment } from '../../types.ts';
import { createScenario } from './pairs.ts';

const ARM_MEANS = [0.8, 0.7, 0.6, 0.5, 0.4];
const STEPS = 2000;
const REPS = 6;
/** κ, the weight of the neighbours' estimates. */
const MIXING = 0.6;
/** Regret counts as lower only if it falls by more than this factor. */
const MIN_FACTOR = 1.33;

/** The regret per agent at the end of a run. */
function meanRegret(agents: number, seed: number, { mixing = MIXING, reps = REPS } = {}): number {
  const environment = { id: 'bandit', arms: [ARM_MEANS] };
  const topology = agents > 2 ? 'ring' : 'complete';
  let sum = 0;
  for (let i = 0; i < reps; i++) {
    const scenario = createScenario(environment, { id: 'coop-ucb', mixing }, agents, seed + i, topology);
    const world = startWorld(scenario);
    advanceToStep(world, STEPS);
    const { regret } = layerState<BanditState>(world, 'environment');
    for (const agentRegret of regret) sum += agentRegret / agents / reps;
  }
  return sum;
}

const caseDefaults = { family: 'bandit', kind: 'order' } as const;

/** Cooperative UCB: averaging estimates with neighbours lowers regret. */
export const coopUcbCases: readonly Experiment[] = [
  {
    ...caseDefaults,
    id: 'COOP-UCB-agents',
    scenario: { arms: ARM_MEANS, learner: 'coop-UCB2', topology: 'ring', steps: STEPS },
    metric: 'regret per agent after 2000 steps falls from 1 to 4 to 12 agents on a ring',
    expected: ['alone', '4 on a ring', '12 on a ring'],
    tol: { type: 'order' },
    how: 'order',
    source:
      'Landgren, Srivastava & Leonard, ECC 2016, theorem 2: an agent’s part of the group’s regret falls with their number',
    run: ({ seed }) => {
      // A single agent's regret is noisier, so it gets more runs.
      const alone = meanRegret(1, seed, { reps: 3 * REPS });
      const four = meanRegret(4, seed);
      const twelve = meanRegret(12, seed);
      return {
        value: `alone ${alone.toFixed(1)}, 4 on a ring ${four.toFixed(1)}, 12 on a ring ${twelve.toFixed(1)}`,
        reps: REPS,
        inOrder: alone > MIN_FACTOR * four && four > MIN_FACTOR * twelve,
      };
    },
  },
  {
    ...caseDefaults,
    id: 'COOP-UCB-deaf',
    how: 'engine',
    scenario: { arms: ARM_MEANS, learner: 'coop-UCB2', agents: 10, steps: STEPS },
    metric: 'regret of 10 cooperating agents on a ring, relative to no communication (κ = 0)',
    expected: 0.5,
    tol: { type: 'le' },
    source:
      'Landgren, Srivastava & Leonard, ECC 2016, section V: running consensus is what lowers regret; no figure is given, so the threshold of 0.5 is this project’s choice',
    run: ({ seed }) => ({ value: meanRegret(10, seed) / meanRegret(10, seed, { mixing: 0 }), reps: REPS }),
  },
];
