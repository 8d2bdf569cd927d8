import { describe, expect, it } from 'vitest';
import { compareSpeedups } from '../../src/analysis/statistics/scaling/compareGroups.ts';
import { looksLikeMeasurements, readMeasurements } from '../../src/input/measurements/read.ts';
import { groupsOf } from '../../src/input/measurements/table.ts';

const SIZES = [1, 2, 4];
const lines = (...parts: unknown[]) => parts.flat(2).join('\n');

function read(text: string) {
  expect(looksLikeMeasurements(text)).toBe(true);
  const { table, reading, ambiguities, warnings } = readMeasurements(text);
  const curves = Object.fromEntries(
    groupsOf(table, reading).map(({ name, pairs }) => [name, pairs.join(' ')]),
  );
  return { ...reading, curves, ambiguities, warnings };
}

describe('hyperfine', () => {
  const runs = SIZES.flatMap((n) =>
    [
      ['pack', 8],
      ['zip', 12],
    ].map(([name, work]) => ({ command: `./${name} -j ${n}`, mean: Number(work) / n, n })),
  );
  const curves = { './pack -j N': '1,8 2,4 4,2', './zip -j N': '1,12 2,6 4,3' };
  const results = runs.map(({ command, mean, n }) => ({
    command,
    mean,
    user: 9.5 + n,
    exit_codes: [0],
    parameters: { threads: `${n}` },
  }));

  it.each(
    Object.entries({
      CSV: lines(
        'command,mean,stddev,median,user,system,min,max,parameter_threads',
        runs.map(({ command, mean, n }) => `${command},${mean},0.1,${mean},${9 + n},0.1,1,20,${n}`),
      ),
      JSON: JSON.stringify({ results }, null, 2),
      console: lines(
        runs.map(({ command, mean }, i) => [
          `Benchmark ${i + 1}: ${command}`,
          `  Time (mean ± σ):   ${mean} s ±  0.1 s    [User: 9 s, System: 0.1 s]`,
          '',
        ]),
      ),
      Markdown: lines(
        '| Command | Mean [s] | Min [s] | Max [s] | Relative |',
        '|:---|---:|---:|---:|---:|',
        runs.map(({ command, mean }) => `| \`${command}\` | ${mean} ± 0.1 | 1 | 20 | ${mean / 2} |`),
      ),
    }),
  )('%s', (_, text) => {
    expect(read(text)).toMatchObject({ kind: 'time', curves, warnings: [] });
  });

  it('leaves out commands that failed', () => {
    const { curves, warnings } = read(
      JSON.stringify({ results: results.with(0, { ...results[0], exit_codes: [0, 1] }) }),
    );
    expect(curves['./pack -j N']).toBe('2,4 4,2');
    expect(warnings).toEqual(['Left out 1 command that did not succeed: "./pack -j 1".']);
  });
});

describe('Google Benchmark', () => {
  const preamble = ['Run on (8 X 2800 MHz CPU s)', 'Load Average: 1.13, 0.81, 0.51'];
  const name = (n: number) => `BM_Sha256/64/threads:${n}`;
  const consoleOf = (time: (n: number) => number, cpu: (n: number) => number) =>
    lines(
      preamble,
      '-----',
      'Benchmark     Time     CPU   Iterations UserCounters...',
      '-----',
      SIZES.map((n) => [
        `${name(n)}   ${time(n)} ns   ${cpu(n)} ns   1000 items_per_second=${n}.5k/s`,
        `${name(n)}_mean   ${time(n)} ns   ${cpu(n)} ns   2 items_per_second=${n}.5k/s`,
        `${name(n)}_stddev   3 ns   3 ns   2 items_per_second=1/s`,
      ]),
    );
  const jsonOf = (context: object) =>
    JSON.stringify({
      context,
      benchmarks: SIZES.map((n) => ({
        name: name(n),
        threads: n,
        iterations: 9,
        real_time: 800 / n,
        cpu_time: 800,
        time_unit: 'ns',
      })),
    });

  it.each(
    Object.entries({
      console: consoleOf(
        (n) => 800 / n,
        () => 800,
      ),
      'rows in a comment': lines(SIZES.map((n) => `// ${name(n)}   ${800 / n} ns   800 ns   1000`)),
      JSON: jsonOf({}),
      CSV: lines(
        preamble,
        'name,iterations,real_time,cpu_time,time_unit,bytes_per_second,items_per_second,label,error_occurred,error_message',
        SIZES.map((n) => `"${name(n)}",9,${800 / n},800,ns,,,,,`),
      ),
    }),
  )('%s', (_, text) => {
    expect(read(text)).toMatchObject({
      x: 'threads',
      y: 'Time',
      kind: 'time',
      curves: { '': '1,800 2,400 4,200' },
    });
  });

  it('reads Time as a latency since version 1.9, and says so if the version is unknown', () => {
    expect(read(jsonOf({ library_version: 'v1.9.1' }))).toMatchObject({ kind: 'latency', ambiguities: [] });
    const { kind, ambiguities } = read(
      consoleOf(
        (n) => 800 + n,
        (n) => 800 + n,
      ),
    );
    expect(kind).toBe('latency');
    expect(ambiguities).toContainEqual(expect.objectContaining({ option: 'kind', alternatives: ['time'] }));
  });
});

