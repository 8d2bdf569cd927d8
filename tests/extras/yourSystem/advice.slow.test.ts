import { describe, expect, it } from 'vitest';
import { starts } from '../../../src/content/yourSystem/starts.ts';
import { findHelp } from '../../../src/extras/yourSystem/help.ts';
import { crowdingCeiling } from '../../../src/extras/yourSystem/limits.ts';
import { findSureness } from '../../../src/extras/yourSystem/sureness.ts';
import { measureWaits } from '../../../src/extras/yourSystem/waits.ts';
import { answer, openGauge, system } from './answer.ts';

const answerOf = (...given: Parameters<typeof system>) => answer(system(...given));
const headlineOf = async (...given: Parameters<typeof system>) => (await answerOf(...given)).headline;
const [coding] = starts;
const [write, runTests, merge] = coding.process.steps;
const review = { ...merge, back: 0, conflictAgents: 0 };

describe('the blame', () => {
  it('goes to a slowdown only where that limits the visitor', async () => {
    const steps = [write, runTests, { ...review, extraSeconds: 30 }];
    expect(await headlineOf(10, { steps })).toMatch(
      /^Beyond (9|10) agents, .* queue at Run tests\. Doubling that step’s limit .* by 26%\.$/,
    );
    expect(await headlineOf(30, { steps })).toContain('because each one slows Review.');
  });

  it('stays with the limit of a batch, though a slowdown would hide it in a huge team', async () => {
    const steps = [
      { seconds: 30, limit: 4, extraSeconds: 5 },
      { name: 'Ask', seconds: 1200, limit: 1, share: 0.3 },
    ];
    expect(await headlineOf(30, { steps, tasks: 300 })).toContain('they queue at Ask.');
  });

  it('names no queue before there is one', async () => {
    const steps = [{ seconds: 10, limit: 100 }];
    expect(await headlineOf(100, { steps })).toMatch(/^Beyond 100 agents/);
    expect(await headlineOf(100, { steps, tasks: 2000 })).toContain('Beyond about 100,');
  });

  it('counts a slowdown in each repeated pass', async () => {
    const steps = [{ extraSeconds: 3 }, { name: 'Retry', extraSeconds: 2, back: 0.75, backTo: 2 }];
    expect(crowdingCeiling(system(1, { steps }).process, 1)).toBeCloseTo(3600 / (3 + 4 * 2));
    expect(await headlineOf(10, { steps })).toContain('slows Retry');
  });

  it('says how far wrong times would move it and the size', async () => {
    async function surenessOf(...given: Parameters<typeof system>) {
      const { gauge, finding } = await answerOf(...given);
      return findSureness(gauge, finding);
    }
    expect(await surenessOf(16, { steps: [write, runTests, review] })).toBe(
      'If any one time is off by a factor of 1.5, the answer is 7 to 12 agents, and Run tests is still to blame.',
    );
    expect(await surenessOf(16, { steps: [write, runTests, { ...review, seconds: 800 }] })).toContain(
      'Review may be to blame instead',
    );
    expect(await surenessOf(12, { arrivalsPerHour: 100, steps: [{}] })).toContain('6 to 13 agents.');
    expect(await surenessOf(2, { steps: [{ steady: true, limit: 1 }] })).toBeUndefined();
  });
});

describe('conflicts', () => {
  const tenRows = { name: 'Work', seconds: 100, back: 1 / 11, conflictAgents: 2 };

  it('without a limit level the output off, and halving their odds is the fix', async () => {
    expect(await headlineOf(101, { steps: [tenRows] })).toBe(
      'Beyond 81 agents, more add little, because their work conflicts. Halving the conflicts would raise your output by 83%.',
    );
    expect(await headlineOf(8, { steps: [{ ...tenRows, seconds: 800, back: 1 / 201 }] })).toMatch(
      /^Conflicts cap output at 900 an hour\./,
    );
  });

  it('make output fall at a rate limit, and where they compound', async () => {
    expect(await headlineOf(20, { steps: [{ ...tenRows, rate: 6 }] })).toContain(
      'because conflicting work must repeat “Work”.',
    );
    expect(await headlineOf(40, { steps: [tenRows, tenRows] })).toContain(
      'falls beyond 13 agents, because their work conflicts.',
    );
  });

  it('get limits that are high enough for the larger team that arrivals need', async () => {
    expect(await headlineOf(16, { ...coding.process, arrivalsPerHour: 30 })).toMatch(
      /\d+ agents would keep up\.$/,
    );
  });

  it('give the share of the work that is redone', async () => {
    const { gauge, finding } = await answer(coding);
    // Of 16 agents' merges a quarter conflict, so the steps have 13/9, 16/9 and 12/9 passes.
    expect((await findHelp(gauge, finding)).redoneShare).toBeCloseTo(1 - 30 / 44);
  });

  it('slow a batch, overwhelm too many agents, and worsen behind a pile', async () => {
    expect(await headlineOf(40, { ...coding.process, tasks: 300 })).toContain(
      'longer, because conflicting work must repeat “Run tests”.',
    );
    expect(await headlineOf(40, { ...coding.process, arrivalsPerHour: 7 })).toContain(
      'conflicts make them fall behind',
    );
    expect(await headlineOf(16, { ...coding.process, handOffAfter: 1 })).toMatch(
      /output cannot be predicted\.$/,
    );
  });
});

