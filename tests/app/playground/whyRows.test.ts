import { expect, it } from 'vitest';
import {
  listCauseRows,
  listRemedyRows,
  listShownRows,
  nameBasis,
  readRow,
  scaleBars,
  tabulateRows,
} from '../../../src/app/playground/why/store/rows.ts';
import { blankDocument } from '../../../src/document/presentation.ts';
import { tabulateCauses } from '../../../src/app/playground/why/store/causeTable.ts';
import { describeRemedies } from '../../../src/app/playground/why/store/notes.ts';
import { orderCauses } from '../../../src/findings/why/causes.ts';
import { contestOf, designOf } from '../../findings/trials.ts';
import { type ChangeTrials, rankChanges } from '../../../src/findings/why/ranking.ts';
import type { Trial } from '../../../src/findings/why/trials.ts';

const setup = {
  measure: { label: 'Success', unit: '%' },
  rules: { better: 'more', isPercent: true },
} as const;

/** Twelve runs around a mean, of which the first `finished` have a result. */
const trialOf = (mean: number, finished = 12): Trial => ({
  outcomes: Array.from({ length: 12 }, (_, seed) => (seed < finished ? mean + (seed % 2) - 0.5 : null)),
  means: {},
});
const tried = (label: string, alone?: Trial, undone?: Trial): ChangeTrials => ({
  change: { label, undoneLabel: `Without ${label}`, differences: [] },
  alone,
  undone,
});
function rowsOf(before: Trial, now: Trial, changes: ChangeTrials[], list = listShownRows) {
  const design = { ...rankChanges(before, now, changes, setup.rules), label: 'Hub', colourIndex: 0 };
  return list(orderCauses([design]), design, 'Before');
}
const read = (...args: Parameters<typeof rowsOf>): string[] =>
  rowsOf(...args).map((row) => `${row.undoneLabel ?? row.label}: ${readRow(row, setup).value}`);

const [good, bad] = [trialOf(90), trialOf(40)];

const idle = tried('Skew', good, bad);

it('gives the start, each of two changes alone, and both together', () => {
  expect(read(good, bad, [idle, tried('Liars', bad, good)])).toEqual([
    'Before: 90%',
    'Liars only: 40%',
    'Skew only: no clear effect',
    'Together: 40%',
  ]);
});

it('gives three changes together and each undone, with what it does alone where undoing it does nothing', () => {
  const rows = rowsOf(good, bad, [
    idle,
    tried('Liars', bad, trialOf(58)),
    tried('Crashes', trialOf(58), bad),
  ]);
  expect(rows.slice(1).map((row) => [row.undoneLabel ?? row.label, readRow(row, setup)])).toMatchObject([
    ['Together', { value: '40%' }],
    ['Without Liars', { value: '58%', detail: '' }],
    ['Without Crashes', { value: '40%', detail: 'Crashes alone: 58%' }],
    ['Without Skew', { value: 'no clear effect' }],
  ]);
});

it('gives each design a column, and marks a winner but no tie', () => {
  const { columns, rows } = tabulateCauses(
    contestOf({ A: designOf(90, 90), B: designOf(30, 90) }),
    setup,
    'Before',
  );
  expect(columns.map(({ label }) => label)).toEqual(['A', 'B']);
  expect(
    rows.map(({ cells }) => cells.map(({ value, isWinner }) => `${value}${isWinner ? ' wins' : ''}`)),
  ).toEqual([
    ['90% wins', '30%'],
    ['no clear effect', '90%'],
  ]);
});

it('gives the figure of a winner that a change has not moved', () => {
  const { rows } = tabulateCauses(contestOf({ A: designOf(90, 90), B: designOf(30, 60) }), setup, 'Before');
  expect(rows[1].cells).toMatchObject([
    { value: '90%', detail: 'no clear effect', isWinner: true },
    { value: '60%' },
  ]);
});

it('says that no remedy helps only where something is wrong, and all were tried', () => {
  const value = { now: good, tried: 5, total: 5, left: 0, offered: [] };
  expect(describeRemedies({ value, isFinal: true }, true)).toBe('None of the 5 remedies tried helps.');
  expect(describeRemedies({ value, isFinal: true }, false)).toBeUndefined();
  expect(describeRemedies({ value: { ...value, left: 2 }, isFinal: true }, true)).toBe('Tried 3 of 5.');
});

it('gives the figure of a single change once', () => {
  expect(read(good, bad, [tried('Liars', bad, good)])).toEqual(['Before: 90%', 'Liars: 40%']);
});

it('does not call a change harmless whose trials are missing', () => {
  const rows = read(good, bad, [tried('Liars', bad, good), tried('Skew'), tried('Loss', undefined, bad)]);
  expect(rows).toEqual(expect.arrayContaining(['Without Skew: not measured', 'Without Loss: 40%']));
});

it('counts the runs that have a result where a change stops runs', () => {
  const stopped = trialOf(99, 3);
  const rows = rowsOf(good, stopped, [tried('Partition', stopped, good)]);
  expect(nameBasis(rows[0].basis, setup)).toBe('Runs that have a result');
  expect(readRow(rows[1], setup)).toMatchObject({ value: '3 of 12', tone: 'worse' });
});

it('gives no mean for a setting that stops most runs', () => {
  const rows = rowsOf(good, bad, [
    idle,
    tried('Partition', bad, good),
    tried('Retries', good, trialOf(30, 3)),
  ]);
  const row = rows.find(({ label }) => label === 'Retries')!;
  expect(readRow(row, setup)).toEqual({ value: 'no mean', detail: '3 of 12 runs have a result' });
});

it('credits a remedy that makes every run finish, although its mean is worse', () => {
  const remedy = { label: 'Retries', scenario: blankDocument.scenario, trial: bad };
  const [row] = listRemedyRows({ now: trialOf(99, 3), tried: 1, total: 1, left: 0, offered: [remedy] });
  expect(readRow(row, setup)).toMatchObject({
    value: '40%',
    tone: 'better',
    detail: 'Every run has a result',
  });
});

it('calls a fall better where lower is better', () => {
  const [, row] = rowsOf(good, bad, [tried('Cache', bad, good)]);
  expect(readRow(row, { ...setup, rules: { better: 'less' } }).tone).toBe('better');
});

it('draws a negative amount to the left of zero', () => {
  expect([-10, 30].map(scaleBars([-10, 30]))).toEqual([
    [0, 0.25],
    [0.25, 1],
  ]);
});

it('tabulates which means are only a lower bound, if any is', () => {
  const bound = { ...bad, leftOut: { percent: 0, clause: 'are open', lowerBound: 'a price is not known' } };
  const lastCells = (now: Trial) =>
    tabulateRows(rowsOf(good, now, [tried('Debate', now, good)], listCauseRows), setup).map((row) =>
      row.slice(9),
    );
  expect(lastCells(bound)).toEqual([
    ['Only a lower bound', 'Only a lower bound if undone'],
    [false, undefined],
    [true, false],
  ]);
  expect(lastCells(bad).flat()).toEqual([]);
});

it('tabulates the figure of an unclear change, which the panel leaves out', () => {
  const rows = rowsOf(good, bad, [idle, tried('Liars', bad, good)], listCauseRows);
  const [header, , , , skew] = tabulateRows(rows, setup);
  expect(Object.fromEntries(header.map((name, column) => [name, skew[column]]))).toMatchObject({
    Setting: 'Skew',
    'Simulated mean: Success (%)': 90,
    'Mean if undone': 40,
    'Clear effect': false,
    Design: 'Hub',
  });
});
