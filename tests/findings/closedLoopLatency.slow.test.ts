import { expect, it } from 'vitest';
import type { ScalingSettings } from '../../src/content/schema/document.ts';
import type { Scenario } from '../../src/engine/contract/scenario.ts';
import { meanAt, simulatedCurves } from '../../src/findings/curves/reading.ts';
import { setUpSecondChart } from '../../src/findings/points/secondChart.ts';
import { scalingStudies } from '../../src/findings/points/studies.ts';
import { trialRunnerFor } from '../../src/node/generate/exampleLists.ts';
import { runnerFor } from '../../src/node/generate/headlines.ts';
import { findExample } from '../app/playground/tweaks.ts';

/** By Little's law, for 256 users of one server that takes 0.1 s. */
const MEAN = 25.6;
/** A response waits for 256 exponential service times, whose sum is nearly normal. */
const DEVIATION = 1.6;

it.each([
  ['latency', MEAN],
  ['p99', MEAN + 2.33 * DEVIATION],
  ['environment.p50', MEAN],
  ['environment.latency-queueing', MEAN - 0.1],
])(
  'reads %s of a closed loop at its settled queue, although the example is shorter',
  async (measure, seconds) => {
    const { document: example } = findExample('how-far');
    const document = { ...example, pinned: [], view: { ...example.view, scaling: { measure } } };
    const setup = await runnerFor(document).setUp(document);
    const [study] = scalingStudies(setup, [1]);
    const [curve] = simulatedCurves(setup, [await trialRunnerFor(document).measure(study)]);
    expect(meanAt(curve, 1)! / seconds).toBeCloseTo(1, 1);
  },
);

it.each([
  ['a closed loop', {}],
  ['open arrivals, whose capacity is searched for', { arrivals: 'poisson', rate: 5 }],
])('reads a latency in the second chart as in the first, for %s', async (_, values) => {
  const change = ({ environment }: Scenario) => ({ environment: { ...environment, ...values } });
  const first = await measureWith(change, { measure: 'latency' }, 3);
  expect(first).toBeGreaterThan(0.1);
  expect(await measureWith(change, { cost: 'environment.sojourn' }, 3, 'second')).toBe(first);
});

async function measureWith(
  change: (scenario: Scenario) => Partial<Scenario>,
  scaling: ScalingSettings,
  agents: number,
  chart = 'first',
): Promise<number | undefined> {
  const { document: example } = findExample('how-far');
  const scenario = { ...example.scenario, ...change(example.scenario) };
  const document = { ...example, scenario, pinned: [], view: { ...example.view, scaling } };
  const first = await runnerFor(document).setUp(document);
  const setup = chart === 'first' ? first : setUpSecondChart(first)!;
  const [study] = scalingStudies(setup, [agents]);
  const [curve] = simulatedCurves(setup, [await trialRunnerFor(document).measure(study)]);
  return meanAt(curve, agents);
}

const crash = { id: 'crash', law: 'once', atSeconds: 10, lastsSeconds: 0 };

it.each<[string, (scenario: Scenario) => Partial<Scenario>]>([
  ['a fault', () => ({ faults: [crash] })],
  ['deploys', ({ architecture }) => ({ architecture: { ...architecture!, deployEverySeconds: 15 } })],
  ['a spike', ({ environment }) => ({ environment: { ...environment, spikeFactor: 0.01 } })],
  ['autoscaling', ({ architecture }) => ({ architecture: { ...architecture!, autoscale: true } })],
])('gives the same throughput with %s, whatever the second chart shows', async (_, change) => {
  const alone = await measureWith(change, {}, 2);
  expect(alone).toBeGreaterThan(0);
  expect(await measureWith(change, { cost: 'environment.sojourn' }, 2)).toBe(alone);
});

it('does not end a run before its fault, although its only user has had many responses', async () => {
  const change = ({ environment }: Scenario) => ({
    environment: { ...environment, users: 1 },
    faults: [crash],
  });
  // The only server is gone for half of the run, and failures come back faster than answers.
  expect(await measureWith(change, { measure: 'environment.availability' }, 1)).toBeLessThan(50);
});

it.each<[string, ScalingSettings]>([
  ['as the measure', { measure: 'latency' }],
  ['in the second chart', { cost: 'environment.sojourn' }],
])('reads the latency of runs with and without a fault by one rule, %s', async (_, scaling) => {
  const { document: example } = findExample('how-far');
  const faults = [{ id: 'slow', law: 'once', lastsSeconds: 0, who: 'named', named: '0', times: 2 }];
  const pinned = [{ ...example.pinned[0], own: ['faults'], scenario: { ...example.scenario, faults } }];
  const document = { ...example, pinned, view: { ...example.view, scaling } };
  const first = await runnerFor(document).setUp(document);
  const setup = setUpSecondChart(first) ?? first;
  const runner = trialRunnerFor(document);
  const results = await Promise.all(scalingStudies(setup, [1]).map((study) => runner.measure(study)));
  const [healthy, slow] = simulatedCurves(setup, results).map((curve) => meanAt(curve, 1)!);
  expect(setup.variants[1].measure.until).toBeTypeOf(typeof setup.variants[0].measure.until);
  expect(slow / healthy).toBeCloseTo(2, 0);
});
