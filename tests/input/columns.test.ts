import { describe, expect, it } from 'vitest';
import { loadJson } from '../../src/document/links/load.ts';
import type { DatasetState } from '../../src/engine/modules/environments/datasets/dataset/index.ts';
import { openWorld } from '../../src/engine/open.ts';
import { layerState } from '../../src/extras/evidence/layerState.ts';
import { scenarioWithData } from '../../src/input/dataScenario.ts';
import { importData } from '../../src/input/importData.ts';
import { importFile } from '../../src/input/importFile.ts';
import { listSome, summarizeReport } from '../../src/input/report.ts';
import { metricsOf } from '../../src/analysis/studies/metrics.ts';
import type { ImportOptions } from '../../src/input/kinds.ts';
import { normalizeScenario } from '../../src/input/scenario.ts';
import { run } from '../../src/node/package/run.ts';

type Cell = (row: number) => string | number;

const ROWS = 60;
const cycle =
  (...values: (string | number)[]): Cell =>
  (row) =>
    values[row % values.length];
const quantity: Cell = (row) => ((row * 37) % 101) / 8 + 0.01;
const weight: Cell = (row) => 3000 + ((row * 53) % 97) * 25;
const counter: Cell = (row) => row + 1;
const sentence: Cell = (row) => `"Doe, Ms. no ${row}"`;

/** A CSV file with one generator per column. */
function table(columns: Record<string, Cell>, hasHeader = true): string {
  const rows = Array.from({ length: ROWS }, (_, row) => Object.values(columns).map((cell) => cell(row)));
  return `${[...(hasHeader ? [Object.keys(columns)] : []), ...rows].join('\n')}\n`;
}

function open(text: string, options?: ImportOptions) {
  const imported = importFile(text, 'file.csv', options);
  if (imported?.kind !== 'dataset') throw new Error(`read as ${imported?.kind}`);
  const { target, columns, warnings, counts } = imported.report;
  return { imported, target, features: columns.join(), warnings: warnings.join('\n'), counts };
}

const birds = table({
  species: cycle('tit', 'wren', 'jay'),
  island: cycle('north', 'south'),
  bill: quantity,
  mass: weight,
  sex: cycle('f', 'm', 'f', 'm', 'NA'),
});

const passengers = table({
  PassengerId: counter,
  Survived: cycle(0, 1),
  Pclass: cycle(1, 2, 3),
  Name: sentence,
  Sex: cycle('male', 'female', 'male', 'male', 'female'),
  Age: (row) => (row % 10 === 3 ? '' : quantity(row)),
  Ticket: (row) => (row % 4 === 0 ? `PC ${row}` : 1000 + row),
  Cabin: (row) => (row % 5 === 0 ? `C${row}` : ''),
  alive: cycle('no', 'yes'),
  Embarked: cycle('S', 'C', 'Q', 'S'),
});

describe('the target', () => {
  it.each([
    ['a first column named class', table({ class: cycle(0, 1), a: quantity, b: cycle(1, 2, 3) }), 'class'],
    ['a label in the middle', table({ a: quantity, label: cycle(0, 1), b: cycle('x', 'y', 'z') }), 'label'],
    ['the only classes, last', table({ a: quantity, b: weight, bought: cycle(0, 1) }), 'bought'],
    ['a last column named y', table({ x: quantity, y: weight }), 'y'],
  ])('is certain for %s', (_, text, target) => {
    expect(open(text)).toMatchObject({ target, warnings: '' });
  });

  it.each([
    ['a frequent name', birds, 'species'],
    ['a frequent name after an id', passengers, 'Survived'],
    ['the only categories', table({ kind: cycle('a', 'b'), u: quantity, v: weight }), 'kind'],
    ['a last number after a sex', table({ sex: cycle('M', 'F'), u: quantity, rings: weight }), 'rings'],
    ['coordinates', table({ x: quantity, y: quantity, height: weight }), 'height'],
    [
      'classes first without a header',
      table({ a: cycle(1, 2, 3), b: quantity, c: weight }, false),
      'column 1',
    ],
    [
      'categories only, without a header',
      table(
        { a: cycle('lo', 'hi'), b: cycle(2, 4, 'more'), c: cycle('ok', 'bad', 'ok', 'ok', 'bad') },
        false,
      ),
      'column 3',
    ],
  ])('is a guess, with a warning, for %s', (_, text, target) => {
    const opened = open(text);
    expect(opened.target).toBe(target);
    expect(opened.warnings).toContain(`The target "${target}" is a guess`);
  });
});

describe('the features', () => {
  it('leave out identifiers, free text and copies of the target, and say so', () => {
    const { features, warnings, counts } = open(passengers);
    expect(features).toBe('Pclass,Sex,Age,Embarked');
    expect(warnings).toContain('"PassengerId" (identifier), "Name" (free text), "Ticket" (free text)');
    expect(warnings).toContain('"alive" (same as the target)');
    expect(counts.samples).toBe(54);
  });

  it.each([
    ['a named id anywhere', table({ a: quantity, user_id: weight, class: cycle(0, 1) }), 'a'],
    ['an unnamed row number', table({ a: counter, b: quantity, c: cycle(1, 2) }, false), 'column 2'],
    ['a mostly empty column', table({ a: quantity, b: cycle(1.5, '', ''), class: cycle(0, 1) }), 'a'],
  ])('leave out %s', (_, text, features) => {
    expect(open(text).features).toBe(features);
  });

  it('keep numbers whose names only resemble an id', () => {
    const text = table({
      acid: weight,
      'body mass index': quantity,
      grid_id: cycle(1, 2, 3),
      class: cycle(0, 1),
    });
    expect(open(text).features).toBe('acid,body mass index,grid_id');
  });

  it('keep a row whose category is missing', () => {
    expect(open(birds).counts.samples).toBe(ROWS);
  });
});

