// Long computations must pause often, so that a worker can respond to messages while they run.
import { expect, it, vi } from 'vitest';
import {
  forward,
  createMixer,
  createActivations,
  applyGradient,
  createGradient,
} from '../../src/engine/modules/learners/cooperative/qmix/mixer.ts';
import { Chance } from '../../src/engine/math/chance.ts';
import { permutationResumable } from '../../src/engine/math/distributions/selection.ts';
import { componentsResumable } from '../../src/engine/math/graphs/components.ts';
import { verdictOf } from '../../src/engine/kernel/outcome.ts';
import { openWorld } from '../../src/engine/open.ts';
import { measureComplexity } from '../../src/engine/modules/tasks/complexity.ts';
import { fromEdges } from '../../src/engine/modules/topologies/build/edges.ts';
import { countPauses } from '../helpers/pauses.ts';
import { buildGraph } from './modules/topologies/helpers.ts';
import { atOnce } from '../../src/engine/contract/resumable.ts';

const baseScenario = {
  version: 1,
  seed: 1,
  agents: 100,
  topology: { id: 'complete' },
  network: { id: 'constant' },
  protocol: { id: 'gossip' },
};
const createRandom = () => new Chance(1, 'test');
const range = (length: number) => Array.from({ length }, (_, i) => i);
const mixer = atOnce(createMixer(160, 1, 160, createRandom()));
const step = { needs: [], skill: 0, difficulty: 0, work: 1, tools: 1, evidence: 1 };
const environment = { id: 'dataset', source: 'line', model: 'linear', features: 9, samples: 50 };

it.each<[string, number, () => unknown]>([
  [
    'building adjacency lists',
    65,
    () => fromEdges(41_000, new Int32Array(range(41_000)), new Int32Array(41_000)),
  ],
  ['finding connected components', 10, () => componentsResumable(buildGraph('ring', 2560))],
  ['a permutation', 10, () => permutationResumable(createRandom(), 41_000)],
  [
    'a forward pass of the QMIX mixer',
    10,
    () => forward(mixer, range(160), new Float64Array(160), createActivations(mixer)),
  ],
  ['a gradient step of the QMIX mixer', 10, () => applyGradient(mixer, range(160), createGradient(mixer), 1)],
  [
    'the complexity of a task',
    10,
    () =>
      measureComplexity(
        range(320).map(() => step),
        () => 1,
      ),
  ],
  [
    'the closed-form optimum of a regression',
    10,
    () => openWorld({ ...baseScenario, environment }).layers[0].host.training?.optimum(false),
  ],
])('%s: at least %i pauses', (_, minPauses, work) => {
  expect(countPauses(work())).toBeGreaterThanOrEqual(minPauses);
});

it('a permutation is the same with pauses', () => {
  expect(atOnce(permutationResumable(createRandom(), 9000))).toEqual(createRandom().permutation(9000));
});

it('Raft’s verdict, which cannot pause, runs no path search from isolated servers', () => {
  const world = openWorld({
    ...baseScenario,
    agents: 9,
    topology: { id: 'gnp', meanDegree: 0 },
    protocol: { id: 'raft', servers: 9 },
    environment: { id: 'records' },
  });
  world.advance(60);
  const joins = vi.spyOn(world.links, 'joins');
  expect(verdictOf(world).text).toContain('no server reaches more than 1 of 9');
  expect(joins).not.toHaveBeenCalled();
});
