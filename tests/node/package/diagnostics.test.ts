import { expect, it, onTestFinished } from 'vitest';
import { base } from '../../../src/analysis/conformance/scenarios.ts';
import { add, catalog } from '../../../src/engine/catalog.ts';
import type { Protocol } from '../../../src/engine/contract/protocol.ts';
import { flooding } from '../../../src/engine/modules/protocols/dissemination/flooding.ts';
import { addDiagnostics } from '../../../src/node/package/diagnostics.ts';
import { type Outcome, run } from '../../../src/node/package/run.ts';

function runWith(changes: object, hasDiagnostics = true): Outcome {
  const module = { ...flooding, id: 'mine', ...changes } as Protocol;
  const remove = (): void => void (catalog.protocol as Map<string, unknown>).delete('mine');
  onTestFinished(remove);
  remove();
  if (hasDiagnostics) addDiagnostics(module);
  add('protocol', module);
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
  const changes = { share, onMessage: () => undefined };
  const { warnings, measures } = runWith(changes);
  expect(warnings).toEqual([
    'The module "mine" has the function onMessage, which is not a hook, so the simulation never calls it.',
    'The module "mine" sends message kind 3; expected an index into its list of messages, whose length is 1.',
    'The module "mine" sends from agent 0 to 12, which are not linked; expected a neighbour, or host.route.',
    'The module "mine" sets timer 0; expected an index into its list of timers, whose length is 0.',
    'The module "mine" sets a timer, but has no onTimer hook.',
  ]);
  expect(measures).toEqual(runWith(changes, false).measures);
});
