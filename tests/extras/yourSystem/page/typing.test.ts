import { describe, expect, it } from 'vitest';
import { parseQuantity } from '../../../../src/app/common/store/quantity.ts';
import {
  parseBatch,
  parseLimit,
  parseName,
  parseShare,
  parseSlowdown,
  parseStart,
  parseTaskRate,
  parseTime,
  parseUses,
  rangesIn,
  readBudget,
  unitOfTime,
} from '../../../../src/extras/yourSystem/page/store/steps/typing.ts';
import { formatLimit, formatStepTime } from '../../../../src/engine/contract/processText.ts';
import { catalog } from '../../../helpers/demos.ts';

const rangeOf = rangesIn(catalog);
const timeOf = (typed: string, shown = 1) => parseTime(typed, unitOfTime(shown), rangeOf('seconds'));
const arrivalsOf = (typed: string) => parseTaskRate('Arrivals', typed, 60, rangeOf('arrivalsPerHour'));
const asking = (...readings: string[]) => expect.objectContaining({ readings });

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
    ['00:04:37', 277],
    ['1:30 h', 5400],
    ['1:30 min', 90],
    ['around 5 min', 300],
    ['5 min each', 300],
    ['~35 min/instance', 2100],
    ['73.5 s per posting per worker', 73.5],
    ['5 min per task', 300],
    ['1e-3 s', 0.001],
    ['250ms', 0.25],
    ['20 µs', 0.000_02],
    ['2 days', 172_800],
    ['1,200 s', 1200],
  ])('"%s" is %d s', (typed, seconds) => expect(timeOf(typed).seconds).toBe(seconds));

  it('without a unit keeps the one that its field showed', () => {
    expect([30, 240, 3600, 86_400].map((shown) => timeOf('2', shown).seconds)).toEqual([
      2, 120, 7200, 172_800,
    ]);
  });

  it.each([
    '',
    '0',
    'soon',
    '-5 s',
    '10 30',
    '10-5 min',
    'twenty-five min',
    'up to 5 min',
    '5 min per agent',
    '20 ms/token',
    '2 h a day',
    '5 min per batch',
    '5 min per thousand',
    '30 min 1 h',
    '8 days',
    '3 apples',
    '1e999 s',
  ])('"%s" is refused with examples', (typed) =>
    expect(() => timeOf(typed, 60)).toThrow(/^Time: “.*; expected one such as 30 s/),
  );

  it('is steady only if it says so', () => {
    expect(['Exactly 10 min', 'about 10 min'].map((typed) => timeOf(typed).steady)).toEqual([
      true,
      undefined,
    ]);
  });

  it.each(['10-30 min', '10–30 min', '10 to 30 minutes', 'between 10 and 30 min', '600 s - 0.5 h'])(
    '"%s" is a range',
    (typed) => expect(timeOf(typed)).toEqual({ seconds: 1200, spread: 0.5, steady: false }),
  );

  it('on a clock without a unit gets a question', () => {
    expect(() => timeOf('1:30')).toThrow(asking('1 min 30 s', '1 h 30 min'));
  });

  it('that is added to another may be zero, or a share of it', () => {
    const step = { seconds: 600, extraSeconds: 6 };
    expect(['', '30', '10%'].map((typed) => parseSlowdown(typed, step, rangeOf('extraSeconds')))).toEqual([
      0, 30, 60,
    ]);
  });

  it.each([1e-6, 0.02, 1, 60, 90, 150, 3600, 5400, 9000, 86_400, 604_800])(
    '%d s is read back as shown',
    (seconds) => expect(timeOf(formatStepTime(seconds)).seconds).toBe(seconds),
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
    ['concurrency 1', { limit: 1 }],
    ['1 review/hour', { rate: 1, rateSeconds: 3600 }],
    ['max 5', { limit: 5 }],
    ['none', {}],
    ['', {}],
    ['50/min', { rate: 50 }],
    ['50 requests per minute', { rate: 50 }],
    ['50 RPM', { rate: 50 }],
    ['50rpm', { rate: 50 }],
    ['30k ITPM', { rate: 30_000 }],
    ['30,000 ITPM', { rate: 30_000 }],
    ['1000 monthly', { rate: 1000, rateSeconds: 2_592_000 }],
    ['100% per 5 h', { rate: 100, rateSeconds: 18_000 }],
    ['$20/day', { rate: 20, rateSeconds: 86_400 }],
    ['1 person', { limit: 1 }],
    ['12 agents', { limit: 12 }],
    ['5 concurrent requests', { limit: 5 }],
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

  it('that could be of either kind gets a question', () => {
    const hourly = { limit: 0, rate: 15, rateSeconds: 3600 };
    expect(() => parseLimit('2', hourly, rangeOf)).toThrow(asking('2 at once', '2 an hour'));
    expect(() => parseLimit('500 requests', none, rangeOf)).toThrow(
      asking('500 at once', '500 requests a min'),
    );
    expect(() => parseLimit('90k tokens', none, rangeOf)).toThrow(asking('90k tokens a min'));
    expect(parseLimit('30 at once', hourly, rangeOf)).toMatchObject({ limit: 30, rate: 0 });
  });

  it.each(['many', '2.5', '-1', '5 min', '50 a fortnight', '2, 3', '5/0 s'])(
    '"%s" is refused with examples',
    (typed) =>
      expect(() => parseLimit(typed, none, rangeOf)).toThrow(/^Limit: “.*; expected one such as 2 at once/),
  );

  it.each([
    { limit: 1200, rate: 0, rateSeconds: 60 },
    { limit: 0, rate: 1_500_000, rateSeconds: 60 },
    { limit: 2, rate: 200, rateSeconds: 18_000 },
    { limit: 0, rate: 0.5, rateSeconds: 1 },
  ])('%j is read back as shown', (limits) =>
    expect(parseLimit(formatLimit(limits), none, rangeOf)).toEqual(limits),
  );

  it.each([
    ['16 GB', 'gb'],
    ['1 each', 'each'],
    ['1 GB/s', 'gb'],
    ['2 each', 'each'],
    ['50 a min per agent', 'per agent'],
    ['8 hours a day', 'hours'],
    ['40 per working day', 'per working day'],
  ])('"%s" is refused for "%s"', (typed, words) =>
    expect(() => parseLimit(typed, none, rangeOf)).toThrow(`“${words}” was not understood`),
  );

  it.each(['10 RPM, 250 RPD', '500 RPM, 30k TPM'])('"%s" has a rate too many', (typed) =>
    expect(() => parseLimit(typed, none, rangeOf)).toThrow('a step has one rate'),
  );

  it('on tokens is told from one on requests', () => {
    expect(['1.5M tokens a min', '30k ITPM', '50 rpm'].map((typed) => readBudget(typed))).toEqual([
      'tokens',
      'tokens',
      undefined,
    ]);
  });
});

