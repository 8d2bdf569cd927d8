import { expect, it } from 'vitest';
import type { Command } from '../../../../../src/engine/contract/command.ts';
import { metricValues } from '../../../../../src/engine/kernel/outcome.ts';
import { BYTES_PER_NUMBER } from '../../../../../src/engine/modules/learners/federated/compression/compressor.ts';
import { federatedWorld, modelState } from './helpers.ts';
import { expectClose } from '../../../../helpers/layers.ts';

interface Setup {
  topology?: string;
  commands?: Command[];
  [parameter: string]: unknown;
}

const act = (name: Command['do'], agent: number, time: number): Command => ({
  do: name,
  agent,
  time,
  ...(name === 'freeze' && { value: true }),
});
const noisy = { privacy: 'agents', clip: 2, noise: 0.5 };
const epsilon = 2 + 2 * Math.sqrt(2 * Math.log(1e5));
const steady = { stepSeconds: 1, unsteadiness: 0 };

// Three agents start at 16, and a step takes each halfway to its target of 0, 4 or 8. Rounds begin at 0 s, 1 s and
// so on, a message takes 0.1 s, and every normal draw is 1.
it.each<[id: string, Setup, seconds: number, models: number[], metrics?: Record<string, number>]>([
  [
    'fedavg',
    {},
    1.05,
    [11, 10, 12],
    {
      drift: 1,
      loss: 13,
      consensus: Math.sqrt(2 / 3),
      'off-optimum': 5,
      'in-time': 100,
      rounds: 1,
      epsilon: 0,
      attackers: 0,
      'class-coverage': 100,
    },
  ],
  [
    'fedavg',
    { serverTrains: true },
    1.05,
    [10, 10, 12],
    { 'off-optimum': 6, 'bytes-sent': 6 * BYTES_PER_NUMBER },
  ],
  ['fedavg', { localSteps: 2 }, 1.05, [8.5, 7, 10]],
  ['fedavg', { localSteps: 2, proximal: 0.5 }, 1.05, [9.75, 8.5, 11]],
  ['fedavg', { localSteps: 2, stepSeconds: 0.42 }, 2.05, [16, 7, 10], { 'in-time': 0, rounds: 0 }],
  ['fedavg', noisy, 1.05, [16 - 2 + 1, 10, 12], { epsilon }],
  ['fedavg', { ...noisy, privacy: 'server' }, 1.05, [16 - 2 + 1 / 2, 10, 12], { epsilon }],
  ['fedavg', { ...noisy, privacy: 'server', weights: 'uniform' }, 1.05, [14.5, 10, 12]],
  ['fedavg', { ...noisy, privacy: 'server', merging: 'median' }, 1.05, [15, 10, 12]],
  ['fedavg', { commands: [act('crash', 2, 0)] }, 1.05, [10, 10, 16], { 'in-time': 50 }],
  ['fedavg', { commands: [act('freeze', 0, 0)] }, 1.05, [16, 10, 12], { rounds: 1 }],
  ['fedavg', { commands: [act('crash', 0, 0.5), act('restart', 0, 0.6)] }, 2.05, [11, 10, 12], { rounds: 1 }],
  ['fedavg', { commands: [act('forget', 0, 1.05)] }, 2.05, [16, 10, 12]],
  // With equal curvatures, the control variates remove all drift from the second round on.
  ['scaffold', {}, 3.05, [7.25, 7.25, 7.25], { drift: 0, 'bytes-sent': 28 * BYTES_PER_NUMBER }],
  ['scaffold', { globalRate: 0.5 }, 1.05, [13.5, 10, 12]],
  ['scaffold', { commands: [act('forget', 0, 1.5)] }, 3.05, [11, 10, 12]],
  ['decentralized-sgd', {}, 2.05, [10 - 4, 10 - 3, 10 - 2], { rounds: 2, 'off-optimum': 3 }],
  ['decentralized-sgd', { topology: 'star' }, 2.05, [6, 7 - 2 / 3, 10 - 4 / 3]],
  ['decentralized-sgd', { topology: 'star', merging: 'median' }, 2.05, [6, 6, 8]],
  ['decentralized-sgd', { compression: 'top-k', mixing: 0.5 }, 2.05, [9 - 4, 10 - 3, 11 - 2]],
  [
    'decentralized-sgd',
    { compression: 'top-k', mixing: 0.5, commands: [act('isolate', 2, 0), { do: 'heal', time: 0.5 }] },
    2.05,
    [5, 7, 9],
  ],
  ['decentralized-sgd', { stepSeconds: 1.5 }, 1.95, [16, 16, 16]],
  ['decentralized-sgd', { stepSeconds: 1.5 }, 2.05, [8, 10, 12]],
  // The second gradients are those of 8, 10 and 12, although averaging has since moved every agent to 10.
  ['decentralized-sgd', { stepSeconds: 1.5 }, 4.05, [10 - 4, 10 - 3, 10 - 2]],
  ['decentralized-sgd', { stepSeconds: 10, waits: true }, 9.95, [16, 16, 16], { rounds: 0 }],
  [
    'decentralized-sgd',
    { stepSeconds: 1.5, commands: [act('crash', 2, 1.2), act('restart', 2, 1.3)] },
    2.05,
    [8, 10, 16],
  ],
  [
    'decentralized-sgd',
    { stepSeconds: 1.5, commands: [{ do: 'set', time: 0.5, path: 'learner.stepSeconds', value: 1 }] },
    2.05,
    [6, 7, 8],
  ],
  ['decentralized-sgd', { stepSeconds: 1.5, commands: [act('forget', 2, 1.5)] }, 2.05, [8, 10, 16]],
  ['decentralized-sgd', noisy, 1.05, [15, 15, 15], { epsilon }],
  ['gossip-learning', {}, 1.05, [5, 7, 9], { rounds: 2, 'bytes-sent': 6 * BYTES_PER_NUMBER }],
  ['gossip-learning', { compression: 'top-k' }, 1.05, [5, 7, 9]],
  ['gossip-learning', { stepSeconds: 1.5 }, 1.45, [16, 16, 16], { 'bytes-sent': 0 }],
  ['gossip-learning', { stepSeconds: 1.5 }, 1.55, [8, 10, 12], { 'bytes-sent': 3 * BYTES_PER_NUMBER }],
  ['gossip-learning', { stepSeconds: 1.5 }, 3.55, [5, 7, 9]],
  ['gossip-learning', { stepSeconds: 1.5, commands: [act('forget', 2, 0.5)] }, 1.55, [8, 10, 16]],
  [
    'gossip-learning',
    { stepSeconds: 1.5, commands: [{ do: 'set', time: 0.5, path: 'learner.stepSeconds', value: 0.75 }] },
    1.05,
    [8, 10, 12],
  ],
  ['gossip-learning', { commands: [act('crash', 2, 0.5), act('restart', 2, 0.6)] }, 1.05, [5, 7, 10]],
  ['gossip-learning', { commands: [act('forget', 2, 0.5)] }, 1.05, [5, 7, 12]],
  ['gossip-learning', noisy, 0.05, [15, 15, 15], { epsilon }],
  // The updates −8, −6 and −4 reach the server in that order.
  [
    'parameter-server',
    steady,
    1.6,
    [-2, 2, -2],
    { staleness: 1, throughput: 3 / 1.6, efficiency: 440 / 4.8, waiting: 40 / 4.8, slowed: 0, idle: 0 },
  ],
  ['parameter-server', { ...steady, byStaleness: 'inverse' }, 1.15, [0, 10, 12], { idle: 200 / 3 }],
  ['parameter-server', { ...steady, buffer: 2 }, 1.6, [9, 9, 9], { rounds: 1 }],
  [
    'parameter-server',
    { ...steady, pace: 'together' },
    1.6,
    [10, 10, 10],
    { staleness: 0, waiting: 50 / 4.8 },
  ],
  [
    'parameter-server',
    { ...steady, pace: 'together', commands: [act('crash', 2, 0.5)] },
    1.6,
    [9, 9, 16],
    { efficiency: 340 / 3.7, waiting: 30 / 3.7 },
  ],
  [
    'parameter-server',
    { ...steady, pace: 'together', patienceSeconds: 3, commands: [act('isolate', 2, 0.5)] },
    6.5,
    [5.5, 5.5, 12],
    { rounds: 2 },
  ],
  [
    'parameter-server',
    { ...steady, pace: 'bounded', bound: 1, commands: [act('isolate', 2, 0.5)] },
    9,
    [-1, 3, 12],
    { rounds: 4, idle: 100 },
  ],
  [
    'parameter-server',
    { ...steady, commands: [{ do: 'set', time: 0.5, path: 'learner.stepSeconds', value: 3 }] },
    2.5,
    [-2, 2, -2],
    { efficiency: 710 / 7.5, waiting: 40 / 7.5 },
  ],
])(
  '%s with %j',
  (id, { topology = 'complete', commands = [], ...values }, seconds, models, expected = {}) => {
    const world = federatedWorld(
      { id, rate: 0.5, ...(id !== 'decentralized-sgd' && { localSteps: 1 }), ...values },
      {
        agents: 3,
        topology: { id: topology },
        environment: { id: 'quadratics', curvature: [[1]], target: [[0, 4, 8]], start: 16, noise: 0 },
      },
    );
    const { host } = world.layer('learner') ?? expect.unreachable();
    host.chance.normal = host.moduleRandom.normal = () => 1;
    for (const command of commands) world.addCommand(command);
    world.advance(seconds);
    expectClose(modelState(world).models, models);
    const metrics = metricValues(world);
    for (const [name, value] of Object.entries(expected))
      expect(metrics[`learner.${name}`], name).toBeCloseTo(value, 6);
    // Gossip learning counts a model once, however far the protocol carries it.
    if (id !== 'gossip-learning') expect(metrics['learner.bytes-sent']).toBe(world.transport.bytes);
  },
);
