import type { Page } from '@playwright/test';
import { expect, test } from './fixture.ts';

test.use({ isFirstVisit: true });

/** The labels of the modules that only a cause brings, and what they would say about an agent. */
const HIDDEN = /Stragglers|slows down|Experts and novices|novice/i;

/** The next case that the page draws has this seed, until it is reloaded. */
const fixSeed = (page: Page, seed: number) =>
  page.evaluate((value) => {
    const original = crypto.getRandomValues.bind(crypto);
    Object.assign(crypto, {
      getRandomValues: (array: Uint32Array<ArrayBuffer>) =>
        array instanceof Uint32Array && array.length === 1 ? array.fill(value) : original(array),
    });
  }, seed);

/** Selects the agent with the highest bar of Each agent, or a later one. */
async function selectBar(page: Page, rank: number): Promise<void> {
  const chart = page.getByRole('figure').filter({ has: page.getByLabel('Value of each agent') });
  const bars = chart.getByRole('toolbar').last();
  await bars.press('Home');
  for (let moved = 0; moved < rank; moved++) await bars.press('ArrowRight');
  await bars.press('Enter');
  await expect(page.locator('.inspector-card')).toBeVisible();
}

test('an answer in another tab is the first one here too', async ({ context, lab, page }) => {
  await lab.open('lessons');
  await fixSeed(page, 2);
  await page.getByRole('link', { name: 'Find the cause', exact: true }).click();
  await expect(page.getByText('Your first answer counts.')).toBeVisible();
  const other = await context.newPage();
  await other.goto(page.url());
  await other.getByLabel('All are little better than chance').check();
  await other.getByRole('button', { name: /^Repair/ }).click();
  await expect(page.getByLabel('All are little better than chance')).toBeDisabled();
  await page.getByLabel('They make the same mistakes').check();
  await page.getByRole('button', { name: /^Repair/ }).click();
  await expect(page.locator('.mystery-outcome')).toContainText('so this case earns no mark');
});

test('a student diagnoses two cases, and the lecturer gets the marks', async ({ app, lab, page }) => {
  const body = page.locator('.lesson-body');
  const figures = page.locator('.mystery-figures');
  const repair = page.getByRole('button', { name: /^Repair/ });
  await lab.open('lessons');
  await fixSeed(page, 0);
  await page.getByRole('link', { name: 'Find the cause', exact: true }).click();

  await test.step('experts are named by their bars', async () => {
    await expect(figures).toHaveText(/This case 7\d%\s*Healthy 9\d%/);
    // An agent whose card was open before the cause was picked can be named by a click too.
    await selectBar(page, 0);
    await page.getByLabel('Two experts are outvoted').check();
    await expect(repair).toBeDisabled();
    await selectBar(page, 0);
    await selectBar(page, 1);
    // Reading a third card does not change the answer.
    await selectBar(page, 5);
    expect(await body.ariaSnapshot()).not.toMatch(HIDDEN);
    await repair.click();
    await expect(body).toContainText('Two experts are outvoted: Agent 2 and Agent 6');
    await expect(body).toContainText('Right first time.');
    await expect(figures).toHaveText(/After the repair 9\d%/);
  });

  await test.step('a size adds a dot, and a wrong repair does not help', async () => {
    await fixSeed(page, 4);
    await app.input('Lesson step').selectOption('2');
    await expect(figures).toHaveText(/This case 67\/s/);
    await app.input('Servers value').fill('32');
    await app.input('Servers value').press('Enter');
    await expect(body.getByRole('img', { name: /This case: 67\/s with 16, 126\/s with 32\./ })).toBeVisible();
    await selectBar(page, 0);
    expect(await body.ariaSnapshot()).not.toMatch(HIDDEN);
    await page.getByLabel('The lock is held too long').check();
    await repair.click();
    await expect(figures).toHaveText(/After the repair 67\/s/);
    await expect(body.locator('.mystery-change')).toHaveText('Requests answered: 67/s before, 67/s after');
  });

  await test.step('a reload keeps the case, the first answer and the reveal', async () => {
    await page.reload();
    await expect(page.getByLabel('The lock is held too long')).toBeDisabled();
    await page.getByLabel('Two servers are slow').check();
    await app.input('Agent to name, 1 of 2').selectOption('3');
    await app.input('Agent to name, 2 of 2').selectOption('6');
    await repair.click();
    await expect(body).toContainText('so this case earns no mark');
    await page.reload();
    await expect(body).toContainText('Your first answer was another cause, so this case earns no mark.');
    await app.press('Another case');
    await expect(repair).toBeVisible();
    await expect(body).not.toContainText('Your first answer counts.');
  });

  await test.step('the result file is graded', async () => {
    await app.input('Lesson step').selectOption('6');
    await expect(body).toContainText('You found 1 of 2 causes at the first try.');
    await app.input('Your name').fill('Student 1');
    const file = await app.save('Download result file');
    await page.evaluate(() => location.assign('#lessons/results'));
    await expect(app.button('Add files')).toBeVisible();
    await page.locator('.lesson-page input[type=file]').setInputFiles(file);
    await expect(page.getByRole('row', { name: /^Student 1/ })).toContainText(
      /1 of 6\s*Found\s*No answer\s*Wrong cause/,
    );
    const row = page.getByRole('row', { name: /Two servers are slow/ });
    await expect(row.getByRole('cell')).toHaveText(['1', '0', '0', '0']);
  });
});
