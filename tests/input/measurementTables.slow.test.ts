import { describe, expect, it } from 'vitest';
import { guessKind } from '../../src/input/measurements/names.ts';
import { looksLikeMeasurements, readMeasurements } from '../../src/input/measurements/read.ts';
import { groupsOf, pairsOf, type Reading } from '../../src/input/measurements/table.ts';

function read(text: string, given?: Partial<Reading>) {
  const { table, reading, ambiguities, warnings } = readMeasurements(text, given);
  const groups = groupsOf(table, reading);
  return {
    ...reading,
    ambiguities,
    warnings,
    groups,
    pairs: groups[0].pairs,
    values: groups[0].pairs.map(([, value]) => value),
  };
}

const column = (name: string, ...cells: string[]) =>
  `threads\t${name}\n${cells.map((cell, i) => `${2 ** i}\t${cell}`).join('\n')}`;

describe('layouts', () => {
  it.each(
    Object.entries({
      CSV: 'users,throughput\n1,64.5\n8,1400.25\n',
      'decimal commas': 'users;throughput\n1;64,5\n8;1.400,25\n',
      'a title':
        'Load test of Monday\n\n"Throughput (req/s)"\thost\tNumber of users\n64.5\ta\t1\n1,400.25\tb\t8\n',
      'an index': ',threads,errors seen,throughput\n0,1,0,64.5\n1,8,0,1400.25\n2,16,0,NA\n',
      'no header': '# no header here\n1 64.5\n8 1400.25\n',
      'a commented header': '# tput conc\n64.5 1\n1400.25 8\n',
      'a row of units': 'users,throughput,latency\ncount,req/s,s\n1,64.5,0.02\n8,1400.25,0.03\n',
      'a row of dashes': 'users,throughput\n-,-\n1,64.5\n8,1400.25\n',
      'Markdown in prose':
        '# Results\n\nRun 3, on 2 hosts.\n\n| Users | Throughput |\n|--:|:-:|\n| 1 | 64.5 |\n| 8 | **1,400.25** |\n\nIt took 2 days.',
      psql: ' users | throughput \n-------+------------\n     1 |       64.5\n     8 |    1400.25\n(2 rows)\n',
      MySQL:
        '+-------+---------+\n| users | tps     |\n+-------+---------+\n|     1 |    64.5 |\n|     8 | 1400.25 |\n+-------+---------+\n2 rows in set (0.00 sec)',
      DuckDB:
        '┌───────┬─────────┐\n│ users │   tps   │\n│ int32 │ double  │\n├───────┼─────────┤\n│     1 │    64.5 │\n│     8 │ 1400.25 │\n└───────┴─────────┘',
      'SQLite columns':
        'users  note       jobs per second\n-----  ---------  ---------------\n1      first try  64.5\n8                 1400.25\n',
      'aligned, with separators':
        'Worker count   Requests per second\n           1                  64.5\n           8              1,400.25\n',
      'a printed data frame': '   threads  throughput\n0        1       64.50\n1        8     1400.25\n',
      'a grouped data frame': ',throughput\nthreads,\n1,64.5\n8,1400.25\n',
      JSON: '[{"users": 1, "result": {"rps": 64.5}}, {"users": 8, "result": {"rps": 1400.25}}]',
      'JSON Lines': '{"users": 1, "rps": 64.5}\n{"users": 8, "rps": 1400.25}\n',
    }),
  )('reads %s', (_, text) => {
    expect(read(text).pairs).toEqual([
      [1, 64.5],
      [8, 1400.25],
    ]);
  });

  it('reads sizes across the columns', () => {
    const { x, y, pairs } = read('Threads,1,2,4\nTime (s),9,5,3\n');
    expect({ x, y, pairs }).toEqual({
      x: 'Threads',
      y: 'Time (s)',
      pairs: [
        [1, 9],
        [2, 5],
        [4, 3],
      ],
    });
  });

  it('takes percentiles in a header for names', () => {
    expect(read('users,50%,99%\n1,5,9\n2,6,12\n4,8,20', { y: '99%' }).values).toEqual([9, 12, 20]);
  });

  it('gives each titled table a curve, and names the rows of other tables', () => {
    const table = (a: number) => `| threads | time |\n|---|---|\n| 1 | ${a} |\n| 2 | 2 |\n| 4 | 1 |\n`;
    const { groups, warnings } = read(
      `## Mutex\n${table(5)}\n## Sharded\n${table(4)}\n| hosts | price |\n|---|---|\n| 1 | 30 |\n`,
    );
    expect(groups.map(({ name, pairs }) => [name, pairs.length])).toEqual([
      ['Mutex', 3],
      ['Sharded', 3],
    ]);
    expect(warnings).toEqual([expect.stringContaining('1 row of other tables (line 17)')]);
  });

  it('takes a repeated header for repeats', () => {
    expect(read('n,ms\n1,5\n2,3\nn,ms\n1,6\n2,4\n').values).toEqual([5, 3, 6, 4]);
  });
});

