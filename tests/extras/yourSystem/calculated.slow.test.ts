import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { starts } from '../../../src/content/yourSystem/starts.ts';
import { freezeConflicts } from '../../../src/engine/contract/processSteps.ts';
import { exactThroughput } from '../../../src/engine/modules/environments/workloads/process/formula.ts';
import { chooseAxisEnd, measureLine } from '../../../src/extras/yourSystem/curve.ts';
import { answer, openGauge, system } from './answer.ts';

const start = (label: string) => starts.find((one) => one.label === label)!;
const withoutConflicts = freezeConflicts(start('Coding agents').process, 1);
const headlineOf = async (...given: Parameters<typeof system>) => (await answer(system(...given))).headline;

describe('the starting points', () => {
  it.each([
    [
      'Coding agents',
      'Output falls beyond 10 agents, because conflicting work must repeat “Run tests”. Doubling that step’s limit would raise your output by 88%.',
      {
        'Run tests: 2 at once': 88,
        'Review: half as many conflicts': 14,
        'Only 10 agents': 8,
        'Twice the agents': -21,
      },
    ],
    [
      'One shared plan',
      'Output falls beyond 9 agents, because each one slows Update plan. Removing that slowdown would give you 2.9 times the output.',
      {
        'Update plan: no slowdown': 189,
        'Only 9 agents': 52,
        'Do the work: twice as fast': 0,
        'Twice the agents': -41,
      },
    ],
    [
      'A kitchen',
      'Beyond 15 agents, more add little, because they queue at Fry and Bake. Doubling those limits would raise your output by 85%.',
      { 'Double both limits': 85, 'Fry: 4 at once': 8, 'Bake: twice as fast': 8, 'Twice the agents': 4 },
    ],
    [
      'One blank step',
      'You have listed no limit, so every agent adds 6 tasks an hour.',
      { 'Do the task: twice as fast': 100, 'Twice the agents': 100 },
    ],
  ])('%s is answered without a simulation', async (label, headline, gains) => {
    const found = await answer(start(label));
    expect(found.headline).toBe(headline);
    expect(await found.listGains()).toEqual(gains);
    expect(found.counts.simulated).toBe(0);
  });

  it('the manual’s example has the gains that it states', async () => {
    const gains = await (await answer({ ...start('Coding agents'), agents: 12 })).listGains();
    expect(gains).toMatchObject({ 'Run tests: 2 at once': 63, 'Twice the agents': -17 });
  });
});

describe('work that never runs out', () => {
  it('a queue alone levels the output off', async () => {
    const { headline, listGains } = await answer({ process: withoutConflicts, agents: 16 });
    expect(headline).toBe(
      'Beyond 9 agents, more add little, because they queue at Run tests. Doubling that step’s limit would raise your output by 79%.',
    );
    expect(await listGains()).toMatchObject({
      'Run tests: half as many back': 17,
      'Write code: twice as fast': 0,
    });
  });

  it('below the bend, says where the fix would move it', async () => {
    expect((await answer({ process: withoutConflicts, agents: 2 })).headline).toMatch(
      /^More agents help up to about 9, then queue at Run tests\. Doubling that step’s limit would let up to 1\d agents help\.$/,
    );
  });

  it('a lone limit of one leaves nothing for a second agent', async () => {
    expect(await headlineOf(4, { steps: [{ name: 'Work', limit: 1 }] })).toBe(
      'A second agent adds little, because it queues at Work. Doubling that step’s limit would double your output.',
    );
  });

  it('three equal limits are named together', async () => {
    // A cycle of three single queues finishes n / (n + 2) of their capacity.
    expect(await headlineOf(20, { steps: [{ limit: 1 }, { limit: 1 }, { limit: 1 }] })).toMatch(
      /^Beyond 18 agents, more add little, because they queue at 3 steps\. Doubling those limits would/,
    );
  });

  it('a slowdown alone levels off', async () => {
    // n / (100 + 10 (n − 1)) reaches 90% of 1/10 at 81.
    expect(await headlineOf(10, { steps: [{ name: 'Read', seconds: 100, extraSeconds: 10 }] })).toBe(
      'Each agent slows Read, so more help less and less, up to about 81. Removing that slowdown would raise your output by 90%.',
    );
    expect(await headlineOf(90, { steps: [{ name: 'Read', seconds: 100, extraSeconds: 10 }] })).toMatch(
      /^Beyond 81 agents, more add little, because each one slows Read\./,
    );
    expect(await headlineOf(1, { steps: [{ name: 'Work', seconds: 6000, extraSeconds: 10 }] })).toBe(
      'Each agent slows Work, which caps output at 360 an hour. Removing that slowdown would let more agents keep helping.',
    );
  });

  it('falls from the first agent if another costs more than a task', async () => {
    expect(await headlineOf(3, { steps: [{ name: 'Talk', seconds: 10, extraSeconds: 30 }] })).toMatch(
      /^Output falls beyond 1 agent, because each one slows Talk\./,
    );
  });

  it('names no bend that lies beyond the largest size, and gives a slow rate by the day', async () => {
    expect(await headlineOf(8, { steps: [{ seconds: 3600 }, { seconds: 1, limit: 1 }] })).toBe(
      'More agents still help at 1,000, the most that this page calculates.',
    );
    expect(await headlineOf(8, { steps: [{ seconds: 8 * 3600 }] })).toContain('adds 3 tasks a day');
  });

  it('finds the bend and the peak that trying every size finds', async () => {
    const step = fc.record({
      seconds: fc.integer({ min: 5, max: 900 }),
      limit: fc.constantFrom(0, 1, 2, 5),
      back: fc.constantFrom(0, 0, 0.3),
      extraSeconds: fc.constantFrom(0, 0, 0, 2),
    });
    let judged = 0;
    const property = fc.property(fc.array(step, { minLength: 1, maxLength: 3 }), async (steps) => {
      const given = system(10, { steps });
      const { diagnosis } = (await answer(given)).finding;
      if (diagnosis.bend > 60) return;
      judged++;
      const rates = Array.from(
        { length: 151 },
        (_, agents) => agents && exactThroughput(given.process, agents),
      );
      expect(Math.max(...rates)).toBeLessThanOrEqual(diagnosis.most * (1 + 1e-6));
      expect(diagnosis.bend).toBe(rates.findIndex((rate) => rate >= 0.9 * diagnosis.most * (1 - 1e-9)));
    });
    await fc.assert(property, { seed: 1, numRuns: 40 });
    expect(judged).toBeGreaterThan(20);
  });
});

