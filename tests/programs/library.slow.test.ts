import { expect, it, vi } from 'vitest';
import { parseAssignment } from '../../src/node/cli/arguments.ts';
import { run, study } from '../../src/node/package/index.ts';
import { LIMITS } from '../../src/programs/limits.ts';
import { flooding, pushGossip } from '../../src/programs/sources/dissemination.ts';
import { createTempFolder } from '../helpers/folder.ts';
import { withProtocol } from './helpers.ts';

const tempFile = createTempFolder();
const builtIn = withProtocol('', { protocol: { id: 'gossip', mode: 'push' } });

it('--set protocol.source=@FILE replaces the protocol with a program', () => {
  const file = tempFile('flooding.js', flooding);
  const { ended, measures } = run(builtIn, { set: parseAssignment(`protocol.source=@${file}`), seconds: 9 });
  expect([ended, measures['world.sent']]).toEqual(['converged', 16]);
});

it('a study varies the parameters of a program', async () => {
  const { rows } = await study({
    scenario: withProtocol(pushGossip, { agents: 2 }),
    vary: { 'protocol.fanout': [1, 4] },
    measure: ['world.sent'],
    seconds: 0.001,
    seeds: 1,
    threads: 0,
  });
  expect(rows.map(({ measures }) => measures['world.sent'])).toEqual([1, 4]);
});

it('a failed program is an error, and a broken property is a result', () => {
  expect(() => run(withProtocol('agent({\n onUpdate() { throw new Error("oops"); } });'))).toThrow(
    'The program failed with seed 1. Line 2: oops (agent 0 at 0 s)',
  );
  expect(run(withProtocol('agent({ init() { me.lead(1); } });'))).toMatchObject({
    ended: 'violated',
    warnings: [
      'Election safety: Agents 0 and 1 both lead term 1.',
      expect.stringContaining('after 0 simulated seconds'),
    ],
  });
});

it('the watchdog stops a built-in function that never returns, and later runs work', () => {
  const limit = vi.spyOn(LIMITS as { watchdogSeconds: number }, 'watchdogSeconds', 'get');
  const endless = withProtocol('agent({ init() { [].includes.call({ length: 2 ** 53 - 1 }, 1); } });');
  // Compiling first keeps it out of the shortened time limit.
  expect(() => run({ ...endless, agents: 0 })).toThrow('agents: 0');
  limit.mockReturnValue(0.5);
  try {
    expect(() => run(endless)).toThrow('in built-in functions');
  } finally {
    limit.mockRestore();
  }
  expect(run(withProtocol(flooding)).ended).toBe('converged');
});
