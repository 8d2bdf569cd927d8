import { expect, it } from 'vitest';
import { catalog } from '../../../src/engine/catalog.ts';
import type { Entry } from '../../../src/engine/contract/entry.ts';
import { single } from '../../../src/engine/contract/scenario.ts';
import { gossip } from '../../../src/engine/modules/protocols/dissemination/gossip/index.ts';
import { checkWeaknesses } from '../../../src/node/package/checkWeaknesses.ts';
import { addModule } from '../../../src/node/package/register.ts';

const clause = 'it never repeats a message';
const words = 'Without it';
const test = { words, path: 'network.loss', value: 0 };

const withWeaknesses = (weaknesses: unknown) => ({ ...gossip, id: 'mine', profile: { weaknesses } }) as Entry;

it.each([
  [{ clause, test }, 'profile.weaknesses: not a list'],
  [[null], 'profile.weaknesses[0].clause: missing'],
  [[{ clause: `${clause}.`, test }], 'clause: ends with a full stop'],
  [[{ clause, test }, { clause }], 'profile.weaknesses[1].test.words: missing'],
  [[{ clause, test: { words } }], 'test.path: missing'],
  [[{ clause, test: { ...test, path: 'network.los' } }], 'test.path: "network.los"; expected a parameter'],
  [[{ clause, test: { ...test, path: 'protocol.hubSeconds' } }], 'test.path: "protocol.hubSeconds"'],
  [[{ clause, test: { words, path: 'faults.crashes' } }], 'test.path: "faults.crashes"'],
  [[{ clause, test: { words, path: 'network.loss' } }], 'test.value: missing'],
  [[{ clause, test: { ...test, value: 5 } }], 'test.value: 5; expected a number from 0'],
  [[{ clause, test: { ...test, path: 'faults.crash' } }], 'test.value: 0; expected none'],
  [[{ clause, test, measure: ['messages'] }], 'measure: not text'],
  [[{ clause, test, when: { key: 'mode', is: ['pull'] } }], 'when: not a list'],
  [[{ clause, test, when: [{ key: 'mode', is: 'pull' }] }], 'when: malformed condition'],
  [[{ clause, test, when: [{ key: 'mood', is: ['pull'] }] }], 'when: "mood"'],
  [[{ clause, test, when: [{ key: 'mode', is: ['pul'] }] }], 'when: mode: "pul"; expected one of push'],
])('the weaknesses %j are refused', (weaknesses, message) => {
  expect(() => addModule('protocol', withWeaknesses(weaknesses))).toThrow(message);
  expect(catalog.protocol.has('mine')).toBe(false);
});

it('a test may switch off a fault from the same file', () => {
  const entry = withWeaknesses([{ clause, test: { words, path: 'faults.fog' } }]);
  const fog = { ...catalog.faults.get('crash')!, id: 'fog' };
  expect(checkWeaknesses({ family: 'protocol', entry }, [{ family: 'faults', entry: fog }])).toBeUndefined();
});

it('the built-in weaknesses pass the same check', () => {
  const modules = single
    .flatMap((family) => [...catalog[family].values()].map((entry) => ({ family, entry })))
    .filter(({ entry }) => entry.profile?.weaknesses);
  expect(modules.length).toBeGreaterThan(0);
  for (const module of modules) expect(checkWeaknesses(module, []), module.entry.id).toBeUndefined();
});