describe('cells', () => {
  it.each([
    [
      ['4.00 s', '2.2s', '850 ms'],
      [4, 2.2, 0.85],
    ],
    [
      ['1-02:00:00', '01:06:00', '25:30.5'],
      [93_600, 3960, 1530.5],
    ],
    [
      ['1m30.5s', '1h 2min', '40s'],
      [90.5, 3720, 40],
    ],
    [
      ['52.0%', '57.1 %', '100%'],
      [52, 57.1, 100],
    ],
    [
      ['12.3 ± 0.4 ms', '7 ms +/- 1 ms', '5 ms (±3%)'],
      [12.3, 7, 5],
    ],
    [
      ['900', '1.2k', '2M'],
      [900, 1200, 2e6],
    ],
    [
      ['512 KiB/s', '1.5 MiB/s', '2 MiB/s'],
      [0.5, 1.5, 2],
    ],
    [
      ['1.00×', '1.8x', '~3x'],
      [1, 1.8, 3],
    ],
    [
      ['$0.50', '$1,200.75', '$3'],
      [0.5, 1200.75, 3],
    ],
    [
      ['640', '1,164', '1,969'],
      [640, 1164, 1969],
    ],
    [
      ['640', '1.164', '1.969'],
      [640, 1164, 1969],
    ],
    [
      ['1', '1,850', '3,200'],
      [1, 1.85, 3.2],
    ],
    [
      ['4.125', '2.250', '1.500'],
      [4.125, 2.25, 1.5],
    ],
  ])('reads %j', (cells, expected) => {
    const { values, warnings } = read(column('result', ...cells));
    expect(values).toEqual(expected.map((value) => expect.closeTo(value, 9)));
    expect(warnings).toEqual([]);
  });

  it('converts cells to the unit of the header', () => {
    expect(read(column('Time (ms)', '2 s', '900', '500')).values).toEqual([2000, 900, 500]);
  });

  it('names each cell that it leaves out', () => {
    expect(read('n,ms\n1,5\n2,timeout\n4,9\n').warnings).toEqual([
      'Line 3, ms: "timeout" is not a number and was left out.',
    ]);
    expect(read(column('time', '4 s', '2 s', '900 ms', '700', '5 MB')).warnings).toEqual([
      'Line 5, time: "700" has no unit and was left out.',
      'Line 6, time: "5 MB" is not in s and was left out.',
    ]);
  });

  it('names a column that it cannot read, also when it fits another', () => {
    const text = 'agents,accuracy,tokens\n1,5 of 10,100\n2,6 of 10,210\n4,7 of 10,430\n';
    expect(read(text).warnings).toEqual([
      'Column "accuracy" cannot be fitted: "5 of 10" on line 2 is not a number.',
    ]);
    expect(() => read(text, { y: 'accuracy' })).toThrow(
      'column "accuracy": text such as "5 of 10"; expected numbers',
    );
  });

  it('offers the other decimal mark where both are plausible', () => {
    const text = column('tps', '1,164', '1,969', '3,012');
    const { values, ambiguities } = read(text);
    expect(values).toEqual([1164, 1969, 3012]);
    expect(ambiguities).toEqual([
      { option: 'y', reason: expect.stringContaining('"1,164"'), alternatives: ['tps (decimal comma)'] },
    ]);
    expect(read(text, { y: 'tps (decimal comma)' })).toMatchObject({
      values: [1.164, 1.969, 3.012],
      kind: 'rate',
    });
  });
});

