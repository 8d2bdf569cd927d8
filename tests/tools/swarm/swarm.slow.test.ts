import { expect, test } from 'vitest';
import { faults } from '../../../src/engine/modules/faults/index.ts';
import { protocols } from '../../../src/engine/modules/protocols/index.ts';
import { profiles } from './profiles.ts';
import { randomScenario } from './randomScenario.ts';
import { shrink } from './shrink.ts';
import { parseProgress } from './sweepProgress.ts';
import { runTrial } from './trial.ts';

// Each protocol's own tests run a few swarm seeds. The full check is `npm run hunt -- swarm --seeds 10000`.
const FAULT_KINDS = [
  'crash',
  'restart',
  'fast restart',
  'lost write',
  'partition',
  'loss',
  'duplication',
  'reordering',
  'skew',
  'garbled',
  'slow',
  'hang',
  'loss on links',
];

test('every profile names a registered protocol', () => {
  expect(profiles.map(({ protocol }) => protocol).filter((id) => !protocols.has(id))).toEqual([]);
});

test('each kind of fault occurs in more than 10% of the scenarios', () => {
  const [profile] = profiles;
  const counts = new Map<string, number>();
  for (let seed = 1; seed <= 60; seed++)
    for (const kind of runTrial({ ...profile, units: 30 }, randomScenario(profile, seed)).injectedFaults)
      counts.set(kind, (counts.get(kind) ?? 0) + 1);
  for (const kind of FAULT_KINDS) expect(counts.get(kind) ?? 0, kind).toBeGreaterThan(6);
}, 120_000);

test('every registered fault is used by some scenario', () => {
  const usedFaults = new Set(
    profiles.flatMap((profile) =>
      Array.from({ length: 40 }, (_, seed) => randomScenario(profile, seed).faults as { id: string }[])
        .flat()
        .map(({ id }) => id),
    ),
  );
  expect([...faults.keys()].filter((id) => !usedFaults.has(id))).toEqual([]);
});

test('the scenario is a function of the seed', () => {
  const [profile] = profiles;
  expect(randomScenario(profile, 7)).toEqual(randomScenario(profile, 7));
  expect(randomScenario(profile, 7)).not.toEqual(randomScenario(profile, 8));
});

test('shrinking keeps only the fault that causes the failure', () => {
  const scenario = {
    agents: 5,
    network: { id: 'exponential', meanSeconds: 0.1 },
    faults: [{ id: 'loss' }, { id: 'crash' }, { id: 'skew' }],
  };
  const fails = (candidate: Record<string, unknown>) => JSON.stringify(candidate).includes('crash');
  expect(shrink(scenario, fails)).toEqual({
    agents: 3,
    network: { id: 'constant', meanSeconds: 0.1 },
    faults: [{ id: 'crash' }],
  });
});

test('parses saved sweep progress, and rejects other content with the expected format', () => {
  expect(parseProgress('{"raft": {"next": 101, "bad": [7]}}').raft).toEqual({ next: 101, bad: [7] });
  for (const text of ['{"raft": 101}', '{"raft": {"next": 101}}', '[]', 'null', '{'])
    expect(() => parseProgress(text), text).toThrow(/expected \{"raft"/);
});
