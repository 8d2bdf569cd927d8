/** The parts of benchmark tools' output that decide what a number means. */
import { describe, expect, it } from 'vitest';
import { read } from './measurementHelpers.ts';

describe('a tool’s output', () => {
  it('keeps each point of Extra-P with its parameters and repeats', () => {
    const text =
      'PARAMETER p q\nPOINTS (1 10) (2 20) (4 30)\nREGION main loop\nMETRIC time\nDATA 9 8\nDATA 5\nDATA 3';
    expect(read(text, { x: 'parameter_q', group: ['region'] }).curves).toEqual([
      'main loop: 10,9 10,8 20,5 30,3',
    ]);
    expect(() => read(text.replace('\nDATA 3', ''))).toThrow('line 6: 2 DATA lines end here; expected 3');
    expect(() => read(text.replace('DATA 3', 'METRIC bytes'))).toThrow('line 6: 2 DATA lines end here');
  });

  it('keeps JMH’s parameters, and its first mode', () => {
    const text = [
      'Benchmark (size) Mode Cnt Score Error Units',
      'A.get 1 avgt 5 9.5 ± 0.1 ms/op',
      '[info] A.get 2 avgt 5.5 ms/op',
      'A.get:gc 2 avgt 1 ms/op',
      'A.get 2 thrpt 70 ops/s',
    ];
    expect(read(text.join('\n'))).toMatchObject({
      x: 'Param: size',
      kind: 'time',
      curves: [': 1,9.5 2,5.5'],
      warnings: ['Only the mode avgt was read. To fit thrpt, run JMH with -bm.'],
    });
  });

  const google = (version: string | undefined, times: number[], cpu = 10) => {
    const benchmarks = [
      ...times.map((time, i) => ({
        name: `BM_a/repeats:10/threads:${2 ** i}`,
        real_time: time,
        cpu_time: cpu,
      })),
      { name: 'BM_b', error_occurred: true },
      { name: 'BM_c', skipped: true },
    ];
    return read(JSON.stringify({ context: { library_version: version }, benchmarks }));
  };

  it.each<[string | undefined, number[], number, string, string[]]>([
    ['v1.8.5', [10, 11, 12], 10, 'time', []],
    ['1.9.0', [10, 5, 3], 10, 'latency', []],
    ['v1.10.0', [10, 5, 3], 10, 'latency', []],
    ['v2.0.0', [10, 5, 3], 10, 'latency', []],
    [undefined, [10, 8, 6], 5, 'time', []],
    [undefined, [10, 11, 12], 13, 'time', []],
    [undefined, [10, 9, 8], 8, 'latency', ['kind: time']],
  ])('of Google Benchmark %s with the times %j and CPU %d is a %s', (version, times, cpu, kind, doubts) => {
    expect(google(version, times, cpu)).toMatchObject({
      x: 'threads',
      kind,
      doubts,
      warnings: ['Left out 2 benchmarks that did not succeed: "BM_b", "BM_c".'],
    });
  });

  it('of Google Benchmark has its counters, and means only where single runs are missing', () => {
    const text = [
      'Benchmark  Time  CPU  Iterations  bytes',
      'BM_a/1  9 ns  8 ns  100  70 hits=3',
      'BM_a/1_mean  7 ns  7 ns  3  70 hits=3',
      'BM_a/2_mean  5 ns  5 ns  3  71 hits=4',
      'BM_a/2_stddev  1 ns  1 ns  3  1 hits=0',
      'BM_a/4  3 ns  2 ns  100  72 hits=9',
      "BM_a/8 ERROR OCCURRED: 'no memory'",
    ].join('\n');
    expect(read(text)).toMatchObject({
      columns: ['argument', 'Benchmark', 'Time', 'CPU', 'bytes', 'hits'],
      curves: [': 1,9 2,5 4,3'],
      warnings: ['Left out 1 benchmark that did not succeed: "BM_a/8".'],
    });
    expect(read(text, { y: 'bytes' }).curves).toEqual([': 1,70 2,71 4,72']);
  });

  it('is hyperfine’s table only with its mean', () => {
    const kindOf = (name: string) =>
      read(`Command,${name},Relative\nx -j 1,9,3\nx -j 2,15,5\nx -j 4,31,7`, { y: name }).kind;
    expect([kindOf('Mean [ticks]'), kindOf('Requests')]).toEqual(['time', 'rate']);
  });

  it('of a server is read against the load that varies', () => {
    const runs = [1, 2, 4].map((rate) => ({
      max_concurrency: 8,
      request_rate: rate,
      num_prompts: 50 * rate,
      output_throughput: 90 + rate,
    }));
    expect(read(JSON.stringify(runs))).toMatchObject({
      x: 'request_rate',
      y: 'output_throughput',
      kind: 'rate',
    });
  });

  it('of Slurm has the numbered steps of a single job', () => {
    const text = [
      'JobID|NCPUS|Elapsed|State',
      '7|8|10:00|COMPLETED',
      '7.batch|8|10:00|COMPLETED',
      '7.0|1|04:00|COMPLETED',
      '7.10|2|02:00|COMPLETED',
      '7.11|4|00:01|FAILED',
    ];
    expect(read(text.join('\n'))).toMatchObject({
      columns: ['NCPUS', 'Elapsed'],
      curves: [': 1,240 2,120'],
      warnings: ['Left out 1 job that did not succeed: "7.11 FAILED".'],
    });
  });
});

it('keeps a number at the end of a Go benchmark’s name, where other rows extend that name', () => {
  const rows = [
    'BenchmarkPut/bytes-32 10 90 ns/op',
    'BenchmarkPut/bytes-32-2 10 50 ns/op',
    'BenchmarkPut/bytes-32-4 10 30 ns/op',
  ];
  expect(read(rows.join('\n')).curves).toEqual([': 1,90 2,50 4,30']);
});
