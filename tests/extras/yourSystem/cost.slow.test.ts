import { mean, range, sum } from 'd3';
import { describe, expect, it } from 'vitest';
import { type System, starts, toEnvironment } from '../../../src/content/yourSystem/starts.ts';
import { plainScenario } from '../../../src/engine/contract/demo.ts';
import { readCost } from '../../../src/extras/yourSystem/cost.ts';
import { measureLine } from '../../../src/extras/yourSystem/curve.ts';
import { findHelp } from '../../../src/extras/yourSystem/help.ts';
import { isCalculated } from '../../../src/extras/yourSystem/points.ts';
import { run, study } from '../../../src/node/package/index.ts';
import { answer, openGauge, system } from './answer.ts';

const reworked = [
  { name: 'Code', seconds: 600, price: 4.5 },
  { name: 'Test', seconds: 60, price: 0.1, back: 0.12 },
];
const conflicting = [reworked[0], { ...reworked[1], conflictAgents: 4 }];
const evenBatch = (agents: number, waves: boolean): System =>
  system(agents, { tasks: 60, waves, agentPrice: 3, steps: [{ seconds: 360, spread: 0.5, price: 4.5 }] });

/** A wave of k tasks of 3 to 9 min lasts as long as the longest. */
const minutesInWaves = (agents: number): number =>
  sum(range(0, 60, agents), (first) => 9 - 6 / (Math.min(agents, 60 - first) + 1));

const scenarioOf = ({ process, agents }: System) => ({
  ...plainScenario,
  agents,
  environment: toEnvironment(process),
});

describe('the cost of a task', () => {
  it('is calculated, and the headline says what rework adds', async () => {
    const { headline, counts } = await answer(system(8, { steps: reworked }));
    expect(headline).toMatch(/ A finished task costs \$5\.23, of which repeated steps take \$0\.63\.$/);
    expect(counts.simulated).toBe(0);
  });

  it('rises with the team if work conflicts', async () => {
    const { gauge } = openGauge();
    const { cost } = await measureLine(gauge, system(4, { steps: conflicting }), 16, Infinity);
    // The odds of 12 to 88 hold with 3 other agents, and each conflict repeats both steps.
    const expected = range(16).map((others) => expect.closeTo(4.6 * (1 + ((12 / 88) * others) / 3), 9));
    expect(cost).toMatchObject({ values: expected, isCalculated: true });
  });

  it('includes idle agents, and one more of them is listed with its price', async () => {
    const { gauge, finding } = await answer(
      system(10, { arrivalsPerHour: 20, agentPrice: 2, steps: [{ seconds: 600 }] }),
    );
    expect(finding.cost).toBe(1);
    const { gains } = await findHelp(gauge, finding);
    expect(Object.fromEntries(gains.map(({ change, addedCost }) => [change.label, addedCost]))).toEqual({
      'One more agent': expect.closeTo(0.1, 9),
      'Step 1: twice as fast': 0,
      'Twice the agents': 1,
    });
  });

  it('is absent without a price', async () => {
    const { gauge, finding } = await answer(starts[0]);
    expect(finding.cost).toBeUndefined();
    expect(await measureLine(gauge, finding, 8, Infinity)).not.toHaveProperty('cost');
  });
});