describe('Go', () => {
  const result = (name: string, time: number) =>
    `${name}   \t 1000\t  ${time} ns/op\t  48 B/op\t 1 allocs/op`;

  it('takes the size from -cpu', () => {
    const text = lines(
      'goos: linux',
      'pkg: example.org/cache',
      result('BenchmarkGet', 80),
      result('BenchmarkGet-2', 44),
      result('BenchmarkGet-4', 26),
      'PASS',
    );
    expect(read(text)).toMatchObject({
      x: 'GOMAXPROCS',
      y: 'ns/op',
      kind: 'time',
      curves: { '': '1,80 2,44 4,26' },
    });
  });

  it('takes the size from the names of sub-benchmarks', () => {
    const text = lines(
      ['Get', 'Put'].map((name) => SIZES.map((n) => result(`Benchmark${name}/workers=${n}-8`, 80 / n))),
    );
    expect(read(text).curves).toEqual({
      'BenchmarkGet/workers=N': '1,80 2,40 4,20',
      'BenchmarkPut/workers=N': '1,80 2,40 4,20',
    });
  });
});

describe('JMH', () => {
  const csvOf = (mode: string, unit: string) =>
    lines(
      '"Benchmark","Mode","Threads","Samples","Score","Score Error (99.9%)","Unit"',
      SIZES.map((n) => [
        `"a.Cache.get","${mode}",${n},10,${40 + n}.000000,0.400000,"${unit}"`,
        `"a.Cache.get:gc.alloc.rate","${mode}",${n},10,7.000000,NaN,"MB/sec"`,
      ]),
    );

  it.each(
    Object.entries({
      CSV: csvOf('avgt', 'ns/op'),
      JSON: JSON.stringify(
        SIZES.map((n) => ({
          benchmark: 'a.Cache.get',
          mode: 'avgt',
          threads: n,
          primaryMetric: { score: 40 + n, scoreUnit: 'ns/op' },
        })),
      ),
      logs: lines(
        SIZES.map((n) => [
          `# Threads: ${n} threads, will synchronize iterations`,
          '# Benchmark: a.Cache.get',
          'Benchmark  Mode  Cnt   Score   Error  Units',
          `Cache.get  avgt   10  ${40 + n}.000 ± 0.400  ns/op`,
        ]),
      ),
    }),
  )('%s', (_, text) => {
    expect(read(text)).toMatchObject({
      x: 'Threads',
      y: 'Score',
      kind: 'latency',
      curves: { '': '1,41 2,42 4,44' },
    });
  });

  it('reads one mode, and names the others', () => {
    const { kind, curves, warnings } = read(lines(csvOf('thrpt', 'ops/s'), csvOf('avgt', 'ns/op')));
    expect({ kind, curves }).toEqual({ kind: 'rate', curves: { '': '1,41 2,42 4,44' } });
    expect(warnings).toEqual([expect.stringContaining('To fit avgt')]);
  });
});

