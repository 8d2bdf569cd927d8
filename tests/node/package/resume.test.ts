import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { splitRecord } from '../../../src/input/delimited.ts';
import { study } from '../../../src/node/package/study.ts';
import { merge } from '../../../src/node/package/table/merge.ts';
import { loadTable, read } from '../../../src/node/package/table/read.ts';
import { createTempFolder } from '../../helpers/folder.ts';
import { gossip } from '../../analysis/studies/gossip.ts';

const file = createTempFolder();
const options = {
  scenario: gossip.scenario,
  vary: { agents: [4, 8] },
  designs: { 'café, plain': {}, '=1+1': { 'protocol.id': 'flooding' } },
  measure: ['world.seconds', 'world.sent'],
  seeds: 2,
  threads: 0,
};
const contentsOf = (path: string): string => readFileSync(path, 'utf8');
const { rows } = await study({ ...options, out: file('clean.csv') });
const clean = contentsOf(file('clean.csv'));
const [headerLine, ...records] = clean.trimEnd().split('\n');
const cellsOf = (line: string): string[] => splitRecord(line, ',') ?? [];
const joinCells = (cells: string[], delimiter = ','): string =>
  `${cells.map((cell) => `"${cell.replaceAll('"', '""')}"`).join(delimiter)}\n`;
const mapRecords = (change: (cells: string[], i: number) => string[]): string =>
  `${headerLine}\n${records.map((line, i) => joinCells(change(cellsOf(line), i))).join('')}`;

describe('a table saved by another program', () => {
  it.each(
    Object.entries({
      'a BOM, CRLF and blank lines': `\uFEFF${clean.replaceAll('\n', '\r\n\r\n')}`,
      'UTF-16': Buffer.from(`\uFEFF${clean}`, 'utf16le'),
      'reordered columns': mapRecords((cells) => cells.toReversed()),
      'an index and floats': mapRecords((cells, i) => [
        i ? String(i) : '',
        ...cells.map((cell) => cell.replace(/^\d+$/, '$&.0')),
      ]),
      'semicolons and decimal commas': [headerLine, ...records]
        .map((line) =>
          joinCells(
            cellsOf(line).map((cell) => cell.replace(/^(\d+)\.(\d+)$/, '$1,$2')),
            ';',
          ),
        )
        .join(''),
    }),
  )('is read and resumed with %s', async (name, contents) => {
    const out = file(`${name}.csv`);
    writeFileSync(out, contents);
    expect(read(out).rows).toEqual(rows);
    await study({ ...options, out });
    expect(contentsOf(out)).toBe(clean);
  });

  it('keeps an unterminated last row in JSON Lines, and warns about one in CSV', () => {
    merge([file('clean.csv')], file('clean.jsonl'));
    expect(read(file('open.jsonl', contentsOf(file('clean.jsonl')).trimEnd())).rows).toEqual(rows);
    expect(loadTable(file('open.csv', clean.trimEnd()))?.warnings.join()).toContain('no line end');
  });

  it('is not resumed if added columns would be lost', async () => {
    const out = file(
      'notes.csv',
      mapRecords((cells) => [...cells, 'note']),
    );
    await expect(study({ ...options, out })).rejects.toThrow('added columns would be lost (note)');
  });
});

it('writes no cell that a spreadsheet would evaluate, even in the header', () => {
  expect(
    clean
      .split('\n')
      .flatMap(cellsOf)
      .filter((cell) => /^[=+@]/.test(cell)),
  ).toEqual([]);
  expect(clean).toContain(",'=1+1,");
});

it('keeps the table consistent when fewer seeds are requested', async () => {
  const out = file('fewer.csv', clean);
  const result = await study({ ...options, seeds: 1, out });
  expect(result.rows).toEqual(rows.slice(0, 4));
  expect(result.warnings?.join()).toContain('already has 2 seeds');
  expect(contentsOf(out)).toBe(clean);
});

it('detects and repairs duplicate and surplus rows', async () => {
  const out = file('damaged.csv', clean.replace('"seeds":2', '"seeds":1').replace('"runs":8', '"runs":4'));
  appendFileSync(out, `${records[1]}\n`);
  expect(loadTable(out)?.defects.join()).toMatch(/duplicate rows.*4 rows beyond the 4 runs/);
  await study({ ...options, out });
  expect(contentsOf(out)).toBe(clean);
});

describe('after an engine change', () => {
  const older = clean.replace(/"engine":"\w+"/, '"engine":"older"');

  it('resumes if stored rows are reproduced', async () => {
    const out = file('harmless.csv', older);
    await study({ ...options, seeds: 3, out });
    expect(read(out)).toMatchObject({ header: { previousEngines: ['older'] }, rows: { length: 12 } });
  });

  it('repeats every stored run, and so finds a change in any one of them', async () => {
    const many = { ...options, seeds: 12, out: file('many.csv') };
    await study(many);
    const lines = contentsOf(many.out)
      .replace(/"engine":"\w+"/, '"engine":"older"')
      .split('\n');
    for (const line of [3, 6, 20, 33]) {
      file('many.csv', lines.with(line, lines[line].replace(/\d+$/, '99999')).join('\n'));
      await expect(study(many)).rejects.toThrow('had world.sent = 99999');
    }
    file('many.csv', lines.join('\n'));
    const counts = new Set<number>();
    await study({ ...many, onProgress: (done) => counts.add(done) });
    expect(counts.size).toBe(48);
  });

  it('refuses and leaves the table intact if a result differs', async () => {
    const changed = older.replace(/\d+\n$/, '99999\n');
    const out = file('changed.csv', changed);
    await expect(study({ ...options, seeds: 3, out })).rejects.toThrow('had world.sent = 99999');
    expect(contentsOf(out)).toBe(changed);
  });
});

it('merges over an unrelated file only when forced', () => {
  const out = file('budget.csv', 'item,cost\ntea,3\n');
  expect(() => merge([file('clean.csv')], out)).toThrow('already exists');
  expect(contentsOf(out)).toBe('item,cost\ntea,3\n');
  merge([file('clean.csv')], out, { force: true });
  expect(read(out).rows).toEqual(rows);
});

it('warns about an override that has no effect', async () => {
  const { warnings } = await study({ ...options, seeds: 1, set: { agents: 5 } });
  expect(warnings?.join()).toContain('Setting agents has no effect');
});
