import { describe, expect, it } from 'vitest';
import { withoutRun } from '../../src/document/comparison.ts';
import { addRun } from '../../src/document/identity.ts';
import { seriesStyle } from '../../src/app/views/charts/draw/series.ts';
import type { PlaygroundDocument } from '../../src/content/schema/document.ts';
import { encodeLink } from '../../src/document/links/link.ts';
import { loadLink, loadText } from '../../src/document/links/load.ts';
import { encodeFile } from '../../src/document/links/savedFile.ts';
import { builtInLessons } from '../../src/teaching/lessons/library/index.ts';
import { runLabels } from '../../src/document/lineup.ts';
import { findColourPlaces } from '../../src/document/colourPlaces.ts';
import { placeOfColour, runColour } from '../../src/document/runColour.ts';
import { catalog, findExample, tweak } from '../app/playground/tweaks.ts';
import { palette } from '../app/views/helpers.ts';

const placesOf = (document: PlaygroundDocument): number[] =>
  [document, ...document.pinned].map((_, run) =>
    placeOfColour(runColour(run), findColourPlaces(catalog, document)),
  );
const findTealRun = (document: PlaygroundDocument): number => placesOf(document).indexOf(0);
const tealLabelOf = (document: PlaygroundDocument): string =>
  runLabels(catalog, document)[findTealRun(document)];

describe('an example whose second design wins', () => {
  const { document } = findExample('how-far');

  it('gives that design the first colour and a solid line, and the others the next ones', () => {
    expect(placesOf(document)).toEqual([1, 0, 2]);
    const ordered = { ...palette, runPlaces: findColourPlaces(catalog, document) };
    const styleOf = (run: number) =>
      seriesStyle({ label: '', x: [], y: [], colour: runColour(run) }, run, ordered);
    expect(styleOf(1)).toEqual({ colour: palette.runs[0] });
    expect(styleOf(0)).toEqual({ colour: palette.runs[1], dash: [7, 3] });
  });

  it('keeps its colours when a control moves, and in a link or file', () => {
    const moved = tweak(tweak(document, 'agents', 4), 'architecture.lockShare', 0);
    const reopened = [loadLink(encodeLink(moved)), loadText(encodeFile(moved), 'saved.json')];
    for (const one of [moved, ...reopened.map((loaded) => loaded.document)])
      expect(placesOf(one)).toEqual([1, 0, 2]);
  });

  it('gives a document that was stored without colours the order that it had', () => {
    const open = (flag: string) => {
      const text = encodeFile(document)
        .replace('"hasFirstColour": true,', flag)
        .replaceAll(/"colour": \d,/g, '');
      return placesOf(loadText(text, 'old.json').document);
    };
    expect(open('"hasFirstColour": true,')).toEqual([1, 0, 2]);
    expect(open('')).toEqual([0, 1, 2]);
  });

  it('gives a kept run the next colour', () => {
    const { scenario, commands } = document;
    expect(placesOf(addRun(catalog, document, { scenario, commands }))).toEqual([1, 0, 2, 3]);
  });

  it('leaves the other runs their colours when the user removes one', () => {
    expect(placesOf(withoutRun(catalog, document, 1))).toEqual([1, 2]);
    expect(tealLabelOf(withoutRun(catalog, document, 2))).toBe('Nothing shared');
  });
});

describe('the alternatives of the start page', () => {
  const keep = (document: PlaygroundDocument): PlaygroundDocument => ({
    ...document,
    pinned: [...document.pinned, { scenario: document.scenario, commands: [] }],
  });
  const kept = keep(findExample('hidden-picture').document);
  const everyone = tweak(kept, 'topology.links', 'all');

  it('keep the colours of their lines beside a kept run', () => {
    expect(placesOf(everyone)).toEqual([1, 0]);
    expect(placesOf(tweak(keep(everyone), 'topology.links', 'none'))).toEqual([2, 0, 1]);
  });

  it('lend their colours to other runs only once no other is left', () => {
    expect(placesOf(kept)).toEqual([0, 3]);
    expect(findColourPlaces(catalog, kept)).toEqual([0, 3, 4, 5, 6, 1, 2]);
  });
});

it.each([
  ['Team', 'Single agent'],
  ['Each for itself', 'Pay for the harm'],
  ['All needed', 'Majority needed'],
])('a lesson that compares “%s” with “%s” has the colours of the card', (loser, winner) => {
  const documents = builtInLessons
    .flatMap(({ lesson }) => lesson.steps)
    .flatMap(({ playground }) =>
      playground?.label === loser && findTealRun(playground) > 0 ? playground : [],
    );
  expect([...new Set(documents.map(tealLabelOf))]).toEqual([winner]);
});
