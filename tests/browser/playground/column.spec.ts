import { encodeLink } from '../../../src/document/links/link.ts';
import { examples } from '../../../src/content/examples/index.ts';
import { expect, test } from './fixture.ts';

test('a crowded column gives up its description before a control', async ({ playground, page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  const { document } = examples.find(({ id }) => id === 'paxos-duel')!;
  await playground.open(
    encodeLink({
      ...document,
      scenario: { ...document.scenario, faults: [{ id: 'crash' }, { id: 'crash' }] },
    }),
  );
  const fault = page.getByRole('group', { name: 'Crashes 2 settings' });
  const description = page.locator('.playground-description');
  await expect(fault.getByRole('slider').last()).toBeInViewport({ ratio: 0.9 });
  await expect(description).toBeHidden();
  await playground.button('Show description').click();
  await expect(description).toBeVisible();
  await playground.button('Hide description').click();
  await page.setViewportSize({ width: 1280, height: 1000 });
  await expect(description).toBeVisible();
});

test('a warning is counted only where its control may be out of sight', { tag: '@all' }, async ({
  playground,
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  const { document } = examples.find(({ id }) => id === 'paxos-duel')!;
  const topology = { id: 'ring', eachSide: 5 };
  await playground.open(encodeLink({ ...document, scenario: { ...document.scenario, topology } }));
  await expect(page.locator('.control-warning').last()).toBeInViewport();
  await expect(page.locator('.playground-warning')).toBeHidden();
  await playground.button('All parameters').click();
  await expect(page.locator('.playground-warning')).toBeVisible();
});
