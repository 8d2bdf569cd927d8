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

test('a shared case is practice for both sides, and survives a turn of the page', async ({
  app,
  lab,
  page,
}) => {
  const body = page.locator('.lesson-body');
  await lab.open('lessons');
  await fixSeed(page, 2);
  await page.getByRole('link', { name: 'Find the cause', exact: true }).click();
  await expect(body).toContainText('Your first answer counts.');
  await fixSeed(page, 0);
  await app.press('Share');
  await expect(page.getByRole('radio', { name: /^A case for each/ })).toBeChecked();
  await expect(app.input('Link')).toHaveValue(/student.find-the-cause$/);
  await page.getByRole('radio', { name: /^This case/ }).check();
  await expect(app.input('Link')).toHaveValue(/student.find-the-cause\/1\?case=2$/);
  const link = await app.input('Link').inputValue();
  await page.keyboard.press('Escape');
  await expect(body).toContainText('Practice earns no mark.');

  await app.input('Voters value').fill('21');
  await app.input('Voters value').press('Enter');
  await app.press('Next');
  await app.press('Back');
  await expect(body.getByRole('img', { name: /This case: \d+% with 11, \d+% with 21\./ })).toBeVisible();
  await app.press('Back to your graded case');
  await page.getByLabel('They make the same mistakes').check();
  await page.getByRole('button', { name: /^Repair/ }).click();
  await expect(body).toContainText('Not the cause');

  await page.goto(link);
  await app.press('Start afresh');
  await page.getByLabel('They make the same mistakes').check();
  await page.getByRole('button', { name: /^Repair/ }).click();
  await expect(body).toContainText('Right first time.');
  await app.press('Present');
  await app.press('QR code');
  await page.getByRole('radio', { name: /^This case/ }).check();
  expect(await app.scanQrCode()).toBe(link);
  await page.getByRole('radio', { name: /^A case for each/ }).check();
  const linkForEach = await app.scanQrCode();
  await page.keyboard.press('Escape');
  await page.goto(linkForEach);
  await expect(body).toContainText('Your first answer counts.');
  await app.input('Lesson step').selectOption('Summary');
  await expect(app.group('Still open').getByRole('button')).toHaveCount(6);
});

test('a homework link opens the graded case after a practice case', async ({ lab, page }) => {
  const body = page.locator('.lesson-body');
  await lab.open('lessons/student.find-the-cause/3?case=4');
  await expect(body).toContainText('Practice earns no mark.');
  await page.reload();
  await expect(body).toContainText('Practice earns no mark.');
  await lab.open('lessons/student.find-the-cause');
  await expect(body).toContainText('Your first answer counts.');
});

test('a link to a case waits until the reader has said whose the answers are', async ({ app, lab, page }) => {
  await lab.open('lessons/find-the-cause/1');
  await page.getByLabel('They make the same mistakes').check();
  await page.getByRole('button', { name: /^Repair/ }).click();
  await lab.open('lessons/find-the-cause/3?case=4');
  await expect(app.group('Earlier answers')).toBeVisible();
  expect(await page.evaluate(() => JSON.stringify(localStorage))).not.toContain('practiceSeed');
  await page.reload();
  await app.press('Start afresh');
  await expect(page.locator('.lesson-body')).toContainText('Practice earns no mark.');
  await expect(page.locator('.mystery-figures')).toHaveText(/This case 67\/s/);
});

test('an embed of 800 px leads to the causes, and opens the Playground in a tab', async ({
  app,
  address,
  page,
}) => {
  await page.setViewportSize({ width: 800, height: 640 });
  await page.goto(`${address}?embed#lessons/student.find-the-cause/1?case=2`);
  await expect(app.button('Pick the cause')).toBeInViewport({ ratio: 1 });
  await app.press('Pick the cause');
  await expect(app.button('Repair')).toBeInViewport();
  await page.getByLabel('All are little better than chance').check();
  await app.press('Repair: Ask 45 voters');
  await expect(page.locator('.mystery-figures')).toHaveText(
    /With 11 7\d%\s*After the repair 7\d%\s*Healthy 100%/,
  );
  await app.press('Undo it and look again');
  await page.getByLabel('They make the same mistakes').check();
  await page.getByRole('button', { name: /^Repair/ }).click();
  const playground = page.getByRole('link', { name: 'Open in the Playground' });
  await expect(playground).toHaveAttribute('target', '_blank');
  await expect(playground).toHaveAttribute('href', /^\?#/);
});

test('the three figures of a repair stay on one line in Present', async ({ app, lab, page }) => {
  await lab.open('lessons/find-the-cause/6');
  await expect(page.locator('.lesson-body')).toContainText('A healthy cluster loses a few messages too.');
  await page.setViewportSize({ width: 1280, height: 720 });
  await lab.open('lessons/find-the-cause/3?case=4');
  await app.press('Present');
  await page.getByLabel('The lock is held too long').check();
  await page.getByRole('button', { name: /^Repair/ }).click();
  const figures = page.locator('.mystery-figures');
  await expect(figures).toHaveText(/After the repair \d+\/s\s*Healthy \d{3}\/s/);
  const tops = await figures
    .locator('strong')
    .evaluateAll((all) => all.map((one) => one.getBoundingClientRect().top));
  expect(tops).toEqual([tops[0], tops[0], tops[0]]);
  expect(await figures.evaluate((box) => box.scrollWidth - box.clientWidth)).toBe(0);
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
