import { describe, expect, it, vi } from 'vitest';
import { parseMeasured } from '../../../../src/extras/yourSystem/page/store/measuredEntries.ts';
import { readMeasuredOutput } from '../../../../src/extras/yourSystem/page/store/steps/measuredOutput.ts';
import { pageAnswerOf } from '../../../../src/extras/yourSystem/page/store/pageAnswer.ts';
import { workOf } from '../../../../src/extras/yourSystem/page/store/steps/table.ts';
import { curveChart } from '../../../../src/app/playground/scaling/draw/curveChart.ts';
import { chartTable } from '../../../../src/app/views/charts/draw/describe.ts';
import { plainText } from '../../../../src/content/examples/finding.ts';
import { starts, type System } from '../../../../src/content/yourSystem/starts.ts';
import { yourSystem } from '../../../../src/content/yourSystem/yourSystem.ts';
import { findHelp } from '../../../../src/extras/yourSystem/help.ts';
import { compareMeasured, withoutContradicted } from '../../../../src/extras/yourSystem/measured.ts';
import { answer, system } from '../answer.ts';

vi.mock('../../../../src/app/results/workers.ts', () => ({}));

/** What the page shows once `typed` is in the Measured field. */
async function show(given: System, typed: string) {
  const work = workOf(given.process);
  const { points = [], periodSeconds } = readMeasuredOutput(parseMeasured(typed, work, 3600), work) ?? {};
  const { gauge, finding } = await answer(given);
  const comparison = await compareMeasured(gauge, given.process, points, periodSeconds);
  const { gains } = withoutContradicted(await findHelp(gauge, finding), comparison, given.agents);
  const { headline, curve } = pageAnswerOf(
    {
      system: { ...given, periodSeconds },
      own: finding.work === 'batch' ? finding.seconds : finding.rate,
      finding,
      measured: points,
      comparison,
      stale: [],
    },
    yourSystem,
  );
  const changes = gains.map(({ change }) => change.label);
  return { text: plainText(headline.wording), curve, comparison, changes };
}

const batch = (agents: number) => system(agents, { tasks: 200, steps: [{ seconds: 30, spread: 0.5 }] });
const endless = (agents: number, seconds: number) => system(agents, { steps: [{ seconds }] });
const SWEEP = '4: 2 a second; 16: 7; 32: 10; 64: 10.2; 128: 10.1';

describe('measurements that fall or level off', () => {
  it.each<[string, System, string]>([
    [
      '4: 25 min; 6: 70 min',
      batch(6),
      'Beyond 4 agents, more take longer: you measured 2.8 times the time with 6.\nGo back to 4.',
    ],
    [
      '4: 25 min; 8: 70 min',
      batch(8),
      'Beyond 4 agents, more take longer: you measured 2.8 times the time with 8.\nGo back to 4.',
    ],
    [
      '4: 25 min; 8: 70 min',
      batch(6),
      'Beyond 4 agents, more take longer: you measured 2.8 times the time with 8.\nGo back to 4, since 6 would take about 55 min.',
    ],
    [
      '4: 24 an hour; 6: 12',
      endless(6, 600),
      'Beyond 4 agents, output falls: you measured 50% less with 6.\nGo back to 4.',
    ],
    [
      '1: 6 an hour; 4: 24; 6: 12',
      endless(4, 600),
      'Beyond 4 agents, output falls: you measured 50% less with 6.\nThese steps promise 50% more, so they miss something.',
    ],
    [
      '6: 17 min; 8: 16.5 min',
      batch(8),
      'Beyond 6 agents, more save little: you measured 3% less time with 8.\nThese steps promise 24% less time, so they miss something.',
    ],
    [
      SWEEP,
      endless(24, 2),
      'Beyond 32 agents, more add little: you measured 1% more with 128.\nBetween your measurements, 24 would finish about 8.8 tasks a second.',
    ],
  ])('"%s" leads, with no forecast and no remedy from the steps', async (typed, given, expected) => {
    const { text, comparison, changes, curve } = await show(given, typed);
    expect(text).toBe(expected);
    expect(comparison).toMatchObject({ agrees: false, turn: { agents: curve.named } });
    expect(comparison.forecast).toBeUndefined();
    expect(changes).toEqual([]);
  });

  it('still allow a doubling that they bear out', async () => {
    const { text, changes } = await show(endless(4, 2), SWEEP);
    expect(text).toContain('Beyond 32 agents, more add little');
    expect(changes).toContain('Twice the agents');
  });

  it('are believed before the times of the steps are typed', async () => {
    const { text } = await show(endless(6, 36_000), '4: 24 an hour; 6: 12');
    expect(text).toContain('Beyond 4 agents, output falls');
  });

  it('need sizes that are far enough apart to show a plateau', async () => {
    const { comparison } = await show(endless(17, 600), '16: 96 an hour; 17: 101');
    expect(comparison).toMatchObject({ agrees: true, turn: undefined });
  });
});

