import { describe, expect, it } from 'vitest';
import {
  advantage,
  type ComaMemory,
} from '../../../../../src/engine/modules/learners/cooperative/coma/credit.ts';
import {
  addKey,
  createCritic,
  memberKey,
  removeKey,
  valueIndex,
} from '../../../../../src/engine/modules/learners/cooperative/coma/critic.ts';
import { learnerMemory, rlState } from '../../../../../src/extras/evidence/experiments/learning/runs.ts';
import { commonPayoffGame, train } from '../helpers.ts';

describe('the COMA critic', () => {
  it.each([
    ['exactly', 4, 3, 1, 3],
    ['by a hash', 50, 4, 2, 6],
  ])(
    'indexes %s and restores a key after a member is removed and added',
    (_, states, actions, teams, members) => {
      const critic = createCritic(states, actions, teams, members);
      const parts = Array.from({ length: members }, (_part, i) =>
        memberKey(critic, teams - 1, i, (7 * i) % states, i % actions),
      );
      const key = parts.reduce((sum, part) => addKey(critic, sum, part), 0);
      const withoutMember = removeKey(critic, key, parts[1]);
      expect(addKey(critic, withoutMember, parts[1])).toBe(key);
      expect(addKey(critic, withoutMember, memberKey(critic, teams - 1, 1, 0, 0))).not.toBe(key);
      expect(valueIndex(critic, teams - 1, key)).toBeLessThan(critic.value.length);
    },
  );

  it('gives an unbiased policy gradient, checked by finite differences', () => {
    const [states, actions, members] = [1, 2, 3];
    const critic = createCritic(states, actions, 1, members);
    critic.value.set([1, -2, 0.5, 4, -1, 3, 2, -3]);
    const memory: ComaMemory = {
      states,
      actions,
      isShared: false,
      preference: Float64Array.of(0.3, -0.2, 0.8, 0.1, -0.5, 0.4),
      critic,
      pending: new Int32Array(1),
      reward: new Float64Array(1),
      discount: new Float64Array(1),
      probabilities: new Float64Array(actions),
      creditSize: { sum: 0, count: 0 },
    };
    const probability = (agent: number, action: number): number => {
      const [a, b] = memory.preference.subarray(agent * 2, agent * 2 + 2);
      return Math.exp(action === 0 ? a : b) / (Math.exp(a) + Math.exp(b));
    };
    const jointActions = Array.from({ length: 8 }, (_, i) => [i & 1, (i >> 1) & 1, (i >> 2) & 1]);
    const jointKey = (jointAction: number[]): number =>
      jointAction.reduce(
        (sum, action, agent) => addKey(critic, sum, memberKey(critic, 0, agent, 0, action)),
        0,
      );
    const jointProbability = (jointAction: number[]): number =>
      jointAction.reduce((product, action, agent) => product * probability(agent, action), 1);
    const expectedValue = (): number =>
      jointActions.reduce(
        (sum, jointAction) =>
          sum + jointProbability(jointAction) * critic.value[valueIndex(critic, 0, jointKey(jointAction))],
        0,
      );
    for (let agent = 0; agent < members; agent++)
      for (let i = 0; i < actions; i++) {
        // E[advantage × ∂ ln π/∂θ] over all joint actions.
        let analytic = 0;
        for (const jointAction of jointActions) {
          const credit = advantage(memory, 0, jointKey(jointAction), {
            agent,
            position: agent,
            state: 0,
            action: jointAction[agent],
          });
          analytic +=
            jointProbability(jointAction) *
            credit *
            ((jointAction[agent] === i ? 1 : 0) - probability(agent, i));
        }
        const h = 1e-5;
        memory.preference[agent * 2 + i] += h;
        const up = expectedValue();
        memory.preference[agent * 2 + i] -= 2 * h;
        const down = expectedValue();
        memory.preference[agent * 2 + i] += h;
        expect((up - down) / (2 * h)).toBeCloseTo(analytic, 7);
      }
  });

  it('learns the optimum of a common-payoff game', () => {
    const environment = {
      id: 'matrix-game',
      game: 'own',
      column: 'common',
      payoffs: [
        [1, 0],
        [0, 0],
      ],
    };
    for (const credit of ['counterfactual', 'surprise']) {
      const world = train(environment, { id: 'coma', credit }, 20, 3000);
      const last = rlState(world);
      expect([...last.actions].filter((action) => action === 0).length, credit).toBeGreaterThanOrEqual(18);
    }
  });
});

describe('COMA with frozen or absent members', () => {
  it('still conditions on the action of a frozen member', () => {
    const payoffs = [
      [4, -2],
      [1, -1],
    ];
    const world = train(
      commonPayoffGame(payoffs),
      { id: 'coma', criticStep: 0.5, actorStep: 0.0001 },
      2,
      0.5,
    );
    world.addCommand({ time: 0.6, do: 'freeze', agent: 0 });
    world.advance(400);
    const { critic } = learnerMemory<ComaMemory>(world);
    for (const a of [0, 1])
      for (const b of [0, 1]) {
        const key = addKey(critic, memberKey(critic, 0, 0, 0, a), memberKey(critic, 0, 1, 0, b));
        expect(critic.value[valueIndex(critic, 0, key)]).toBeCloseTo(payoffs[a][b], 6);
      }
  });

  it.each([
    ['exactly', 2, 2],
    ['by a hash', 50, 6],
  ])('distinguishes absent from present members, %s', (_, states, members) => {
    const critic = createCritic(states, 2, 1, members);
    const bothPresent = addKey(critic, memberKey(critic, 0, 0, 0, 0), memberKey(critic, 0, 1, 0, 0));
    expect(bothPresent).not.toBe(memberKey(critic, 0, 0, 0, 0));
    expect(bothPresent).not.toBe(memberKey(critic, 0, 1, 0, 0));
  });
});
