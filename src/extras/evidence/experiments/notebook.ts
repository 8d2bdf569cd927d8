/** The shared notebook against its Markov chain. No study has measured what the chain predicts. */
import { defaultsOf } from '../../../engine/contract/params.ts';
import { sum } from '../../../engine/math/sum.ts';
import { predictSuccess } from '../../../engine/modules/environments/workloads/notebook/markovChain.ts';
import { params } from '../../../engine/modules/environments/workloads/notebook/params.ts';
import { defaultScenario, finalMetric } from '../simulation.ts';
import type { Experiment } from '../types.ts';

const SIZES = [1, 4, 16, 32];
/** The largest team has this many runs. Smaller teams vary more and cost less, so they have proportionally more. */
const MIN_RUNS = 100;
const countRuns = (agents: number): number => (MIN_RUNS * Math.max(...SIZES)) / agents;

const cases = [
  {
    id: 'NOTEBOOK-kept',
    rewrites: false,
    reading:
      'This tests the simulator, not the model. Real agents gain from a shared archive (AgentRxiv, arXiv:2503.18102, read only as an abstract), and from adding only checked memories (Xiong et al., arXiv:2505.16067, read second-hand).',
  },
  {
    id: 'NOTEBOOK-rewritten',
    rewrites: true,
    reading:
      'The fall with size is our prediction, which no source tests. One agent’s rewritten memory does decay (Zhang et al., arXiv:2605.12978, read only as an abstract), and without true labels it can be worse than none (ACE, arXiv:2510.04618, table 2).',
  },
];

export const notebookCases = cases.map(({ id, rewrites, reading }): Experiment => {
  const values = { ...defaultsOf(params), rewrites };
  const scenarioOf = (agents: number, seed: number) => ({
    ...defaultScenario,
    seed,
    agents,
    protocol: { id: 'broadcast' },
    environment: { id: 'notebook', rewrites },
  });
  return {
    id,
    family: 'notebook',
    how: 'engine',
    kind: 'closed',
    scenario: { rewrites, points: SIZES.map((n) => (n === 1 ? '1 agent' : `${n} agents`)) },
    metric: `tasks solved with a shared notebook that is ${rewrites ? 'rewritten after each use' : 'never rewritten'} (%)`,
    expected: SIZES.map((n) => Number(((100 * sum(predictSuccess(n, values))) / values.tasks).toFixed(1))),
    // About three standard errors for the largest team.
    tol: { type: 'abs', value: 2 },
    source: 'Our own Markov chain for each note, over the states missing, right and wrong',
    run({ seed }) {
      const solved = (agents: number): number[] =>
        Array.from({ length: countRuns(agents) }, (_, run) =>
          finalMetric(scenarioOf(agents, seed + run), 'environment.solved'),
        );
      const value = SIZES.map((agents) => sum(solved(agents)) / countRuns(agents));
      return { value, reps: MIN_RUNS, scenario: scenarioOf(16, seed), reading };
    },
  };
});