describe('the library agrees with the page', () => {
  const piling = [reworked[0], { name: 'Review', seconds: 300, limit: 1, price: 1 }];
  it.each([
    ['endless work', system(8, { agentPrice: 6, steps: conflicting })],
    [
      'a rate limit',
      system(8, {
        agentPrice: 6,
        steps: [{ ...reworked[0], p95Seconds: 1800, rate: 0.5, uses: 0.5, rateSeconds: 150 }],
      }),
    ],
    ['arrivals that conflict', system(12, { arrivalsPerHour: 15, agentPrice: 1, steps: conflicting })],
    ['too many arrivals', system(3, { arrivalsPerHour: 40, agentPrice: 6, steps: conflicting })],
    ['a hand-off', system(1, { handOffAfter: 1, agentPrice: 6, steps: piling })],
    ['a growing pile', system(8, { handOffAfter: 1, steps: piling })],
  ])('on the cost of %s', async (_name, given) => {
    const page = await readCost(openGauge().gauge, given);
    const { measures } = run(scenarioOf(given), { seconds: 1500 * 3600 });
    // The page's simulated points are typically within 2%.
    for (const id of ['cost-per-task', 'settledCostPerTask'])
      expect(Math.abs(measures[`environment.${id}`] / page.mean - 1)).toBeLessThan(0.04);
  });

  it('on the bill of a batch that conflicts, run by run', async () => {
    const given = system(8, { tasks: 60, waves: true, agentPrice: 3, steps: conflicting });
    const page = await readCost(openGauge().gauge, given);
    expect(isCalculated(page)).toBe(false);
    const scenario = scenarioOf(given);
    const { rows } = await study({
      scenario,
      measure: ['environment.batchCost'],
      seeds: page.outcomes.length,
      seconds: 1e6,
      threads: 0,
    });
    expect(rows.map(({ measures }) => measures['environment.batchCost'])).toEqual(page.outcomes);
    expect(run({ ...scenario, seed: rows[0].seed }, { seconds: 1e6 }).measures['environment.batchCost']).toBe(
      page.outcomes[0],
    );
  });
});

describe('waves', () => {
  it('are named if they hold the batch back, and the fix removes them', async () => {
    const { gauge, finding, headline } = await answer(evenBatch(8, true));
    // 60 passes of $4.50, and 8 agents at $3 an hour for 66.1 min.
    expect(headline).toMatch(
      /^Your 8 agents finish the 60 tasks in about 66 min, for \$29[67]\.\nEach wave waits for its slowest task: without waves, it would take 4[89] min\.$/,
    );
    expect(finding.fix?.process).toEqual(evenBatch(8, false).process);
    const [first] = (await findHelp(gauge, finding)).gains;
    expect(first.change).toBe(finding.fix);
    expect(first.addedCost).toBeCloseTo((-8 * 3 * (66.1 - 48.5)) / 60, 0);
  });

  it('are not named if a limit costs more, or if all tasks take equally long', async () => {
    const limited = await answer(
      system(8, {
        tasks: 60,
        waves: true,
        steps: [{ spread: 0.5 }, { limit: 1, spread: 0.5, seconds: 900 }],
      }),
    );
    expect(limited.headline).toContain('queue at Step 2');
    expect(await limited.listGains()).toHaveProperty('Without waves');
    const steady = await answer(system(8, { tasks: 60, waves: true, steps: [{ steady: true }] }));
    expect(steady.headline).not.toContain('wave');
  });

  it.each([{ spread: 0.5 }, { p95Seconds: 1500 }, { p95Seconds: 2700 }])(
    'need four points for their headline, with %o',
    async (times) => {
      const { finding, counts } = await answer(
        system(8, { tasks: 60, waves: true, steps: [{ seconds: 360, ...times }] }),
      );
      expect([finding.size, counts.simulated]).toEqual([60, 4]);
    },
  );

  it('have a time and a bill that are true at every size', async () => {
    const { sizes, values, cost } = await measureLine(openGauge().gauge, evenBatch(8, true), 64, 60);
    const errors = sizes.map((agents, i) => Math.abs(values[i] / 60 / minutesInWaves(agents) - 1));
    expect(Math.max(...errors)).toBeLessThan(0.06);
    expect(mean(errors)).toBeLessThan(0.02);
    expect(cost?.values).toEqual(
      sizes.map((agents, i) => expect.closeTo(270 + (3 * agents * values[i]) / 3600, 6)),
    );
  });
});

it('a step that is twice as fast has slow passes that are too', async () => {
  const { finding, listGains } = await answer(system(8, { steps: [{ seconds: 360, p95Seconds: 1500 }] }));
  expect(finding.rate).toBeCloseTo((8 * 60) / 8.742, 1);
  expect(await listGains()).toMatchObject({ 'Step 1: twice as fast': 100 });
});
