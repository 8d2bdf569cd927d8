import { expect, it } from 'vitest';
import { meanAt, simulatedCurves } from '../../src/findings/curves/reading.ts';
import { scalingStudies } from '../../src/findings/points/studies.ts';
import { trialRunnerFor } from '../../src/node/generate/exampleLists.ts';
import { runnerFor } from '../../src/node/generate/headlines.ts';
import { findExample } from '../app/playground/tweaks.ts';

it('gives 256 users of one server the latency of Little’s law, although the run is shorter than that', async () => {
  const { document: example } = findExample('how-far');
  const document = { ...example, view: { ...example.view, scaling: { measure: 'latency' } } };
  const setup = await runnerFor(document).setUp(document);
  const runner = trialRunnerFor(document);
  const results = await Promise.all(scalingStudies(setup, [1]).map((study) => runner.measure(study)));
  const curves = simulatedCurves(setup, results);
  expect(curves).toHaveLength(3);
  for (const curve of curves) expect(meanAt(curve, 1)! / (256 * 0.1)).toBeCloseTo(1, 1);
});
