import { mean, range } from 'd3';
import { describe, expect, it } from 'vitest';
import type { Command } from '../../../src/engine/contract/command.ts';
import { completeScenario } from '../../../src/engine/scenario/parse.ts';
import { examples } from '../../../src/content/examples/index.ts';
import { sampled } from '../../helpers/sample.ts';
import { expectOnMostSeeds } from '../../helpers/seeds.ts';
import { attemptEffects } from './attemptEffects.ts';
import { experiment, type ReadMetric } from './experiment.ts';
import { learningEffects } from './learningEffects.ts';
import { protocolEffects } from './protocolEffects.ts';
import { questionEffects } from './questionEffects.ts';
import { workflowEffects } from './workflowEffects.ts';
import { pathsOfRow } from '../../../src/content/schema/rows.ts';

const crash = (time: number, ...agents: number[]): Command[] =>
  agents.map((agent) => ({ time, do: 'crash', agent }));

/** What each example's summary claims, and what its suggestion leads to. */
const effects: Record<string, (read: ReadMetric) => void> = {
  ...attemptEffects,
  ...learningEffects,
  ...protocolEffects,
  ...questionEffects,
  ...workflowEffects,
  'team-designs'(read) {
    const design = (id: string) => ({
      'architecture.id': id,
      'architecture.budget': 1000,
      'architecture.tests': false,
    });
    const gain = (id = 'centralized', set = {}) =>
      read('environment.allRight', { set: { ...design(id), ...set } }) -
      read('environment.allRight', { pinned: 'Single agent', set });
    for (const id of ['centralized', 'independent', 'decentralized', 'hybrid']) {
      expect(gain(id), id).toBeGreaterThan(10);
      expect(read('environment.tokens', { set: design(id) })).toBeGreaterThan(
        read('environment.tokens', { pinned: 'Single agent' }),
      );
    }
    for (const id of ['centralized', 'independent', 'decentralized'])
      expect(gain('hybrid'), id).toBeGreaterThan(gain(id));
    // One run has under 300 tasks, so its gain is uncertain by about 7 points.
    const meanGain = (set = {}) => mean(range(1, 9), (seed) => gain(undefined, { ...set, seed })) ?? NaN;
    expect(Math.abs(meanGain({ 'architecture.overlook': 0 }))).toBeLessThan(meanGain() / 3);
    expect(gain(undefined, { 'environment.parallelShare': 0 })).toBeLessThan(-10);
    const secondPass = (metric: string) =>
      read(metric, { pinned: 'Single agent', set: { 'architecture.again': 2 } }) /
      read(metric, { pinned: 'Single agent' });
    expect(secondPass('architecture.failedByOverlooked')).toBeLessThan(0.5);
    expect(Math.round(secondPass('environment.tokens'))).toBe(2);
  },
  'sequential-task'(read) {
    const loss = (set = {}) =>
      read('environment.allRight', { pinned: 'Single agent', set }) - read('environment.allRight', { set });
    expect(loss()).toBeGreaterThan(30);
    expect(read('architecture.stateLost')).toBeGreaterThan(0);
    expect(loss({ 'architecture.stateLoss': 0 })).toBeLessThan(loss() / 2);
  },
  microservices(read) {
    expect(read('environment.p50')).toBeGreaterThan(read('environment.p50', { pinned: 'Monolith' }) * 1.3);
    expect(read('environment.p99')).toBeGreaterThan(read('environment.p99', { pinned: 'Monolith' }));
    expect(read('environment.p99', { set: { 'environment.rate': 19 } })).toBeGreaterThan(
      read('environment.p99') * 1.5,
    );
  },
  'how-far'(read) {
    const throughput = (agents: number, pinned?: string, set = {}) =>
      read('environment.throughput', { pinned, set: { agents, ...set } });
    expect(throughput(48, 'Nothing shared')).toBeGreaterThan(2.7 * throughput(16, 'Nothing shared'));
    expect(throughput(48, 'Shared lock')).toBeLessThan(1.1 * throughput(32, 'Shared lock'));
    expect(throughput(48)).toBeLessThan(0.7 * throughput(16));
    expect(throughput(48, undefined, { 'architecture.coherency': 0 })).toBe(throughput(48, 'Shared lock'));
    expect(read('world.alive', { commands: crash(1, 3) }) / read('world.alive')).toBe(15 / 16);
  },
  'scale-free-gossip'(read) {
    expect(read('environment.spread')).toBeGreaterThan(95);
    expect(read('environment.spread', { at: 10, set: { 'protocol.fanout': 3 } })).toBeGreaterThan(
      read('environment.spread', { at: 10 }) * 2,
    );
    expect(read('environment.spread', { at: 15 })).toBeGreaterThan(
      read('environment.spread', { at: 15, set: { 'network.loss': 0.5 } }) + 10,
    );
  },
  'small-world-gossip'(read) {
    expect(read('environment.spread', { at: 30 })).toBeGreaterThan(
      read('environment.spread', { at: 30, pinned: 'No shortcuts' }) + 20,
    );
    expect(read('environment.spread', { at: 10, set: { 'topology.rewired': 0.8 } })).toBeGreaterThan(
      read('environment.spread', { at: 10 }),
    );
  },
  'large-gossip'(read) {
    expect(read('environment.spread')).toBe(100);
    expect(read('environment.allKnow')).toBeLessThan(
      3 * read('environment.allKnow', { pinned: '100 agents' }),
    );
  },
  'push-sum'(read) {
    expect(read('protocol.error')).toBeLessThan(0.5);
    expect(read('protocol.error', { at: 120 })).toBeLessThan(0.01);
    const lossyError = (at: number) => read('protocol.error', { at, set: { 'network.loss': 0.3 } });
    expect(lossyError(120)).toBeGreaterThan(read('protocol.error', { at: 120 }) * 50);
    expect(lossyError(120)).toBeGreaterThan(lossyError(90) / 2);
  },
  swim(read) {
    expect(read('protocol.dissemination')).toBeGreaterThan(0);
    expect(read('protocol.false-suspicions', { set: { 'network.loss': 0.3 } })).toBeGreaterThan(
      read('protocol.false-suspicions') + 5,
    );
  },
  raft(read) {
    const runs = [0, 1, 2, 3, 4].map((agent) => ({ commands: crash(1, agent) }));
    // Only the leader's crash starts a new term, and every run keeps committing.
    expect(runs.filter((run) => read('protocol.term', run) > read('protocol.term'))).toHaveLength(1);
    for (const run of runs)
      expect(read('protocol.committed', run)).toBeGreaterThan(read('protocol.committed', { at: 1.2 }));
  },
  pbft(read) {
    expect(read('protocol.committed')).toBeGreaterThan(20);
    expect(read('protocol.committed')).toBeGreaterThan(
      read('protocol.committed', { commands: crash(0, 1, 2) }) * 2,
    );
  },
  partition(read) {
    const during = (variation = {}) =>
      read('protocol.committed', { ...variation, at: 4.9 }) -
      read('protocol.committed', { ...variation, at: 1.2 });
    expect(during()).toBeGreaterThan(10);
    expect(during({ pinned: 'Two-phase commit' })).toBe(0);
    expect(during({ commands: crash(1, 0, 1, 2) })).toBe(0);
  },
  'shared-learning'(read) {
    expect(read('environment.optimal')).toBeGreaterThan(
      read('environment.optimal', { pinned: 'No communication' }) + 20,
    );
    const set = { 'environment.deviation': 0 };
    expect(read('environment.optimal', { set, pinned: 'No communication' })).toBeCloseTo(
      read('environment.optimal', { set }),
      0,
    );
  },
  'team-reward'(read) {
    const tries = (variation = {}) => read('environment.stepsToLearn', variation);
    expect(tries()).toBeGreaterThan(25 * tries({ pinned: 'Own score' }));
    expect(tries()).toBeGreaterThan(1.5 * tries({ set: { agents: 32 } }));
    expect(tries({ set: { 'population.concern': 0.75 } })).toBeLessThan(tries() / 10);
  },
  'q-learning'(read) {
    expect(read('environment.steps', { at: 80 })).toBeGreaterThan(100);
    // Exploration adds a few detours to the shortest path of 14 steps.
    expect(read('environment.steps')).toBeLessThan(20);
    expect(read('environment.steps', { set: { 'learner.alpha': 0.1 } })).toBeGreaterThan(40);
  },
  'shared-q-learning'(read) {
    expect(read('environment.steps', { at: 200 })).toBeLessThan(20);
    for (const chart of ['environment.episodes', 'environment.routed'])
      expect(read(chart, { at: 200 })).toBeGreaterThan(read(chart, { at: 200, pinned: 'No sharing' }) * 5);
    expect(read('environment.episodes', { at: 200 })).toBeGreaterThan(
      read('environment.episodes', { at: 200, set: { 'network.loss': 0.95 } }) * 2,
    );
  },
  'value-factorization'(read) {
    expect(read('environment.greedy')).toBe(8);
    expect(read('environment.greedy', { pinned: 'Summed values (VDN)' })).toBe(7);
    expect(read('environment.greedy', { pinned: 'Separate values (IQL)' })).toBe(7);
    const commands: Command[] = [{ time: 100, do: 'set', path: 'learner.epsilon', value: 0.5 }];
    expect(read('environment.greedy', { pinned: 'Summed values (VDN)', commands })).toBe(8);
  },
  fedavg(read) {
    expect(read('learner.accuracy', { at: 20 })).toBeGreaterThan(read('learner.accuracy', { at: 5 }) + 10);
    expect(read('learner.accuracy', { at: 60 })).toBeGreaterThan(read('learner.accuracy', { at: 20 }) + 5);
    const iidLead = (at: number) =>
      read('learner.accuracy', { at, pinned: 'Even data' }) - read('learner.accuracy', { at });
    expect(read('learner.drift', { at: 10 })).toBeGreaterThan(
      read('learner.drift', { at: 10, pinned: 'Even data' }),
    );
    expect(iidLead(10)).toBeGreaterThan(5);
    expect(iidLead(20)).toBeGreaterThan(0);
    expect(read('learner.accuracy', { at: 10, set: { 'learner.participation': 1 } })).toBeGreaterThan(
      read('learner.accuracy', { at: 10 }),
    );
  },
  'model-poisoning'(read) {
    expect(read('learner.accuracy')).toBeGreaterThan(
      read('learner.accuracy', { pinned: 'Mean of the updates' }) + 30,
    );
  },
  specialists(read) {
    const generalists = read('environment.allRight', { pinned: 'Generalists' });
    expect(read('environment.allRight')).toBeGreaterThan(generalists + 10);
    for (const [path, value] of Object.entries({
      'architecture.giving': 'turn',
      'architecture.misrouting': 0.5,
    }))
      expect(read('environment.allRight', { set: { [path]: value } })).toBeLessThan(generalists - 20);
  },
  incentives(read) {
    expect(read('architecture.effort', { pinned: 'Own reward' })).toBeGreaterThan(
      read('architecture.effort') + 20,
    );
    expect(read('environment.stepsRight', { pinned: 'Own reward' })).toBeGreaterThan(
      read('environment.stepsRight') + 10,
    );
  },
  trust(read) {
    expect(read('remedies.0.trust-honest')).toBeGreaterThan(read('remedies.0.trust-untrustworthy') * 1.5);
    expect(read('remedies.0.quarantined', { set: { 'population.dishonest': 0.2 } })).toBeLessThan(
      read('remedies.0.quarantined'),
    );
    for (const dishonest of [0.4, 0.6]) {
      const correct = (pinned?: string) =>
        read('environment.stepsRight', { pinned, set: { 'population.dishonest': dishonest } });
      expect(correct()).toBeGreaterThan(correct('No quarantine') + 5);
    }
  },
  'majority-vote'(read) {
    const accuracy = (agents: number, pinned?: string) =>
      read('environment.stepsRight', { pinned, set: { agents } });
    expect(accuracy(7)).toBeGreaterThan(accuracy(1) + 5);
    expect(Math.abs(accuracy(7, 'Single answer') - accuracy(1))).toBeLessThan(8);
    const onHard = (pinned?: string) =>
      read('environment.stepsRight', { pinned, set: { 'environment.difficulty': 0.75 } });
    expect(onHard()).toBeLessThan(onHard('Single answer') - 5);
  },
  'erasure-coding'(read) {
    const coverage = read('environment.spread');
    expect(coverage).toBeGreaterThan(read('environment.spread', { pinned: 'No error correction' }) + 5);
    expect(coverage).toBeGreaterThan(read('environment.spread', { set: { 'remedies.0.spares': 1 } }) + 5);
  },
  'self-healing'(read) {
    expect(read('faults.0.connected', { at: 6 })).toBeLessThan(75);
    expect(read('faults.0.connected', { pinned: 'No healing' })).toBeLessThan(75);
    expect(read('faults.0.connected')).toBe(100);
  },
  'retry-storm'(read) {
    expect(read('environment.availability', { pinned: 'Retry budget of 10%' })).toBeGreaterThan(
      read('environment.availability') + 30,
    );
    expect(
      read('environment.availability', {
        set: { 'architecture.retries': 0 },
      }),
    ).toBeGreaterThan(read('environment.availability') + 10);
  },
  healthcare(read) {
    expect(read('environment.wait-2', { pinned: 'First come, first served' })).toBeGreaterThan(
      read('environment.wait-2') * 2,
    );
    expect(read('environment.wait-4')).toBeGreaterThan(
      read('environment.wait-4', { pinned: 'First come, first served' }),
    );
    expect(read('environment.wait-4')).toBeGreaterThan(
      read('environment.wait-4', { set: { agents: 12 } }) * 2,
    );
  },
  finance(read) {
    expect(read('environment.cost', { pinned: 'Oldest first' })).toBeGreaterThan(
      read('environment.cost') * 1.2,
    );
    expect(read('environment.losses', { pinned: 'Oldest first' })).toBeGreaterThan(
      read('environment.losses') * 1.5,
    );
    expect(read('environment.stopped', { set: { agents: 8 } })).toBeGreaterThan(read('environment.stopped'));
  },
  herding(read) {
    const cost = (set = {}) =>
      read('environment.right', { pinned: 'Independent forecasts', set }) -
      read('environment.right', { set });
    expect(cost()).toBeGreaterThan(0);
    expect(cost({ agents: 25 })).toBeGreaterThan(10);
  },
  manufacturing(read) {
    // One breakdown can spoil a shop's plan, so with breakdowns the card claims only a mean.
    const set = { 'faults.0.enabled': false };
    expect(read('environment.makespan', { set })).toBeGreaterThan(
      read('environment.makespan', { pinned: 'Central plan', set }),
    );
  },
  entertainment(read) {
    expect(read('environment.bad-views', { pinned: 'Oldest first' })).toBeGreaterThan(
      read('environment.bad-views') * 2,
    );
    expect(read('environment.bad-views')).toBeGreaterThan(
      read('environment.bad-views', { set: { 'environment.cautious': true } }),
    );
  },
};

