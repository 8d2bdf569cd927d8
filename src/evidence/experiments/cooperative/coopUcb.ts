import type { BanditState } from '../../../engine/modules/environments/rl/bandit/index.ts';
import { openWorld } from '../../../engine/open.ts';
import { layerState } from '../../layerState.ts';
import type { Experiment } from '../../types.ts';
import { createScenario } from './pairs.ts';

/** The regret per agent after 2000 steps. `mixing` is κ, the weight of the neighbours' estimates. */
function meanRegret(agents: number, mixing: number, seed: number, reps: number): number {
  const environment = { id: 'bandit', arms: [[0.8, 0.7, 0.6, 0.5, 0.4]] };
  const topology = agents > 2 ? 'ring' : 'complete';
  let sum = 0;
  for (let i = 0; i < reps; i++) {
    const scenario = createScenario(environment, { id: 'coop-ucb', mixing }, agents, seed + i, topology);
    const world = openWorld(scenario, [], { checks: false });
    world.advance(1999.5);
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
    scenario: { arms: [0.8, 0.7, 0.6, 0.5, 0.4], learner: 'coop-UCB2', topology: 'ring', steps: 2000 },
    metric: 'regret per agent after 2000 steps falls from 1 to 4 to 12 agents on a ring',
    expected: ['alone', '4 on a ring', '12 on a ring'],
    tol: { type: 'order' },
    how: 'order',
    source:
      'Landgren, Srivastava & Leonard, ECC 2016, theorem 2: an agent’s part of the group’s regret falls with their number',
    run: ({ seed }) => {
      const reps = 6;
      // A single agent's regret is noisier, so it gets more runs.
      const alone = meanRegret(1, 0.6, seed, 3 * reps);
      const four = meanRegret(4, 0.6, seed, reps);
      const twelve = meanRegret(12, 0.6, seed, reps);
      return {
        value: `alone ${alone.toFixed(1)}, 4 on a ring ${four.toFixed(1)}, 12 on a ring ${twelve.toFixed(1)}`,
        reps,
        // Each step in the order must be a factor of at least 1.33.
        inOrder: alone > 1.33 * four && four > 1.33 * twelve,
      };
    },
  },
  {
    ...caseDefaults,
    id: 'COOP-UCB-deaf',
    how: 'engine',
    scenario: { arms: [0.8, 0.7, 0.6, 0.5, 0.4], learner: 'coop-UCB2', agents: 10, steps: 2000 },
    metric: 'regret of 10 cooperating agents on a ring, relative to no communication (κ = 0)',
    expected: 0.5,
    tol: { type: 'le' },
    source:
      'Landgren, Srivastava & Leonard, ECC 2016, section V: running consensus is what lowers regret; no figure is given, so the threshold of 0.5 is this project’s choice',
    run: ({ seed }) => ({ value: meanRegret(10, 0.6, seed, 6) / meanRegret(10, 0, seed, 6), reps: 6 }),
  },
];
