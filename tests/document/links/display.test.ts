import { range } from 'd3';
import { expect, it } from 'vitest';
import { buildsDesign, findComparedRow } from '../../../src/content/schema/rows.ts';
import { formerProgressKey } from '../../../src/app/lessons/store/former/upgrade.ts';
import { omitDefaultDisplay } from '../../../src/document/links/exampleLink.ts';
import { encodeLink } from '../../../src/document/links/link.ts';
import { loadJson, loadLink, loadText } from '../../../src/document/links/load.ts';
import { readDocument } from '../../../src/document/links/readDocument.ts';
import { encodeFile } from '../../../src/document/links/savedFile.ts';
import { defaultExample, examples } from '../../../src/content/examples/index.ts';
import type { Lesson } from '../../../src/teaching/lessons/lesson.ts';
import { encodeLessonFile, packLesson } from '../../../src/teaching/lessons/links.ts';
import { loadLesson } from '../../../src/teaching/lessons/load.ts';
import { documentToJson } from '../../../src/document/links/savedFile.ts';

const { example, display, ...runs } = defaultExample.document;
const own = { ...runs, display };
const lessonWith = (playground: typeof runs): Lesson => ({
  title: 'Mine',
  steps: [{ title: 'One', playground }],
});

it.each(examples)('the display settings of $id are valid', ({ document }) => {
  const read = readDocument(JSON.parse(encodeFile(document)));
  expect(read.notices).toEqual([]);
  expect(read.document.display).toEqual(document.display);
});

it('a file, a link and a lesson step keep the settings of a document that names no example', () => {
  expect(display?.obstacles).toHaveLength(4);
  expect(loadText(encodeFile(own), 'own.json').document.display).toEqual(display);
  expect(loadLink(encodeLink(own)).document.display).toEqual(display);
  const { lesson } = loadLesson(JSON.parse(encodeLessonFile(lessonWith(own))));
  expect(lesson.steps[0].playground?.display).toEqual(display);
});

it('a document that only names an example gets its settings, and its own settings win', () => {
  expect(loadJson({ ...runs, example }).document.display).toEqual(display);
  expect(loadJson({ ...runs, example, display: { stillAt: 2 } }).document.display).toEqual({ stillAt: 2 });
  expect(loadJson({ ...runs, example: 'removed' }).document.display).toBeUndefined();
});

it('an older lesson keeps the key of its progress', () => {
  const named = { ...runs, example };
  const [opened, stored] = [loadJson(named), readDocument(named)].map(({ document }) =>
    formerProgressKey(packLesson(lessonWith(document))),
  );
  expect(opened).toBe(stored);
});

it('a link leaves out only the example’s own settings', () => {
  expect(omitDefaultDisplay(defaultExample.document).display).toBeUndefined();
  expect(omitDefaultDisplay({ ...runs, example, display: { stillAt: 2 } }).display).toEqual({ stillAt: 2 });
});

const namedSwitch = {
  label: 'Loss',
  path: 'network.loss',
  help: 'Loses messages.',
  effect: 'messages are lost',
};
const obstacle = { ...namedSwitch, remedy: namedSwitch };
const rows = (length: number) => [
  {
    id: 'loss',
    label: 'Loss',
    options: Array.from({ length }, (_, i) => ({
      label: `Option ${i}`,
      set: { 'network.loss': i / 10, topology: { id: 'ring' } },
    })),
  },
];

it('keeps as many obstacles and options of a row as are allowed', () => {
  const display = { obstacles: Array.from({ length: 8 }, () => obstacle), rows: rows(7) };
  expect(loadJson({ ...runs, models: 1000, display })).toMatchObject({ document: { display }, notices: [] });
});

it('opens stored alternatives as a row, and saves that row as it was', () => {
  const limit = { label: 'Limit', path: 'network.bandwidth', help: 'Limits sending.', value: 6 };
  const alternatives = { label: 'Mode', path: 'network.mode', options: { a: 'First', b: 'Second' }, limit };
  const { document, notices } = loadJson({ ...runs, models: 1000, display: { alternatives } });
  const options = [
    { label: 'First', set: { 'network.mode': 'a' } },
    { label: 'Second', set: { 'network.mode': 'b' } },
  ];
  expect(notices).toEqual([]);
  expect(document.display).toEqual({ rows: [{ id: 'network.mode', label: 'Mode', options, limit }] });
  expect(documentToJson(document).display).toEqual({ alternatives });
});

const rowOf = (id: string, values: number[]) => ({
  id,
  label: 'Row',
  options: values.map((value) => ({ label: `Option ${value}`, set: { [id]: value } })),
});
const loss = rowOf('network.loss', [0, 0.1]);
const latency = rowOf('network.meanSeconds', [1, 2]);
const presets = { label: 'Load', options: rowOf('agents', range(2, 26)).options };

it.each([
  ['one row of one parameter', { rows: [loss] }, loss],
  ['such a row beside presets', { presets, rows: [loss] }, loss],
  ['several rows', { rows: [loss, latency] }, 'design'],
  ['a row of several settings', { rows: rows(2) }, 'design'],
  ['one row that declares a design', { rows: [loss], buildsDesign: true }, 'design'],
  ['several rows that declare none', { rows: [latency, loss], buildsDesign: false }, latency],
  ['presets alone', { presets }, undefined],
])('knows the use of %s, and saves the settings as they were', (_, display, use) => {
  const { document, notices } = loadJson({ ...runs, models: 1000, display });
  expect(notices).toEqual([]);
  expect(buildsDesign(document.display) ? 'design' : findComparedRow(document.display)).toEqual(use);
  expect(documentToJson(document).display).toEqual(display);
  // The record of an example's versions has the page's own form.
  expect(loadJson({ ...document, models: 1000 }).document.display).toEqual(document.display);
});

it.each([
  [{ rows: [{ id: 'load', ...presets }] }, /display\.rows: .*at most 7 options/],
  [{ presets: { label: 'Load' } }, /display\.presets: .*at most 24 options/],
  [{ tally: { count: 'environment.have' } }, /display\.tally: .*count, of, text/],
  [{ sliderRanges: { agents: [9, 2] } }, /display\.sliderRanges: .*ascending/],
  [{ drawing: 'environment.id' }, /display\.drawing: "environment\.id"; expected the path/],
  [{ drawing: 'architecture.drawing' }, /display\.drawing: /],
  [{ obstacles: [{ label: 'Liars' }] }, /display\.obstacles: /],
  [{ obstacles: Array.from({ length: 9 }, () => obstacle) }, /display\.obstacles: .*at most 8/],
  [{ rows: rows(8) }, /display\.rows: .*at most 7 options/],
  [
    { rows: [{ id: 'a', label: 'A', options: [{ label: 'B', set: { faults: { id: 'crash' } } }] }] },
    /display\.rows: /,
  ],
  [{ colour: 'red' }, /unknown field "display\.colour"/],
])('%j is ignored with a notice, and the rest is kept', (invalid, notice) => {
  const { document, notices } = loadJson({ ...runs, models: 1000, display: { stillAt: 2, ...invalid } });
  expect(notices).toEqual([expect.stringMatching(notice)]);
  expect(document.display).toEqual({ stillAt: 2 });
});
