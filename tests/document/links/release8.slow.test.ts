/** What release 0.8 added must still be accepted. Its files are frozen in corpus/release-0.8. */
import { describe, expect, it } from 'vitest';
import { buildRoster } from '../../../src/app/lessons/results/store/roster.ts';
import { formerProgressKey } from '../../../src/app/lessons/store/former/upgrade.ts';
import { readResult } from '../../../src/app/lessons/store/resultFile.ts';
import { loadJson, loadLink } from '../../../src/document/links/load.ts';
import { documentToJson } from '../../../src/document/links/savedFile.ts';
import { builtInLessons } from '../../../src/teaching/lessons/library/index.ts';
import { loadLesson, loadPackedLesson } from '../../../src/teaching/lessons/load.ts';
import * as library from '../../../src/node/package/index.ts';
import { BUILD_TIMEOUT_MS, expectModules, expectSavedResults, openRelease } from './releases.ts';

const { pathTo, readJson } = openRelease('0.8');
const [links, storage] = ['links', 'storage'].map(readJson);

describe('names', { timeout: BUILD_TIMEOUT_MS }, () => {
  it('all modules keep their parameters and metrics', () => {
    const parts = Object.entries<{ defaults: object; measures: string[] }>(readJson('parts'));
    expectModules(
      Object.fromEntries(
        parts.map(([name, { defaults, measures }]) => [name, { params: Object.keys(defaults), measures }]),
      ),
    );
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
  it.each(['lookouts', 'renamed'])('%s gives the same results from its file and its link', (name) =>
    expectSavedResults(readJson(`saved-${name}`), [pathTo(`saved-${name}.json`), links[name]], 10),
  );

  it('keeps its sliders’ stops, its limit and a value between the stops', () => {
    const { scenario, view, display } = readJson('saved-lookouts');
    expect(display.sliderStops.agents).not.toContain(scenario.agents);
    for (const { document } of [loadJson(readJson('saved-lookouts')), loadLink(links.lookouts)])
      expect(documentToJson(document)).toMatchObject({ scenario, view, display });
  });

  it('keeps the names and designs of runs that were renamed and swapped', () => {
    const saved = readJson('saved-renamed');
    const { example, label, design, pinned } = saved;
    for (const { document } of [loadJson(saved), loadLink(links.renamed)])
      expect(documentToJson(document)).toMatchObject({ example, label, design, pinned });
  });

  it('homework on an example that is named by its id is accepted', () => {
    const versions = loadLesson(readJson('by-id.lesson')).named?.versions ?? [];
    const file = { fileName: 'by-id.result.json', result: readResult(readJson('by-id.result')) };
    expect(buildRoster([file], versions)).toMatchObject({ students: [file], problems: [] });
  });
});

describe('tours', () => {
  const { format, version, models: _models, ...tour } = readJson('coast.lesson');
  const [, id] = links.tour.split('/');

  it('the built-in one keeps the order of its steps', () => {
    const steps = builtInLessons.find((entry) => entry.id === 'when-and-why')?.lesson.steps;
    expect(steps?.map(({ title }) => title)).toEqual(readJson('tour-titles'));
  });

  it('a user’s own keeps its guesses, findings and ending, in a file, a link and a stored draft', () => {
    const draft = JSON.parse(storage[`murmuration.lesson-draft.${links.draft.split('/').at(-1)}`]);
    const loaded = [
      loadLesson(readJson('coast.lesson')),
      loadPackedLesson(id),
      loadLesson({ format, version, ...draft }),
    ];
    for (const one of loaded) expect(one).toMatchObject({ lesson: tour, notices: [] });
  });

  it('stored progress is found from its link', () =>
    expect(Object.keys(storage)).toContain(`murmuration.lesson-progress.${formerProgressKey(id)}`));
});

it('the library names a saved file that is given to the reader of another kind', async () => {
  const saved = pathTo('saved-renamed.json');
  await expect(library.attempts(saved)).rejects.toThrow('a saved scenario; expected traces or an evaluation');
  expect(() => library.fit(saved)).toThrow('a saved scenario; expected measurements');
  expect(() => library.run(pathTo('by-id.result.json'))).toThrow('a student’s result; expected a scenario');
});
