/** Work that failed must not make a measured system look better. */
import { describe, expect, it } from 'vitest';
import { readingOf } from '../../src/input/measurements/question.ts';
import { fit } from '../../src/node/package/fit.ts';
import { createTempFolder } from '../helpers/folder.ts';
import { questionOf, read, toCsv } from './measurementHelpers.ts';

const file = createTempFolder();
const answersTo = (text: string) =>
  questionOf(text).answers.map((answer) => read(text, readingOf(answer)).curves[0]);

describe('a service that refuses all but 400 requests a second', () => {
  const users = [10, 20, 40, 80, 160, 320];
  // An exact multiple of the users would pass for a computed column.
  const rate = (n: number) => (n === 10 ? 101 : 10 * n);
  const failed = (n: number) => Math.max(0, 10 * n - 400);
  const tableOf = (names: string, cells: (n: number) => unknown[]) =>
    toCsv(
      `users,${names}`,
      users.map((n) => [n, ...cells(n)]),
    );
  const served = ': 10,101 20,200 40,400 80,400 160,400 320,400';
  const sent = ': 10,101 20,200 40,400 80,800 160,1600 320,3200';
  const counted = tableOf('rps,requests,failures', (n) => [rate(n), 600 * n, 60 * failed(n)]);

  it.each([
    counted,
    tableOf('Requests/s,Failures/s', (n) => [rate(n), failed(n)]),
    tableOf('qps,Error %', (n) => [rate(n), `${(10 * failed(n)) / n}%`]),
    tableOf('rps,error_fraction', (n) => [rate(n), failed(n) / (10 * n)]),
    tableOf('rps,error_rate,Failures/s', (n) => [rate(n), (failed(n) / (10 * n)).toFixed(2), failed(n)]),
    tableOf('rps,success_rate', (n) => [rate(n), 1 - failed(n) / (10 * n)]),
    tableOf('rps,successful_requests,errors', (n) => [rate(n), 60 * (10 * n - failed(n)), 60 * failed(n)]),
    tableOf('goodput,requests,failures', (n) => [rate(n) - failed(n), 600 * n, 60 * failed(n)]),
  ])('has only its successes read from table %#', (text) => {
    expect(read(text)).toMatchObject({ kind: 'rate', curves: [served] });
  });

  it('levels off there', () => {
    const { y, prediction, warnings } = fit(file('load.csv', counted));
    expect(y).toBe('Successful rps');
    expect(prediction?.value).toBeCloseTo(400, -1);
    expect(warnings.join()).toContain('88% of the work failed at users = 320');
  });

  it('is fitted as it stands if the column is named', () => {
    expect(read(counted, { y: 'rps' })).toMatchObject({ curves: [sent], doubts: ['y: Successful rps'] });
  });

  it('is asked about if its throughput may count only successes', () => {
    expect(answersTo(counted.replace('rps', 'throughput'))).toEqual([served, sent]);
  });

  it('is asked about if its error rate may be a fraction or a percentage, unless that hardly matters', () => {
    const text = tableOf('rps,error_rate', (n) => [rate(n), failed(n) / (10 * n)]);
    expect(questionOf(text).text).toContain('Unless "error_rate" is in percent, 88%');
    expect(answersTo(text)).toEqual([served, sent]);
    expect(read(tableOf('rps,error_rate', (n) => [rate(n), failed(n) / 1e5])).curves).toEqual([sent]);
  });

  it('is asked about if the failed share is unknown, unless only a few requests failed', () => {
    const text = tableOf('rps,errors', (n) => [rate(n), 2 + 60 * failed(n)]);
    expect(answersTo(text)).toEqual([': 10,101 20,200 40,400', sent]);
    expect(read(tableOf('rps,errors', (n) => [rate(n), n / 10])).curves).toEqual([sent]);
  });

  it('is asked about if refusals may have shortened its latency', () => {
    const text = tableOf('latency_ms,error_rate', (n) => [n > 40 ? 4000 / n : 100 + n, failed(n) / (10 * n)]);
    expect(answersTo(text)[0]).toBe(': 10,110 20,120 40,140');
  });

  it('has no failures in a column of error bars', () => {
    expect(read(tableOf('rps,error', (n) => [rate(n), 20 * n])).curves).toEqual([sent]);
  });
});

it.each([
  ['failed', '0 0 1 1'],
  ['failed_operations', '0 3 14 41'],
  ['requests,errors,error_rate', '5880,0,0 11400,11,0.1 21000,42,0.2 31200,250,0.8'],
  ['top1_error_pct', '23.9 24.1 24.6 26.2'],
  ['status', 'NOERROR NOERROR NOERROR NOERROR'],
])('reads a healthy load test as it stands, beside %s', (names, cells) => {
  const points = ['10,98', '20,190', '40,350', '80,520'];
  const rows = points.map((point, i) => [point, cells.split(' ')[i]]);
  expect(read(toCsv(`users,rps,${names}`, rows)).curves).toEqual([`: ${points.join(' ')}`]);
});

