/** Which runs and columns of a sweep are results. Unless a test says otherwise, the serial share α is 0.1. */
import { range } from 'd3';
import { describe, expect, it } from 'vitest';
import { fitScaling } from '../../src/analysis/statistics/scaling/fit.ts';
import { kindFromName } from '../../src/input/measurements/names.ts';
import { looksLikeMeasurements, readMeasurements } from '../../src/input/measurements/read.ts';
import { groupsOf } from '../../src/input/measurements/table.ts';
import { read } from './measurementHelpers.ts';

const SIZES = [1, 2, 4, 8, 16];
const speedup = (n: number): number => n / (1 + 0.1 * (n - 1));
const food = (n: number): number => Math.round(1000 * speedup(n));
const steps = (n: number, repeat = 1): number => Math.round(3000 / speedup(n)) + 40 * (repeat - 1);

type Row = (number | string)[];
const csv = (header: string, rows: Row[]): string => [header, ...rows].join('\n');
/** Three runs at each size. */
const sweep = <T>(run: (n: number, repeat: number) => T): T[] =>
  SIZES.flatMap((n) => range(3).map((repeat) => run(n, repeat)));
const netLogo = (header: string, rows: Row[]): string =>
  csv(
    `[run number],ants,[step]${header}`,
    rows.map((row, i) => [i + 1, ...row]),
  );
const statistics = (rows: Row[]): string => csv('BehaviorSpace results\nants,[step],(mean) ticks', rows);

function summarize(text: string) {
  const { table, reading, warnings } = readMeasurements(text);
  const [{ pairs }] = groupsOf(table, reading);
  const [amdahl] = fitScaling(pairs, { kind: reading.kind, law: 'amdahl' }).fits;
  return { ...reading, runs: pairs.length, alpha: amdahl.parameters.alpha.value, said: warnings.join(' ') };
}
const alpha = expect.closeTo(0.1, 2);

describe('the statistics output', () => {
  it('has a row for each run that ended at a step of its own', () => {
    const text = statistics(sweep((n, repeat) => [n, steps(n, repeat), steps(n, repeat)]));
    expect(summarize(text)).toMatchObject({ runs: 15, alpha });
  });

  it('is refused if a series ends with only the slowest runs', () => {
    const text = statistics(SIZES.flatMap((n) => [0, steps(n)].map((step) => [n, step, step])));
    expect(() => summarize(text)).toThrow('only its slowest runs');
    expect(looksLikeMeasurements(text)).toBe(true);
  });
});

describe('a limit on the steps', () => {
  const capped = (limit: number): string =>
    netLogo(
      '',
      sweep((n, repeat) => [n, Math.min(limit, steps(n, repeat))]),
    );

  it('gives no finishing times', () => {
    expect(summarize(capped(1500))).toMatchObject({
      runs: 9,
      alpha,
      said: expect.stringContaining('6 runs ended at exactly step 1,500, which was assumed'),
    });
  });

  it('is found in a batch of Mesa', () => {
    const rows = sweep((n, repeat) => [repeat, Math.min(1499, steps(n, repeat)), n]);
    const text = csv(
      'RunId,iteration,Step,N',
      rows.map((row, i) => [i, ...row]),
    );
    expect(summarize(text)).toMatchObject({ runs: 9, alpha });
  });

  it('leaves out a size at which only some runs finished', () => {
    expect(summarize(capped(1650))).toMatchObject({
      runs: 9,
      said: expect.stringContaining('the shorter ones'),
    });
  });

  it('is only suspected if a single setting always takes equally long', () => {
    expect(summarize(capped(2500))).toMatchObject({
      runs: 15,
      said: expect.stringContaining('read as finished'),
    });
  });

  it('leaves the other results of those runs', () => {
    const text = netLogo(
      ',food',
      sweep((n, repeat) => [n, Math.min(1500, steps(n, repeat)), food(n)]),
    );
    expect(summarize(text)).toMatchObject({ y: 'food', runs: 15, alpha });
  });

  it.each([
    ['a few rounds', (n: number) => Math.min(n, 4)],
    ['runs without chance', (n: number) => steps(n)],
  ])('is not seen in %s', (_, length) => {
    const text = netLogo(
      '',
      sweep((n) => [n, length(n)]),
    );
    expect(read(text).warnings.join()).not.toContain('limit');
  });
});

