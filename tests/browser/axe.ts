import AxeBuilder from '@axe-core/playwright';
import type { Page } from '@playwright/test';
import { expect } from './lab.ts';

/** What axe finds, as lines that a person can act on. */
export async function findings(page: Page): Promise<string[]> {
  // Legacy mode needs no second tab, which serves only frames of other origins. Every rule runs on every element
  // whatever the result types are: they only spare describing each element that passed.
  const axe = new AxeBuilder({ page }).setLegacyMode().options({ resultTypes: ['violations'] });
  const { violations, passes } = await axe.analyze();
  // An axe that looked at nothing would find nothing.
  expect(passes.length).toBeGreaterThan(15);
  return violations.flatMap(({ id, help, nodes }) =>
    nodes.map(({ target }) => `${id}: ${help} (${target.join(' ')})`),
  );
}
