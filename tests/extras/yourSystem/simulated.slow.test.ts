import { expect, it } from 'vitest';
import { starts } from '../../../src/content/yourSystem/starts.ts';
import { differClearly, readCurvePoint } from '../../../src/extras/yourSystem/points.ts';
import { answer, openGauge, system } from './answer.ts';

const start = (label: string) => starts.find((one) => one.label === label)!;

it('a rate limit bends the curve where the agents reach it, and raising it does nothing below that', async () => {
  // 15 searches a minute allow 180 tasks an hour, and an agent alone finishes 7.35.
  const { finding, headline, listGains } = await answer(start('Research agents'));
  expect(finding.isCalculated).toBe(false);
  expect(Math.abs(finding.size - 180 / 7.35)).toBeLessThan(2);
  expect(headline).toMatch(
    /^More agents help up to about 2\d, then queue at Search\. Doubling that step’s limit would let up to (4[89]|50)/,
  );
  expect(await listGains()).toMatchObject({ 'Search: 30 a min': 'same' });
});

it('a full bucket does not flatter the output, however large it is', async () => {
  const { gauge } = openGauge();
  for (const [rate, rateSeconds] of [
    [200, 5 * 3600],
    [28_800, 30 * 86_400],
  ]) {
    const { process } = system(12, { steps: [{ seconds: 600, rate, rateSeconds }] });
    expect((await gauge.rate(process, 12)) / 40).toBeCloseTo(1, 1);
  }
});

it('doubling a rate does not more than double the output', async () => {
  const { listGains } = await answer(
    system(6, { steps: [{ name: 'Ask', seconds: 240, rate: 200, rateSeconds: 18_000 }] }),
  );
  const gain = (await listGains())['Ask: 400 in 5 h'];
  expect(gain).toBeGreaterThan(95);
  expect(gain).toBeLessThanOrEqual(101);
});

it.each([
  ['calculated', 0],
  ['simulated', 50],
])('the %s wait of arrivals is that of Erlang’s formula', async (_how, limit) => {
  // M/M/3 at a load of 2: a task waits with probability 4/9, and then for 60 s.
  const { finding, headline } = await answer(
    system(3, { arrivalsPerHour: 120, steps: [{ seconds: 60, limit }] }),
  );
  expect(headline).toMatch(
    /^It takes 3 agents to keep up, and 4 for short waits\.\nWith your 3, a task waits about 2\d s for an agent\.$/,
  );
  expect(finding.work === 'arrivals' && Math.abs(finding.waits!.forAgent / (240 / 9) - 1)).toBeLessThan(0.1);
});

it('changes to a desk that keeps up are judged by a task’s time', async () => {
  const gains = await (await answer(start('A support desk'))).listGains();
  expect(Object.keys(gains)).toContain('One more agent');
  expect(gains['Reply: twice as fast']).toBeLessThan(-25);
});

it('handed-off work piles up from the size that outruns the review', async () => {
  const steps = [
    { name: 'Write', seconds: 1800 },
    { name: 'Review', seconds: 360, limit: 1 },
  ];
  const headlineAt = async (agents: number) =>
    (await answer(system(agents, { handOffAfter: 1, steps }))).headline;
  expect(await headlineAt(8)).toBe(
    'From 5 agents on, work piles up at Review.\nWith your 8, the pile grows by about 6 an hour.',
  );
  expect(await headlineAt(3)).toBe('From 5 agents on, work piles up at Review.\nWith your 3, it does not.');
});

it('a hand-off to a step that always keeps up leaves the agents’ own limit to blame', async () => {
  const steps = [
    { name: 'Build', seconds: 600, limit: 2 },
    { name: 'Review', seconds: 60, limit: 1 },
  ];
  expect((await answer(system(8, { handOffAfter: 1, steps }))).headline).toMatch(
    /^Beyond about 2 agents, .* queue at Build\./,
  );
});

it('arrivals that skip an overloaded step after the hand-off are finished, but the desk does not keep up', async () => {
  // The people finish 30 of their 45 tickets an hour, and the other 255 never reach them.
  const desk = system(20, {
    arrivalsPerHour: 300,
    handOffAfter: 1,
    steps: [{ seconds: 60 }, { name: 'Ask', seconds: 480, limit: 4, share: 0.15 }],
  });
  const { headline, listGains } = await answer(desk);
  expect(headline).toBe(
    'No number of agents keeps up: Ask copes with 200 arrivals an hour, not 300.\nWith 7 at once, 6 agents would keep up.',
  );
  expect((await readCurvePoint(openGauge().gauge, desk)).mean / 285).toBeCloseTo(1, 1);
  expect((await listGains())['Ask: 7 at once']).toBeGreaterThan(3);
});

it('rework across the hand-off still grows the pile by what the agents outrun the review', async () => {
  const steps = [{ seconds: 1800 }, { seconds: 360, limit: 1, back: 0.3 }];
  expect((await answer(system(8, { handOffAfter: 1, steps }))).headline).toContain(
    'grows by about 6 an hour',
  );
});

it('a batch under a token limit takes as long as its tokens need to refill', async () => {
  // 1,111 passes of 12,000 tokens, less the full bucket, at 400,000 a minute.
  const { headline } = await answer(start('A batch of documents'));
  expect(headline).toMatch(
    /^Your 24 agents finish the 1,000 tasks in about 3[23] min\.\nBeyond about 1\d, .* queue at Summarize\.$/,
  );
});

it('a batch blames no limit whose removal changes nothing', async () => {
  const steps = [
    { name: 'Write', seconds: 1200 },
    { name: 'Save', seconds: 1, limit: 1 },
  ];
  const { headline, finding } = await answer(system(8, { tasks: 40, steps }));
  expect(headline).toMatch(/more save little: the slowest tasks set the time\.$/);
  expect(finding.fix).toBeUndefined();
});

it('a difference counts only beyond the noise of the paired seeds', () => {
  const reading = (...outcomes: number[]) => ({ mean: outcomes[0], outcomes, means: {} });
  expect(differClearly(reading(10, 20, 30), reading(11, 21.1, 30.9))).toBe(true);
  expect(differClearly(reading(10, 20, 30), reading(13, 18, 33))).toBe(false);
  expect(differClearly(reading(20), reading(19, 23, 20))).toBe(false);
});
