import { expect, test } from './lab.ts';

/** Refuses more than 100 history updates in 30 s, as Safari does. */
function limitHistory(): void {
  let times: number[] = [];
  for (const method of ['pushState', 'replaceState'] as const) {
    const update = history[method].bind(history);
    history[method] = (...options) => {
      times = times.filter((time) => time > Date.now() - 30_000);
      if (times.length >= 100) throw new DOMException('Too many history updates.', 'SecurityError');
      times.push(Date.now());
      update(...options);
    };
  }
}

test("the advisor and its address survive held keys under Safari's limit on history updates", async ({
  lab,
  page,
}) => {
  await page.addInitScript(limitHistory);
  await lab.open('my-task');
  const slider = page.getByRole('slider', { name: 'Step accuracy' });
  await slider.press('Home');
  const atLowest = page.url();
  await slider.press('End');
  await expect(page).not.toHaveURL(atLowest);
  for (let repeat = 0; repeat < 120; repeat++) await page.keyboard.down('ArrowLeft');
  await page.keyboard.up('ArrowLeft');
  await slider.press('Home');
  await expect(page).toHaveURL(atLowest);
  await expect(slider).toBeVisible();
});
