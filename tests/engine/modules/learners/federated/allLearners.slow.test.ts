import { describe, expect, it, test } from 'vitest';
import type { Command } from '../../../../../src/engine/contract/command.ts';
import type { Scenario } from '../../../../../src/engine/contract/scenario.ts';
import { save } from '../../../../../src/engine/kernel/snapshot.ts';
import { parseScenario } from '../../../../../src/engine/scenario/parse.ts';
import {
  fingerprint,
  restoreWorld,
  openCheckedWorld,
} from '../../../../../src/analysis/conformance/worlds.ts';
import { federatedLearners, federatedWorld, metricAt, modelState } from './helpers.ts';

const variants = [
  {},
  { compression: 'top-k', kept: 0.2, stepSeconds: 0.12, dropout: 0.2 },
  { compression: 'qsgd', levels: 2 },
  { privacy: 'agents', noise: 0.5 },
  { merging: 'norm-clipping', liars: 1 },
];

/** SCAFFOLD has no privacy parameters. */
const supportedVariants = federatedLearners.flatMap((id) =>
  variants
    .filter((variant) => !('privacy' in variant && id === 'scaffold'))
    .map((variant) => ({ id, ...variant })),
);

const createScenario = (learner: object): Scenario => {
  const parsed = parseScenario({
    version: 1,
    seed: 4,
    agents: 8,
    topology: { id: 'random-regular', degree: 4 },
    network: { id: 'exponential', meanSeconds: 0.1, loss: 0.05 },
    protocol: { id: 'gossip' },
    environment: {
      id: 'dataset',
      samples: 30,
      unevenness: 0.5,
      model: 'network',
      source: 'moons',
      drift: 'centres',
    },
    learner,
    population: { id: 'spread', speedSigma: 0.5, stepSizeSpread: 0.3 },
  });
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  return parsed.scenario;
};

const commands: Command[] = [
  { time: 3, do: 'crash', agent: 5 },
  { time: 4, do: 'freeze', agent: 2, value: true },
  { time: 6, do: 'forget', agent: 3 },
  { time: 7, do: 'restart', agent: 5 },
  { time: 8, do: 'crash', agent: 0 },
  { time: 9, do: 'restart', agent: 0 },
  { time: 9.5, do: 'freeze', agent: 2, value: false },
];

describe.each(supportedVariants)('$id $compression $privacy $merging', (learner) => {
  const scenario = createScenario(learner);
  const until = 16;
  const run = () => {
    const world = openCheckedWorld(scenario, commands);
    world.advance(until);
    return world;
  };

  it('gives the same run in one call, in many calls and from a snapshot, with crashes and commands', () => {
    const uninterrupted = run();
    expect(uninterrupted.verdict).toBeNull();
    const expected = fingerprint(uninterrupted);
    const stepwise = openCheckedWorld(scenario, commands);
    for (let i = 1; i <= 64; i++) stepwise.advance((until * i) / 64);
    expect(fingerprint(stepwise)).toBe(expected);
    const half = openCheckedWorld(scenario, commands);
    half.advance(7.3);
    const restored = restoreWorld(scenario, save(half));
    restored.advance(until);
    expect(fingerprint(restored)).toBe(expected);
  });
});

test.each(federatedLearners)('%s stops on divergence, naming the learner, weight, agent and round', (id) => {
  const world = federatedWorld(
    { id, rate: 9 },
    { environment: { id: 'quadratics', curvature: [[5]], noise: 0 } },
  );
  world.advance(400);
  expect(world.verdict?.state).toBe('violated');
  expect(world.verdict?.text).toMatch(
    /^Divergence: [A-Z][\w ]+: weight 0 of agent \d+ is \S+ in round \d+; try a smaller learning rate\.$/,
  );
});

test.each(federatedLearners)(
  '%s classifies the moons dataset with a hidden layer, from non-IID data',
  (id) => {
    const rate = id === 'parameter-server' ? 0.1 : 0.5;
    const world = federatedWorld(
      { id, rate },
      { agents: 10, environment: { id: 'dataset', source: 'moons', model: 'network' } },
    );
    expect(metricAt(world, 150, 'learner.accuracy')).toBeGreaterThan(90);
  },
);

test.each(federatedLearners)('%s learns nothing while frozen, and resets on forget', (id) => {
  const world = federatedWorld(
    { id, rate: 0.02 },
    { environment: { id: 'quadratics', noise: 0, start: 10 } },
  );
  world.addCommand({ time: 0, do: 'freeze', value: true });
  world.addCommand({ time: 20, do: 'freeze', value: false });
  world.addCommand({ time: 60, do: 'freeze', value: true });
  world.addCommand({ time: 65, do: 'forget' });
  world.advance(19);
  // Some training can precede the freeze command, so compare with the current model, not the initial one.
  const { models } = modelState(world);
  const frozenWeight = models[0];
  world.advance(20);
  expect(modelState(world).models[0]).toBe(frozenWeight);
  world.advance(60);
  expect(Math.abs(modelState(world).models[0] - 1.2)).toBeLessThan(2);
  world.advance(65.01);
  expect(modelState(world).models[0]).toBe(10);
});

test.each(federatedLearners)('%s is poisoned by dishonest agents', (id) => {
  const run = (dishonest: number) =>
    federatedWorld(
      { id, attack: 1000 },
      {
        agents: 8,
        environment: { id: 'quadratics', curvature: [[1]], target: [[0]], start: 0, noise: 0 },
        population: { id: 'alike', dishonest },
      },
    );
  expect(metricAt(run(0), 20, 'learner.off-optimum')).toBe(0);
  expect(metricAt(run(0.5), 20, 'learner.off-optimum')).toBeGreaterThan(100);
});

test.each(federatedLearners.filter((id) => id !== 'gossip-learning'))(
  '%s counts the bytes that go over the wire',
  (id) => {
    for (const compression of ['none', 'top-k', 'qsgd']) {
      const world = federatedWorld({ id, compression }, { agents: 6, environment: { id: 'dataset' } });
      world.advance(20);
      expect(world.transport.bytes).toBeGreaterThan(0);
      expect(modelState(world).bytes).toBe(world.transport.bytes);
    }
  },
);

test.each(federatedLearners)('%s applies each agent’s learning rate trait', (id) => {
  const modelsWithSpread = (stepSizeSpread: number) => {
    const world = federatedWorld(
      { id, rate: 0.05 },
      {
        population: { id: 'alike', stepSizeSpread },
        environment: { id: 'quadratics', curvature: [[1]], target: [[0]], noise: 0 },
      },
    );
    world.advance(4);
    return [...modelState(world).models];
  };
  expect(modelsWithSpread(1)).not.toEqual(modelsWithSpread(0));
});

test.each(federatedLearners)('%s warns about a missing dataset and suggests alternatives', (id) => {
  const withoutData = federatedWorld({ id }, { environment: { id: 'bandit' } });
  expect(withoutData.warnings.join(' ')).toMatch(/needs training data.*Supervised dataset.*Q-learning/);
  expect(federatedWorld({ id }).warnings.join(' ')).not.toContain('needs training data');
});