it('reads the work, shares, tokens and names', () => {
  expect(
    ['200 an hour', '48 a day', '5/s', 'every 3 min', '2'].map((typed) => arrivalsOf(typed).perHour),
  ).toEqual([200, 2, 18_000, 20, 120]);
  expect(['40', '1,000 tasks', '20k documents'].map((typed) => parseBatch(typed, rangeOf('tasks')))).toEqual([
    40, 1000, 20_000,
  ]);
  expect(
    ['25%', '25', '1 in 4', 'a quarter', ''].map((typed) => parseShare('Share', typed, rangeOf('share'))),
  ).toEqual([0.25, 0.25, 0.25, 0.25, 0]);
  expect(24 * arrivalsOf('3000 tickets monthly').perHour).toBeCloseTo(100);
  expect(arrivalsOf('20 a week').periodSeconds).toBe(604_800);
  expect(parseShare('Back', 'a tenth', rangeOf('back'))).toBe(0.1);
  expect(['$0.40', '2%'].map((typed) => parseUses(typed, 20, rangeOf('uses')))).toEqual([0.4, 0.4]);
  expect(parseUses('12k tokens', 1e6, rangeOf('uses'))).toBe(12_000);
  expect(parseName('  <b>Review</b> ', rangeOf('name'))).toBe('<b>Review</b>');
});

