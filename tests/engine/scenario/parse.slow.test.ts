import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { catalog } from '../../../src/engine/catalog.ts';
import { checkValue } from '../../../src/engine/contract/values.ts';
import { parseScenario } from '../../../src/engine/scenario/parse.ts';
import { scenarioSchema } from '../../../src/node/generate/schema.ts';
import { everyEntry } from '../../helpers/catalogEntries.ts';

const minimal = {
  version: 1,
  seed: 7,
  agents: 40,
  topology: { id: 'ring' },
  network: { id: 'constant' },
  protocol: { id: 'gossip', mode: 'push' },
  environment: { id: 'facts' },
};

const listProblems = (json: unknown) => {
  const parsed = parseScenario(json);
  return parsed.ok ? [] : parsed.problems.map(({ message }) => message);
};

test('omitted parameters get their defaults', () => {
  const parsed = parseScenario(minimal);
  if (!parsed.ok) throw new Error(parsed.problems[0].message);
  expect(parsed.scenario.protocol.fanout).toBe(1);
});

test('each error names the path, the value and what was expected', () => {
  expect(listProblems({ ...minimal, agents: 0 })).toEqual([
    'agents: 0; expected a whole number from 1 to 1000000',
  ]);
  expect(listProblems({ ...minimal, protocol: { id: 'gossip', fanout: 1.5 } })).toEqual([
    'protocol.fanout: 1.5; expected a whole number from 1 to 16',
  ]);
  expect(listProblems({ ...minimal, protocol: { id: 'gossip', speed: 2 } })[0]).toMatch(
    /^protocol\.speed: gossip has no such parameter; expected one of mode, fanout/,
  );
  expect(listProblems({ ...minimal, topology: { id: 'moebius' } })[0]).toMatch(
    /^topology\.id: "moebius"; expected one of complete/,
  );
  expect(listProblems({ ...minimal, colour: 'red' })[0]).toMatch(/^"colour" is not a field of a scenario/);
  expect(listProblems([])).toEqual(['scenario: []; expected an object']);
  const [faults, remedies] = ['loss', 'repeat'].map((id) => Array.from({ length: 6 }, () => ({ id })));
  expect(listProblems({ ...minimal, faults, remedies })).toEqual([
    'remedies: 6 mitigations and 6 faults; expected at most 11 in total',
  ]);
});

test('the error for any invalid parameter quotes the value', () => {
  const withoutMessage = everyEntry.flatMap(({ entry, name }) =>
    Object.entries(entry.params)
      .filter(
        ([, param]) => !checkValue(param, { deep: [1] }, 'here')?.startsWith('here: {"deep":[1]}; expected '),
      )
      .map(([key]) => `${name} ${key}`),
  );
  expect(withoutMessage).toEqual([]);
});

test('arbitrary JSON gives either a valid scenario or a list of problems', async () => {
  const nearScenario = fc.record(
    {
      version: fc.oneof(fc.constant(1), fc.jsonValue()),
      seed: fc.oneof(fc.integer(), fc.jsonValue()),
      agents: fc.oneof(fc.integer(), fc.jsonValue()),
      topology: fc.oneof(fc.constant({ id: 'ring' }), fc.jsonValue()),
      network: fc.oneof(fc.constant({ id: 'constant' }), fc.jsonValue()),
      protocol: fc.oneof(fc.record({ id: fc.constant('gossip'), fanout: fc.jsonValue() }), fc.jsonValue()),
      environment: fc.oneof(fc.constant({ id: 'facts' }), fc.jsonValue()),
      faults: fc.jsonValue(),
    },
    { requiredKeys: [] },
  );
  await fc.assert(
    fc.property(fc.oneof(nearScenario, fc.jsonValue()), (json) => {
      const parsed = parseScenario(json);
      if (parsed.ok) expect(catalog.protocol.has(parsed.scenario.protocol.id)).toBe(true);
      else expect(parsed.problems.length).toBeGreaterThan(0);
    }),
    { numRuns: 1000 },
  );
});

test('a __proto__ key is rejected and does not pollute Object.prototype', () => {
  const json = JSON.parse('{"version":1,"__proto__":{"agents":5},"protocol":{"id":"constructor"}}');
  expect(listProblems(json).join('\n')).toMatch(/__proto__/);
  expect(({} as Record<string, unknown>).agents).toBeUndefined();
});

test('the published schema matches the catalog (npm run generate rewrites it)', async () => {
  await expect(`${JSON.stringify(scenarioSchema(), null, 1)}\n`).toMatchFileSnapshot(
    '../../../public/scenario.schema.json',
  );
});
