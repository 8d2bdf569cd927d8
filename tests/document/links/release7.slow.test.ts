/** What release 0.7 added must still be accepted. Its files are frozen in corpus/release-0.7. */
import { describe, expect, it, onTestFinished } from 'vitest';
import { formerProgressKey } from '../../../src/app/lessons/store/former/upgrade.ts';
import { loadJson, loadLink } from '../../../src/document/links/load.ts';
import { documentToJson } from '../../../src/document/links/savedFile.ts';
import { builtInLessons } from '../../../src/teaching/lessons/library/index.ts';
import { loadLesson } from '../../../src/teaching/lessons/load.ts';
import { add, catalog } from '../../../src/engine/catalog.ts';
import * as library from '../../../src/node/package/index.ts';
import { BUILD_TIMEOUT_MS, expectModules, expectSavedResults, openRelease } from './releases.ts';

const { pathTo, readJson, importModules } = openRelease('0.7');
const [links, storage] = ['links', 'storage'].map(readJson);

describe('names', { timeout: BUILD_TIMEOUT_MS }, () => {
  it('all modules keep their parameters and metrics', () => expectModules(readJson('parts')));

  it('modules with the renamed hooks give the same readings', async () => {
    const modules = await importModules('typed', 'mts');
    for (const [family, id] of [
      ['environment', 'lever'],
      ['remedies', 'lenient'],
      ['learner', 'reader'],
    ] as const) {
      add(family, modules[id]);
      onTestFinished(() => void (catalog[family] as Map<string, unknown>).delete(id));
    }
    const { scenario, measures } = readJson('typed');
    expect(library.run(scenario, { seconds: 5 }).measures).toMatchObject(measures);
  });

  it.each(Object.entries<object[]>(readJson('examples')))(
    'the example %s opens, as do its runs of that release',
    (id, [main, ...pinned]) => {
      expect(loadLink(`#playground?example=${id}`).document.example).toBe(id);
      expect(loadJson({ ...main, pinned }).document).toMatchObject({ ...main, pinned });
    },
  );
});

describe('saved work', () => {
  it.each(['scouts', 'cashiers'])('%s opens whole, and keeps its display settings when saved', (name) => {
    const saved = readJson(`saved-${name}`);
    expectSavedResults(saved, [pathTo(`saved-${name}.json`), links[name]], 10);
    for (const { document } of [loadJson(saved), loadLink(links[name])])
      expect(documentToJson(document)).toMatchObject({ view: saved.view, display: saved.display });
  });

  it.each(Object.entries<{ link: string; values: object; later?: object }>(readJson('cards')))(
    'a link to %s keeps values between its sliders’ stops',
    (_id, { link, values, later = {} }) => {
      const { scenario, commands } = loadLink(link).document;
      for (const [path, value] of Object.entries({ ...values, ...later })) {
        const change = commands.findLast((command) => command.path === path);
        if (change) expect(change.value, path).toBe(value);
        else expect(scenario).toHaveProperty(path, value);
      }
    },
  );
});

describe('tours', () => {
  const file = readJson('village.lesson');

  it('the built-in one keeps the order of its steps', () => {
    const steps = builtInLessons.find(({ id }) => id === 'tour')?.lesson.steps;
    expect(steps?.map(({ title }) => title)).toEqual(readJson('tour-titles'));
  });

  it('a user’s own keeps its chapters and actions, in a file and in a stored draft', () => {
    const draft = JSON.parse(storage[`murmuration.lesson-draft.${links.draft.split('/').at(-1)}`]);
    const steps = file.steps.map(({ title, text, chapter, action, overview }: Record<string, unknown>) =>
      JSON.parse(JSON.stringify({ title, text, chapter, action, overview })),
    );
    for (const json of [file, { format: file.format, version: file.version, ...draft }])
      expect(loadLesson(json).lesson).toMatchObject({ tour: true, steps });
  });

  it('stored progress is found from its link', () => {
    const [, id] = links.tour.split('/');
    expect(Object.keys(storage)).toContain(`murmuration.lesson-progress.${formerProgressKey(id)}`);
  });
});
