/**
 * A reminder to test the rule of a new parameter. It reads only names, so it cannot tell whether a test is a good one,
 * or which of a file's modules gets a key.
 */
import { expect, it } from 'vitest';
import { catalog } from '../../../src/engine/catalog.ts';
import { filesUnder, listImports, parseFile, walk } from '../../helpers/source.ts';

/** Parameters that the engine's tests need not set, and why. */
const exceptions = {
  'environment dataset: targetColumn': 'Applied before the engine runs; see tests/input/columns.test.ts.',
  'environment dataset: featureColumns': 'Applied before the engine runs; see tests/input/columns.test.ts.',
  'architecture monolith: serviceNames': 'Only changes labels.',
};

/** The strings in a test and its helpers, and the keys that they set in an object or by a path such as "network.loss". */
function readNames(test: string): { strings: Set<string>; keys: Set<string> } {
  const strings = new Set<string>();
  const keys = new Set<string>();
  const helpers = listImports(test)
    .map(({ to }) => to)
    .filter((path) => /^tests\/.*\.ts$/.test(path));
  for (const path of [test, ...helpers])
    walk(parseFile(path), (node) => {
      if (node.type === 'ObjectExpression')
        for (const property of node.properties)
          if (property.type === 'Property' && property.key.type === 'Identifier') keys.add(property.key.name);
      if (node.type !== 'Literal' || typeof node.value !== 'string') return;
      strings.add(node.value);
      const segments = node.value.split('.');
      if (segments.length > 1 && segments[0] in catalog) keys.add(segments[segments.length - 1]);
    });
  return { strings, keys };
}

/** Modules of one family share a parameter if its key and label are the same. A test of any of them counts. */
function listParameters() {
  const parameters = new Map<string, { family: string; key: string; modules: string[] }>();
  for (const [family, entries] of Object.entries(catalog))
    for (const { id, params } of entries.values())
      for (const [fullKey, { label, item }] of Object.entries(params)) {
        // The items of a list share their fields, so `limit1` to `limit6` are tested as `limit`.
        const key = item ? fullKey.slice(0, -String(item.number).length) : fullKey;
        const name = `${family} ${key} ${item?.label ?? label}`;
        parameters.set(name, { family, key, modules: [...(parameters.get(name)?.modules ?? []), id] });
      }
  return [...parameters.values()];
}

it('every parameter is set in a test that names its module', () => {
  const folders = ['tests/engine/modules', 'tests/engine/kernel', 'tests/programs'];
  const tests = folders.flatMap((folder) => filesUnder(folder, /\.test\.ts$/)).map(readNames);
  const untested = listParameters()
    .filter(
      ({ key, modules }) =>
        !tests.some(({ keys, strings }) => keys.has(key) && modules.some((id) => strings.has(id))),
    )
    .map(({ family, modules, key }) => `${family} ${modules[0]}: ${key}`);
  expect(untested, 'Test the rule in an options.test.ts under tests/engine/modules').toEqual(
    Object.keys(exceptions),
  );
});
