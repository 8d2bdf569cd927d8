/** Rows that are no repeats, and times that are no results, must not reach a law. */
import { describe, expect, it } from 'vitest';
import { Chance } from '../../src/engine/math/chance.ts';
import { kindFromName } from '../../src/input/measurements/names.ts';
import { OpenQuestion, readingOf } from '../../src/input/measurements/question.ts';
import { questionOf, read, toCsv } from './measurementHelpers.ts';

describe('two systems, three times apart', () => {
  const rowsWith = (labels: string) =>
    [1, 2, 4, 8].flatMap((n) => [10, 10.25, 30, 29.5].map((rate, i) => [n, rate * n, labels.split(' ')[i]]));

  it.each([
    ['cache', '0 0 512 512', 'cache = 512'],
    ['date', '2026-11-02 2026-11-02 2026-12-14 2026-12-14', '2026-12-14'],
    ['host', 'a a b b', 'b'],
    ['k', '1 1 2 2', 'k = 2'],
  ])('are separated by their %s, whichever row is missing', (name, labels, faster) => {
    const rows = rowsWith(labels);
    for (const missing of rows.keys())
      expect(read(toCsv(`threads,tps,${name}`, rows.toSpliced(missing, 1))).group).toEqual([name]);
    expect(read(toCsv(`threads,tps,${name}`, rows.slice(1))).curves[1]).toBe(
      `${faster}: 1,30 1,29.5 2,60 2,59 4,120 4,118 8,240 8,236`,
    );
  });

  it('are still told apart if one run has crashed and reports 0', () => {
    const rows = [...rowsWith('0 0 512 512'), [8, 0, 512]];
    const unlabelled = rows.map(([n, rate]) => [n, rate]);
    expect(read(toCsv('threads,tps,cache', rows)).group).toEqual(['cache']);
    expect(questionOf(toCsv('threads,tps', unlabelled)).message).toMatch(/separate clusters/);
  });

  it('are refused if no column may tell them apart, and each answer is read', () => {
    const text = toCsv('threads,tps,run', rowsWith('1 1 2 2'));
    const { answers, message } = questionOf(text);
    expect(message).toMatch(/separate clusters.*\n.*--group run\n.*--group none$/);
    expect(answers.map((answer) => read(text, readingOf(answer)).curves.length)).toEqual([2, 1]);
  });
});

describe('two unlabelled systems with one run each, which part as they grow', () => {
  const rows = [1, 2, 4, 8, 16].flatMap((n) =>
    [0.3, 0.02].map((alpha, i) => [n, ((100 * n) / (1 + alpha * (n - 1))).toFixed(1), i + 1]),
  );

  it('are asked about', () => {
    const unlabelled = rows.map((row) => row.slice(0, 2));
    expect(questionOf(toCsv('threads,tps', unlabelled)).message).toMatch(/separate clusters/);
  });

  it('are pooled if the table numbers them as repeats', () => {
    expect(read(toCsv('threads,tps,seed', rows)).curves).toHaveLength(1);
  });
});

it.each([2, 3])('seldom takes %i unnumbered repeats with 30%% noise for two systems', (repeats) => {
  const chance = new Chance(1, 'noise');
  const refused = Array.from({ length: 100 }).filter(() => {
    const rows = [1, 2, 4, 8].flatMap((n) =>
      Array.from({ length: repeats }, () => [n, (100 * n * Math.exp(chance.normal(0, 0.3))).toFixed(1)]),
    );
    try {
      return !read(toCsv('threads,tps', rows));
    } catch (error) {
      return error instanceof OpenQuestion;
    }
  });
  expect(refused.length).toBeLessThan(10);
});

it('separates curves that cross, by a gap that drifts', () => {
  const rows = [1, 2, 4, 8, 16].flatMap((n) =>
    [1, 1.02].flatMap((noise) => [
      [n, 10 * n * noise, 'a'],
      [n, 20 * Math.sqrt(n) * noise, 'b'],
    ]),
  );
  expect(read(toCsv('threads,tps,host', rows)).group).toEqual(['host']);
});

