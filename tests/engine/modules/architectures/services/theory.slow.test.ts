import { describe, expect, it } from 'vitest';
import { meanQueueWait } from '../../../../../src/extras/evidence/theory/erlang.ts';
import { pollaczekKhinchine } from '../../../../helpers/theory/pollaczekKhinchine.ts';
import { trialCount } from '../../../../helpers/sample.ts';
import { run } from './helpers.ts';

const RATE = 24;
const HOP_SECONDS = 0.01;

/** The mean time in an M/M/c queue. Random routing splits a Poisson stream into Poisson streams. */
const mmc = (servers: number, rate: number, mean: number): number =>
  mean + meanQueueWait(servers, rate, 1 / mean);

/** E[S²] of the default hyperexponential distribution with mean 1: half of mean 0.2 and half of mean 1.8. */
const HYPEREXPONENTIAL_SQUARE = 0.2 ** 2 + 1.8 ** 2;
const variable = { services: [[0.03]], distribution: 'hyperexponential' };

describe('the mean latency matches the closed form', () => {
  it.each([
    {
      name: 'a pooled monolith is M/M/12',
      agents: 12,
      workload: { services: [[0.4]] },
      architecture: { id: 'monolith', layout: 'pooled' },
      expected: mmc(12, RATE, 0.4),
    },
    {
      // Three exponential steps in a row are an Erlang-3 service time, with E[S²] = 4/3 × mean².
      name: 'each monolith replica is M/G/1',
      agents: 12,
      workload: { services: [[0.1, 0.1, 0.1]] },
      architecture: { id: 'monolith' },
      expected: 0.3 + pollaczekKhinchine(RATE / 12, 0.3, (4 / 3) * 0.3 ** 2),
    },
    {
      name: 'microservices are a Jackson network plus two round trips',
      agents: 12,
      workload: { services: [[0.1, 0.12, 0.1]] },
      architecture: { id: 'microservices' },
      expected: 2 * mmc(1, RATE / 4, 0.1) + mmc(1, RATE / 4, 0.12) + 4 * HOP_SECONDS,
    },
    {
      name: 'allocation by load gives a service with four times the work four times the replicas',
      agents: 12,
      workload: { services: [[0.05, 0.2, 0.05]] },
      architecture: { id: 'microservices' },
      expected: 2 * mmc(1, RATE / 2, 0.05) + mmc(1, RATE / 8, 0.2) + 4 * HOP_SECONDS,
    },
    {
      name: 'a machine with memory for two of its four workers is M/M/2',
      agents: 6,
      workload: { services: [[0.3]] },
      architecture: { id: 'monolith', workers: 4, machineMemory: 4 },
      expected: mmc(2, RATE / 6, 0.3),
    },
    {
      name: 'variable service times follow Pollaczek–Khinchine',
      agents: 1,
      workload: variable,
      architecture: { id: 'monolith' },
      expected: 0.03 + pollaczekKhinchine(RATE, 0.03, HYPEREXPONENTIAL_SQUARE * 0.03 ** 2),
    },
    {
      name: 'processor sharing is insensitive to the distribution',
      agents: 1,
      workload: variable,
      architecture: { id: 'monolith', discipline: 'sharing' },
      expected: 0.03 / (1 - RATE * 0.03),
    },
  ])('$name', ({ agents, workload, architecture, expected }) => {
    const metrics = run(trialCount(1500, 4000), agents, { rate: RATE, ...workload }, architecture);
    expect(metrics['environment.sojourn'] / expected).toBeCloseTo(1, 1);
  });
});