describe('an interrupted experiment', () => {
  const endingEarly = (short: number[]): string =>
    csv(
      '[run number],ants,[step],food',
      sweep((n) => n).flatMap((n, run) =>
        range(short.includes(run) ? 2 : 4).map((step) => [run + 1, n, step, step * food(n)]),
      ),
    );

  it.each([[[12, 13, 14]], [[11, 13, 14]]])('loses the runs %j that were under way', (short) => {
    expect(summarize(endingEarly(short))).toMatchObject({
      runs: 12,
      alpha,
      said: expect.stringContaining('Left out 3 unfinished runs'),
    });
  });

  it('is not assumed if earlier runs end early too', () => {
    expect(summarize(endingEarly([2, 13, 14])).runs).toBe(15);
  });
});

describe('the result', () => {
  it.each(['rng', 'stream'])('is not the seed in the column %s', (name) => {
    const rows = sweep((n, repeat) => [repeat, 50, n, [71, 13, 58][repeat], food(n)]);
    const text = csv(
      `RunId,iteration,Step,N,${name},Food`,
      rows.map((row, i) => [i, ...row]),
    );
    expect(summarize(text)).toMatchObject({ y: 'Food', runs: 15, alpha });
  });

  it.each(['timer', 'wall_time'])('is not the computer’s time in %s, which is offered', (name) => {
    const text = netLogo(
      `,${name},food`,
      sweep((n, repeat) => [n, 50, 0.3 * n + repeat / 7, food(n)]),
    );
    expect(summarize(text)).toMatchObject({ y: 'food', alpha });
    expect(read(text).doubts).toContain(`y: ${name}`);
  });

  it('is not a count that repeats the size, which is offered', () => {
    const text = netLogo(
      ',count turtles',
      sweep((n, repeat) => [n, steps(n, repeat), 2 * n + 3]),
    );
    expect(summarize(text)).toMatchObject({ y: '[step]', kind: 'time', alpha });
    expect(read(text).doubts).toContain('y: count turtles');
  });

  it.each([
    [[-9, -2, 30], 'score'],
    [[-2, -9, -30], 'score'],
    [[30, 9, 2], 'time'],
  ])('of %j without a telling name is a %s', (values, kind) => {
    expect(
      read(
        csv(
          'agents,mood',
          values.map((value, i) => [SIZES[i], value]),
        ),
      ).kind,
    ).toBe(kind);
  });

  it.each(['Wallets', 'walls', 'timeouts', 'sentiment', 'secondary', 'centimetres'])(
    '%s is no time',
    (name) => {
      expect(kindFromName(name)).toBeUndefined();
    },
  );

  it.each([
    'wall',
    'wall_s',
    'wallclock',
    'runtimems',
    'TimeTaken',
    'time2',
    'job (wall time)',
    'real',
    'timesteps',
  ])('%s is a time', (name) => expect(kindFromName(name)).toBe('time'));
});

describe('the size', () => {
  const onNodes = (name: string, count: (n: number) => number): string =>
    csv(
      `nodes,${name},throughput`,
      SIZES.map((n) => [Math.ceil(n / 4), count(n), food(n)]),
    );

  it('is the processes, if several counts of them share a node', () => {
    const text = onNodes('all solver processes', (n) => n);
    expect(summarize(text)).toMatchObject({ x: 'all solver processes', alpha });
    expect(read(text).doubts).toContain('x: nodes');
  });

  it('is no count that the nodes do not share evenly', () => {
    expect(read(onNodes('dropped tasks', (n) => 2 * n + 1)).x).toBe('nodes');
  });

  it('is a setting with enough values, and a size with two gives two curves', () => {
    const text = csv(
      'GPUs,batch,throughput',
      [2, 4].flatMap((gpus) => SIZES.map((n) => [gpus, n, gpus * food(n)])),
    );
    expect(summarize(text)).toMatchObject({ x: 'batch', group: ['GPUs'], alpha });
    expect(read(text).reasons).toContain('"GPUs" has only two values');
  });
});