it('refuses those with the field and what it expects', () => {
  expect(() => arrivalsOf('0')).toThrow('Arrivals: “0”; expected a rate');
  expect(() => parseBatch('2.5', rangeOf('tasks'))).toThrow('Batch: “2.5”; expected a whole number');
  expect(() => parseShare('Back', '100%', rangeOf('back'))).toThrow('from 0% to 99.9%');
  expect(() => parseShare('Back', '0.25', rangeOf('back'))).toThrow(asking('25%', '0.25%'));
  expect(() => arrivalsOf('300 yearly')).toThrow('“yearly” was not understood');
  expect(() => parseUses('lots', 50, rangeOf('uses'))).toThrow('expected a number such as 1 or 12k');
  expect(() => parseName('x'.repeat(41), rangeOf('name'))).toThrow(
    'Name: 41 characters; expected at most 40.',
  );
});

it('the number of agents may say what it counts', () => {
  const read = (typed: string) =>
    parseQuantity(typed, { label: 'Agents', min: 1, max: 1000, integer: true }, 8);
  expect(['12 agents', '1 Agent'].map(read)).toEqual([12, 1]);
  expect(() => read('12 teams')).toThrow('expected a whole number');
});

it('passes over a word only if it leaves the number alone', () => {
  const usesOf = (typed: string) => parseUses(typed, 1000, rangeOf('uses'));
  expect(['~300 tok/call', '~100 tokens/request'].map(usesOf)).toEqual([300, 100]);
  expect(() => usesOf('300 tok/min')).toThrow(/^Each time uses: /);
  expect(parseBatch('698 gold candidates', rangeOf('tasks'))).toBe(698);
  expect(parseBatch('2 dozen eggs', rangeOf('tasks'))).toBe(24);
  for (const typed of ['5 daily reports', '2 lakh rows', '3 large batches', '9 cached tokens'])
    expect(() => parseBatch(typed, rangeOf('tasks'))).toThrow(/^Batch: /);
  expect(arrivalsOf('500 batches/hour').perHour).toBe(500);
  for (const typed of ['395 landings / 7 days', '395 landings / last 7 days'])
    expect(arrivalsOf(typed).perHour).toBeCloseTo(395 / 168);
});

describe('a point before three digits', () => {
  const none = { limit: 0, rate: 0, rateSeconds: 60 };
  it('separates the thousands of a batch', () => {
    const typed = ['10.000', '10.000 tasks', '1.234', '1.250k'];
    expect(typed.map((one) => parseBatch(one, rangeOf('tasks')))).toEqual([10_000, 10_000, 1234, 1250]);
  });

  it('gets a question in an amount that may have a fraction', () => {
    expect(() => parseLimit('10.000 a day', none, rangeOf)).toThrow(asking('10000 a day', '10 a day'));
    expect(() => parseUses('1.500', 9000, rangeOf('uses'))).toThrow(asking('1500', '1.5'));
    expect(() => arrivalsOf('2.400/h')).toThrow(asking('2400/h', '2.4/h'));
    expect(parseLimit('1.500M tokens a min', none, rangeOf).rate).toBe(1_500_000);
    expect(arrivalsOf('3.125/h').perHour).toBe(3.125);
  });
});

it.each(['10 RPM, 250 RPD', '250 RPD / 10 RPM', '250rpd/10rpm', '250 RPD 10 RPM', '10/min | 250 a day'])(
  '"%s" is told that a step has one rate',
  (typed) =>
    expect(() => parseLimit(typed, { limit: 0, rate: 0, rateSeconds: 60 }, rangeOf)).toThrow('has one rate'),
);

it('a start is a time, or none', () => {
  const typed = ['6 min', '6 min per worker', '5-7 min', '6', 'none', '', '0'];
  expect(typed.map((one) => parseStart(one, 120, rangeOf('startSeconds')))).toEqual([
    360, 360, 360, 360, 0, 0, 0,
  ]);
});
