import { expect, test } from 'vitest';
import { study } from '../../../src/node/package/study.ts';
import { gossip } from '../../analysis/studies/gossip.ts';

/** With limited bandwidth, broadcast is fastest for few agents and gossip for many. */
const options = {
  scenario: {
    ...(gossip.scenario as object),
    network: { id: 'constant', meanSeconds: 0.1, bandwidth: 20_000 },
    environment: { id: 'facts', limit: 1, bytes: 1000 },
  },
  vary: { agents: [8, 512] },
  designs: {
    broadcast: { 'protocol.id': 'broadcast' },
    gossip: { 'protocol.id': 'gossip', 'protocol.mode': 'push-pull' },
  },
  measure: ['environment.allKnow'],
  seeds: 3,
  threads: 0,
};

test('refines where the best design changes, without repeating runs', async () => {
  let runs = 0;
  const { header, rows } = await study({ ...options, refine: 1, onProgress: (done) => void (runs = done) });
  expect(header.study.vary.agents).toEqual([8, 260, 512]);
  expect([rows.length, runs]).toEqual([18, 18]);
  // The rows equal those of a study that lists all three sizes from the start.
  expect(rows).toEqual((await study({ ...options, vary: { agents: [8, 260, 512] } })).rows);
});

test('refuses to refine into an output file, also under the alias', async () => {
  await expect(study({ ...options, refine: 1, out: 'rows.csv' })).rejects.toThrow(
    'refine cannot be combined with out',
  );
});
