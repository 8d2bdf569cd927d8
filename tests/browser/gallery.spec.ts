import { chapters } from '../../src/content/gallery/chapters.ts';
import { findings } from './axe.ts';
import { expect, test } from './playground/fixture.ts';

const RAFT_QUESTION = 'How do agents agree on a leader?';

test('the Examples page keeps the run, and opens an example, which leads to its lesson and back @quick', async ({
  playground,
  page,
}) => {
  const link = (name: string) => page.getByRole('link', { name, exact: true });
  await playground.open();
  await playground.button('Play').click();
  const time = page.getByRole('slider', { name: 'Time', exact: true });
  const start = await time.inputValue();
  await expect(time).not.toHaveValue(start);
  await playground.button('Pause').click();
  const paused = await page.getByRole('timer').innerText();
  await link('Browse examples').press('Enter');
  const gallery = page.getByRole('main');
  await expect(playground.title).toHaveText('Examples');
  await page.goBack();
  await expect(page.getByRole('timer')).toHaveText(paused);
  await expect(playground.button('Play')).toBeVisible();

  await link('Browse examples').press('Enter');
  await expect(gallery.locator('.gallery-finding')).toHaveText(chapters.map(({ finding }) => finding));
  expect(await findings(page)).toEqual([]);
  await gallery.getByRole('searchbox').focus();
  await page.keyboard.type('raft election');
  await expect(gallery.getByRole('region')).toHaveCount(1);
  await expect(gallery.locator('img').first()).toHaveJSProperty('naturalWidth', 480);
  await page.emulateMedia({ colorScheme: 'dark' });
  await expect
    .poll(() =>
      gallery
        .locator('img')
        .first()
        .evaluate((image: HTMLImageElement) => image.currentSrc),
    )
    .toContain('raft-dark');
  expect(await findings(page)).toEqual([]);
  await link(RAFT_QUESTION).press('Enter');
  await expect(playground.title).toHaveText(RAFT_QUESTION);
  await expect(playground.title).toBeFocused();
});
