import { describe, expect, it, vi } from 'vitest';
import { krum, multiKrum } from '../../../../../src/engine/modules/learners/federated/aggregation/krum.ts';
import type { State } from '../../../../../src/engine/modules/learners/federated/decentralizedSgd/rounds.ts';
import type { ParameterServerState } from '../../../../../src/engine/modules/learners/federated/parameterServer/state.ts';
import { expectClose, openLayer } from '../../../../helpers/layers.ts';
import { federatedWorld, modelState } from './helpers.ts';

/** Every agent minimizes x²/2, whose gradient is x, from x = 8. */
const environment = { id: 'quadratics', curvature: [[1]], target: [[0]], noise: 0, start: 8 };

// With f = 1, a score sums the two smallest squared distances: 10, 5, 13, 74 and 3,973 in rising order of the models.
it.each([
  { rule: krum, attackers: 1, result: 1 },
  { rule: multiKrum, attackers: 0, result: (0 + 1 + 3 + 8 + 50) / 5 },
  { rule: multiKrum, attackers: 1, result: (0 + 1 + 3 + 8) / 4 },
  { rule: multiKrum, attackers: 2, result: (0 + 1 + 3) / 3 },
])('$rule.label with f = $attackers keeps only the most central models', ({ rule, attackers, result }) => {
  const into = new Float64Array(1);
  rule.aggregate(
    [50, 0, 8, 1, 3].map((x) => Float64Array.of(x)),
    attackers,
    into,
  );
  expectClose(into, [result]);
});

// Two local steps at rate 1/2 lead from 8 over 4 to 2.
it.each([
  { learner: { id: 'fedavg', proximal: 0 }, model: 2 },
  // The second gradient is 4 + μ(4 − 8).
  { learner: { id: 'fedavg', proximal: 0.5 }, model: 3 },
  { learner: { id: 'scaffold', globalRate: 1 }, model: 2 },
  { learner: { id: 'scaffold', globalRate: 0.5 }, model: 5 },
])('the first round of $learner gives the global model $model', ({ learner, model }) => {
  const world = federatedWorld({ ...learner, rate: 0.5, localSteps: 2 }, { environment });
  world.advance(10, Infinity, () => modelState(world).rounds === 1);
  expect(modelState(world).models[0]).toBeCloseTo(model, 9);
});

it.each([1, 5])('a parameter server blocks a worker that leads by more than %i updates', (bound) => {
  const { world, state } = openLayer<ParameterServerState>('learner', {
    environment,
    learner: { id: 'parameter-server', pace: 'bounded', bound },
  });
  world.addCommand({ time: 0, do: 'isolate', agent: 3 });
  world.advance(5);
  expect(state.receivedClock[1] - state.receivedClock[3]).toBe(bound + 1);
});

describe('decentralized SGD', () => {
  const openPeers = (options: object) =>
    openLayer<State>('learner', {
      environment,
      learner: { id: 'decentralized-sgd', periodSeconds: 1, ...options },
    });

  it.each([
    { options: {}, senders: [0, 1, 2, 3] },
    { options: { skipsBacklog: true }, senders: [0, 1, 3] },
    { options: { waits: true }, senders: [] },
  ])('with $options, $senders send while agent 2 has a backlog', ({ options, senders }) => {
    const { world, host } = openPeers(options);
    world.advance(1.5);
    host.backlogSeconds = (agent) => (agent === 2 ? 5 : 0);
    const sendAround = vi.spyOn(host, 'sendAround');
    world.advance(2.5);
    expect(sendAround.mock.calls.map(([from]) => from)).toEqual(senders);
  });

  it.each([
    { waits: false, rounds: 12 },
    { waits: true, rounds: 4 },
  ])('with steps of 2.5 s, completes $rounds rounds in 12 s if waiting is $waits', ({ waits, rounds }) => {
    const { world, state } = openPeers({ waits, stepSeconds: 2.5 });
    world.advance(12.5);
    expect(state.rounds).toBe(rounds);
  });

  // Agent 1 is at 0, where it has no gradient. It has one link, and the hub has three.
  it.each([
    { weights: 'metropolis', model: 8 / (1 + 3) },
    { weights: 'equal', model: 8 / (1 + 1) },
  ])('with $weights weights, a leaf moves to $model towards a hub at 8', ({ weights, model }) => {
    const { world, state } = openLayer<State>('learner', {
      environment,
      topology: { id: 'star' },
      learner: { id: 'decentralized-sgd', periodSeconds: 1, weights },
    });
    state.models.set([8, 0, 0, 0]);
    world.advance(1.5);
    expect(state.models[1]).toBeCloseTo(model, 9);
  });

  // Agent 0 is at 0, where it has no gradient. The median distance is 2, and each model has the weight 1/4.
  it.each([
    { screens: true, farthest: 4, model: (1 + 2 + 4) / 4 },
    { screens: true, farthest: 5, model: (1 + 2) / 4 },
    { screens: false, farthest: 5, model: (1 + 2 + 5) / 4 },
  ])('screens out a model beyond twice the median distance: %j', ({ screens, farthest, model }) => {
    const { world, state } = openPeers({ screens });
    state.models.set([0, 1, 2, farthest]);
    world.advance(1.5);
    expect(state.models[0]).toBeCloseTo(model, 9);
  });
});
