import { expect, it } from 'vitest';
import { findShipped, shippedLinkOf } from '../../../src/document/links/exampleLink.ts';
import { exampleEntries } from '../../../src/teaching/gallery/chapters.ts';

const SIMULATION = 'playground?example=team-designs';
const MEASURED = `${SIMULATION}&view=studies`;

it('leads from the catalogue to the Measured view, which only team-designs has', () => {
  expect(exampleEntries.map(({ hash }) => hash).filter((hash) => hash.includes('view='))).toEqual([MEASURED]);
  expect(findShipped('playground?example=sequential-task&view=studies')?.view.studies).toBeUndefined();
});

it('opens the Measured view only at its own address', () => {
  expect(findShipped(MEASURED)?.view.studies).toBe(true);
  expect(findShipped(SIMULATION)?.view.studies).toBeUndefined();
});

it('keeps a short link for each view, until something else changes', () => {
  const measured = findShipped(MEASURED)!;
  const { view, scenario } = measured;
  expect(shippedLinkOf(measured)).toBe(MEASURED);
  expect(shippedLinkOf({ ...measured, view: { ...view, studies: undefined } })).toBe(SIMULATION);
  expect(shippedLinkOf({ ...measured, view: { ...view, title: 'Mine' } })).toBeUndefined();
  expect(shippedLinkOf({ ...measured, scenario: { ...scenario, agents: 6 } })).toBeUndefined();
});
