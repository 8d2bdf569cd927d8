import { expect, it } from 'vitest';
import { examples } from '../../../src/content/examples/index.ts';
import { judgeCurves, rulesOf, simulatedCurves } from '../../../src/findings/curves/reading.ts';
import { findColourPlaces } from '../../../src/document/colourPlaces.ts';
import { placeOfColour } from '../../../src/document/runColour.ts';
import { readCurves } from '../../../src/node/generate/exampleCurves.ts';
import { catalog, findExample } from '../../app/playground/tweaks.ts';
import { openCard, scoreCard } from './shipped.ts';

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
    winners.push({ id, label, place: placeOfColour(colour, findColourPlaces(catalog, document)) });
  }
  const cards = compared.filter(({ listing }) => listing.card).map(({ id }) => id);
  // The two grids of `larger-world` are points of one curve.
  expect(cards.filter((card) => !winners.some(({ id }) => id === card))).toEqual(['larger-world']);
  expect(winners.filter(({ place }) => place !== 0)).toEqual([]);
});

it('the run that an example under More marks as the better one is teal', async () => {
  const marked: { id: string; run: number }[] = [];
  for (const { id } of examples.filter(({ answer }) => answer.reads)) {
    const run = (await scoreCard(id)).scores.runs.findIndex(({ mark }) => mark);
    if (run >= 0) marked.push({ id, run });
  }
  expect(marked.length).toBeGreaterThan(0);
  expect(
    marked.filter(({ id, run }) => run !== findColourPlaces(catalog, findExample(id).document).indexOf(0)),
  ).toEqual([]);
});