describe('the choice of columns', () => {
  it.each([
    ['Cores,Actual,Ideal\n1,250,250\n2,454,500\n4,769,1000', 'Cores', 'Actual', 'rate'],
    ['cores,ours,upper bound\n1,250,250\n2,454,500\n4,769,1000', 'cores', 'ours', 'rate'],
    ['user,real,jobs\n12.1,12.0,1\n12.3,6.6,2\n12.5,3.9,4', 'jobs', 'real', 'time'],
    ['tput response conc\n2000 0.0005 1\n3636 0.00055 2\n6154 0.00065 4', 'conc', 'tput', 'rate'],
    [
      'run,size,threads,wall_ms,wall_sd\n1,64,1,900,4\n2,64,2,495,3\n3,64,4,292,5',
      'threads',
      'wall_ms',
      'time',
    ],
    ['agents,accuracy,tokens\n1,52%,1450\n2,57%,2900\n4,61%,5800', 'agents', 'accuracy', 'score'],
    ['nodes,ours\n1,90\n2,50\n4,30', 'nodes', 'ours', 'time'],
    ['name,time\nsort -j1,9\nsort -j2,5\nsort -j4,3', 'j', 'time', 'time'],
    ['Setup,Time\n1 thread,9 s\n2 threads,5 s\n4 threads,3 s', 'Setup', 'Time', 'time'],
  ])('of %j', (text, x, y, kind) => {
    expect(read(text)).toMatchObject({ x, y, kind, group: [] });
  });

  it('finds no ambiguity in a plain table, and one for each open choice', () => {
    expect(read('users,throughput\n1,5\n2,9\n4,15').ambiguities).toEqual([]);
    const text = 'nodes,cpus,old,new\n1,8,5,6\n2,16,9,11\n4,32,15,21';
    expect(read(text).ambiguities.map(({ option, alternatives }) => [option, alternatives[0]])).toEqual([
      ['x', 'cpus'],
      ['y', 'old'],
      ['kind', 'latency'],
    ]);
    expect(read(text, { x: 'cpus', y: 'old', kind: 'rate' }).ambiguities).toEqual([]);
  });

  it('guesses the kind of value from its name', () => {
    const kinds = {
      'req/s': 'rate',
      'cell-updates/cpu_second': 'rate',
      tokens_per_second: 'rate',
      'seconds per step': 'time',
      'ns/op': 'time',
      wall_ms: 'time',
      'Run time': 'time',
      p99_ms: 'latency',
      tokens: 'cost',
      hops: 'cost',
      'error rate': 'cost',
      'success rate': 'score',
    };
    expect(Object.fromEntries(Object.keys(kinds).map((name) => [name, guessKind(name)]))).toEqual(kinds);
  });
});

