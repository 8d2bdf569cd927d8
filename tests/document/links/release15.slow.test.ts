/** What release 0.15 added must keep its meaning. Its files are frozen in corpus/release-0.15. */
import { csvParse } from 'd3';
import { describe, expect, it } from 'vitest';
import { identifyLesson } from '../../../src/app/lessons/store/identity.ts';
import { encodeResultFile } from '../../../src/app/lessons/store/resultFile.ts';
import { workOf } from '../../../src/app/lessons/store/work.ts';
import { loadJson, loadLink } from '../../../src/document/links/load.ts';
import { documentToJson } from '../../../src/document/links/savedFile.ts';
import * as library from '../../../src/node/package/index.ts';
import { loadLesson, loadPackedLesson } from '../../../src/teaching/lessons/load.ts';
import { gradeResult } from './marks.ts';
import { meaningOf, openRelease } from './releases.ts';

const { file, pathTo, readText, readJson } = openRelease('0.15');
const [documents, storage] = ['documents', 'storage'].map(readJson);

describe.each(Object.keys(documents))('a link and a file of %s', (name) => {
  const { link, file: saved, seconds, values } = documents[name];

  it('give the stored results, and ignore no field', () => {
    for (const source of [file(`${name}.json`, JSON.stringify(saved)), link]) {
      const outcome = library.run(source, { seconds });
      const results = [outcome, ...(outcome.pinned ?? [])].map(({ measures }) => measures);
      expect(results).toHaveLength(values.length);
      for (const [i, measures] of results.entries())
        for (const [metric, value] of Object.entries<number>(values[i]))
          expect(measures[metric], metric).toBeCloseTo(value, 6);
    }
    expect([...loadJson(saved).notices, ...loadLink(link).notices].join()).not.toMatch(/ignored/i);
  });

  it('are saved again with the ids, names, colours and own settings of their runs', () => {
    for (const { document } of [loadJson(saved), loadLink(link)])
      expect(documentToJson(document)).toMatchObject(meaningOf(saved));
  });
});

it('the scenarios of Your work open whole', () => {
  const { local, database } = storage.teacher;
  const items = Object.values<string>(local)
    .map((text) => JSON.parse(text))
    .filter(({ kind }) => kind === 'scenario');
  expect(items).toHaveLength(4);
  for (const { bodyKey, body = database[bodyKey] } of items) {
    const { document } = loadJson({ format: 'murmuration-playground', version: 2, ...body });
    expect(documentToJson(document)).toMatchObject(meaningOf(body));
  }
});

it('a learned workflow gives its prediction', () => {
  const { seconds, values } = documents['learned-workflow'];
  const { measures } = library.run(pathTo('learned.json'), { seconds });
  expect(Object.keys(values[0])).not.toEqual([]);
  for (const [metric, value] of Object.entries<number>(values[0]))
    expect(measures[metric], metric).toBeCloseTo(value, 6);
});

it('the tables of studies are read, with the runs that have no values', () => {
  const { rows } = library.read(pathTo('study.csv'));
  expect(rows).toHaveLength(6);
  expect(rows[0]).toMatchObject({ ended: 'converged', measures: { 'world.sent': 9 } });
  expect(rows[5]).toMatchObject({ ended: 'events', measures: { 'world.sent': NaN } });
  expect(library.read(pathTo('leader.jsonl')).rows[3]).toMatchObject({
    design: 'alike',
    measures: { 'protocol.elections': 51 },
  });
});

describe.each([
  { number: 1, learner: '' },
  { number: 2, learner: '.2' },
])('the homework of student $number, whose lesson was corrected since', ({ number, learner }) => {
  const name = `student-${number}.result`;
  const stored = csvParse(readText('homework.gradebook.csv'))[number - 1];
  const versions = ['homework.lesson', 'homework.student.lesson'].map(
    (copy) => loadLesson(readJson(copy)).lesson,
  );

  it('gives its result file the same marks', async () => {
    expect(await gradeResult(`${name}.json`, readJson(name), versions)).toMatchObject({
      ...stored,
      // Graded without the other student's file, a second start gets a further remark.
      Remarks: expect.stringContaining(stored.Remarks),
    });
  });

  it.each(['first', 'corrected'])('keeps its stored answers at the %s link', async (version) => {
    const { lesson } = loadPackedLesson(storage.links[version].split('/')[1]);
    const { body } = JSON.parse(storage.students.local[`murmuration.work.progress.${lesson.id}${learner}`]);
    const json = JSON.parse(encodeResultFile(stored.Name, identifyLesson(lesson), workOf(lesson, body)));
    const columns = ['Correct predictions (of 2)', 'Step 1 answer', 'Step 2 answer', 'Step 3 result'];
    expect(await gradeResult(`${name}.json`, json, versions)).toMatchObject(
      Object.fromEntries(columns.map((column) => [column, stored[column]])),
    );
  });
});
