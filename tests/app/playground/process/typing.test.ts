import { describe, expect, it } from 'vitest';
import {
  countsTokens,
  isSteadyTime,
  parseArrivals,
  parseBatch,
  parseLimit,
  parseName,
  parseShare,
  parseTime,
  parseUses,
  rangesIn,
} from '../../../../src/app/playground/process/store/typing.ts';
import { formatLimit, formatStepTime } from '../../../../src/engine/contract/processText.ts';
import { catalog } from '../../../helpers/demos.ts';

const rangeOf = rangesIn(catalog);

describe('a time', () => {
  it.each([
    ['90 s', 90],
    ['1,5 min', 90],
    ['1.5 Minutes', 90],
    ['1h30', 5400],
    ['1 h 30 min', 5400],
    ['1 hour and 30 mins', 5400],
    ['2m30', 150],
    ['~20 min', 1200],
    ['two hours', 7200],
    ['about half an hour', 1800],
    ['a minute', 60],
    ['a quarter of an hour', 900],
    ['exactly thirty seconds', 30],
    ['250ms', 0.25],
    ['20 µs', 0.000_02],
    ['2 days', 172_800],
    ['1,200 s', 1200],
  ])('"%s" is %d s', (typed, seconds) => expect(parseTime(typed, 1, rangeOf('seconds'))).toBe(seconds));

  it('without a unit keeps the one that its field showed', () => {
    expect([30, 240, 3600, 86_400].map((shown) => parseTime('2', shown, rangeOf('seconds')))).toEqual([
      2, 120, 7200, 172_800,
    ]);
  });

  it.each(['', '0', 'soon', '-5 s', '1:30', '5-10 min', '30 min 1 h', '8 days', '3 apples', '1e999 s'])(
    '"%s" is refused with examples',
    (typed) =>
      expect(() => parseTime(typed, 60, rangeOf('seconds'))).toThrow(
        /^Time: “.*”; expected one such as 30 s/,
      ),
  );

  it('is steady only if it says so', () => {
    expect(['Exactly 10 min', 'about 10 min'].map(isSteadyTime)).toEqual([true, false]);
  });

  it('may be zero where it is added to another', () => {
    expect(parseTime('', 6, rangeOf('extraSeconds'))).toBe(0);
  });

  it.each([1e-6, 0.02, 1, 60, 90, 150, 3600, 5400, 9000, 86_400, 604_800])(
    '%d s is read back as shown',
    (seconds) => expect(parseTime(formatStepTime(seconds), 7, rangeOf('seconds'))).toBe(seconds),
  );
});

describe('a limit', () => {
  const none = { limit: 0, rate: 0, rateSeconds: 60 };
  it.each([
    ['2', { limit: 2 }],
    ['2 at once', { limit: 2 }],
    ['3 at a time', { limit: 3 }],
    ['4 reviewers', { limit: 4 }],
    ['one at a time', { limit: 1 }],
    ['max 5', { limit: 5 }],
    ['none', {}],
    ['', {}],
    ['50/min', { rate: 50 }],
    ['50 requests per minute', { rate: 50 }],
    ['50 RPM', { rate: 50 }],
    ['50rpm', { rate: 50 }],
    ['30k tpm', { rate: 30_000 }],
    ['1.5M tokens a min', { rate: 1_500_000 }],
    ['400,000 tokens/min', { rate: 400_000 }],
    ['200 in 5 h', { rate: 200, rateSeconds: 18_000 }],
    ['200/5h', { rate: 200, rateSeconds: 18_000 }],
    ['10 an hour', { rate: 10, rateSeconds: 3600 }],
    ['1000 daily', { rate: 1000, rateSeconds: 86_400 }],
    ['1 every 3 s', { rate: 1, rateSeconds: 3 }],
    ['4 at once, 50 a min', { limit: 4, rate: 50 }],
  ])('"%s" is read', (typed, limits) =>
    expect(parseLimit(typed, none, rangeOf)).toEqual({ ...none, ...limits }),
  );

  it('may have any period that the module allows', () => {
    expect(parseLimit('5 in 31 days', none, rangeOf).rateSeconds).toBe(31 * 86_400);
    expect(() => parseLimit('5 in 32 days', none, rangeOf)).toThrow('Limit');
  });

  it('without words keeps the kind that its field showed', () => {
    const hourly = { limit: 0, rate: 15, rateSeconds: 3600 };
    expect(parseLimit('30', hourly, rangeOf)).toEqual({ ...hourly, rate: 30 });
    expect(parseLimit('30 at once', hourly, rangeOf)).toMatchObject({ limit: 30, rate: 0 });
  });

  it.each([
    'many',
    '2.5',
    '-1',
    '5 min',
    '50 a fortnight',
    '90000 tokens',
    '2, 3',
    '50/min, 900/day',
    '5/0 s',
  ])('"%s" is refused with examples', (typed) =>
    expect(() => parseLimit(typed, none, rangeOf)).toThrow(/^Limit: “.*”; expected one such as 2 at once/),
  );

  it.each([
    { limit: 1200, rate: 0, rateSeconds: 60 },
    { limit: 0, rate: 1_500_000, rateSeconds: 60 },
    { limit: 2, rate: 200, rateSeconds: 18_000 },
    { limit: 0, rate: 0.5, rateSeconds: 1 },
  ])('%j is read back as shown', (limits) =>
    expect(parseLimit(formatLimit(limits), none, rangeOf)).toEqual(limits),
  );

  it('on tokens is told from one on requests', () => {
    expect(['1.5M tokens a min', '30k TPM', '50 rpm'].map(countsTokens)).toEqual([true, true, false]);
  });
});

it('reads the work, shares, tokens and names', () => {
  expect(
    ['200 an hour', '48 a day', '5/s', 'every 3 min', '2'].map((typed) =>
      parseArrivals(typed, 60, rangeOf('arrivalsPerHour')),
    ),
  ).toEqual([200, 2, 18_000, 20, 120]);
  expect(['40', '1,000 tasks', '20k documents'].map((typed) => parseBatch(typed, rangeOf('tasks')))).toEqual([
    40, 1000, 20_000,
  ]);
  expect(
    ['25%', '25', '1 in 4', 'a quarter', ''].map((typed) => parseShare('Share', typed, rangeOf('share'))),
  ).toEqual([0.25, 0.25, 0.25, 0.25, 0]);
  expect(parseUses('12k tokens', rangeOf('uses'))).toBe(12_000);
  expect(parseName('  <b>Review</b> ', rangeOf('name'))).toBe('<b>Review</b>');
});

it('refuses those with the field and what it expects', () => {
  expect(() => parseArrivals('0', 60, rangeOf('arrivalsPerHour'))).toThrow('Arrivals: “0”; expected a rate');
  expect(() => parseBatch('2.5', rangeOf('tasks'))).toThrow('Batch: “2.5”; expected a whole number');
  expect(() => parseShare('Back', '100%', rangeOf('back'))).toThrow('from 0% to 99.9%');
  expect(() => parseUses('lots', rangeOf('uses'))).toThrow('expected a number such as 1 or 12k');
  expect(() => parseName('x'.repeat(41), rangeOf('name'))).toThrow(
    'Name: 41 characters; expected at most 40.',
  );
});
