import { expect, it } from 'vitest';
import { examples } from '../../../src/content/examples/index.ts';
import { judgeCurves, rulesOf, simulatedCurves } from '../../../src/findings/curves/reading.ts';
import { findTealRun, placeOfColour } from '../../../src/findings/document/runColour.ts';
import { readCurves } from '../../../src/node/generate/exampleCurves.ts';
import { openCard } from './shipped.ts';

it('the design that wins as an example opens is teal', async () => {
  const compared = examples.filter(
    (one) => one.document.pinned.length > 0 && readCurves(one).points.length > 0,
  );
  const winners: { id: string; label: string; place: number }[] = [];
  for (const { id, document } of compared) {
    const { setup, resultsOf } = await openCard(id);
    const curves = simulatedCurves(setup, resultsOf(setup));
    const verdict = judgeCurves(curves, Number(setup.parameter.value), rulesOf(setup));
    if (verdict?.kind !== 'winner') continue;
    const { label, colour } = curves[verdict.line];
    winners.push({ id, label, place: placeOfColour(colour, findTealRun(document)) });
  }
  const cards = compared.filter(({ listing }) => listing.card).map(({ id }) => id);
  // The two grids of `larger-world` are points of one curve.
  expect(cards.filter((card) => !winners.some(({ id }) => id === card))).toEqual(['larger-world']);
  expect(winners.filter(({ place }) => place !== 0)).toEqual([]);
});
