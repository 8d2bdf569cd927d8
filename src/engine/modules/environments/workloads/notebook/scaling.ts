import type { Scaling } from '../../../../contract/scaling.ts';
import type { Scenario } from '../../../../contract/scenario.ts';
import { sum } from '../../../../math/sum.ts';
import { predictSuccess } from './markovChain.ts';
import type { Values } from './params.ts';

/** Whether the agents work in step, and each note reaches all of them within a task. */
function followsChain(values: Values, scenario: Scenario): boolean {
  const { faults = [], remedies = [], population, network, topology, protocol } = scenario;
  const isPrompt = network.id === 'constant' && Number(network.meanSeconds) < values.taskSeconds;
  const reachesAll = topology.id === 'complete' && protocol.id === 'broadcast' && !protocol.hubSeconds;
  const isDisturbed =
    [...faults, ...remedies].some(({ enabled }) => enabled !== false) ||
    Boolean(population || network.loss || network.bandwidth);
  return isPrompt && reachesAll && !isDisturbed && !values.checks;
}

export function scaling(values: Values, scenario: Scenario): Scaling {
  const chain = {
    label: 'the notebook’s Markov chain',
    at: (n: number): number => (100 * sum(predictSuccess(n, values))) / values.tasks,
  };
  return {
    sizes: [1, 64],
    isExclusive: true,
    measures: [
      {
        id: 'notebook-solved',
        label: 'Tasks solved',
        unit: '%',
        metric: 'environment.solved',
        help: 'The share of tasks solved, once every agent has done the same number of them.',
        kind: 'score',
        until: 'verdict',
        laws: [],
        axes: 'log-x',
        seeds: 24,
        mechanisms: [
          {
            text: 'More agents fill the notebook sooner, but also rewrite each note more often',
            label: 'Rewrites per note',
            unit: '',
            metric: 'environment.versions',
            explains: 'turns',
            shows: 'rises',
          },
          {
            text: 'More agents fill the notebook sooner',
            label: 'Tasks done with a note',
            unit: '%',
            metric: 'environment.guided',
            explains: 'rises',
            shows: 'rises',
          },
        ],
      },
    ],
    formulas: followsChain(values, scenario) ? { 'notebook-solved': chain } : undefined,
  };
}
