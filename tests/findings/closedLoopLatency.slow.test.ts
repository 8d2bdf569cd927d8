import { expect, it } from 'vitest';
import { withCosts } from '../../src/analysis/studies/scaling/costCurves.ts';
import { meanAt, simulatedCurves } from '../../src/findings/curves/reading.ts';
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

it('reads a latency in the second chart as late, and keeps the throughput above it', async () => {
  const { document: example } = findExample('how-far');
  const cost = 'environment.sojourn';
  const document = { ...example, pinned: [], view: { ...example.view, scaling: { cost } } };
  const setup = await runnerFor(document).setUp(document);
  const [study] = scalingStudies(setup, [1]);
  const [curve] = simulatedCurves(setup, [await trialRunnerFor(document).measure(study)]);
  expect(withCosts(curve, cost)[0].cost / MEAN).toBeCloseTo(1, 1);
  expect(meanAt(curve, 1)).toBeCloseTo(10, 0);
});
