import { describe, expect, it } from 'vitest';
import type { Command } from '../../../../../src/engine/contract/command.ts';
import type { Scenario } from '../../../../../src/engine/contract/scenario.ts';
import { supportedCommands } from '../../../../../src/engine/kernel/recording/descriptions.ts';
import type { World } from '../../../../../src/engine/kernel/world.ts';
import type { Exp3Memory } from '../../../../../src/engine/modules/learners/bandits/exp3.ts';
import { learners } from '../../../../../src/engine/modules/learners/index.ts';
import type { QTable } from '../../../../../src/engine/modules/learners/shared/qTable.ts';
import { openWorld } from '../../../../../src/engine/open.ts';
import { learnerMemory, rlState } from '../../../../../src/extras/evidence/experiments/learning/runs.ts';
import { fingerprint, openCheckedWorld } from '../../../../../src/analysis/conformance/worlds.ts';
import { policyView, rlScenario } from '../helpers.ts';

const createScenario = (
  learner: object,
  environment: object = { id: 'matrix-game', game: 'prisoners-dilemma' },
): Scenario => rlScenario(environment, learner);

/** An agent's learned values, or its policy if it has none, as comparable text. */
function learnedValues(world: World, agent: number): string {
  const view = policyView(world, agent);
  return JSON.stringify([view?.values ?? view?.chances, view?.worth]);
}

const rlLearners = [...learners.values()]
  .filter(({ hand, policy }) => hand !== undefined && policy !== undefined)
  .map(({ id }) => id);

