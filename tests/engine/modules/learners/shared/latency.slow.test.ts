import { describe, expect, it } from 'vitest';
import type { Command } from '../../../../../src/engine/contract/command.ts';
import { metricValues } from '../../../../../src/engine/kernel/outcome.ts';
import type { World } from '../../../../../src/engine/kernel/world.ts';
import { openWorld } from '../../../../../src/engine/open.ts';
import { rlState } from '../../../../../src/extras/evidence/experiments/learning/runs.ts';
import { rlScenario } from '../helpers.ts';

const maze = { id: 'grid-world', board: 'maze' };
const qLearning = { id: 'q-learning', alpha: 0.5, roundSeconds: 0.1 };

/** Eight agents on a ring. A message takes 10 steps per hop. */
const createWorld = (learner: object, overrides: object = {}, commands: Command[] = []): World =>
  openWorld(
    rlScenario(
      maze,
      { ...qLearning, ...learner },
      {
        agents: 8,
        topology: { id: 'ring' },
        network: { id: 'constant', meanSeconds: 1 },
        ...overrides,
      },
    ),
    commands,
  );

describe('sharing when messages take many steps', () => {
  it.each([
    { shares: 'experience' },
    { shares: 'policy', shareEvery: 1 },
    { id: 'sarsa', shares: 'policy', shareEvery: 2 },
  ])('applies every delivered message: %j', (learner) => {
    const world = createWorld(learner);
    world.advance(30);
    const metrics = metricValues(world);
    expect(metrics['world.delivered']).toBeGreaterThan(7000);
    expect(metrics['learner.heard']).toBe(metrics['world.delivered']);
  });

  it.each([
    ['random latency', { network: { id: 'exponential', meanSeconds: 1 } }],
    ['flooding', { protocol: { id: 'flooding' } }],
    ['gossip', { protocol: { id: 'gossip', mode: 'push-pull' }, topology: { id: 'complete' } }],
  ])('gives every agent all transitions of the others, with %s', (_, overrides) => {
    const world = createWorld({ shares: 'experience', rounds: 200 }, overrides);
    world.advance(80);
    expect([...rlState(world).peerUpdates]).toEqual(new Array(8).fill(7 * 200));
  });

  it('batches transitions instead of losing them if latency rises during the run', () => {
    const world = createWorld({ shares: 'experience' }, { network: { id: 'constant', meanSeconds: 0.01 } }, [
      { time: 5, do: 'set', path: 'network.meanSeconds', value: 1 },
    ]);
    world.advance(100);
    // Only the last few seconds, of 1,000 steps by each of 7 peers, are still queued or in transit.
    for (const applied of rlState(world).peerUpdates) expect(applied).toBeGreaterThan(7 * 900);
    expect(metricValues(world)['world.sent']).toBeLessThan(8 * 7 * 200);
  });

  it('gossip learning merges models that take many rounds to arrive', () => {
    const consensusDistance = (meanSeconds: number, topology: object): number => {
      const scenario = rlScenario(
        { id: 'quadratics', noise: 0 },
        { id: 'gossip-learning', periodSeconds: 0.1, localSteps: 1 },
        { agents: 4, network: { id: 'constant', meanSeconds }, topology },
      );
      const world = openWorld(scenario);
      world.advance(100);
      return metricValues(world)['learner.consensus'];
    };
    const isolated = consensusDistance(1, { id: 'gnp', by: 'probability', probability: 0 });
    expect(consensusDistance(1, { id: 'complete' })).toBeLessThan(isolated / 4);
  });
});
