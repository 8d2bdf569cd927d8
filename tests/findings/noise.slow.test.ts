import { expect, it } from 'vitest';
import { curveChart } from '../../src/app/playground/scaling/draw/curveChart.ts';
import { scenarioCurves } from '../../src/app/playground/scaling/draw/scenarioCurves.ts';
import { plainText } from '../../src/content/examples/finding.ts';
import type { PlaygroundDocument } from '../../src/content/schema/document.ts';
import { simulatedCurves } from '../../src/findings/curves/reading.ts';
import { findMarks, wordFinding } from '../../src/findings/words.ts';
import { runnerFor } from '../../src/node/generate/headlines.ts';
import { findExample } from '../app/playground/tweaks.ts';

/** A curve of misses against the request rate, whose three seeds spread around the given means. */
async function plot(means: number[]) {
  const { scenario, view } = findExample('services').document;
  const scaling = { measure: 'environment.missed', against: 'environment.rate', from: 1, to: 5, seeds: 3 };
  const document: PlaygroundDocument = { scenario, commands: [], pinned: [], view: { ...view, scaling } };
  const setup = await runnerFor(document).setUp(document);
  const samples = setup.axis.values.map((at, i) => ({
    design: setup.variants[0].design,
    at,
    outcomes: [-3, 0, 3].map((offset) => means[i % means.length] + offset),
    means: {},
  }));
  const results = [{ samples, progress: 1 }];
  const curves = simulatedCurves(setup, results).map((curve) => ({ ...curve, isWhole: true }));
  const [curve] = scenarioCurves({ document, setup, curves, hasStage: false, snapshot: undefined });
  const [line] = curveChart({ ...curve, ...findMarks(setup, curves) }).series;
  return { headline: plainText(wordFinding(setup, curves).phrase), line };
}

it('names the measure and the axis without a clear trend, and draws the noise', async () => {
  const { headline, line } = await plot([80, 20]);
  expect(headline).toMatch(/no clear trend in the share failed or late over .*request rate/);
  expect(line.low).toHaveLength(line.x.length);
});

it('draws no noise under a trend', async () => {
  const { headline, line } = await plot([10, 20, 30, 40, 50, 60, 70, 80, 90]);
  expect(headline).not.toContain('no clear trend');
  expect(line.low).toBeUndefined();
});