const withEffects = examples.filter(({ id }) => id in effects);

it('every effect belongs to an example', () => {
  expect(withEffects.map(({ id }) => id).sort()).toEqual(Object.keys(effects).sort());
});

it('with breakdowns, the local rule beats a fixed plan in the mean over twelve shops', {
  timeout: 60_000,
}, () => {
  const [example] = examples.filter(({ id }) => id === 'manufacturing');
  const set = { 'faults.0.betweenSeconds': 2400 };
  const meanMakespan = (pinned?: string): number =>
    mean(range(101, 113), (seed) => experiment(example, seed)('environment.makespan', { pinned, set })) ??
    NaN;
  expect(meanMakespan()).toBeLessThan(0.95 * meanMakespan('Central plan'));
});

it('no two examples have the same id', () => {
  const ids = examples.map(({ id }) => id);
  expect(new Set(ids).size).toBe(ids.length);
});

describe.each(examples)('example $id', (example) => {
  const read = experiment(example);

  if (example.id in effects)
    it('shows the effect that it describes', () => {
      expect.hasAssertions();
      return effects[example.id](read);
    });

  it('names only parameters and metrics that its scenario has', () => {
    const {
      scenario,
      view: { controls = [], charts = [], xAxis },
    } = example.document;
    const { rows = [] } = example.document.display ?? {};
    const paths = controls.flatMap(
      (id) =>
        rows
          .filter((row) => row.id === id)
          .map(pathsOfRow)
          .at(0) ?? id,
    );
    for (const path of paths) expect(completeScenario(scenario)).toHaveProperty(path);
    const metrics = charts.filter((chart) => !chart.startsWith('agents:'));
    for (const id of xAxis ? [...metrics, xAxis] : metrics)
      expect(Number.isFinite(read(id.replace('rate:', ''))), id).toBe(true);
  });
});

describe.each(sampled(withEffects, ({ id }) => id, 30))('example $id', (example) => {
  it('shows its effect on most seeds', { timeout: 600_000 }, () =>
    expectOnMostSeeds((seed) => effects[example.id](experiment(example, seed))),
  );
});

it('gives every example a duration, so that its timeline can be laid out before the engine has loaded', () => {
  expect(examples.filter(({ document }) => !document.view.duration).map(({ id }) => id)).toEqual([]);
});
