import { expect, test } from './lab.ts';

test('what somebody did is there again when the page is loaded anew', async ({ lab, page }) => {
  await lab.open('how-many?agents=6');
  await lab.agents.press('ArrowRight');
  await lab.button('Crash it').click();
  await expect(page).toHaveURL(/hand=crash_agent_0_at_/);
  await lab.button('Questions').click();
  await lab.button('your own team').click();
  const steps = page.getByRole('spinbutton', { name: 'A task has' });
  await steps.fill('17');
  await expect(page.getByText('Measuring all designs')).toBeVisible();
  await expect(page).toHaveURL(/task=17_/);
  await page.reload();
  await expect(steps).toHaveValue('17');
  // Behind the door stands the curve of that task; the way back leads to the question before.
  await lab.button('Curve').click();
  await expect(lab.sentence).toContainText('there are 80 minutes for it');
  await page.goBack();
  await expect(page).toHaveURL(/hand=crash_agent_0_at_/);
});

test('a guess that was sent is sent again when the page is loaded anew', async ({ lab, page }) => {
  await lab.open('how-many');
  await page.getByRole('slider', { name: /Which team does best/ }).press('ArrowRight');
  await lab.button(/^Send/).click();
  await expect(lab.button(/^Send/)).toHaveCount(0);
  await page.reload();
  await expect(lab.headline).toHaveText(/agents beat one\./, { timeout: 30_000 });
});

test('a broken link loses nothing: one line leads back to where somebody was', async ({ lab, page }) => {
  await lab.open('how-many?agents=6');
  await lab.point.press('ArrowRight');
  await expect(lab.sentence).toContainText('Eight agents');
  await page.goto(`${lab.address}#how-mani?agents=8`);
  await expect(lab.page.locator('.cause')).toContainText('There is no question “how-mani?agents=8”.');
  await page.reload();
  await lab.button('Go back to where I was').click();
  await expect(lab.sentence).toContainText('Eight agents');
  await expect(page).toHaveURL(/agents=8/);
});

test('a world too long for a link becomes a file, which opens again', async ({ lab, page }) => {
  await lab.open('how-many?agents=6');
  const graph = Array.from({ length: 1500 }, (_, i) => `${i % 6} ${(i + 1) % 6}`).join('\n');
  await page.evaluate((graph) => {
    location.hash = `#how-many?agents=6&topology.id=given&topology.graph=${encodeURIComponent(graph)}`;
  }, graph);
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    lab.button('Save it as a file').click(),
  ]);
  await expect(page).toHaveURL(/graph=kept-\d+-\w+$/);
  await page.reload();
  await expect(page).toHaveURL(/graph=kept-\d+-\w+$/);
  await lab.button('Questions').click();
  await page.getByLabel('a file').setInputFiles({
    ...{ name: 'holiday.json', mimeType: 'application/json' },
    buffer: Buffer.from('{"photos": 3}'),
  });
  await expect(page.locator('.cause')).toContainText('“holiday.json”: it names no world of this page;');
  await lab.button('Questions').click();
  await page.getByLabel('a file').setInputFiles(await download.path());
  await expect(lab.page.locator('.changed')).toContainText('Given');
});

test('a given graph is named and not printed, says how many it has, and is refused where they are too many', async ({
  lab,
  page,
}) => {
  const star = (n: number) =>
    `gossip?agents=64&topology.id=given&topology.graph=${Array.from({ length: n - 1 }, (_, i) => `0+${i + 1}`).join('%0A')}`;
  await lab.open(star(200));
  await expect(page.locator('.changed')).toHaveText(/^This network has 200 agents.{0,90}$/);
  await page.evaluate((link) => void (location.hash = link), star(5001));
  await expect(page.getByText('5001 agents; expected at most 5000 in the page').first()).toBeVisible();
});

test('a graph is typed in lines or taken from a file, and its address finds it again after other work', async ({
  lab,
  page,
}) => {
  await lab.open('gossip?agents=64&topology.id=given&door=change');
  await page.getByRole('searchbox').fill('graph');
  const field = page.getByLabel('Graph, Given, as text');
  await field.fill('a b\nb c');
  await field.press('Tab');
  await expect(page.locator('.changed')).toContainText('has 3 agents');
  const buffer = Buffer.from('a b\nb c\nc d\n'.repeat(10_000));
  await page.getByLabel('From a file').setInputFiles({ name: 'graph.txt', mimeType: 'text/plain', buffer });
  await expect(field).toHaveValue(/^120,000 characters/);
  await expect(page.locator('.changed')).toContainText('has 4 agents');
  const address = page.url();
  await page.getByRole('button', { name: 'Put back: Given' }).click();
  await expect(page).not.toHaveURL(/kept/);
  await page.goto('about:blank');
  await page.goto(address);
  await expect(page.locator('.changed')).toContainText('has 4 agents');
  await expect(lab.button('Save it as a file')).toBeVisible();
  await page.goto(address.replace('kept-1', 'kept-2'));
  await expect(page.locator('.cause')).toContainText('it stands in the browser where it was made');
});

test('the build carries the licences of what is in it', async ({ page, address }) => {
  const text = await (await page.request.get(`${address}licences.txt`)).text();
  for (const name of ['react-dom', 'd3-scale', 'comlink', '@fontsource-variable/source-serif-4'])
    expect(text).toContain(`\n${name} `);
});