describe('the freeze, exploit and forget commands', () => {
  it('are available only with a reinforcement learner, and validate their arguments', () => {
    const world = openWorld(createScenario({ id: 'q-learning' }));
    expect(supportedCommands(world)).toEqual(expect.arrayContaining(['freeze', 'exploit', 'forget']));
    const { learner: _learner, ...withoutLearner } = createScenario({ id: 'q-learning' }, { id: 'facts' });
    const other = openWorld(withoutLearner as Scenario);
    expect(supportedCommands(other)).not.toContain('freeze');
    expect(() => other.addCommand({ time: 1, do: 'freeze' })).toThrow('no reinforcement learner');
    expect(() => world.addCommand({ time: 1, do: 'exploit', agent: 6 })).toThrow('0 to 5');
    expect(() => world.addCommand({ time: 1, do: 'exploit', agent: 1, value: 3 })).toThrow('true or false');
  });

  // Cooperative UCB is left out because consensus on estimates already received continues after a freeze.
  it.each(rlLearners.filter((id) => id !== 'coop-ucb'))(
    'freeze stops one %s agent from learning until it is unfrozen, while the others continue',
    (id) => {
      // In a deterministic game, UCB's sample averages would stop changing at once.
      const environment = /^(discounted-)?ucb/.test(id) ? { id: 'bandit', arms: [[0.6, 0.4]] } : undefined;
      const world = openCheckedWorld(createScenario({ id }, environment), [
        { time: 10.5, do: 'freeze', agent: 0 },
        { time: 30.5, do: 'freeze', agent: 0, value: false },
      ]);
      world.advance(10.7);
      const frozen = learnedValues(world, 0);
      const unfrozen = learnedValues(world, 2);
      world.advance(30.2);
      expect(learnedValues(world, 0)).toBe(frozen);
      expect(learnedValues(world, 2)).not.toBe(unfrozen);
      expect(rlState(world).stepCounts[0]).toBe(31);
      world.advance(80.5);
      expect(learnedValues(world, 0)).not.toBe(frozen);
    },
  );

  it.each(rlLearners)('forget resets one %s agent to its initial values', (id) => {
    const scenario = createScenario({
      id,
      ...(['replicator', 'gradient-play'].includes(id) ? { start: [[1, 1]] } : {}),
    });
    const world = openCheckedWorld(scenario);
    world.advance(0);
    const untrained = openWorld(scenario);
    world.advance(40.2);
    const trained = learnedValues(world, 1);
    const other = learnedValues(world, 3);
    world.addCommand({ time: 40.3, do: 'forget', agent: 1 });
    world.advance(40.4);
    expect(learnedValues(world, 1)).not.toBe(trained);
    expect(learnedValues(world, 1)).toBe(learnedValues(untrained, 1));
    expect(learnedValues(world, 3)).toBe(other);
  });

  it.each(['q-learning', 'double-q'])('forget restarts the 1/visits learning rate of one %s agent', (id) => {
    const world = openCheckedWorld(createScenario({ id, stepSize: 'visits' }));
    const countVisits = (agent: number): number => {
      const { visits, secondCounter, states, actions } = learnerMemory<
        QTable & { secondCounter?: Pick<QTable, 'visits'> }
      >(world);
      const width = states * actions;
      return visits
        .map((count, i) => count + (secondCounter?.visits[i] ?? 0))
        .subarray(agent * width, (agent + 1) * width)
        .reduce((sum, count) => sum + count, 0);
    };
    world.advance(20.2);
    expect(countVisits(1)).toBe(21);
    world.addCommand({ time: 20.3, do: 'forget', agent: 1 });
    world.advance(20.4);
    expect([countVisits(1), countVisits(3)]).toEqual([0, 21]);
  });

  it('forget restores a replicator’s randomly drawn initial strategy', () => {
    const scenario = createScenario({ id: 'replicator' }, { id: 'matrix-game', game: 'rock-paper-scissors' });
    const world = openCheckedWorld(scenario);
    world.advance(0);
    const first = learnedValues(world, 1);
    world.advance(20.2);
    expect(learnedValues(world, 1)).not.toBe(first);
    world.addCommand({ time: 20.3, do: 'forget', agent: 1 });
    world.advance(20.4);
    expect(learnedValues(world, 1)).toBe(first);
  });

  it.each([
    'epsilon-greedy',
    'ucb1',
    'thompson',
    'exp3',
    'q-learning',
    'sarsa',
    'expected-sarsa',
    'actor-critic',
    'double-q',
    'n-step-sarsa',
    'q-lambda',
    'dyna-q',
    'joint-action',
  ])('exploit makes %s always pull the best arm', (id) => {
    const epsilonGreedyLearners = [
      'epsilon-greedy',
      'q-learning',
      'sarsa',
      'expected-sarsa',
      'double-q',
      'n-step-sarsa',
      'q-lambda',
      'dyna-q',
    ];
    const fullExploration = epsilonGreedyLearners.includes(id)
      ? { epsilon: 1 }
      : id === 'exp3'
        ? { gamma: 1 }
        : {};
    const world = openCheckedWorld(
      createScenario({ id, ...fullExploration }, { id: 'bandit', arms: [[0.95, 0.05]] }),
      [
        { time: 200.5, do: 'exploit' },
        { time: 200.5, do: 'freeze' },
      ],
    );
    world.advance(201.5);
    const before = rlState(world).actionCounts.slice();
    world.advance(301.5);
    const counts = rlState(world).actionCounts.map((count, i) => count - before[i]);
    for (let agent = 0; agent < 6; agent++)
      expect([counts[2 * agent], counts[2 * agent + 1]]).toEqual([100, 0]);
  });

  it.each(['reinforce', 'exp3', 'coma', 'actor-critic'])(
    'the displayed policy of %s matches its actions while it exploits',
    (id) => {
      const world = openCheckedWorld(createScenario({ id }), [
        { time: 30.5, do: 'exploit' },
        { time: 30.5, do: 'freeze' },
      ]);
      world.advance(30.7);
      const before = rlState(world).actionCounts.slice();
      world.advance(330.7);
      for (let agent = 0; agent < 6; agent++) {
        const view = policyView(world, agent);
        for (const action of [0, 1]) {
          const frequency =
            (rlState(world).actionCounts[2 * agent + action] - before[2 * agent + action]) / 300;
          expect(Math.abs(frequency - (view?.chances?.[action] ?? Number.NaN))).toBeLessThan(0.15);
        }
      }
    },
  );

  it('EXP3 stays unbiased while it exploits, by dividing rewards by the greedy probability', () => {
    const world = openCheckedWorld(
      createScenario({ id: 'exp3', gamma: 0.5 }, { id: 'bandit', arms: [[1, 0]] }),
      [{ time: 20.5, do: 'exploit' }],
    );
    world.advance(20.7);
    const readLogWeights = (): Float64Array => Float64Array.from(learnerMemory<Exp3Memory>(world).logWeights);
    const before = readLogWeights();
    world.advance(21.7);
    // The better arm has probability 1 and pays 1, so its log weight gains γ/K = 0.25 over the other's.
    const after = readLogWeights();
    for (let agent = 0; agent < 6; agent++)
      expect(before[2 * agent + 1] - after[2 * agent + 1]).toBeCloseTo(0.25, 12);
  });

  it('forget restarts the agent’s exploration schedule', () => {
    const world = openCheckedWorld(
      createScenario(
        { id: 'q-learning', epsilon: 1, decay: 0.9, least: 0.001 },
        { id: 'bandit', arms: [[1, 0]] },
      ),
      [{ time: 300.5, do: 'forget', agent: 1 }],
    );
    world.advance(300.6);
    const before = rlState(world).actionCounts.slice();
    world.advance(310.2);
    const counts = rlState(world).actionCounts.map((count, i) => count - before[i]);
    expect(counts[1]).toBe(0);
    expect(counts[3]).toBeGreaterThan(0);
  });

  it('forget resets a shared table for all agents', () => {
    const world = openCheckedWorld(createScenario({ id: 'q-learning', tables: 'common' }), [
      { time: 20.5, do: 'forget', agent: 2 },
    ]);
    world.advance(20.7);
    expect(learnerMemory<QTable>(world).q).toEqual(new Float64Array(2));
  });

  it('are deterministic', () => {
    const commands: Command[] = [
      { time: 5, do: 'freeze', agent: 3 },
      { time: 9, do: 'exploit' },
      { time: 12, do: 'forget', agent: 2 },
    ];
    const run = () => {
      const world = openCheckedWorld(createScenario({ id: 'q-learning' }), commands);
      world.advance(25);
      return fingerprint(world);
    };
    expect(run()).toBe(run());
  });
});
