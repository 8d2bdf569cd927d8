import { describe, expect, it } from 'vitest';
import { defineEnvironment } from '../../../../../src/engine/contract/environment.ts';
import type { Play } from '../../../../../src/engine/contract/play.ts';
import { atOnce } from '../../../../../src/engine/contract/resumable.ts';
import type { AnyModule } from '../../../../../src/engine/kernel/parts.ts';
import { World } from '../../../../../src/engine/kernel/world.ts';
import { Chance } from '../../../../../src/engine/math/chance.ts';
import type { ComaMemory } from '../../../../../src/engine/modules/learners/cooperative/coma/credit.ts';
import {
  jointValue,
  type QmixMemory,
} from '../../../../../src/engine/modules/learners/cooperative/qmix/index.ts';
import type { QTable } from '../../../../../src/engine/modules/learners/shared/qTable.ts';
import { openWorld, partsOf } from '../../../../../src/engine/open.ts';
import { learnerMemory } from '../../../../../src/extras/evidence/experiments/learning/runs.ts';
import { policyView, rlScenario, train } from '../helpers.ts';

const STEP_LIMIT = 3;
const GAMMA = 0.9;

/** One state and one action with reward −1. Episodes last three steps, and pairs of agents are partners. */
const timeLimited = (isTruncated: boolean) =>
  defineEnvironment<Record<string, never>, { steps: number }>({
    id: 'time-limited',
    label: 'Time-limited',
    summary: 'Every step costs 1.',
    source: 'A test.',
    params: {},
    init: () => ({ steps: 0 }),
    actionCount: () => 1,
    stateCount: () => 1,
    observe: () => 0,
    partner: (_state, _host, _values, agent) => agent ^ 1,
    step(state, _host, _values, _actions, rewards, done) {
      state.steps += 1;
      rewards.fill(-1);
      done.fill(state.steps % STEP_LIMIT === 0 ? 1 : 0);
    },
    ...(isTruncated && { truncatedState: () => 0 }),
  });

function trainWithTimeLimit(learner: object, isTruncated = true): World {
  const parts = partsOf(rlScenario({ id: 'bandit' }, { gamma: GAMMA, ...learner }, { agents: 2 }));
  const part = timeLimited(isTruncated) as AnyModule;
  const layers = parts.layers.map((layer) => (layer.path === 'environment' ? { ...layer, part } : layer));
  const world = new World({ ...parts, layers });
  world.advance(3000);
  return world;
}

function stateValue(world: World): number | undefined {
  const view = policyView(world, 0);
  return view?.worth?.[0] ?? view?.values?.[0];
}

describe('a time limit is not a terminal state', () => {
  const continuingValue = -1 / (1 - GAMMA);

  it.each([
    { id: 'q-learning' },
    { id: 'q-learning', shares: 'experience' },
    { id: 'q-learning', shares: 'episode' },
    { id: 'double-q' },
    { id: 'dyna-q' },
    { id: 'dyna-q', shares: 'episode' },
    { id: 'sarsa' },
    { id: 'expected-sarsa' },
    { id: 'n-step-sarsa', stepsBack: 2 },
    { id: 'n-step-sarsa', stepsBack: 8 },
    { id: 'q-lambda' },
    { id: 'linear-td', target: 'sarsa' },
    { id: 'linear-td', target: 'expected', shares: 'experience' },
    { id: 'actor-critic' },
    { id: 'hysteretic-q', beta: 0.05 },
    { id: 'lenient-q' },
    { id: 'joint-action' },
    { id: 'policy-distillation' },
    { id: 'minimax-q' },
    { id: 'nash-q' },
    { id: 'wolf-phc' },
  ])('%j learns −1 / (1 − γ)', (learner) => {
    expect(stateValue(trainWithTimeLimit(learner))).toBeCloseTo(continuingValue, 3);
  });

  it('VDN learns it as the sum over the team', () => {
    const { q } = learnerMemory<QTable>(trainWithTimeLimit({ id: 'vdn' }));
    expect(q[0] + q[1]).toBeCloseTo(continuingValue, 3);
  });

  it('QMIX learns it as the mixed value', () => {
    const world = trainWithTimeLimit({ id: 'qmix' });
    const play = world.layer('learner')?.host.play as Play;
    const value = atOnce(jointValue(learnerMemory<QmixMemory>(world), play, 0, [0, 1], [0, 0], null));
    expect(value).toBeCloseTo(continuingValue, 3);
  });

  it.each(['counterfactual', 'surprise'])('the critic of COMA learns it: %s', (credit) => {
    const { critic } = learnerMemory<ComaMemory>(trainWithTimeLimit({ id: 'coma', credit }));
    expect(Math.min(...critic.value)).toBeCloseTo(continuingValue, 3);
  });

  it('an environment without the hook still has terminal states', () => {
    // One step in three is terminal, so Q ≈ −1 + (2/3) γ Q.
    const world = trainWithTimeLimit({ id: 'q-learning', alpha: 0.01 }, false);
    expect(stateValue(world)).toBeCloseTo(-1 / (1 - (2 / 3) * GAMMA), 1);
  });

  it('SARSA approaches −100 in mountain car with a random policy that never reaches the goal', () => {
    const learner = { id: 'sarsa', gamma: 0.99, alpha: 1, epsilon: 1 };
    const { q } = learnerMemory<QTable>(train({ id: 'mountain-car', longest: 100 }, learner, 1, 300_000));
    // Rarely visited states have not converged, so check the best-learned one.
    expect(Math.min(...q)).toBeLessThan(-90);
    expect(Math.min(...q)).toBeGreaterThanOrEqual(-100);
  });
});

describe('environments tell truncation from termination', () => {
  /** Steps agent 0 with a policy until it is done. Returns its last observation and its truncated state. */
  function runEpisode(environment: object, selectAction: (observation: number) => number) {
    const world = openWorld(rlScenario(environment, { id: 'q-learning' }, { agents: 1 }));
    const play = world.layer('learner')?.host.play as Play;
    const done = new Uint8Array(1);
    let observation = -1;
    while (done[0] === 0) {
      observation = play.observe(0);
      const action = observation < 0 ? -1 : selectAction(observation);
      play.step(Int32Array.of(action), new Float64Array(1), done);
    }
    return { observation, truncatedState: play.truncatedState?.(0) };
  }

  it('mountain car', () => {
    expect(runEpisode({ id: 'mountain-car', longest: 100 }, () => 1).truncatedState).toBeGreaterThan(0);
    // Accelerating in the direction of travel reaches the goal. The upper half of the states moves right.
    const pump = (observation: number): number => (observation >= 32 * 64 ? 2 : 0);
    expect(runEpisode({ id: 'mountain-car' }, pump).truncatedState).toBe(-1);
  });

  it('foraging', () => {
    const STAY = 4;
    const { observation, truncatedState } = runEpisode({ id: 'foraging' }, () => STAY);
    expect(truncatedState).toBe(observation);
    const chance = new Chance(1, 'actions');
    const oneItem = { id: 'foraging', size: 4, food: 1, steps: 1000 };
    expect(runEpisode(oneItem, () => chance.below(6)).truncatedState).toBe(-1);
  });

  it('traffic junction', () => {
    const junction = { id: 'traffic-junction', arrival: 1 };
    const braking = runEpisode(junction, () => 0);
    expect(braking.truncatedState).toBe(braking.observation);
    expect(runEpisode(junction, () => 1).truncatedState).toBe(-1);
  });
});