// With four rows at each of five sizes, chance explains half of the variance if F(5, 10) > 4, which is 3% of the time.
it('seldom separates true repeats that ran on two hosts', () => {
  const chance = new Chance(1, 'repeats');
  const groups = Array.from({ length: 100 }, () => {
    const rows = [1, 2, 4, 8, 16].flatMap((n) =>
      ['a', 'b', 'a', 'b'].map((host) => [n, (n * (10 + chance.uniform())).toFixed(2), host]),
    );
    return read(toCsv('threads,tps,host', rows)).group;
  });
  expect(groups.flat().length).toBeLessThan(10);
});

describe('a time limit', () => {
  const times = (list: string, header = 'agents,time_s') =>
    toCsv(
      header,
      list.split(' ').map((time, i) => [2 ** Math.floor(i / 2), time]),
    );
  const capped = times('600 600 584.3 600 296.4 291.6 149.8 153.4');

  it('leaves out the sizes that reached it', () => {
    expect(read(capped)).toMatchObject({
      kind: 'time',
      curves: [': 4,296.4 4,291.6 8,149.8 8,153.4'],
      doubts: ['y: time_s'],
      reasons: expect.stringContaining('time limit'),
    });
  });

  it('leaves them out of one curve only', () => {
    const slow = capped
      .split('\n')
      .slice(1)
      .map((row) => [row, 'slow']);
    const text = toCsv('agents,time_s,system', [...slow, [1, 90.1, 'fast'], [2, 45.3, 'fast']]);
    expect(read(text).curves).toEqual(['slow: 4,296.4 4,291.6 8,149.8 8,153.4', 'fast: 1,90.1 2,45.3']);
  });

  it('is only doubted if the column is named', () => {
    const { curves, doubts } = read(capped, { y: 'time_s' });
    expect(curves[0].split(' ')).toHaveLength(9);
    expect(doubts).toEqual(['y: Finished time_s']);
  });

  it.each([
    [
      'one size reached it',
      '600 600 584.3 590.2 296.4 291.6 149.8 153.4',
      ': 2,584.3 2,590.2 4,296.4 4,291.6 8,149.8 8,153.4',
    ],
    ['the times are coarse', '90 90 87 90 46 45 23 24', ': 4,46 4,45 8,23 8,24'],
    ['another time is as round', '120 120 120 120 70 71 36 35', ': 4,70 4,71 8,36 8,35'],
    ['the runs were stopped a little late', '600.02 600.11 600.04 571.2 301.2 296.4', ': 4,301.2 4,296.4'],
  ])('is asked about if %s', (_, list, finished) => {
    const [yes, no] = questionOf(times(list)).answers.map((answer) => read(times(list), readingOf(answer)));
    expect(yes).toMatchObject({ kind: 'time', curves: [finished] });
    expect(no.curves[0].split(' ')).toHaveLength(1 + list.split(' ').length);
  });

  it('is not seen where the longest times have fewer decimals than the rest', () => {
    const { curves, doubts } = read(times('3070 3070 3040 3020 812.4 807.7 431.5 428.1 215.2 219.6'));
    expect(curves[0].split(' ')).toHaveLength(11);
    expect(doubts).toEqual([]);
  });

  it('is not seen in a first size that two systems share', () => {
    const text = 'system,threads,seconds\na,1,84.3\na,2,45.1\na,4,25.7\nb,1,84.3\nb,2,43.9\nb,4,22.8';
    expect(read(text).curves).toEqual(['a: 1,84.3 2,45.1 4,25.7', 'b: 1,84.3 2,43.9 4,22.8']);
  });

  it('is not seen in a peak, or in times that are all round', () => {
    for (const list of ['149.8 153.4 600 600 600 600 296.4 291.6', '600 600 300 300 200 200 100 100'])
      expect(read(times(list))).toMatchObject({ y: 'time_s', warnings: [] });
  });
});

