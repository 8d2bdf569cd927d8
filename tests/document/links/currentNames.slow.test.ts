import { expect, it } from 'vitest';
import { loadLink } from '../../../src/document/links/load.ts';
import { questionIds } from '../../../src/content/questions/ids.ts';
import { describe as describeCatalog } from '../../../src/engine/describe.ts';
import { runLabels } from '../../../src/document/lineup.ts';
import { modulesOf } from '../../../src/document/parameters.ts';
import presets from './corpus/v1-presets.json';

const catalog = describeCatalog();

it('has a control for every setting of version 1 presets and of questions, and a name for every run', () => {
  for (const link of [...presets.map((preset) => preset.link), ...questionIds]) {
    const { document } = loadLink(link);
    const modules = modulesOf(catalog, document.scenario);
    const unknown = modules.flatMap(({ choice, description }) =>
      Object.keys(choice).filter((key) => key !== 'id' && !(key in description.params)),
    );
    expect(modules.map(({ choice }) => choice)).toEqual(
      catalog.flatMap(({ family }) => document.scenario[family] ?? []),
    );
    expect(unknown).toEqual([]);
    expect(new Set(runLabels(catalog, document)).size).toBe(document.pinned.length + 1);
  }
});

it('says that a run got the settings of another only during playback', () => {
  const { document } = loadLink('playground?example=retry-storm');
  const commands = [{ time: 15, do: 'set', path: 'architecture.retryBudget', value: 0.1 }] as const;
  expect(runLabels(catalog, { ...document, commands })).toEqual([
    'Retry budget of 10% (set during the run)',
    'Retry budget of 10%',
  ]);
});