describe('groups', () => {
  const long = (header: string, levels: (string | number)[]) =>
    [
      `${header},threads,throughput`,
      ...levels.flatMap((level, i) => [1, 2, 4].map((n) => `${level},${n},${100.5 * n + i}`)),
    ].join('\n');
  const namesOf = (text: string) => read(text).groups.map(({ name }) => name);

  it('separates systems and numeric settings', () => {
    expect(namesOf(long('variant', ['mutex', 'sharded']))).toEqual(['mutex', 'sharded']);
    expect(namesOf(long('message_bytes', [64, 1024]))).toEqual([
      'message_bytes = 64',
      'message_bytes = 1024',
    ]);
    expect(namesOf(long('lock,keys', ['a,10', 'a,99', 'b,10', 'b,99']))).toHaveLength(4);
  });

  it('separates a setting that was not measured at every size', () => {
    const rows = [
      ...[1, 2, 4, 8, 16, 32].map((n) => `22 MB,${n},${90 * n + 1}`),
      ...[1, 2, 4].map((n) => `7484 MB,${n},${70 * n + 1}`),
    ];
    expect(namesOf(['db_size,clients,tps', ...rows].join('\n'))).toEqual(['db_size = 22', 'db_size = 7484']);
  });

  it('pools repeats, and anything else on request', () => {
    expect(namesOf(long('run', [1, 2, 3]))).toEqual(['']);
    expect(namesOf(long('seed', ['a', 'b']))).toEqual(['']);
    expect(read(long('variant', ['mutex', 'sharded']), { group: [] }).pairs).toHaveLength(6);
  });

  it('does not group by an outcome', () => {
    expect(read('agents,success\n1,0\n1,1\n2,0\n2,1\n4,1\n4,0')).toMatchObject({ y: 'success', group: [] });
  });

  it.each(['model', 'flavour', 'candidate'])(
    'keeps apart the values of %s, even if few were measured at two sizes',
    (name) => {
      const rows = 'a,1,5\nb,1,60\na,2,9\na,2,9.5\nc,4,15\nc,4,16';
      expect(namesOf(`${name},n,rps\n${rows}`)).toEqual(['a', 'b', 'c']);
    },
  );

  it.each([
    ['experiment', 'e1 e2 e3 e4 e5 e6'],
    ['config_id', '71 12 93 44 25 66'],
    ['temperature', '61.5 63.2 64.1 66.9 70.3 69.8'],
  ])('pools repeats that each have their own %s', (name, cells) => {
    const rows = ['1,5', '1,6', '2,9', '2,9.5', '4,15', '4,16'].map(
      (row, i) => `${row},${cells.split(' ')[i]}`,
    );
    expect(read(`agents,rps,${name}\n${rows.join('\n')}`).group).toEqual([]);
  });

  it('says so if it pools the runs of several hosts', () => {
    const { group, ambiguities } = read('host,n,rps\na,1,5\nb,1,6\na,2,9\na,2,9.5\nc,4,15\nc,4,16');
    expect(group).toEqual([]);
    expect(ambiguities).toMatchObject([{ option: 'group', alternatives: ['host'] }]);
  });
});

it('refuses a table without two numeric columns, an unknown column and too many rows', () => {
  expect(() => readMeasurements('name,n\na,1\nb,2\n')).toThrow(
    'expected a column of sizes and a column of values',
  );
  expect(() => pairsOf(readMeasurements('n,ms\n1,5\n').table, 'n', 'x')).toThrow(
    '"x": not found; expected one of n, ms',
  );
  expect(() => readMeasurements(`n,ms\n${'1,2\n'.repeat(20_001)}`)).toThrow(
    '20001 rows; expected at most 20000',
  );
});

it('tells measurements from graphs and data sets by their header', () => {
  const tables = {
    'users,throughput\n1,2': true,
    'Threads;p95 latency (ms)\n1;2': true,
    '| Threads | Time |\n|---|---|\n| 1 | 2 s |': true,
    'source,target,cost\n1,2,3': false,
    'node,neighbour\n1,2': false,
    'size,price,label\n1,2,3': false,
    '{"version": 1, "agents": 4}': false,
  };
  expect(Object.fromEntries(Object.keys(tables).map((text) => [text, looksLikeMeasurements(text)]))).toEqual(
    tables,
  );
});
