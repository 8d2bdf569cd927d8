/** What release 0.16 added must keep its meaning. Its files are frozen in corpus/release-0.16. */
import { csvParse } from 'd3';
import { describe, expect, it } from 'vitest';
import { loadJson, loadLink } from '../../../src/document/links/load.ts';
import { documentToJson } from '../../../src/document/links/savedFile.ts';
import * as library from '../../../src/node/package/index.ts';
import { builtInLessons } from '../../../src/teaching/lessons/library/index.ts';
import { loadLesson } from '../../../src/teaching/lessons/load.ts';
import { gradeResult } from './marks.ts';
import { meaningOf, openRelease } from './releases.ts';

const { file, pathTo, readText, readJson } = openRelease('0.16');
const documents = readJson('documents');

/** By run, the values that differ since revision 8: latency leaves out failed requests, and overdue ones are missed. */
const REVISED: Record<string, Record<string, number>[]> = {
  'scheduled-faults': [
    { 'environment.availability': 98.0742779 },
    { 'environment.availability': 91.2378303 },
  ],
  'failing-service': [
    {
      'environment.availability': 43.1244153,
      'environment.p50': 1.3012054,
      'environment.sojourn': 1.4822613,
    },
    { 'environment.availability': 98.6729858 },
  ],
};

describe.each(Object.keys(documents))('a link and a file of %s', (name) => {
  const { link, file: saved, seconds, values } = documents[name];

  it('give the stored results, and ignore no field', () => {
    for (const source of [file(`${name}.json`, JSON.stringify(saved)), link]) {
      const outcome = library.run(source, { seconds });
      const results = [outcome, ...(outcome.pinned ?? [])].map(({ measures }) => measures);
      expect(results).toHaveLength(values.length);
      for (const [i, measures] of results.entries())
        for (const [metric, value] of Object.entries<number>({ ...values[i], ...REVISED[name]?.[i] }))
          expect(measures[metric], metric).toBeCloseTo(value, 6);
    }
    expect([...loadJson(saved).notices, ...loadLink(link).notices].join()).not.toMatch(/ignored/i);
  });

  it('are saved again with their runs, commands and view', () => {
    for (const { document } of [loadJson(saved), loadLink(link)])
      expect(documentToJson(document)).toMatchObject(meaningOf(saved));
  });
});

it('the scenarios in the file of Download all open whole', () => {
  const items = readJson('all.work').items.filter(({ kind }: { kind: string }) => kind === 'scenario');
  expect(items).not.toEqual([]);
  for (const { body } of items) {
    const { document } = loadJson({ format: 'murmuration-playground', version: 2, ...body });
    expect(documentToJson(document)).toMatchObject(meaningOf(body));
  }
});

it('a table of a study with violations is read', () => {
  expect(library.read(pathTo('violated.csv')).rows.find(({ run }) => run === 0)).toMatchObject({
    ended: 'violated',
    measures: { 'world.sent': NaN, 'world.broken': 100, 'environment.decided': 20 },
  });
});

const homework = ['homework.lesson', 'homework.student.lesson'].map(
  (copy) => loadLesson(readJson(copy)).lesson,
);
const builtIn = builtInLessons.map(({ lesson }) => lesson);

it.each([
  // This student met a goal on latency by turning requests away.
  {
    gradebook: 'homework',
    row: 0,
    lessons: homework,
    revised: { 'Step 1 result': 'Not verified', 'Solved unaided (of 1)': '0' },
  },
  { gradebook: 'homework', row: 1, lessons: homework },
  { gradebook: 'find-the-cause', row: 0, lessons: builtIn },
  { gradebook: 'find-the-cause', row: 1, lessons: builtIn },
  { gradebook: 'microservices', row: 0, lessons: builtIn },
])('result $row of $gradebook earns the same marks', async ({ gradebook, row, lessons, revised }) => {
  // Graded without the other student's file, a second start gets another remark.
  const { Remarks: _remarks, ...marks } = csvParse(readText(`${gradebook}.gradebook.csv`))[row];
  expect(await gradeResult(marks.File, JSON.parse(readText(marks.File)), lessons)).toMatchObject({
    ...marks,
    ...revised,
  });
});