it('derives nothing from columns of zeros', () => {
  const rows = [1, 2, 4, 8].map((n) => [n, (40 * n) / (0.8 + 0.2 * n), 24 + 6 * n, 0, 0]);
  expect(read(toCsv('workers,requests_per_s,p95_ms,retries,timeouts', rows)).reasons).not.toContain(
    'taken as',
  );
});

it('finds a kind of value only in whole words', () => {
  const plain = [
    'crates',
    'generated',
    'waiters',
    'absent',
    'workshops',
    'backgrounds',
    'glossaries',
    'https',
  ];
  expect(plain.filter((name) => kindFromName(name))).toEqual([]);
  const joined = ['bitrate', 'MaxRSS', 'waittime', 'errorrate', 'GFLOPS', 'recall'];
  expect(joined.map((name) => kindFromName(name))).toEqual([
    'rate',
    'cost',
    'latency',
    'cost',
    'rate',
    'score',
  ]);
});

it('leaves out the lucky repeats of a size, also if a column marks the runs that timed out', () => {
  const times = [
    [600, 600],
    [600, 600],
    [600, 584.3],
    [301.2, 296.4],
    [151.7, 148.9],
    [75.3, 74.1],
  ];
  const rows = times.flatMap((own, i) => own.map((time) => [2 ** i, time, time === 600]));
  const { curves } = read(toCsv('workers,time_s,timed_out', rows));
  expect(curves[0]).toBe(': 8,301.2 8,296.4 16,151.7 16,148.9 32,75.3 32,74.1');
});

describe('a cell that says how its run ended', () => {
  const tableWith = (cell: string) =>
    `system,workers,time_s\na,1,${cell}\na,1,58.3\na,2,41.2\na,2,39.6\na,4,21.7\nb,1,9.1\nb,2,5.2\nb,4,3.3`;

  it.each(['timeout', 'Timed out', 'TIMED_OUT', 'DNF', 'OOM', '>60', '> 60 s', 'crash', 'FAILED', '-1'])(
    'takes the lucky repeats of its system and size with it, if it reads %s',
    (cell) => {
      for (const given of [{}, { y: 'time_s' }]) {
        const { curves, warnings } = read(tableWith(cell), given);
        expect(curves).toEqual(['a: 2,41.2 2,39.6 4,21.7', 'b: 1,9.1 2,5.2 4,3.3']);
        expect(warnings.at(-1)).toContain('At workers = 1, some runs failed or were cut off.');
      }
    },
  );

  it.each(['', 'NaN'])('takes them too if it reads "%s", unless the column is named', (cell) => {
    expect([{}, { y: 'time_s' }].map((given) => read(tableWith(cell), given).curves[0])).toEqual([
      'a: 2,41.2 2,39.6 4,21.7',
      'a: 1,58.3 2,41.2 2,39.6 4,21.7',
    ]);
  });

  it('is asked about if empty cells would take half of the table', () => {
    const text = tableWith('').replace('39.6', '');
    expect(questionOf(text).answers.map((answer) => read(text, readingOf(answer)).curves[0])).toEqual([
      'a: 4,21.7',
      'a: 1,58.3 2,41.2 4,21.7',
    ]);
  });
});

it.each([
  ['status', 'timeout', 'ok'],
  ['timed_out', 'True', 'False'],
  ['timed_out', 1, 0],
])('fits no time at a size where %s reads %s, although the limit is not round', (name, cut, finished) => {
  const times = [600.02, 600.11, 600.04, 571.2, 301.2, 296.4, 151.7, 148.9, 75.3, 74.1];
  const rows = times.map((time, i) => [2 ** Math.floor(i / 2), time, time > 600 ? cut : finished]);
  expect(read(toCsv(`workers,time_s,${name}`, rows)).curves).toEqual([
    expect.stringMatching(/: 4,301.2 4,296.4 8,151.7 8,148.9 16,75.3 16,74.1$/),
  ]);
});
