/** What release 0.12 added must still be accepted. Its files are frozen in corpus/release-0.12. */
import { csvParse } from 'd3';
import { describe, expect, it } from 'vitest';
import { identifyLesson } from '../../../src/app/lessons/store/identity.ts';
import { formerProgressKey } from '../../../src/app/lessons/store/former/upgrade.ts';
import { encodeResultFile } from '../../../src/app/lessons/store/resultFile.ts';
import { workOf } from '../../../src/app/lessons/store/work.ts';
import { mapTable } from '../../../src/app/views/sweep/draw/table.ts';
import { loadJson, loadLink } from '../../../src/document/links/load.ts';
import { documentToJson } from '../../../src/document/links/savedFile.ts';
import type { Lesson } from '../../../src/teaching/lessons/lesson.ts';
import { builtInLessons } from '../../../src/teaching/lessons/library/index.ts';
import { loadLesson, loadPackedLesson } from '../../../src/teaching/lessons/load.ts';
import { releasedLessons } from '../../../src/teaching/lessons/released.ts';
import { add } from '../../../src/engine/catalog.ts';
import { simulatedCurves } from '../../../src/findings/curves/reading.ts';
import { chooseRows, listRowPaths, planMap, readMap } from '../../../src/findings/map/plan.ts';
import { scalingStudies } from '../../../src/findings/points/studies.ts';
import { runnerFor } from '../../../src/node/generate/headlines.ts';
import * as library from '../../../src/node/package/index.ts';
import { gradeResult } from './marks.ts';
import { expectSavedResults, openRelease } from './releases.ts';

const { file, readText, readJson, importProtocol } = openRelease('0.12');
const [documents, tables, storage] = ['documents', 'tables', 'storage'].map(readJson);

describe.each(Object.keys(documents))('a link and a file of %s', (name) => {
  const { link, file: saved, seconds, metric, values, question, side } = documents[name];

  it('give the same runs, with their results', () => {
    const path = file(`${name}.json`, JSON.stringify(saved));
    expectSavedResults(saved, question ? [path] : [path, link], seconds);
    const outcome = library.run(path, { seconds });
    const results = [outcome, ...(outcome.pinned ?? [])].map(({ measures }) => measures);
    expect(results.map((measures) => measures[metric])).toEqual(
      values.map((value: number) => expect.closeTo(value, 6)),
    );
    // The library runs only the design that a question's address chooses, and the page may have chosen the seed.
    const { seed } = saved.scenario;
    expect(library.run(link, { seconds, seed }).measures).toEqual(results[side ?? 0]);
  });

  it('are saved again with their runs, their names, their view and the file’s display', () => {
    const { format: _format, version: _version, models: _models, ...kept } = saved;
    // A question's file becomes an ordinary document.
    const { question: _question, ...view } = kept.view ?? {};
    expect(documentToJson(loadJson(saved).document)).toMatchObject({ ...kept, view });
    // A link leaves out its example's display settings, and so gets the present ones.
    const { display: _display, ...linked } = kept;
    if (!question) expect(documentToJson(loadLink(link).document)).toMatchObject(linked);
  });
});

describe('stored points', () => {
  async function setUp(name: string) {
    const { opens, link, file: saved } = documents[name];
    const { document } = opens[0] === 'link' ? loadLink(link) : loadJson(saved);
    const runner = runnerFor(document);
    return { runner, setup: await runner.setUp(document) };
  }

  /** Each point ends with its mean. */
  const pointsOf = (name: string) =>
    documents[name].points.map((point: number[]) => [
      ...point.slice(0, -1),
      expect.closeTo(point.at(-1)!, 4),
    ]);

  it.each(['credit-curve', 'training-stragglers', 'scaling-metric', 'scaling-axis'])(
    'the curves of %s keep theirs',
    async (name) => {
      const { runner, setup } = await setUp(name);
      const curves = simulatedCurves(setup, await runner.measure(scalingStudies(setup), 'view'));
      expect(curves.flatMap(({ points }) => points.map(({ n, mean }) => [n, mean]))).toEqual(pointsOf(name));
    },
  );

  it('a map with `mapBy` keeps its own', async () => {
    const { runner, setup } = await setUp('scaling-map');
    const path = chooseRows(setup, listRowPaths(setup), () => ({ samples: [], progress: 0 }))!;
    const plan = planMap(setup, path)!;
    const { rows } = mapTable(readMap(plan, await runner.measure(plan.studies, 'view')));
    // The map also has a column for the run's own size.
    expect(rows.map(([row, column, , mean]) => [row, column, mean])).toEqual(
      expect.arrayContaining(pointsOf('scaling-map')),
    );
  });
});

it.each(Object.keys(tables))('fit reads %s as its bare numbers', (form) => {
  const { text, pairs, kind } = tables[form];
  expect(library.fit(file('table.csv', text)).points).toEqual(library.fit(pairs, { kind }).points);
});

it('a custom protocol that explains its decisions runs', async () => {
  add('protocol', await importProtocol('roll', 'mts'));
  const { scenario } = readJson('card.lesson').steps[0].playground;
  const called = { ...scenario, topology: { id: 'complete' }, protocol: { id: 'roll' } };
  expect(library.run(called, { seconds: 1 }).measures['protocol.heard']).toBe(scenario.agents - 1);
});

it('an action still opens an agent’s card, in a lesson’s file and in a tour’s link', () => {
  const json = readJson('card.lesson');
  for (const { lesson } of [loadLesson(json), loadPackedLesson(storage.tour.link.split('/')[1])])
    expect(lesson.steps[0].action).toMatchObject(json.steps[0].action);
});

describe.each(['learning', 'homework'])('the marks of %s', (name) => {
  const { link, local } = storage[name];
  const id = link.split('/')[1];

  /** Runs the solutions again, as the class results do, and compares the gradebook with the stored one. */
  async function expectMarks(json: unknown): Promise<void> {
    const known: readonly Lesson[] =
      name === 'homework'
        ? (loadLesson(readJson('homework.lesson')).named?.versions ?? [])
        : [...builtInLessons.map(({ lesson }) => lesson), ...releasedLessons];
    const marks = await gradeResult(`${name}.result.json`, json, known);
    expect(marks).toMatchObject(csvParse(readText(`${name}.gradebook.csv`))[0]);
  }

  it('are earned by its result file', () => expectMarks(readJson(`${name}.result`)));

  it('are earned by the progress that is stored for its link', async () => {
    const { lesson } = builtInLessons.find((entry) => entry.id === id) ?? loadPackedLesson(id);
    const progress = JSON.parse(local[`murmuration.lesson-progress.${formerProgressKey(id)}`]);
    await expectMarks(
      JSON.parse(encodeResultFile('Student 1', identifyLesson(lesson), workOf(lesson, progress))),
    );
  });
});