describe('arrivals', () => {
  const desk = [
    { name: 'Answer', seconds: 60 },
    { name: 'Ask a person', seconds: 300, limit: 3, share: 0.1 },
  ];

  it('above a ceiling, no number of agents keeps up', async () => {
    expect(await headlineOf(20, { arrivalsPerHour: 500, steps: desk })).toMatch(
      /^No number of agents keeps up: Ask a person copes with 360 arrivals an hour, not 500\.\nWith 5 at once, 1\d agents/,
    );
    expect(await headlineOf(20, { arrivalsPerHour: 360, steps: desk })).toContain(
      '360 arrivals an hour at the very most',
    );
  });

  it('name a second step whose limit the fix must raise too', async () => {
    expect(await headlineOf(16, { ...withoutConflicts, arrivalsPerHour: 40 })).toMatch(
      /: Run tests copes with 11\.3 arrivals an hour, not 40\.\nWith higher limits at Run tests and Review, \d+ agents/,
    );
  });

  it('are counted in the period in which they are a whole number', async () => {
    expect(await headlineOf(5, { arrivalsPerHour: 400 / 24, steps: [{ seconds: 360, limit: 1 }] })).toContain(
      '240 arrivals a day, not 400',
    );
  });

  it('agents that only match the arrivals do not keep up', async () => {
    const steps = [{ seconds: 60 }];
    expect(await headlineOf(8, { arrivalsPerHour: 480, steps })).toBe(
      'It takes 9 agents to keep up, and 11 for short waits.\nWith your 8, there is nothing to spare, so waits grow long.',
    );
    const tooFew = await answer(system(6, { arrivalsPerHour: 480, steps }));
    expect(tooFew.headline).toContain('With your 6, the backlog grows by 120 tasks an hour.');
    expect(await tooFew.listGains()).toMatchObject({ 'Run 9 agents': 33, 'Twice the agents': 33 });
  });

  it('too many agents can fall behind again', async () => {
    const { process } = start('One shared plan');
    expect((await answer({ agents: 40, process: { ...process, arrivalsPerHour: 20 } })).headline).toMatch(
      /\nYour 40 slow Update plan so much that they fall behind\.$/,
    );
  });
});

describe('the curve', () => {
  it('passes through the visitor’s size and the named one, and never exceeds the demand', async () => {
    const given = system(37, { arrivalsPerHour: 600, steps: [{ seconds: 60 }] });
    const { sizes, values } = await measureLine(openGauge().gauge, given, 500, 11);
    expect([1, 11, 37, 500].map((size) => Math.round(values[sizes.indexOf(size)]))).toEqual([
      60, 600, 600, 600,
    ]);
  });

  it('keeps its axis until the sizes leave it or fill under a quarter', async () => {
    const { finding } = await answer(start('Coding agents'));
    expect([16, 4, 30].map((agents) => chooseAxisEnd(finding, [agents], 32))).toEqual([32, 32, 64]);
    expect(chooseAxisEnd(finding, [4], 240)).toBe(16);
  });
});
