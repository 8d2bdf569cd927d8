import { expect, it } from 'vitest';
import { metricValues } from '../../../../../src/engine/kernel/outcome.ts';
import { openWorld } from '../../../../../src/engine/open.ts';
import { rlScenario, train } from '../../learners/helpers.ts';

const maze = { id: 'grid-world', board: 'maze' };

it.each(['actor-critic', 'double-q'])('does not let episodes lengthen while %s learns', (id) => {
  const world = train(maze, { id }, 40, 0);
  const lengths: number[] = [];
  for (let time = 200; time <= 4000; time += 200) {
    world.advance(time);
    lengths.push(metricValues(world)['environment.steps']);
  }
  const known = lengths.filter(Number.isFinite);
  expect(lengths[0]).toBeNaN();
  expect(known.length).toBeGreaterThan(5);
  expect(known[0]).toBeGreaterThan(0.75 * Math.max(...known));
});

it('does not wait for an agent that crashed in its first episode', () => {
  const scenario = rlScenario({ id: 'corridor' }, { id: 'reinforce' }, { agents: 2 });
  const world = openWorld(scenario, [{ time: 0.5, do: 'crash', agent: 1 }]);
  world.advance(200);
  expect(metricValues(world)['environment.steps']).toBeGreaterThanOrEqual(3);
});

it('reports the share of cells from which the greedy policy reaches the goal', () => {
  const routed = (steps: number): number =>
    metricValues(train(maze, { id: 'dyna-q', alpha: 0.5 }, 1, steps))['environment.routed'];
  expect(routed(5)).toBe(0);
  expect(routed(6000)).toBeGreaterThan(90);
});
