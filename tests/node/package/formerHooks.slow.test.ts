/* oxlint-disable typescript/no-deprecated -- These modules are written as for earlier releases. */
import { expect, it, onTestFinished } from 'vitest';
import { base } from '../../../src/analysis/conformance/scenarios.ts';
import { add, catalog } from '../../../src/engine/catalog.ts';
import type { Entry } from '../../../src/engine/contract/entry.ts';
import {
  FORMER_HOOK_NAMES,
  FORMER_HOST_NAMES,
  FORMER_LOG_NAMES,
} from '../../../src/engine/contract/formerNames.ts';
import type { Scenario } from '../../../src/engine/contract/scenario.ts';
import { LayerHost } from '../../../src/engine/kernel/host/layerHost.ts';
import { EventLog } from '../../../src/engine/kernel/recording/eventLog.ts';
import { openWorld } from '../../../src/engine/open.ts';
import { define, type Family } from '../../../src/node/package/define.ts';
import { withCurrentHookNames } from '../../../src/node/package/formerHooks.ts';
import { run } from '../../../src/node/package/run.ts';

const heading = { id: 'mine', label: 'Mine', summary: 'A test.', source: 'A test.', params: {} };

function install(family: Family, module: Entry): void {
  add(family, withCurrentHookNames(family, module));
  onTestFinished(() => void (catalog[family] as Map<string, unknown>).delete('mine'));
}

/** A built-in module as it would have been written before the hooks were renamed. */
function withFormerHooks(family: Family, id: string): Entry {
  const module: Record<string, unknown> = { ...catalog[family].get(id), id: 'mine' };
  for (const [former, current] of Object.entries(FORMER_HOOK_NAMES)) {
    if (current in module) module[former] = module[current];
    delete module[current];
  }
  return Object.freeze(module) as unknown as Entry;
}

const noise = [{ id: 'garbled', law: 'once', atSeconds: 0, lastsSeconds: 0, many: 1000, bitErrors: 0.001 }];
const team = { environment: { id: 'tasks' }, architecture: { id: 'centralized' }, agents: 4 };

it.each<[Family, string, Partial<Scenario>]>([
  ['protocol', 'raft', { agents: 5, environment: { id: 'records' } }],
  ['environment', 'grid-world', { agents: 2, learner: { id: 'linear-td' } }],
  ['remedies', 'correct', { faults: noise }],
  ['remedies', 'patience', { agents: 6, protocol: { id: 'heartbeat' } }],
  ['remedies', 'checkpoints', team],
  ['remedies', 'copies', team],
])('%s %s gives the same result under its former hook names', (family, id, settings) => {
  install(family, withFormerHooks(family, id));
  const runAs = (name: string) =>
    run(
      { ...base, ...settings, [family]: family === 'remedies' ? [{ id: name }] : { id: name } },
      { seconds: 60 },
    );
  expect(runAs('mine').measures).toEqual(runAs(id).measures);
});

it('a former hook wins, and still reaches a helper that has the current name', () => {
  const module = {
    ...heading,
    init: () => null,
    perform() {
      return `the hook, and ${this.step()}`;
    },
    step: () => 'the helper',
  };
  expect((withCurrentHookNames('environment', module) as typeof module).step()).toBe(
    'the hook, and the helper',
  );
});

it('a helper or a value that merely has a current name is not a hook', () => {
  const module = { ...heading, step: () => 1, timeout: () => 2, onTimer: 3 };
  expect(withCurrentHookNames('protocol', module)).toMatchObject({
    step: undefined,
    timeout: undefined,
    onTimer: undefined,
  });
});

it('the host, its log and its environment answer to former names', () => {
  const world = openWorld({ ...base, environment: { id: 'grid-world' }, learner: { id: 'q-learning' } });
  const { host } = world.layers[0];
  expect(host).toBeInstanceOf(LayerHost);
  for (const [object, names] of [
    [host, FORMER_HOST_NAMES],
    [EventLog.prototype, FORMER_LOG_NAMES],
    [host.play ?? {}, { sense: 'observe', perform: 'step' }],
  ] as const)
    for (const [former, current] of Object.entries(names)) {
      expect(Reflect.get(object, current), current).toBeDefined();
      expect(Reflect.get(object, former), former).toBe(Reflect.get(object, current));
    }
  expect(host.patience(0, 1, 7)).toBe(7);
});

it('foretellsNumbers still gets the state, and wins over isRegression', () => {
  install(
    'environment',
    define.environment({
      ...heading,
      init: () => ({ classes: 0 }),
      gradient: () => undefined,
      foretellsNumbers: ({ classes }) => classes === 0,
      isRegression: () => false,
    }),
  );
  const { training } = openWorld({ ...base, environment: { id: 'mine' } }).layers[0].host;
  expect([training?.foretellsNumbers(), training?.isRegression()]).toEqual([true, true]);
});
