import { describe, expect, it } from 'vitest';
import type { Entry } from '../../../src/engine/contract/entry.ts';
import { catalog, sections } from '../../../src/engine/catalog.ts';
import { listModuleFiles } from '../../../src/node/generate/moduleLoaders.ts';
import moduleFiles from '../../../src/worker/moduleFiles.json' with { type: 'json' };
import { moduleLoaders } from '../../../src/worker/moduleLoaders.ts';

const modules = import.meta.glob<Record<string, unknown>>('../../../src/engine/**/*.ts', { eager: true });
const registered = new Set<unknown>(Object.values(catalog).flatMap((family) => [...family.values()]));

const isEntry = (value: unknown): value is Entry =>
  typeof value === 'object' &&
  value !== null &&
  ['id', 'label', 'summary', 'source', 'params'].every((key) => key in value);

const exportedEntries = Object.entries(modules).flatMap(([path, exported]) =>
  Object.entries(exported)
    .filter(([, value]) => isEntry(value))
    .map(([name, value]) => ({ path: path.replace('../../../', ''), name, value })),
);

describe('the registry', () => {
  it('finds modules to check', () => {
    expect(exportedEntries.length).toBeGreaterThan(3);
  });

  it('registers every module that an engine file exports', () => {
    const unregistered = exportedEntries.filter(({ value }) => !registered.has(value));
    expect(unregistered.map(({ path, name }) => `${path} exports ${name}, which is not registered`)).toEqual(
      [],
    );
  });

  it('registers only modules that an engine file exports', () => {
    const exported = new Set<unknown>(exportedEntries.map(({ value }) => value));
    const unexported = [...registered].filter((entry) => !exported.has(entry)) as Entry[];
    expect(unexported.map((entry) => entry.id)).toEqual([]);
  });

  it.each(Object.entries(catalog))(
    'has a loader for every %s, after `npm run generate`',
    async (family, all) => {
      const loaded = await Promise.all(Object.values(moduleLoaders[family]).map((load) => load()));
      expect(Object.keys(moduleLoaders[family])).toEqual([...all.keys()]);
      expect(loaded).toEqual([...all.values()]);
    },
  );

  it('lists the file of every module, after `npm run generate`', () => {
    expect(moduleFiles).toEqual(listModuleFiles());
  });

  it('shows every family in a section', () => {
    expect(sections.map(({ family }) => family).toSorted()).toEqual(Object.keys(catalog).toSorted());
  });
});
