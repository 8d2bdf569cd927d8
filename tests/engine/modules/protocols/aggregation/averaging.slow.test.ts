import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Command } from '../../../../../src/engine/contract/command.ts';
import { degree, neighbour } from '../../../../../src/engine/contract/graph.ts';
import type { World } from '../../../../../src/engine/kernel/world.ts';
import type { LinearConsensusState } from '../../../../../src/engine/modules/protocols/aggregation/linearConsensus.ts';
import type { PairwiseAveragingState } from '../../../../../src/engine/modules/protocols/aggregation/pairwiseAveraging.ts';
import type { PushSumState } from '../../../../../src/engine/modules/protocols/aggregation/pushSum.ts';
import { openWorld } from '../../../../../src/engine/open.ts';
import { layerState } from '../../../../../src/extras/evidence/layerState.ts';
import { protocolVerdict } from '../helpers.ts';

type Fields = Record<string, unknown>;
const createScenario = (protocol: Fields, overrides: Fields = {}): Fields => ({
  version: 1,
  seed: 3,
  agents: 30,
  topology: { id: 'watts-strogatz' },
  network: { id: 'constant', meanSeconds: 0.1 },
  environment: { id: 'facts', limit: 1 },
  protocol,
  ...overrides,
});
/** Most tests start agent i at value i. With 30 agents, the sum is then 435 and the mean 14.5. */
const sumOf = (x: ArrayLike<number>): number => Array.from(x).reduce((sum, value) => sum + value, 0);

/** Random combinations of message loss, duplication, crashes, wiped disks and partitions. */
const arbitraryFaults = fc.record({
  seed: fc.integer({ min: 0, max: 1e6 }),
  loss: fc.constantFrom(0, 0.1, 0.4),
  duplication: fc.constantFrom(0, 0.3),
  wiped: fc.constantFrom(0, 1),
  crashes: fc.boolean(),
  agents: fc.integer({ min: 2, max: 40 }),
});
const openFaultyWorld = (
  protocol: Fields,
  { seed, loss, duplication, wiped, crashes, agents }: Fields,
): World =>
  openWorld(
    createScenario(protocol, {
      seed,
      agents,
      network: { id: 'exponential', meanSeconds: 0.3, loss, duplication },
      faults: crashes
        ? [
            { id: 'crash', betweenSeconds: 2, lastsSeconds: 1, wiped },
            { id: 'partition', betweenSeconds: 6 },
          ]
        : [],
    }),
  );

describe('push-sum', () => {
  const protocol = { id: 'push-sum', initial: 'index', periodSeconds: 1 };

  it('converges to the mean at every agent and reports it', () => {
    const world = openWorld(createScenario(protocol));
    world.advance(300);
    const { s, w } = layerState<PushSumState>(world);
    for (let agent = 0; agent < world.n; agent++) expect(s[agent] / w[agent]).toBeCloseTo(14.5, 6);
    expect(protocolVerdict(world)?.state).toBe('converged');
  });

  it('accounts for all mass under loss, duplication, partitions and wiped disks', async () => {
    await fc.assert(
      fc.property(arbitraryFaults, fc.constantFrom('rounds', 'poisson'), (faults, timing) => {
        const world = openFaultyWorld({ ...protocol, timing }, faults);
        world.advance(40);
        return world.verdict === null;
      }),
      { numRuns: 40, seed: 1 },
    );
  });

  it('keeps the mass of a crashed agent, but loses the mass sent to it', () => {
    const commands: Command[] = [
      { time: 3.95, do: 'crash', agent: 4 },
      { time: 8.05, do: 'restart', agent: 4 },
    ];
    const world = openWorld(createScenario(protocol), commands);
    const { s, w } = layerState<PushSumState>(world);
    world.advance(3.96);
    expect(sumOf(s)).toBeCloseTo(435, 9);
    world.advance(40.95);
    // The mass that was sent to the agent while it was down is lost.
    expect(sumOf(w)).toBeLessThan(30);
    expect(world.verdict).toBeNull();
  });

  it('reports a violation when mass is added from outside', () => {
    const world = openWorld(createScenario(protocol));
    world.advance(5);
    layerState<PushSumState>(world).s[7] += 1e-3;
    world.advance(10);
    expect(world.verdict?.text).toMatch(/^Mass conservation/);
  });

  it('piggybacks updates on its messages', () => {
    const world = openWorld(createScenario(protocol));
    world.advance(60);
    expect(world.items.reached[0]).toBe(30);
  });
});

