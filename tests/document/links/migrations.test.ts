import { describe, expect, it } from 'vitest';
import { loadJson } from '../../../src/document/links/load.ts';
import { gossip } from './fixtures.ts';

describe('a picture’s former title', () => {
  const pictures = [{ label: 'Live', picture: 'environment', panel: 'Game tree' }];
  const stored = { scenario: gossip, pinned: [], view: { panel: 'First 12 workers' }, display: { pictures } };

  it('is replaced in the view and in the author’s list of pictures', () => {
    const { view, display } = loadJson(stored).document;
    expect([view.panel, display?.pictures?.[0].panel]).toEqual(['Workers', 'Choice of game']);
  });
});
