import { expect, it } from 'vitest';
import { runCheck } from '../../../src/programs/runCheck.ts';
import type { CheckRequest } from '../../../src/programs/check.ts';
import { createCheckRunner } from '../../../src/programs/checks/runner.ts';
import { trialCount } from '../../helpers/sample.ts';
import { withProtocol } from '../helpers.ts';
import { correct, mutants } from './mutants.ts';

const runner = createCheckRunner();
/** No default check of these programs makes fewer runs. */
const MAX_RUNS = 1600;
const BATCH = 10;

const asFile = (source: string, runs?: number): CheckRequest => ({
  scenario: withProtocol(source),
  settings: { runs },
  varies: { agents: true, workload: true },
});

async function findsFailure(source: string): Promise<boolean> {
  for (let first = 0; first < MAX_RUNS; first += BATCH) {
    const runs = Array.from({ length: BATCH }, (_, i) => first + i);
    if ((await runner.perform(asFile(source), runs)).some(({ broken }) => broken.length > 0)) return true;
  }
  return false;
}

it.each(Object.entries(correct))(
  'passes a correct program: %s',
  { timeout: 60_000 },
  async (_name, source) => {
    const { properties, tried } = await runCheck(asFile(source, trialCount(40, 400)), [runner]);
    expect(properties.filter(({ failures }) => failures > 0)).toEqual([]);
    expect(tried.agents).toEqual(expect.arrayContaining([3, 4, 5]));
  },
);

const sampled = Object.entries(mutants).filter((_, index) => index % trialCount(8, 1) === 0);

it.each(sampled)('finds that %s', { timeout: 60_000 }, async (_name, source) => {
  expect(await findsFailure(source)).toBe(true);
});

it('explains a read that is not linearizable', { timeout: 60_000 }, async () => {
  const { properties } = await runCheck(asFile(mutants['a register does not write back']), [runner]);
  const broken = properties.filter(({ failures }) => failures > 0);
  expect(broken.map(({ id }) => id)).toEqual(['linearizability']);
  expect(broken[0].counterexample?.text).toMatch(
    /^A read of register \d returned \d+, although a read that returned \d+ had/,
  );
});