it.each(['8: 60 s; 16: 57 s', '4: 100 s; 8: 60 s; 16: 57 s', '4: 100 s; 8: 60 s; 16: 57 s; 32: 56 s'])(
  '"%s" has levelled off at 8',
  async (typed) => {
    const { text, curve } = await show(batch(16), typed);
    expect(text).toContain('Beyond 8 agents, more save little');
    expect(curve.named).toBe(8);
  },
);

it('measurements that rise rule out the steps’ advice to shrink', async () => {
  const { agents, process } = starts[0];
  const own = system(agents, { steps: process.steps.with(0, { ...process.steps[0], name: 'Draft' }) });
  expect((await show(own, '8: 8.7 an hour')).changes).toContain('Only 10 agents');
  const { changes } = await show(own, '10: 7 an hour; 16: 9');
  expect(changes).not.toHaveLength(0);
  expect(changes).not.toContain('Only 10 agents');
});

describe('beside the unedited steps of a starting point', () => {
  const [coding, research] = starts;
  const codingBatch = system(16, {
    tasks: 100,
    steps: coding.process.steps.map((step) => ({ ...step, spread: 0.5 })),
  });

  it.each<[string, System, string]>([
    [
      '4: 500 batches/hour; 8: 1000',
      coding,
      'From 4 to 8 agents, you measured 2 times as much.\nFrom your measurements alone, 16 would finish 1,540 to 2,600 an hour.',
    ],
    [
      '2: 900 an hour; 4: 1500',
      research,
      'From 2 to 4 agents, you measured 67% more.\nFrom your measurements alone, 8 would finish 1,730 to 2,930 an hour.',
    ],
    [
      '4: 500 an hour',
      coding,
      'You measured 500 tasks an hour with 4 agents.\nMeasure 2 or 8 agents to see whether more help.',
    ],
    [
      '4: 100 s; 8: 60 s; 16: 57 s',
      codingBatch,
      'Beyond 8 agents, more save little: you measured 5% less time with 16.\nThis is from your measurements alone.',
    ],
  ])('"%s" is answered alone', async (typed, given, expected) => {
    const { text, changes, curve } = await show(given, typed);
    expect({ text, changes, dots: curve.dots }).toEqual({
      text: expected,
      changes: [],
      dots: [],
    });
  });

  it('the axis suits the measurements', async () => {
    const { y } = (await show(codingBatch, '4: 50 s; 8: 30 s')).curve;
    expect(y.label).toBe('Time to finish (s)');
    expect(y.domain?.[1]).toBeCloseTo(55);
  });

  it('measurements that agree keep the steps’ answer', async () => {
    const { text, changes } = await show(coding, '8: 8.7 an hour');
    expect(text).toContain('about what these steps allow');
    expect(changes).toContain('Only 10 agents');
  });
});

it('a size between two measurements has their estimate on the curve', async () => {
  const { curve } = await show(endless(24, 2), SWEEP);
  expect(curve.layers[1]).toMatchObject({ from: { x: 16 }, to: { x: 24, y: 8.75 } });
  expect(chartTable(curveChart(curve)).rows.at(-1)).toEqual(['Interpolated', 24, 8.75]);
});

it('the axis suits the measurements, where the steps promise far more', async () => {
  expect((await show(endless(128, 2), SWEEP)).curve.y.domain).toEqual([0, 12]);
});

