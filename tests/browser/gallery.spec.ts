import { topics } from '../../src/content/gallery/topics.ts';
import { findings } from './axe.ts';
import { expect, test } from './playground/fixture.ts';

const RAFT_QUESTION = 'How do agents agree on a leader?';

test('the Examples page keeps the run, and opens an example, which links to its question and lesson and back', async ({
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
  await link('Findings').click();
  await expect(gallery.getByRole('region').locator('p')).toHaveText(topics.map(({ finding }) => finding));
  await link('All').click();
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
  await link('Raft leader election').press('Enter');
  await expect(playground.title).toHaveText(RAFT_QUESTION);
  await expect(playground.title).toBeFocused();

  await link('Browse examples').click();
  await gallery
    .getByRole('region', { name: 'Related' })
    .getByRole('link', { name: 'What happens when the Raft leader crashes?' })
    .click();
  await expect(playground.title).toHaveText('What happens when the Raft leader crashes?');
  await playground.button('Examples and lesson').click();
  await expect(link('Raft leader election')).toBeVisible();
  await link('Consensus and quorums').click();
  await playground.button('Examples and questions').click();
  await link('Raft leader election').click();
  await expect(playground.title).toHaveText(RAFT_QUESTION);
});