it('asks about errors beside a latency only if they may be many', () => {
  const tableOf = (names: string, errors: number) =>
    `users,${names}\n10,21,0\n20,24,1\n40,33,0\n80,58,${errors}`;
  expect(read(tableOf('latency_ms,errors', 7)).curves).toEqual([': 10,21 20,24 40,33 80,58']);
  expect(answersTo(tableOf('latency_ms,errors', 900))[0]).toBe(': 10,21 20,24 40,33');
  expect(answersTo(tableOf('latency_s,errors', 7))[0]).toBe(': 10,21 40,33');
  expect(answersTo(tableOf('latency_ms,errors/s', 7))[0]).toBe(': 10,21 40,33');
});

it('reads the serving benchmark’s own throughput, which has no failures in it', () => {
  const runs = [1, 2, 4, 8].map((n) => ({
    max_concurrency: n,
    completed: n < 8 ? 100 : 70,
    failed: n < 8 ? 0 : 30,
    output_throughput: 50 * n - n * n,
  }));
  expect(read(JSON.stringify(runs)).curves).toEqual([': 1,49 2,96 4,184 8,336']);
});

it('asks before it takes failures out of an LLM server’s request throughput, which has none', () => {
  const text = 'max_concurrency,completed,failed,request_throughput\n1,100,0,1.1\n2,100,0,2.1\n4,70,30,3.7';
  expect(answersTo(text).at(-1)).toBe(': 1,1.1 2,2.1 4,3.7');
});

it('asks whether a run that did not pass broke off', () => {
  const text = 'agents,time_s,result\n1,107,pass\n2,57,pass\n4,32,pass\n8,19,pass\n8,21,fail';
  expect(answersTo(text)).toEqual([': 1,107 2,57 4,32', ': 1,107 2,57 4,32 8,19 8,21']);
});

it('leaves out one such run among many, without a question', () => {
  const passed = [1, 2, 4].flatMap((n) => Array.from({ length: 30 }, (_, i) => [n, 400 / n + i, 'pass']));
  expect(read(toCsv('agents,time_s,result', [...passed, [4, 3, 'fail']])).curves).toEqual([
    `: ${passed.map(([n, time]) => `${n},${time}`).join(' ')}`,
  ]);
});

it('names a corrected rate of work, so that either answer can be given', () => {
  const rows = [1, 2, 4, 8].map((n) => [n, 10 * n, n < 8 ? 0 : 40, n < 8 ? 10 : 20]);
  expect(answersTo(toCsv('agents,tasks,failed,time_s', rows))).toEqual([
    ': 1,1 2,2 4,4 8,2',
    ': 1,1 2,2 4,4 8,4',
  ]);
});

describe('a column that says how each run ended', () => {
  const tableOf = (value: string, name: string, good: unknown, bad: unknown) =>
    toCsv(
      `design,workers,${value},${name}`,
      ['a', 'b'].flatMap((design) =>
        [1, 2, 4].flatMap((n) => [
          [design, n, 10 * n, good],
          design === 'a' && n === 4 ? [design, n, 0, bad] : [design, n, 10 * n + 1, good],
        ]),
      ),
    );

  it.each([
    ['status', 'ok', 'timeout'],
    ['result', 'passed', 'crashed'],
    ['outcome', 'no error', 'ConnectionError'],
    ['exit_code', 0, 137],
    ['status', 200, 503],
    ['failed', 'false', 'true'],
  ])('marks the runs of a throughput, as %s of %s and %s', (name, good, bad) => {
    expect(read(tableOf('throughput', name, good, bad)).curves).toEqual([
      'a: 1,10 1,11 2,20 2,21',
      'b: 1,10 1,11 2,20 2,21 4,40 4,41',
    ]);
  });

  it('leaves a failed run’s score in', () => {
    expect(read(tableOf('score', 'status', 'ok', 'timeout')).curves[0]).toBe(
      'a: 1,10 1,11 2,20 2,21 4,40 4,0',
    );
  });

  it('loses only the failed requests where they are few', () => {
    const rows = [1, 2, 4].flatMap((n) =>
      Array.from({ length: 40 }, (_, i) => (i === 0 ? [n, 1, 503] : [n, 100 * n + i, 200])),
    );
    const [curve] = read(toCsv('users,latency_ms,status', rows)).curves;
    expect(curve.split(' ').slice(1)).toEqual(
      rows.filter((row) => row[2] === 200).map(([n, ms]) => `${n},${ms}`),
    );
  });
});

it('reads the successful requests of the Aggregated rows in Locust’s full history', () => {
  const rows = [1, 2, 4, 8].flatMap((n, i) =>
    [
      ['GET', '/a', 4 * n],
      ['POST', '/b', 6 * n],
      ['', 'Aggregated', 10 * n],
    ].map((cells) => [
      1_800_000_000 + i,
      n,
      ...cells,
      n === 8 ? Number(cells[2]) / 2 : 0,
      50 + n,
      90 + n,
      100 * n,
    ]),
  );
  const text = toCsv(
    'Timestamp,User Count,Type,Name,Requests/s,Failures/s,50%,99.9%,Total Request Count',
    rows,
  );
  expect(read(text)).toMatchObject({
    x: 'User Count',
    y: 'Successful Requests/s',
    curves: [': 1,10 2,20 4,40 8,40'],
  });
  expect(read(text, { y: '50%' })).toMatchObject({ kind: 'latency', curves: [': 1,51 2,52 4,54 8,58'] });
});
