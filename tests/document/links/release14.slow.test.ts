/** What release 0.14 added must keep its meaning. Its files are frozen in corpus/release-0.14. */
import { csvParse } from 'd3';
import { describe, expect, it } from 'vitest';
import { identifyLesson } from '../../../src/app/lessons/store/identity.ts';
import { formerProgressKey } from '../../../src/app/lessons/store/former/upgrade.ts';
import { encodeResultFile } from '../../../src/app/lessons/store/resultFile.ts';
import { workOf } from '../../../src/app/lessons/store/work.ts';
import type { PlaygroundDocument } from '../../../src/content/schema/document.ts';
import { locateOption } from '../../../src/document/comparison.ts';
import { followRestart } from '../../../src/document/linkedRuns.ts';
import { loadJson, loadLink } from '../../../src/document/links/load.ts';
import { documentToJson } from '../../../src/document/links/savedFile.ts';
import { describe as describeCatalog } from '../../../src/engine/describe.ts';
import * as library from '../../../src/node/package/index.ts';
import { loadLesson, loadPackedLesson } from '../../../src/teaching/lessons/load.ts';
import { gradeResult } from './marks.ts';
import { expectSavedResults, openRelease } from './releases.ts';

const { file, readText, readJson } = openRelease('0.14');
const [documents, storage] = ['documents', 'storage'].map(readJson);
const catalog = describeCatalog();
const open = (name: string): PlaygroundDocument => loadLink(documents[name].link).document;

describe.each(Object.keys(documents))('a link and a file of %s', (name) => {
  const { link, file: saved, seconds, values } = documents[name];

  it('give the same runs, with their results', () => {
    expectSavedResults(saved, [file(`${name}.json`, JSON.stringify(saved)), link], seconds);
    const outcome = library.run(link, { seconds });
    const results = [outcome, ...(outcome.pinned ?? [])].map(({ measures }) => measures);
    expect(results).toHaveLength(values.length);
    for (const [i, measures] of results.entries())
      for (const [metric, value] of Object.entries<number>(values[i]))
        expect(measures[metric], metric).toBeCloseTo(value, 6);
  });

  it('are saved again with their runs, their ticks, their open list and their curve', () => {
    const { format: _format, version: _version, models: _models, display: _display, ...kept } = saved;
    for (const { document } of [loadJson(saved), loadLink(link)])
      expect(documentToJson(document)).toMatchObject(kept);
  });
});

/** The position of each option's run in the open list, or -1 if the option is unticked. */
const positionsOf = (document: PlaygroundDocument, options: string[]): number[] =>
  options.map((id) => locateOption(catalog, document, document.view.compare!, id));

const TICKS: [name: string, options: string[], positions: number[]][] = [
  ['tuned-compression', ['qsgd@1', 'top-k@0.6'], [1, 2]],
  ['topologies', ['grid', 'ring', 'star', 'hypercube', 'tree'], [0, 1, 2, 3, -1]],
];

describe('ticks', () => {
  it.each(TICKS)('of %s come back in the open list', (name, options, positions) =>
    expect(positionsOf(open(name), options)).toEqual(positions),
  );

  it('keep their tuned values when the size changes', () => {
    const { file: saved, follows, seconds } = documents['tuned-compression'];
    const document = open('tuned-compression');
    const resultOf = (scenario: unknown) => library.run(scenario, { seconds }).measures;
    const followed = followRestart(catalog, document, { ...document.scenario, ...follows });
    expect(followed.map(({ scenario }) => resultOf(scenario))).toEqual(
      saved.pinned.map(({ scenario }: { scenario: object }) => resultOf({ ...scenario, ...follows })),
    );
  });
});

describe('homework', () => {
  const { link, local } = storage.homework;
  const id = link.split('/')[1];

  async function expectMarks(json: unknown): Promise<void> {
    const [stored] = csvParse(readText('homework.gradebook.csv'));
    const versions = loadLesson(readJson('homework.lesson')).named?.versions ?? [];
    expect(await gradeResult('homework.result.json', json, versions)).toMatchObject(stored);
  }

  it('keeps the ticks of its steps', () => {
    const { steps } = loadPackedLesson(id).lesson;
    for (const [i, [name, options, positions]] of TICKS.entries())
      expect(positionsOf(steps[i].playground!, options), name).toEqual(positions);
  });

  it('gives its result file the same marks', () => expectMarks(readJson('homework.result')));

  it('gives the same marks to the progress that is stored for its link', async () => {
    const { lesson } = loadPackedLesson(id);
    const progress = JSON.parse(local[`murmuration.lesson-progress.${formerProgressKey(id)}`]);
    await expectMarks(
      JSON.parse(encodeResultFile('Student 1', identifyLesson(lesson), workOf(lesson, progress))),
    );
  });
});
