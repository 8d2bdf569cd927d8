import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { kindFromName } from '../../src/input/measurements/names.ts';
import { read } from './measurementHelpers.ts';

const open = (name: string) => read(readFileSync(new URL(`loadTests/${name}`, import.meta.url), 'utf8'));
const FAST = '1,40 2,72.7 4,123.1 8,188.2 16,256';
const SLOW = '1,30 2,40 4,48 8,53.3 16,56.5';

describe('a total', () => {
  it('is preferred to one user’s share of it', () => {
    const { y, reasons } = open('per-user-before-total.md');
    expect(y).toBe('Total tok/s');
    expect(reasons).toContain('"Per-user tok/s" was taken as one user’s share of "Total tok/s"');
  });

  it('is found by its numbers where the names say nothing', () => {
    expect(read('users,a,b\n1,39,40\n2,70,36\n4,115,31\n8,170,24').y).toBe('a');
  });

  it('is said to be missing if only the share was measured', () => {
    const shares = 'users,tok/s per user\n1,40\n2,36\n4,31';
    expect(read(shares).curves).toEqual([': 1,40 2,72 4,124']);
    expect(read(shares, { y: 'tok/s per user' }).warnings.join()).toContain('not the total');
  });

  it('is not the speed of one request', () => {
    const { y, reasons } = open('speed-of-one-request.csv');
    expect(y).toBe('avg_latency_sec');
    expect(reasons).toContain('the speed of one request');
  });

  it('may be a fixed amount over the latency of a whole batch', () => {
    expect(read('users,latency_s,rps,requests\n1,10,10,100\n2,5,20,100\n4,4,25,100').y).toBe('rps');
  });
});

describe('a column that compares two others', () => {
  it('is not fitted as a ratio', () => {
    const { y, reasons } = open('two-servers-and-their-ratio.md');
    expect(['Ours', 'Theirs']).toContain(y);
    expect(reasons).toContain('a comparison of "Ours" with "Theirs"');
  });

  it('is not fitted as a change in percent', () => {
    expect(read('users,old,new,change\n1,40,50,+25%\n2,70,77,+10%\n4,100,150,+50%').y).toBe('new');
  });

  it('is fitted as a speed-up over a steady baseline', () => {
    expect(read('threads,serial_s,parallel_s,speedup\n1,8,8,1\n2,8.1,4.5,1.8\n4,8,2.5,3.2').y).toBe(
      'speedup',
    );
  });
});

describe('a label in a block’s first row', () => {
  it('names the whole block', () => {
    expect(open('label-on-first-row.md').curves).toEqual([`short: ${FAST}`, `long: ${SLOW}`]);
  });

  it('may be a number', () => {
    expect(read('length,users,rps\n128,1,4\n,2,7\n,4,9\n512,1,2\n,2,3\n,4,5').curves).toEqual([
      'length = 128: 1,4 2,7 4,9',
      'length = 512: 1,2 2,3 4,5',
    ]);
  });

  it('is not a measurement with gaps', () => {
    expect(read('users,rps,run\n1,4,1\n1,,2\n2,7,1\n2,,2\n4,9,1\n4,,2').curves).toEqual([': 1,4 2,7 4,9']);
  });
});

it('reads each list of a JSON file as a curve', () => {
  expect(open('list-per-backend.json').curves).toEqual([`batched: ${FAST}`, `plain: ${SLOW}`]);
});

it('reads quoted cells of several lines, also with a table inside', () => {
  const { x, y, curves } = open('answers-of-several-lines.csv');
  expect({ x, y }).toEqual({ x: 'concurrency', y: 'latency_s' });
  expect(curves.join().match(/\d,\d/g)).toHaveLength(10);
  const rows = [1, 2, 4].map((n) => `${n},${n + 1},"See:\n| a | b |\n|---|---|\n| 7 | 8 |"`);
  expect(read(['users,latency_s,answer', ...rows].join('\n')).curves).toEqual([': 1,2 2,3 4,5']);
});

it('reads tok_s as a rate, unless it is the time of a token', () => {
  expect(open('tok-s.csv')).toMatchObject({ y: 'total_tok_s', kind: 'rate' });
  expect(['first_token_s', 'time_per_tok_s'].map((name) => kindFromName(name))).toEqual(['time', 'time']);
  expect(kindFromName('Tickets closed per hr')).toBe('rate');
});

it('takes the offered load as the size', () => {
  expect(open('target-rate.csv')).toMatchObject({ x: 'qps_target', y: 'achieved_requests_per_sec' });
});

it('leaves out −1 as a marker of failure, but keeps it as a reward', () => {
  const { curves, warnings } = open('failed-level-is-minus-one.csv');
  expect(curves).toEqual([`: ${FAST}`]);
  expect(warnings).toEqual(['Line 7, RPS: "-1.00" marks a failed run and was left out.']);
  expect(read('agents,reward\n1,-1\n2,3\n4,5').curves).toEqual([': 1,-1 2,3 4,5']);
});

it('reads sizes from headers such as c=4', () => {
  expect(read('engine,c=1,c=4,c=8\nplain,70,170,220')).toMatchObject({
    x: 'c',
    curves: [': 1,70 4,170 8,220'],
  });
});
