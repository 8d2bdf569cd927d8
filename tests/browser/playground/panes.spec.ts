import { encodeLink } from '../../../src/content/documents/link.ts';
import { examples } from '../../../src/content/examples/index.ts';
import { expect, test } from './fixture.ts';

test('compared recommenders on a ring show their network', async ({ playground, page }) => {
  const { document } = examples.find(({ id }) => id === 'recommenders')!;
  const scenario = { ...document.scenario, topology: { id: 'ring' } };
  await playground.open(encodeLink({ ...document, scenario }));
  const panes = page.locator('.playground-pane');
  await expect(panes.first().locator('.viz-network')).toBeVisible();
  await expect(panes.last().locator('.viz-environment')).toBeVisible();
});
