import { expect, it, onTestFinished } from 'vitest';
import { base } from '../../../src/analysis/conformance/scenarios.ts';
import { add, catalog } from '../../../src/engine/catalog.ts';
import type { Protocol } from '../../../src/engine/contract/protocol.ts';
import { flooding } from '../../../src/engine/modules/protocols/dissemination/flooding.ts';
import { withDiagnostics } from '../../../src/node/package/diagnostics.ts';
import { addModule } from '../../../src/node/package/register.ts';
import { type Outcome, run } from '../../../src/node/package/run.ts';
import { study } from '../../../src/node/package/study.ts';

function runWith(changes: object, hasDiagnostics = true): Outcome {
  const module = { ...flooding, id: 'mine', ...changes } as Protocol;
  const remove = (): void => void (catalog.protocol as Map<string, unknown>).delete('mine');
  onTestFinished(remove);
  remove();
  add('protocol', hasDiagnostics ? withDiagnostics(module) : module);
  return run({ ...base, topology: { id: 'ring' }, protocol: { id: 'mine' } }, { seconds: 20 });
}

it('a correct module gets no warning and the same results', () => {
  expect(runWith({})).toEqual(runWith({}, false));
});

it('slips are reported once each, and the module still runs as before', () => {
  const share: Protocol['share'] = (_state, host, _values, agent, slot) => {
    host.send(agent, (agent + 12) % host.n, 3, slot);
    host.after(agent, 0, 1);
  };
  const changes = { share };
  const { warnings, measures } = runWith(changes);
  expect(warnings).toEqual([
    'The module "mine" sends message kind 3; expected an index into its list of messages, whose length is 1.',
    'The module "mine" sends from agent 0 to 12, which are not linked; expected a neighbour, or host.route.',
    'The module "mine" sets timer 0; expected an index into its list of timers, whose length is 0.',
    'The module "mine" sets a timer, but has no onTimer hook.',
  ]);
  expect(measures).toEqual(runWith(changes, false).measures);
});

it.each([
  [{ onMessage: () => undefined }, 'onMessage is not a hook'],
  [{ timeout: 100 }, 'timeout is the name of a hook; expected a function'],
  [{ timers: ['ring'] }, 'no onTimer'],
])('a module with %o is refused', (changes, message) => {
  expect(() => addModule('protocol', { ...flooding, id: 'mine', ...changes })).toThrow(message);
  expect(catalog.protocol.has('mine')).toBe(false);
});

it('registering leaves the user’s object as it is', () => {
  onTestFinished(() => void (catalog.protocol as Map<string, unknown>).delete('mine'));
  const module = { ...flooding, id: 'mine' };
  addModule('protocol', module);
  addModule('protocol', module);
  expect(module).toEqual({ ...flooding, id: 'mine' });
});

it('the library refuses an unknown option', async () => {
  expect(() => run(base, { second: 5 } as object)).toThrow('second: unknown option; expected one of seed');
  const options = { scenario: base, measure: ['sent'], spend: 5 };
  await expect(study(options)).rejects.toThrow('spend: unknown option');
});