describe('sacct', () => {
  const jobs = [
    ['70', '1', '1-00:00:00', 'COMPLETED'],
    ['70.batch', '1', '1-00:00:00', 'COMPLETED'],
    ['71', '2', '13:00:00', 'COMPLETED'],
    ['71.0', '2', '12:59:00', 'COMPLETED'],
    ['72', '4', '07:30:00', 'COMPLETED'],
    ['73', '8', '00:00:04', 'FAILED'],
  ];
  const header = ['JobID', 'NNodes', 'Elapsed', 'State'];
  const aligned = (cells: string[]) => cells.map((cell) => cell.padStart(10)).join(' ');

  it.each([
    ['parsable', lines([header, ...jobs].map((cells) => `${cells.join('|')}|`))],
    ['plain', lines([header, header.map(() => '-'.repeat(10)), ...jobs].map(aligned))],
  ])('%s', (_, text) => {
    expect(read(text)).toMatchObject({
      x: 'NNodes',
      kind: 'time',
      curves: { '': '1,86400 2,46800 4,27000' },
      warnings: ['Left out 1 job that did not succeed: "73 FAILED".'],
    });
  });
});

describe('Extra-P', () => {
  const regions = ['solve', 'io'];
  const curves = { solve: '1,8 1,9 2,4 2,5 4,2 4,3', io: '1,8 1,9 2,4 2,5 4,2 4,3' };
  const repeats = (n: number) => [8 / n, 8 / n + 1];
  const text = lines(
    'PARAMETER p',
    'POINTS (1) (2) (4)',
    'METRIC time',
    regions.map((region) => [`REGION ${region}`, ...SIZES.map((n) => `DATA ${repeats(n).join(' ')}`)]),
  );

  it.each(
    Object.entries({
      text,
      JSON: JSON.stringify({
        parameters: ['p'],
        measurements: Object.fromEntries(
          regions.map((region) => [region, { time: SIZES.map((n) => ({ point: [n], values: repeats(n) })) }]),
        ),
      }),
      'JSON Lines': lines(
        regions.map((callpath) =>
          SIZES.map((p) => JSON.stringify({ params: { p }, callpath, metric: 'time', value: repeats(p) })),
        ),
      ),
    }),
  )('%s', (_, text) => {
    expect(read(text)).toMatchObject({ y: 'time', kind: 'time', curves });
  });

  it('refuses a region that lacks a point', () => {
    expect(() => readMeasurements(text.replace('DATA 4 5\n', ''))).toThrow(
      '2 DATA lines end here; expected 3',
    );
  });
});

describe('LLM serving benchmarks', () => {
  const run = (n: number, load: string) =>
    JSON.stringify({
      num_prompts: 10 * n,
      request_rate: 'inf',
      max_concurrency: null,
      [load]: n,
      output_throughput: 50 + n,
    });

  it.each(['max_concurrency', 'request_rate'])('take %s for the size, in one file or in several', (load) => {
    const reading = { x: load, y: 'output_throughput', kind: 'rate', group: [] };
    expect(read(lines(SIZES.map((n) => run(n, load))))).toMatchObject(reading);
    expect(readMeasurements(SIZES.map((n) => ({ name: `c${n}.json`, text: run(n, load) }))).reading).toEqual(
      reading,
    );
  });
});

it('separates commands whose size is attached to a flag, and says which scales better', () => {
  const rows = SIZES.flatMap((n) => [`pack -p ${n},${n},${80 / n}`, `zip -T${n},${n},${4 + 4 / n}`]);
  const { table, reading } = readMeasurements(lines('command,threads,seconds', rows));
  const [pack, zip] = groupsOf(table, reading);
  expect(compareSpeedups([zip, pack], 'time', 'threads')).toBe(
    '"pack -p N" scales better than "zip -TN": from threads = 1 to 4, their speedups are 4 and 1.6. At 4, "zip -TN" is still the faster. Without repeats, the noise is unknown.',
  );
  expect(compareSpeedups([pack, { ...pack, name: 'copy' }], 'time', 'threads')).toContain('about equally');
});

it('pools days that agree wherever they overlap', () => {
  const rows = [1, 2, 4, 8].flatMap((n, day) => [`d${day},${n},${n}.5`, `d${day},${2 * n},${2 * n}.5`]);
  expect(readMeasurements(lines('day,users,throughput', rows)).reading.group).toEqual([]);
});
