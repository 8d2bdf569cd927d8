import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { arrangeTicked } from '../../../src/app/playground/sideBySide/draw/arrangement.ts';
import { playbackEnd, setMeasuredSeconds } from '../../../src/app/playground/store/playhead.ts';
import type { PlaygroundDocument } from '../../../src/content/schema/document.ts';
import { encodeLink } from '../../../src/document/links/link.ts';
import { loadLink } from '../../../src/document/links/load.ts';
import { tick } from '../../findings/compare/lists.ts';
import { fakeController } from './fakeController.ts';
import { findExample } from './tweaks.ts';

const laptop = { width: 632, height: 500 };
const phone = { width: 358, height: 216 };

it.each([
  [3, 'topologies', laptop, { columns: 3, title: 'centred' }],
  [4, 'topologies', laptop, { columns: 2, title: 'line' }],
  [4, 'topologies', { ...laptop, height: 380 }, { columns: 4, title: 'centred' }],
  [4, 'topologies', phone, { columns: 4, title: 'centred' }],
  [4, 'topologiesWithScenes', laptop, { columns: 4, title: 'centred' }],
  [3, 'networks', laptop, { columns: 1, title: 'beside' }],
] as const)('%i runs with the subject %s are arranged in %o', (count, subject, room, expected) => {
  expect(arrangeTicked(count, subject, room)).toMatchObject(expected);
});

it('other runs are arranged by the shape of their pictures', () => {
  expect(arrangeTicked(3, undefined, laptop)).toBeUndefined();
  expect(arrangeTicked(2, 'networks', laptop)).toBeUndefined();
  expect(arrangeTicked(3, 'networks', phone)).toBeUndefined();
});

describe('the layout', () => {
  const { document } = findExample('small-world-gossip');
  const withLayout = (one: PlaygroundDocument, layout: string) => ({ ...one, view: { ...one.view, layout } });

  it('of an example gives way to ticked topologies, also in their link, and then comes back', () => {
    const ticked = tick(document, 'topology', 'grid');
    expect([document.view.layout, ticked.view.layout]).toEqual(['ring', undefined]);
    expect(loadLink(encodeLink(ticked)).document.view.layout).toBeUndefined();
    expect(tick(ticked, 'topology', 'grid').view).toEqual(document.view);
  });

  it('stays if the user chose it, before or after the first tick', () => {
    expect(tick(withLayout(document, 'force'), 'topology', 'grid').view.layout).toBe('force');
    const ticked = withLayout(tick(document, 'topology', 'grid'), 'ring');
    expect(tick(ticked, 'topology', 'star').view.layout).toBe('ring');
  });
});

describe('playback', () => {
  const { document } = findExample('erasure-coding');
  const ticked = tick(document, 'topology', 'grid');
  beforeEach(() => vi.stubGlobal('matchMedia', () => ({ matches: false })));
  afterEach(() => vi.unstubAllGlobals());

  it('ends at the later of the duration and the measured time, but only while a row is ticked', () => {
    expect(playbackEnd({ measuredSeconds: 9 }, ticked)).toBe(9);
    expect(playbackEnd({ measuredSeconds: 2 }, ticked)).toBe(3.5);
    expect(playbackEnd({ measuredSeconds: 9 }, document)).toBe(3.5);
  });

  it('goes on if it had paused before the measured time was known', () => {
    const { controller } = fakeController({
      document: ticked,
      horizon: 3.5,
      measuredSeconds: 0,
      reachedDuration: true,
    });
    const { store, clock } = controller;
    clock.pause();
    setMeasuredSeconds(store, clock, 9);
    expect(store.getState().horizon).toBe(9);
    expect(clock.status.getState().playing).toBe(true);
  });
});
