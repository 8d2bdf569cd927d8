import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { expect, type PlaygroundDriver, test } from '../playground/fixture.ts';
import { findShipped } from '../../../src/document/links/exampleLink.ts';
import { encodeLink } from '../../../src/document/links/link.ts';
import { sampled } from '../../helpers/sample.ts';

declare global {
  interface Window {
    slideTexts: string[];
  }
}

/** Notes the texts that are drawn on a canvas of a slide's size. */
async function watchSlide(page: Page): Promise<void> {
  await page.addInitScript(() => {
    window.slideTexts = [];
    const { prototype } = CanvasRenderingContext2D;
    prototype.fillText = new Proxy(Reflect.get(prototype, 'fillText'), {
      apply(fillText, context: CanvasRenderingContext2D, parameters: [string, number, number]) {
        if (context.canvas.width === 1920) window.slideTexts.push(parameters[0]);
        fillText.apply(context, parameters);
      },
    });
  });
}

const readSlide = (page: Page): Promise<string> => page.evaluate(() => window.slideTexts.join(' '));

async function choose(playground: PlaygroundDriver, item: string): Promise<void> {
  await playground.click('Export');
  await playground.button(item).click();
}

test('a phone’s page downloads as a whole slide, and plays on', async ({ playground, page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await watchSlide(page);
  await playground.open('playground?example=small-world-gossip');
  const saved = page.waitForEvent('download');
  await choose(playground, 'Slide');
  const png = await readFile(await (await saved).path());
  expect([png.readUInt32BE(16), png.readUInt32BE(20)]).toEqual([1920, 1080]);
  expect(await readSlide(page)).toMatch(
    /^Do a few shortcuts.*round a ring.*Small world Faster 25.s.*jump across.*No shortcuts.*Informed.*Time until all know.*Simulated\. Agents: 100.*example=small-world-gossip$/,
  );
  await expect(page.getByRole('button', { name: 'Pause', includeHidden: true })).toBeAttached();
});

test('a slide has the author’s own headline, as plain text', async ({ playground, page }) => {
  await watchSlide(page);
  await playground.open('playground?example=small-world-gossip');
  await playground.button('Write your own headline').click();
  await page.getByRole('textbox', { name: 'Headline' }).fill('<i>Shortcuts</i> & rings');
  await page.keyboard.press('Enter');
  const saved = page.waitForEvent('download');
  await choose(playground, 'Slide');
  await saved;
  expect(await readSlide(page)).toMatch(
    /^Do a few shortcuts[^.]*<i>Shortcuts<\/i> & rings\s+\(author’s words\)/,
  );
});

test('a challenge’s slide has the step’s title and the goal’s region, and no headline', async ({
  playground,
  page,
}) => {
  await watchSlide(page);
  await playground.open('lessons/gossip/5');
  const saved = page.waitForEvent('download');
  await choose(playground, 'Slide');
  await saved;
  expect(await readSlide(page)).toMatch(
    /^Fast and frugal Gossip \S+ coverage now .* Messages Goal Simulated/,
  );
});

test('a step whose page has no headline has none on its slide', async ({ playground, page }) => {
  await watchSlide(page);
  await playground.open('lessons/robustness/1');
  const saved = page.waitForEvent('download');
  await choose(playground, 'Slide');
  await saved;
  expect(await readSlide(page)).toMatch(/^Redundancy: ask seven Vote \S+ steps correct/);
});

test('a slide states the rule of each design, as its page does', { tag: '@all' }, async ({
  playground,
  page,
}) => {
  await watchSlide(page);
  await playground.open('playground?example=herding');
  const saved = page.waitForEvent('download');
  await choose(playground, 'Slide');
  await saved;
  expect(await readSlide(page)).toMatch(/The last forecast decides.*The majority decides/);
});

test('a slide shows the map, says where each design wins, and keeps the example’s premise', async ({
  playground,
  page,
}) => {
  await watchSlide(page);
  await playground.openExample('gossip');
  await playground.click('When?');
  await playground.chart('Map').hover();
  await playground.click('Export Map');
  await playground.download('Slide');
  const texts = await readSlide(page);
  expect(texts).toMatch(/Gossip\s+wins with more agents and lower sending.*up to 31× faster/);
  expect(texts).toMatch(/Broadcast\s+wins with fewer agents/);
  expect(texts).toContain('One agent tells everyone');
  expect(texts).not.toContain('Drag the dot');
});

/** As in a hidden tab, no animation frame comes any more. */
function hideTab(): void {
  Object.defineProperty(document, 'hidden', { get: () => true });
  window.requestAnimationFrame = () => 1;
}

for (const example of sampled(['herding', 'team-designs', 'hidden-picture'], String, 3))
  test(`the slide of ${example} is copied although its tab is hidden at once`, async ({
    playground,
    page,
    context,
  }) => {
    await context.grantPermissions(['clipboard-read', 'clipboard-write']);
    await watchSlide(page);
    await playground.open(`playground?example=${example}`);
    await expect(page.locator('.playground-view canvas').first()).toBeVisible();
    await page.evaluate(
      `addEventListener('click', ({ target }) => target.textContent === 'Copy slide' && (${hideTab})(), true)`,
    );
    await choose(playground, 'Copy slide');
    await expect(page.getByText('The slide is on the clipboard.').first()).toBeAttached();
    expect(await page.evaluate(() => document.hidden)).toBe(true);
    expect(await readSlide(page)).toContain(`example=${example}`);
  });

test('Your system’s slide is copied from another tab, and names the step of its fix', {
  tag: '@all',
}, async ({ playground, page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await watchSlide(page);
  await playground.open('your-system');
  await playground.show('Scaling');
  await choose(playground, 'Copy slide');
  await expect(page.getByText('The slide is on the clipboard.').first()).toBeVisible();
  const size = await page.evaluate(async () => {
    const [item] = await navigator.clipboard.read();
    const { width, height } = await createImageBitmap(await item.getType('image/png'));
    return [width, height];
  });
  expect(size).toEqual([1920, 1080]);
  expect(await readSlide(page)).toMatch(
    /“ ?Run tests ?”.*that step’s limit.*Write code.*Tasks an hour.*#your-system$/,
  );
  await expect(page.getByRole('tab', { name: 'Scaling' })).toHaveAttribute('aria-selected', 'true');
});

test('the slide of a priced system has its cost as a second curve', async ({ playground, page }) => {
  await watchSlide(page);
  await playground.open('your-system');
  await playground.click('More about Write code');
  await page.getByRole('textbox', { name: 'Cost of Write code' }).fill('$3');
  await page.keyboard.press('Enter');
  const saved = page.waitForEvent('download');
  await choose(playground, 'Slide');
  await saved;
  // A quarter of the test runs send the task back to that step, so it has 4/3 passes and more with conflicts.
  expect(await readSlide(page)).toMatch(/Tasks an hour.*Cost per finished task.*\$4\.\d\d/);
});

test('a slide about a selected loser has its reason and its tests, and without a reason says so', async ({
  playground,
  page,
}) => {
  await watchSlide(page);
  await playground.open('playground?example=changing-picture&compare=topology');
  const list = page.getByRole('group', { name: 'Compare' });
  for (const name of [/^Star/, /^Small world/])
    await list.getByRole('row', { name }).getByRole('checkbox').click();
  await playground.button('Why?').click();
  async function readSlideAbout(name: string): Promise<string> {
    await page.locator('.playground-run-name').getByRole('button', { name, exact: true }).click();
    await page.evaluate(() => (window.slideTexts = []));
    const saved = page.waitForEvent('download');
    await choose(playground, 'Slide');
    await saved;
    return readSlide(page);
  }
  const ofStar = await readSlideAbout('Star');
  expect(ofStar).toMatch(/Small\s+world\s+beats\s+Star.*Star\s+is\s+behind\s+because/);
  expect(ofStar).toMatch(/Why is Star behind Small world\?.*With equal weights 51% 62%/);
  const ofGrid = await readSlideAbout('Grid');
  expect(ofGrid).toMatch(/Small\s+world\s+beats\s+Grid/);
  expect(ofGrid).toMatch(/No\s+reason\s+was\s+found\s+for\s+the\s+result\s+of\s+Grid/);
  expect(ofGrid).not.toMatch(/behind\s+because/);
});

test('a slide from the Scaling tab has that tab’s headline', async ({ playground, page }) => {
  await watchSlide(page);
  await playground.open('playground?example=quorums');
  await playground.show('Scaling');
  const headline = page.locator('.scaling-answer[aria-busy=false] .playground-result');
  await expect(headline).toHaveText(/\w/);
  const shown = (await headline.textContent())!;
  const saved = page.waitForEvent('download');
  await choose(playground, 'Slide');
  await saved;
  expect((await readSlide(page)).replace(/\s/g, '')).toContain(shown.replace(/\s/g, ''));
});

test('a learning curve has the kept runs without a picture, and names one that it leaves out', async ({
  playground,
  page,
}) => {
  const document = findShipped('playground?example=shared-q-learning')!;
  const kept = [1, 2, 3].map((seed) => ({
    scenario: { ...document.scenario, seed },
    commands: [],
    name: `Mine ${seed}`,
  }));
  const elsewhere = {
    scenario: findShipped('playground?example=bandit-strategies')!.scenario,
    commands: [],
    name: 'Bandit',
  };
  await playground.open(encodeLink({ ...document, pinned: [...document.pinned, ...kept, elsewhere] }));
  await expect(page.locator('.playground-pane').first()).toBeVisible();
  expect(await page.locator('.playground-pane').count()).toBeLessThan(5);
  const curve = page.getByRole('figure').filter({ hasText: 'Learning curve' });
  await expect(curve.getByRole('img').first()).toHaveAttribute('aria-label', /Mine 1.*Mine 2.*Mine 3/);
  await expect(curve.getByText('without “Bandit”')).toBeVisible();
  await curve.hover();
  await curve.getByRole('button', { name: /^Export/ }).click();
  const table = await playground.download('Data as CSV');
  for (const { name } of kept) expect(table).toContain(name);
});