describe('the kind of file', () => {
  const person: Cell = (row) => `p${row % 20}`;
  const other: Cell = (row) => `p${(row * 7 + (row >> 3)) % 20}`;
  it.each([
    ['dataset', { source: cycle('web', 'shop'), spend: quantity, target: cycle(0, 1, 1) }],
    ['dataset', { site: cycle('n', 's'), sex: cycle('m', 'f', 'f'), size: quantity }],
    ['dataset', { day: (row: number) => `2020-01-${row % 28}`, site: cycle('n', 's', 'w'), size: weight }],
    ['graph', { mentor: person, pupil: other, hours: quantity }],
    ['graph', { source: person, target: other, label: cycle('a', 'b') }],
  ])('is a %s for %o', (kind, columns) => {
    expect(importFile(table(columns), 'file.csv')?.kind).toBe(kind);
  });

  it('is called a guess if the other kind fits too, and can be chosen', () => {
    const text = table({ a: weight, b: counter, c: cycle(0, 1) }, false);
    expect(importFile(text, 'file')?.report.warnings[0]).toContain('as a graph is a guess');
    expect(importFile(text, 'file', { kind: 'dataset' })?.kind).toBe('dataset');
  });
});

describe('the user’s choice', () => {
  it('overrides the target and the features, by name or position', () => {
    expect(open(passengers, { target: 'age', columns: ['1', 'Sex'] })).toMatchObject({
      target: 'Age',
      features: 'PassengerId,Sex',
    });
  });

  it.each([
    [{ target: 'fare' }, 'target column: "fare"; expected one of the columns "PassengerId", '],
    [{ columns: ['Name'] }, '"Name" has more than 50 different texts'],
    [{ columns: ['Survived'] }, 'no feature besides the target'],
  ])('is rejected with the cause for %j', (options, message) => {
    expect(() => open(passengers, options)).toThrow(message);
  });

  it('survives saving and reopening the scenario', () => {
    const { imported } = open(passengers, { target: 'Pclass', columns: ['PassengerId', 'Sex', 'Survived'] });
    const scenario = scenarioWithData(imported);
    expect(normalizeScenario(scenario)).toMatchObject({ scenario, warnings: [] });
    expect(loadJson(scenario).notices).toEqual([]);
  });
});

describe('a scenario saved by release 0.2', () => {
  const saved = (text: string, more = {}) => ({
    ...scenarioWithData(importData(text, 'dataset')),
    environment: { id: 'dataset', source: 'table', table: text, ...more },
  });
  const text = table({ sample_id: weight, class: cycle(0, 1), a: quantity, b: cycle(1, 2, 3) });

  it('gets its earlier columns by naming them', () => {
    const { scenario } = normalizeScenario(saved(text, { targetColumn: 'b', featureColumns: '*' }));
    expect(scenario.environment.table).toBe(text);
  });
});

describe('one-hot encoding', () => {
  it('lets a model learn a class that depends only on a category', () => {
    const text = table({ noise: quantity, colour: cycle('red', 'green', 'blue'), class: cycle(0, 1, 0) });
    const { measures } = run(scenarioWithData(open(text).imported), { seconds: 100 });
    expect(measures['learner.accuracy']).toBe(100);
  });

  it('is fitted, like the scaling, on the training rows only', () => {
    // Every colour occurs once, so those of the test rows are unknown in training.
    const rows = Array.from({ length: 20 }, (_, i) => `${quantity(i)},c${i},${i % 2}`);
    const imported = importData(`size,colour (category),class\n${rows.join('\n')}`, 'dataset');
    const { x, features, offsets } = layerState<DatasetState>(
      openWorld(scenarioWithData(imported)),
      'environment',
    ).data;
    const trainingSize = offsets[offsets.length - 1];
    expect([trainingSize, features]).toEqual([16, 1 + 16]);
    const samples = rows.map((_, i) => [...x.subarray(i * features, (i + 1) * features)]);
    const sum = (values: number[]): number => values.reduce((total, value) => total + value, 0);
    expect(samples.map((sample) => sum(sample.slice(1)))).toEqual(
      rows.map((_, i) => Number(i < trainingSize)),
    );
    expect(sum(samples.slice(0, trainingSize).map(([size]) => size))).toBeCloseTo(0, 12);
  });
});

it('calls a continuous target regression, and labels its metric R²', () => {
  const text = table({ size: (row) => row / 7, sold: cycle('yes', 'no'), price: (row) => 1.5 * row + 0.25 });
  const describeTarget = (target: string) => {
    const { imported } = open(text, { target });
    const scenario = scenarioWithData(imported);
    return [summarizeReport(imported.report), metricsOf(scenario).get('learner.accuracy')?.label];
  };
  expect(describeTarget('price')).toEqual([expect.stringContaining('regression'), 'Test R²']);
  expect(describeTarget('sold')).toEqual([expect.not.stringContaining('regression'), 'Test accuracy']);
});

it('names a single further item instead of counting it', () => {
  expect([listSome([1, 2, 3], 2), listSome([1, 2, 3, 4], 2)]).toEqual(['1, 2, 3', '1, 2 and 2 more']);
});