describe('a quota of 2,000 a day beside measurements', () => {
  const step = { seconds: 24, spread: 0.5, rate: 2000, rateSeconds: 86_400, resets: true };
  const withUses = (uses: number, tasks = 500) => system(16, { tasks, steps: [{ ...step, uses }] });

  it('holds a batch that needs more until the reset', async () => {
    const { text, comparison } = await show(withUses(5), '4: 50 min; 8: 34 min');
    expect(text).toBe(
      'Step 1 uses 2,500 in all, so at 2,000 a day it takes about 1 day.\nYou measured 34 min with 8, so check the limit.',
    );
    expect(comparison.forecast).toMatchObject({ agents: 16, value: 86_400, low: 86_400 });
  });

  it('allows one batch a day that needs less', async () => {
    const { text, comparison } = await show(withUses(3), '4: 50 min; 8: 34 min');
    expect((comparison.forecast?.value ?? NaN) / 60).toBeCloseTo(26, 0);
    expect(text).toContain('16 would take 20 min to 34 min. The quota allows one such batch a day.');
    expect((await answer(withUses(1))).headline).toContain('The quota allows 4 such batches a day.');
  });

  it('caps endless work that was measured before it ran out', async () => {
    const { text } = await show(withUses(5, 0), '4: 600 an hour; 8: 880');
    expect(text).toContain('At 2,000 a day, Step 1 allows only 400 tasks a day.');
  });
});

describe('a quota of 1,000 a day that 4 agents use up', () => {
  const given = system(10, { steps: [{ seconds: 300, rate: 1000, rateSeconds: 86_400, resets: true }] });

  it.each([
    '2: 576 a day; 10: 1000 a day',
    '2: 576 a day; 10: 1000; 20: 1000',
    '2: 24 an hour; 10: 118 an hour',
  ])('keeps its limit and size beside "%s"', async (typed) => {
    const { text, changes, curve } = await show(given, typed);
    expect(text).toMatch(/about what these steps allow\.\nBeyond about 4 agents.*quota of Step 1/);
    expect(changes).toContain('Only 4 agents');
    expect(curve.named).toBe(4);
  });

  it('caps a forecast without suggesting a loss', async () => {
    const { text } = await show(given, '2: 300 a day; 10: 1000 a day');
    expect(text).toContain('20 would finish about 1,000 a day.');
  });

  it('is not doubted because of a rate an hour', async () => {
    const { text } = await show(given, '2: 12 an hour; 10: 60');
    expect(text).toMatch(/allows only 1,000 tasks a day\.$/);
  });
});

it('the steps cap the whole range of a forecast', async () => {
  const shards = system(8, { tasks: 1200, startSeconds: 180, steps: [{ seconds: 2, spread: 0.5 }] });
  expect((await show(shards, '4 shards: 13 min; 8 shards: 8 min')).text).toContain(
    '16 would take 5.5 min to 7.2 min',
  );
});

describe('a start of 6 min for each agent', () => {
  const shards = (agents: number) =>
    system(agents, { tasks: 600, startSeconds: 360, steps: [{ seconds: 3, spread: 0.5 }] });

  it('explains one agent’s time, and shrinks the gain of more', async () => {
    const { text } = await show(shards(4), '1: 36 min');
    expect(text).toBe(
      'Your agent takes about as long as these steps need.\nBy the steps alone, 4 would take about 14 min.',
    );
    const { headline, listGains } = await answer(shards(4));
    expect(headline).toMatch(/Beyond about 4\d, more save little: each needs 6 min to start\./);
    expect(await listGains()).toMatchObject({ 'Twice the agents': -28, 'Start twice as fast': -22 });
  });
});

describe('the exported table', () => {
  it('lists each point once, and names the forecast’s range', async () => {
    const { headers, rows } = chartTable(curveChart((await show(starts[0], '4: 4.2 an hour; 8: 5.5')).curve));
    expect(headers[3]).toBe('Range that held about 2 times in 3: lower');
    expect(rows.map((row) => row.slice(0, 2).join())).toEqual(['Measured,4', 'Measured,8', 'Forecast,16']);
  });

  it('has a count a day as it was typed', async () => {
    const { rows } = chartTable(curveChart((await show(endless(4, 3600), '4: 97 a day')).curve));
    expect(rows).toContainEqual(['Measured with 4', 4, 97]);
  });
});