describe('pairwise averaging', () => {
  const protocol = { id: 'pairwise-averaging', initial: 'index', periodSeconds: 1 };

  it('conserves the sum when exchanges are concurrent', () => {
    const world = openWorld(createScenario(protocol, { network: { id: 'exponential', meanSeconds: 0.2 } }));
    const state = layerState<PairwiseAveragingState>(world);
    world.advance(150);
    expect(state.rejections).toBeGreaterThan(0);
    expect(world.verdict).toBeNull();
    expect(Math.max(...state.x) - Math.min(...state.x)).toBeLessThan(1e-3);
    expect(sumOf(state.x)).toBeCloseTo(435, 2);
  });

  it('accounts for interrupted exchanges under all faults', async () => {
    await fc.assert(
      fc.property(
        arbitraryFaults,
        fc.constantFrom('ticks', 'poisson'),
        fc.constantFrom('agents', 'links'),
        (faults, clocks, choose) => {
          const world = openFaultyWorld({ ...protocol, clocks, choose, patienceSeconds: 2 }, faults);
          world.advance(40);
          return world.verdict === null;
        },
      ),
      { numRuns: 40, seed: 2 },
    );
  });

  it('drifts from the mean when replies are lost, and reports it', () => {
    const world = openWorld(
      createScenario(
        { ...protocol, patienceSeconds: 1 },
        { network: { id: 'constant', meanSeconds: 0.1, loss: 0.3 } },
      ),
    );
    world.advance(1500);
    const { x, outstandingMass } = layerState<PairwiseAveragingState>(world);
    expect(Math.abs(sumOf(x) - 435)).toBeGreaterThan(1);
    expect(sumOf(x) + outstandingMass).toBeCloseTo(435, 6);
    expect(protocolVerdict(world)?.state).toBe('diverged');
  });

  it('involves the hub of a star in every exchange, with either pair selection', () => {
    // Every edge of a star ends at the hub, so the hub receives one of the two messages of each exchange.
    const hubArrivalsPerExchange = (choose: string): number => {
      const world = openWorld(
        createScenario(
          { ...protocol, choose, clocks: 'poisson' },
          { topology: { id: 'star' }, network: { id: 'constant', meanSeconds: 0.001 } },
        ),
      );
      let atHub = 0;
      world.onArrival = ({ to }) => {
        if (to === 0) atHub += 1;
      };
      world.advance(300);
      return atHub / (world.transport.delivered / 2);
    };
    expect(hubArrivalsPerExchange('links')).toBeCloseTo(1, 1);
    expect(hubArrivalsPerExchange('agents')).toBeCloseTo(1, 1);
  });
});

describe('linear consensus', () => {
  const protocol = { id: 'linear-consensus', initial: 'index', periodSeconds: 1 };

  it.each(['metropolis', 'maximum-degree'])(
    'multiplies by the matrix of %s weights, round by round',
    (weights) => {
      const world = openWorld(createScenario({ ...protocol, weights }));
      const { graph, n } = world;
      const maxDegree = Math.max(...Array.from({ length: n }, (_, i) => degree(graph, i)));
      let x = Array.from({ length: n }, (_, i) => i);
      for (let round = 0; round < 12; round++)
        x = x.map((own, i) => {
          let next = own;
          for (let k = 0; k < degree(graph, i); k++) {
            const j = neighbour(graph, i, k);
            const weight =
              weights === 'metropolis'
                ? 1 / (1 + Math.max(degree(graph, i), degree(graph, j)))
                : 1 / (1 + maxDegree);
            next += weight * (x[j] - own);
          }
          return next;
        });
      world.advance(12.05);
      layerState<LinearConsensusState>(world).x.forEach((value, i) => expect(value).toBeCloseTo(x[i], 10));
    },
  );

  it('keeps its sum and range invariants under all faults', async () => {
    await fc.assert(
      fc.property(arbitraryFaults, (faults) => {
        const world = openFaultyWorld({ ...protocol }, faults);
        world.advance(40);
        return world.verdict === null;
      }),
      { numRuns: 40, seed: 3 },
    );
  });

  it('converges to a separate mean on each side of a cut', () => {
    const commands: Command[] = [9, 19].map((from) => ({ time: 0, do: 'cut', from, to: (from + 1) % 20 }));
    const world = openWorld(createScenario(protocol, { agents: 20, topology: { id: 'ring' } }), commands);
    world.advance(600);
    layerState<LinearConsensusState>(world).x.forEach((value, i) =>
      expect(value).toBeCloseTo(i < 10 ? 4.5 : 14.5, 6),
    );
  });

  it('converges to the value of a stubborn agent', () => {
    const world = openWorld(createScenario({ ...protocol, initial: 'one', high: 7, low: 0, stubborn: 1 }));
    world.advance(1500);
    for (const value of layerState<LinearConsensusState>(world).x) expect(value).toBeCloseTo(7, 4);
  });

  it('stays finite and warns when the weights are unstable', () => {
    const world = openWorld(
      createScenario({ ...protocol, weights: 'fixed', weight: 1 }, { topology: { id: 'complete' } }),
    );
    world.advance(2000);
    expect(layerState<LinearConsensusState>(world).x.every(Number.isFinite)).toBe(true);
    expect(world.warnings.join()).toMatch(/oscillate/);
  });

  it('reports a violation when a value is changed from outside', () => {
    const world = openWorld(createScenario(protocol));
    world.advance(5.5);
    layerState<LinearConsensusState>(world).x[3] += 1;
    world.advance(10);
    expect(world.verdict?.text).toMatch(/^Sum conservation/);
  });
});
