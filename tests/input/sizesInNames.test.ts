import { expect, it } from 'vitest';
import { read } from './measurementHelpers.ts';

const summary = (row: (threads: number) => string, header = ''): string =>
  [`Benchmark ${header} Mode Cnt Score Error Units`, ...[1, 2, 4].map(row)].join('\n');

it.each(['±', '?', 'Â±', ''])('reads the score of JMH before an error that follows %j', (sign) => {
  const text = summary((n) => `Pool.drain ${n} thrpt 5 ${100 * n}.000 ${sign} 7.100 ops/s`, '(threads)');
  expect(read(text).curves).toEqual([': 1,100 2,200 4,400']);
});

it('reads a time of JMH as a latency if the methods are named by their threads', () => {
  const text = summary((n) => `Pool.take_${n}threads avgt 5 ${100 + n}.000 ± 1.100 ns/op`);
  expect(read(text)).toMatchObject({ kind: 'latency', curves: [': 1,101 2,102 4,104'] });
});

it('separates designs whose methods spell out their threads', () => {
  const rows = ['lock', 'queue'].flatMap((design, i) =>
    Object.entries({ OneThread: 1, TwoThreads: 2, FourThreads: 4 }).map(
      ([words, n]) => `Pool.${design}${words},thrpt,${n},${n * (i + 1) + 10},ops/s`,
    ),
  );
  expect(read(['Benchmark,Mode,Threads,Score,Unit', ...rows].join('\n')).curves).toEqual([
    'Pool.lockNThreads: 1,11 2,12 4,14',
    'Pool.queueNThreads: 1,12 2,14 4,18',
  ]);
});

it('keeps the row of one thread, whose noun is singular', () => {
  expect(read('1 thread:   40 s\n2 threads:  22 s\n4 threads:  13 s').curves).toEqual([': 1,40 2,22 4,13']);
});
