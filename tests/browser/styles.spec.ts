import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from './lab.ts';

const assets = new URL('../../dist/assets/', import.meta.url);

/** The selectors of the built style sheets, in which no rule is nested. */
const listSelectors = () =>
  readdirSync(assets)
    .filter((name) => name.endsWith('.css'))
    .flatMap((name) => readFileSync(new URL(name, assets), 'utf8').match(/[^{}]+(?=\{)/g) ?? [])
    .flatMap((list) => list.split(/,(?![^()]*\))/));

// Chromium then restyles all that is inside any element with a `:has()` rule, which takes a third of a frame.
test('no :has() rule ends in * or reads a label that changes during playback', () => {
  const selectors = listSelectors().filter((selector) => selector.includes(':has('));
  expect(selectors.length).toBeGreaterThan(0);
  expect(selectors.filter((selector) => /\*$|:has\([^)]*\[aria-label/.test(selector))).toEqual([]);
});
