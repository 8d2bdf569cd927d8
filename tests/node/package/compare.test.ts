import { expect, it } from 'vitest';
import { compare } from '../../../src/node/package/compare.ts';

const options = {
  scenario: {
    version: 1,
    seed: 1,
    agents: 20,
    topology: { id: 'complete' },
    network: { id: 'constant' },
    protocol: { id: 'gossip' },
    environment: { id: 'facts', limit: 1 },
  },
  designs: { flooding: { 'protocol.id': 'flooding' }, gossip: { 'protocol.id': 'gossip' } },
  within: { 'network.meanSeconds': [0.01, 0.1] },
  seeds: 2,
  settings: 3,
  threads: 0,
} as const;

it('takes the direction that the metric declares, unless it is given', async () => {
  const delay = { ...options, measure: 'environment.delay' };
  expect(await compare(delay)).toMatchObject({ better: 'less', holds: { share: 0 } });
  expect(await compare({ ...delay, better: 'more' })).toMatchObject({ better: 'more', holds: { share: 1 } });
});

it.each(['world.seconds', 'world.sent/world.alive'])('calls nothing better by %s', async (measure) => {
  expect(await compare({ ...options, measure })).not.toHaveProperty('better');
});

it.each([0, 0.25])('refuses a range from %d to 1, whose end would be one agent', async (from) => {
  const scenario = { ...options.scenario, faults: [{ id: 'crash', law: 'once' }] };
  const within = { 'faults.0.many': [from, 1] } as const;
  await expect(compare({ ...options, scenario, within, measure: 'world.sent' })).rejects.toThrow(
    'expected numbers of agents throughout',
  );
});
