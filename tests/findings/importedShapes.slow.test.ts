import { expect, it } from 'vitest';
import { measuredCurve } from '../../src/app/playground/scaling/measured.ts';
import { examples } from '../../src/content/examples/index.ts';
import { findingOf } from '../../src/findings/general/readFacts.ts';
import { readMeasuredFinding } from '../../src/findings/curves/measured.ts';
import { simulatedCurves, subjectOf } from '../../src/findings/curves/reading.ts';
import { readMeasurements } from '../../src/input/measurements/read.ts';
import { openCard } from '../content/cards/shipped.ts';

const cards = examples.filter(({ document }) => document.display?.sliderStops);

it.each(cards)('gives each line of $id the same shape when its runs are imported', async ({ id }) => {
  const { setup, resultsOf } = await openCard(id);
  const curves = simulatedCurves(setup, resultsOf(setup));
  const imported = curves.map(({ measurements }) => {
    const { table, reading } = readMeasurements(['agents,result', ...measurements.map(String)].join('\n'));
    return readMeasuredFinding(measuredCurve({ name: 'runs.csv', ...table, ...reading }), subjectOf(setup))
      .current.shape;
  });
  expect(imported).not.toEqual([]);
  expect(imported).toEqual(findingOf(setup, curves).designs.map(({ shape }) => shape));
});
