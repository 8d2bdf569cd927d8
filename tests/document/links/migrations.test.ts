import { describe, expect, it } from 'vitest';
import { originalOf } from '../../../src/document/links/exampleLink.ts';
import { hasOtherExperiment } from '../../../src/document/settle.ts';
import { loadJson, loadLink } from '../../../src/document/links/load.ts';
import cards from './corpus/release-0.7/cards.json';
import { gossip } from './fixtures.ts';

describe('a picture’s former title', () => {
  const pictures = [{ label: 'Live', picture: 'environment', panel: 'Game tree' }];
  const stored = { scenario: gossip, pinned: [], view: { panel: 'First 12 workers' }, display: { pictures } };

  it('is replaced in the view and in the author’s list of pictures', () => {
    const { view, display } = loadJson(stored).document;
    expect([view.panel, display?.pictures?.[0].panel]).toEqual(['Workers', 'Choice of game']);
  });
});

describe('the range of sizes in a link of release 0.7', () => {
  const stored = loadLink(cards.gossip.link, { keepsView: true }).document;

  it('gives way to the example’s own, if it was the default', () => {
    expect(stored.view.scaling).toMatchObject({ from: 8, to: 1000, steps: 7 });
    const { document } = loadLink(cards.gossip.link);
    expect(originalOf(document)?.example).toBe('gossip');
    expect([stored, document].map((document) => hasOtherExperiment(document))).toEqual([true, false]);
  });

  it('stays if the user chose it', () => {
    const view = { ...stored.view, scaling: { ...stored.view.scaling, to: 500 } };
    expect(loadJson({ ...stored, view }).document.view).toEqual(view);
  });
});