describe('arrivals', () => {
  it('name the step with the longest wait', async () => {
    const steps = [{ seconds: 1200 }, { name: 'Review', seconds: 600, limit: 1 }];
    const { headline, gauge, finding } = await answerOf(8, { arrivalsPerHour: 5.5, handOffAfter: 1, steps });
    expect(headline).toMatch(
      /and more do not shorten the wait at Review\.\nWith your 8, a task waits about .* at Review\.$/,
    );
    expect(Math.abs((await measureWaits(gauge, finding)).atSteps / (110 * 60) - 1)).toBeLessThan(0.15);
  });

  it('name a size with short waits', async () => {
    expect(await headlineOf(23, { arrivalsPerHour: 250, steps: [{ seconds: 330 }] })).toBe(
      'It takes 23 agents to keep up, and 27 for short waits.\nWith your 23, a task waits about 65 min for an agent.',
    );
  });

  it('are rated by their wait up to full load', async () => {
    const { headline, listGains } = await answerOf(11, { arrivalsPerHour: 215, steps: [{ seconds: 180 }] });
    expect(headline).toContain('waits about 11 min');
    // From 11 + 3 min to 1.5 + 3 min.
    expect(await listGains()).toMatchObject({ 'One more agent': -68 });
    const simulated = await answerOf(11, { arrivalsPerHour: 215, steps: [{ seconds: 180, spread: 0.5 }] });
    expect((await simulated.listGains())['One more agent']).toBeLessThan(-40);
  });

  it('wait little in a large pool that is nearly full', async () => {
    expect(await headlineOf(510, { arrivalsPerHour: 10_000, steps: [{ seconds: 180 }] })).toMatch(
      /waits about (9\.\d|10) s/,
    );
  });

  it('keep their period', async () => {
    const given = system(1, { arrivalsPerHour: 21 / 168, steps: [{ seconds: 86_400 }] });
    expect((await answer({ ...given, periodSeconds: 7 * 86_400 })).headline).toContain('14 tasks a week');
    expect(await headlineOf(1, { ...given.process, arrivalsPerHour: 20 / 168 })).toContain('13 tasks a week');
  });
});

describe('noise', () => {
  it.each([0, 0.5])('is not reported as waiting, with a spread of %d', async (spread) => {
    const { gauge, finding } = await answerOf(128, {
      arrivalsPerHour: 600,
      steps: [{ seconds: 246, spread }],
    });
    expect((await findHelp(gauge, finding)).task?.waitingShare).toBeCloseTo(0, 6);
  });

  it('does not lift handed-off work above its ceiling', async () => {
    const { process } = system(2, { handOffAfter: 1, steps: [{ seconds: 180 }, { seconds: 120, limit: 1 }] });
    expect(await openGauge().gauge.rate(process, 2)).toBeLessThanOrEqual(30);
  });

  it('leaves a small batch within 3% of its mean', async () => {
    const { gauge, finding } = await answerOf(10, { tasks: 8, steps: [{ seconds: 1500 }] });
    const minutesWith = async (agents: number) => (await gauge.output(finding.process, agents)).mean / 60;
    expect(Math.abs((await minutesWith(1)) / 200 - 1)).toBeLessThan(0.03);
    expect(Math.abs((await minutesWith(3)) / 87.5 - 1)).toBeLessThan(0.03);
    expect(finding.size).toBe(5);
  });
});

it('a pile grows only by the tasks that take its step, and changes are rated by that', async () => {
  const steps = [{ seconds: 3600 }, { name: 'Ask', seconds: 1800, limit: 1, share: 0.25 }];
  const { headline, listGains } = await answerOf(20, { handOffAfter: 1, steps });
  expect(headline).toContain('grows by about 3 an hour');
  // From 3 an hour to 1, and to 8.
  expect(await listGains()).toMatchObject({ 'Ask: 2 at once': -67, 'Twice the agents': 167 });
});

it('a batch with a range of times needs an agent for each task', async () => {
  // The slowest of eight takes 12.5 + 25 × 8/9 min.
  expect(await headlineOf(10, { tasks: 8, steps: [{ seconds: 1500, spread: 0.5 }] })).toMatch(
    /about 3[45] min\.\nEvery task has its own agent/,
  );
});

describe('a quota', () => {
  const call = { name: 'Call', seconds: 60, spread: 0.5, rate: 225, rateSeconds: 18_000, resets: true };

  it('holds a batch until it resets', async () => {
    const { headline, listGains } = await answerOf(8, { tasks: 250, steps: [call] });
    expect(headline).toMatch(/about 5\.1 h\.\n.* wait for the quota of Call to reset\.$/);
    expect((await listGains())['Call: 450 in 5 h']).toBeLessThanOrEqual(-89);
    const daily = { ...call, seconds: 10, rate: 250, rateSeconds: 86_400 };
    expect(await headlineOf(8, { tasks: 300, steps: [daily] })).toContain('about 24 h');
  });

  it.each([1, 144])('of %i times five hours is measured over whole periods', async (times) => {
    const { process } = system(8, { steps: [{ ...call, rate: 225 * times, rateSeconds: 18_000 * times }] });
    for (const outcome of (await openGauge().gauge.output(process, 8)).outcomes)
      expect(outcome).toBeCloseTo(45, 1);
  });
});
