import { expect, it } from 'vitest';
import { headlineOf } from '../../../src/node/generate/headlines.ts';

async function stateDepartment(architecture?: { id: string; budget: number }): Promise<string> {
  const scenario = {
    version: 1,
    seed: 1,
    agents: 8,
    topology: { id: 'complete' },
    network: { id: 'constant', meanSeconds: 10 },
    protocol: { id: 'flooding' },
    environment: { id: 'triage', perHour: 18 },
    architecture,
  } as const;
  const { text } = await headlineOf({ scenario, commands: [], pinned: [], view: { duration: 20 * 3600 } });
  return text;
}

it('says why more agents do not help a team in an emergency department', async () => {
  expect(await stateDepartment({ id: 'centralized', budget: 1e6 })).toMatch(
    /little difference.*a team replaces the usual staff.*one case at a time\.$/,
  );
});

it('says nothing of teams where the usual staff works', async () => {
  expect(await stateDepartment()).toMatch(/^More agents help[^.]*\.$/);
});
