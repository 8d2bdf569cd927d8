/** Each starter against the built-in module that it mirrors. Their random draws differ, so most compare means. */
import { describe, expect, it } from 'vitest';
import type { Choice, Scenario } from '../../src/engine/contract/scenario.ts';
import { metricValues } from '../../src/engine/kernel/outcome.ts';
import { load, save } from '../../src/engine/kernel/snapshot.ts';
import type { World } from '../../src/engine/kernel/world.ts';
import { election, paxos } from '../../src/programs/sources/consensus.ts';
import { flooding, pushGossip, pushSum } from '../../src/programs/sources/dissemination.ts';
import { epsilonGreedy, qLearning } from '../../src/programs/sources/learners.ts';
import { roundRobin } from '../../src/programs/sources/teams.ts';
import { difference } from '../../src/analysis/statistics/interval.ts';
import { runFor, withProtocol } from './helpers.ts';

const custom = (source: string): Choice => ({ id: 'custom', source });
const team = {
  protocol: { id: 'broadcast' },
  environment: { id: 'tasks' },
  faults: [{ id: 'crash', betweenSeconds: 300, lastsSeconds: 30 }],
};
const metric = (id: `${string}.${string}`) => (world: World) => metricValues(world)[id];

function sample(
  others: Partial<Scenario>,
  seconds: number,
  read: (world: World) => number,
  seeds = 12,
): number[] {
  return Array.from({ length: seeds }, (_, seed) =>
    read(runFor(withProtocol('', { ...others, seed }), seconds)),
  );
}

/** The 95% interval of the difference contains 0, and is narrower than `share` of the twin's mean on each side. */
function expectSameMean(program: number[], twin: number[], share: number): void {
  const { mean: gap, half } = difference(program, twin);
  const mean = twin.reduce((sum, value) => sum + value, 0) / twin.length;
  expect(Math.abs(gap)).toBeLessThanOrEqual(half);
  expect(half).toBeLessThan(share * Math.abs(mean));
}

describe('a starter behaves like its built-in twin', () => {
  it('flooding, message for message', () => {
    const others = { agents: 60, topology: { id: 'watts-strogatz' }, environment: { id: 'facts', limit: 3 } };
    const [program, twin] = [custom(flooding), { id: 'flooding' }].map((protocol) =>
      metricValues(runFor(withProtocol('', { ...others, protocol }), 100)),
    );
    for (const id of ['world.sent', 'world.redundant', 'environment.delay', 'environment.allKnow'] as const)
      expect(program[id], id).toBe(twin[id]);
    expect(program['environment.complete']).toBe(3);
  });

  it('push gossip, in the time to reach everyone', () => {
    const [program, twin] = [custom(pushGossip), { id: 'gossip', mode: 'push', fanout: 1 }].map((protocol) =>
      sample({ agents: 32, protocol }, 20, metric('environment.allKnow')),
    );
    expectSameMean(program, twin, 0.2);
  });

  it('push-sum, in the rate at which estimates converge', () => {
    const spread = (world: World): number => {
      const [{ module, state, host, values }] = world.layers;
      const estimates = module.channels
        ?.find(({ id }) => id === 'value')
        ?.read(state, host, values) as Float64Array;
      return Math.log(Math.max(...estimates) - Math.min(...estimates));
    };
    const contraction = (world: World): number => {
      const before = spread(world);
      world.advance(29.9);
      return before - spread(world);
    };
    const [program, twin] = [custom(pushSum), { id: 'push-sum' }].map((protocol) =>
      sample({ agents: 16, protocol }, 4.9, contraction),
    );
    expectSameMean(program, twin, 0.2);
  });

  it('the election, in the time to a first leader', () => {
    const raft = { id: 'raft', electionTimeoutMin: 1, electionTimeoutMax: 2, heartbeatSeconds: 1 / 3 };
    const electedAt = ({ notes }: World): number => notes.find(({ kind }) => kind === 'elected')?.time ?? NaN;
    const network = { id: 'constant', meanSeconds: 0.02 };
    const [program, twin] = [custom(election), raft].map((protocol) =>
      sample({ protocol, network }, 6, electedAt, 30),
    );
    expectSameMean(program, twin, 0.15);
  });

  it('Paxos, in the five message delays of an uncontended decision', () => {
    const network = { id: 'constant', meanSeconds: 0.001 };
    const world = runFor(withProtocol(paxos, { network }), 10);
    const [{ module }] = world.layers;
    const counts = module.messages?.map(({ id }, kind) => [id, world.transport.countByKind(0, kind)]);
    expect(Object.fromEntries(counts ?? [])).toEqual({
      prepare: 5,
      promise: 5,
      accept: 5,
      accepted: 5,
      chosen: 5,
    });
    expect(metricValues(world)['protocol.decided']).toBe(100);
  });

  it('an assignment rule, event for event, if it picks the most skilled idle worker', () => {
    const source =
      'agent({ assign: (_, workers) => workers.reduce((a, b) => (!b.busy && (a.busy || b.skill > a.skill) ? b : a)).id });';
    const [program, twin, other] = [
      custom(source),
      { id: 'centralized', giving: 'skill', dividesChains: false },
      custom(roundRobin),
    ].map((architecture) => runFor(withProtocol('', { ...team, architecture }), 2000));
    expect(metricValues(program)).toEqual(metricValues(twin));
    expect(String(program.digest)).toBe(String(twin.digest));
    expect(String(other.digest)).not.toBe(String(twin.digest));
  });

  it('round robin, in the share of steps that equal workers get right, and after a rewind', () => {
    const [program, twin] = [custom(roundRobin), { id: 'centralized', dividesChains: false }].map(
      (architecture) => sample({ ...team, architecture }, 2000, metric('environment.stepsRight')),
    );
    expectSameMean(program, twin, 0.15);
    const world = runFor(withProtocol('', { ...team, architecture: custom(roundRobin) }), 500);
    const snapshot = save(world);
    world.advance(1500);
    const digest = String(world.digest);
    load(world, snapshot);
    world.advance(1500);
    expect(String(world.digest)).toBe(digest);
  });

  it('ε-greedy, in regret', () => {
    const others = { agents: 8, protocol: { id: 'broadcast' }, environment: { id: 'bandit' } };
    const [program, twin] = [custom(epsilonGreedy), { id: 'epsilon-greedy' }].map((learner) =>
      // With little exploration, the few agents that stay on a bad arm dominate the mean.
      sample({ ...others, learner: { ...learner, epsilon: 0.5 } }, 100, metric('environment.regret')),
    );
    expectSameMean(program, twin, 0.3);
  });

  it('Q-learning, in the episodes that it completes', () => {
    const others = { agents: 1, protocol: { id: 'broadcast' }, environment: { id: 'grid-world' } };
    const builtIn = { id: 'q-learning', alpha: 0.1, gamma: 0.95, epsilon: 0.1 };
    const [program, twin] = [custom(qLearning), builtIn].map((learner) =>
      sample({ ...others, learner }, 2000, metric('environment.episodes'), 8),
    );
    expectSameMean(program, twin, 0.3);
  });
});
