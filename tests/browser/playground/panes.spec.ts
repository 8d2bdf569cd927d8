import type { Locator } from '@playwright/test';
import { expect, test } from './fixture.ts';

/** Moves the pointer down a picture, a column at a time, and clicks the first agent. */
async function clickAgent(picture: Locator): Promise<void> {
  const box = await picture.boundingBox();
  if (!box) throw new Error('The picture is not shown.');
  const { mouse } = picture.page();
  for (let x = box.x + 40; x < box.x + box.width; x += 20)
    for (let y = box.y + 20; y < box.y + box.height; y += 20) {
      await mouse.move(x, y);
      if (await picture.evaluate((canvas) => getComputedStyle(canvas).cursor === 'pointer'))
        return mouse.click(x, y);
    }
  throw new Error('The picture has no agent to click.');
}

test('an agent of a compared run can be crashed, with the runs that are linked to it', async ({
  playground,
  page,
}) => {
  await playground.openExample('crdts');
  await playground.seek(0.1);
  const panes = page.locator('.playground-pane');
  const [first, second] = [0, 1].map((index) => panes.nth(index).locator('canvas'));
  const crashed = /Crashed agents: 1/;
  await clickAgent(second);
  await expect(page.locator('.inspector-card')).toContainText('last writer wins');
  await expect(page.locator('.inspector-card')).toContainText('Actions also apply to');
  await playground.click('Crash');
  await expect(second).toHaveAccessibleName(crashed);
  await expect(first).toHaveAccessibleName(crashed);
  await playground.seek(0.2);
  await playground.click('Recover');
  await expect(second).not.toHaveAccessibleName(crashed);

  await panes
    .nth(1)
    .getByRole('button', { name: /last writer wins/ })
    .click();
  await page.getByText('Follow my changes').click();
  await page.keyboard.press('Escape');
  await playground.seek(0.3);
  await clickAgent(second);
  await expect(page.locator('.inspector-card')).not.toContainText('Actions also apply to');
  await playground.click('Crash');
  await expect(second).toHaveAccessibleName(crashed);
  await expect(first).not.toHaveAccessibleName(crashed);

  await playground.click('Reset');
  await playground.seek(0.4);
  await expect(second).not.toHaveAccessibleName(crashed);
});

test('four runs have a pane, a fifth can take the last one, and the chart shows all', async ({
  playground,
  page,
}) => {
  await playground.openExample('bandit-strategies');
  await playground.click('Keep this run');
  const panes = page.locator('.playground-pane');
  const chooser = page.getByRole('combobox', { name: /all 5 runs\. Fourth picture/ });
  const fifth = await chooser.getByRole('option').last().textContent();
  await chooser.selectOption({ index: 1 });
  await expect(panes).toHaveCount(4);
  await expect(panes.last()).toHaveAccessibleName(fifth ?? '');
  await expect(playground.chart('Optimal action rate').getByRole('img').first()).toHaveAccessibleName(
    /Thompson/,
  );
});
