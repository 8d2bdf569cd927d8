import { expect, it } from 'vitest';
import { atOnce } from '../../../src/engine/contract/resumable.ts';
import { completeScenario } from '../../../src/engine/scenario/parse.ts';
import { checkStateSize } from '../../../src/engine/stateSize.ts';
import { run } from '../../../src/node/package/run.ts';
import { study } from '../../../src/node/package/study.ts';
import { referenceScenario } from '../../reference/cases.ts';

const onCompleteGraph = (protocol: string, agents: number) => ({
  ...referenceScenario('protocol', protocol),
  agents,
  topology: { id: 'complete' },
});

function check(protocol: string, agents: number): void {
  const scenario = completeScenario(onCompleteGraph(protocol, agents));
  atOnce(checkStateSize(scenario, { n: agents, complete: true }, { bytes: 1e9 }));
}

it.each(['hotstuff', 'basic-hotstuff', 'pbft', 'phi-accrual', 'linear-consensus', 'opinion-dynamics'])(
  'refuses %s with 50,000 agents, and names the largest size that fits',
  (protocol) => {
    let limit = NaN;
    try {
      check(protocol, 50_000);
    } catch (error) {
      limit = Number(/too much memory.*at most (\d+)/.exec(String(error))?.[1]);
    }
    expect(limit).toBeGreaterThan(500);
    expect(() => check(protocol, limit)).not.toThrow();
    expect(() => check(protocol, limit + 100)).toThrow(`at most ${limit}`);
  },
);

it.each(['gossip', 'flooding', 'push-sum'])('accepts %s with a million agents', (protocol) => {
  expect(() => check(protocol, 1_000_000)).not.toThrow();
});

it('runs and studies check the memory before they allocate', async () => {
  const scenario = onCompleteGraph('hotstuff', 1_000_000);
  expect(() => run(scenario)).toThrow(/too much memory.*GB is available/);
  const options = { scenario, vary: { agents: [4, 1_000_000] }, measure: ['world.sent'], threads: 0 };
  await expect(study(options)).rejects.toThrow(/agents=1000000: .*too much memory/);
});
