import { encodeLink } from '../../../src/document/links/link.ts';
import { findShipped } from '../../../src/document/links/exampleLink.ts';
import type { Route } from '@playwright/test';
import { findings } from '../axe.ts';
import { sampled } from '../../helpers/sample.ts';
import { expect, type PlaygroundDriver, test } from './fixture.ts';
import { countControls } from './measures.ts';

const whole = { ratio: 0.99 };

async function search({ page }: PlaygroundDriver, command: string): Promise<void> {
  await page.getByRole('button', { name: 'Search' }).click();
  await page.keyboard.type(command);
  await expect(page.getByRole('listbox', { name: 'Results' }).getByRole('option').first()).toContainText(
    `${command}Command`,
  );
  await page.keyboard.press('Enter');
}

test('the start page has few controls, a large picture and a readable curve', async ({
  playground,
  page,
}) => {
  await playground.open();
  await playground.seek(0.2);
  await expect(playground.button('Why?')).toBeVisible();
  expect(await page.evaluate(countControls)).toBeLessThanOrEqual(45);
  const area = await playground.view
    .locator('canvas')
    .evaluateAll((all) => all.reduce((sum, canvas) => sum + canvas.clientWidth * canvas.clientHeight, 0));
  expect(area / (1280 * 720)).toBeGreaterThanOrEqual(0.3);
  const ticks = playground.chart('Match with the picture').locator('.y-axis .tick');
  const [bottom, top] = await Promise.all([ticks.first().boundingBox(), ticks.last().boundingBox()]);
  expect((bottom?.y ?? 0) - (top?.y ?? 0)).toBeGreaterThanOrEqual(120);

  const exportButton = playground.button('Export Match with the picture');
  await expect(exportButton).toHaveCSS('opacity', '0');
  await exportButton.focus();
  await expect(exportButton).toHaveCSS('opacity', '1');
});

test('All parameters filters, adds what was changed to the sliders, and closes on Escape', async ({
  playground,
  page,
}) => {
  const filter = page.getByRole('searchbox', { name: 'Find a parameter' });
  await playground.openExample('scale-free-gossip');
  await playground.click('All parameters');
  await filter.fill('no such thing');
  await expect(page.getByText('No parameter of this scenario matches')).toBeVisible();
  await filter.fill('gossip mode');
  await expect(playground.field('Packet loss')).toBeHidden();
  await playground.picker('Mode').selectOption({ index: 1 });
  await playground.click('Done');
  await expect(playground.picker('Mode')).toBeVisible();
  await expect(playground.button('All parameters')).toBeFocused();
  await playground.click('New scenario');
  await filter.fill('loss');
  await filter.press('Escape');
  await expect(filter).toHaveValue('');
  await filter.press('Escape');
  await expect(playground.button('All parameters')).toBeFocused();
  await playground.click('All parameters');
  await expect(filter).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(filter).toBeHidden();
});

test('All parameters keeps Done in sight, and is closed on the next page', async ({ playground, page }) => {
  await playground.openExample('scale-free-gossip');
  await playground.click('All parameters');
  await page.getByRole('searchbox', { name: 'Find a parameter' }).fill('e');
  await page.locator('.all-parameters > .control-seed').scrollIntoViewIfNeeded();
  await expect(playground.button('Done')).toBeInViewport({ ratio: 1 });
  await page.evaluate(() => {
    location.hash = 'playground?example=talk';
  });
  await expect(page.getByRole('button', { name: /^Try/ })).toBeVisible();
  await playground.click('All parameters');
  await page.reload();
  await expect(page.locator('.playground-description')).toBeVisible();
});

test('a card opens with its description and Try after work on a new scenario', { tag: '@all' }, async ({
  playground,
  page,
}) => {
  await playground.openExample('gossip');
  await playground.click('New scenario');
  await playground.click('Done');
  await playground.click('All parameters');
  await expect(page.getByRole('searchbox', { name: 'Find a parameter' })).toBeVisible();
  await page.evaluate(() => {
    location.hash = 'playground?example=talk';
  });
  await expect(page.getByRole('button', { name: /^Try/ })).toBeVisible();
  await expect(page.locator('.playground-description')).toBeVisible();
});

test('Search runs the commands of the menus, or opens a menu at a setting', async ({ playground }) => {
  await playground.openExample('scale-free-gossip');
  await playground.click('Each agent');
  await playground.show('Network');
  await search(playground, 'Keep this run');
  await expect(playground.view.getByRole('region')).toHaveCount(2);
  await search(playground, 'Partition the network');
  await expect(playground.button('Heal')).toBeVisible();
  await search(playground, 'Layout');
  await expect(playground.picker('Layout')).toBeFocused();
  await playground.page.keyboard.press('Escape');
  await search(playground, 'Export');
  await playground.click('Coverage');
  expect(await playground.download('Data as CSV')).toContain('Coverage');
});

test('a phone shows the picture, its curves and a slider, with the rest behind More and in a sheet', async ({
  playground,
  page,
  lab,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.emulateMedia({ colorScheme: 'dark' });
  await playground.openExample('changing-picture');
  await expect(page.getByRole('figure', { name: / against Agents/ })).toBeInViewport(whole);
  for (const name of ['Time between changes', 'Agents']) {
    await playground.click(name);
    await expect(page.getByRole('slider', { name })).toBeInViewport(whole);
  }
  expect(await page.evaluate(countControls)).toBeLessThanOrEqual(25);
  expect(await findings(page)).toEqual([]);
  await playground.click('Learning');
  const curve = playground.chart('Match with the picture');
  await expect(curve).toBeInViewport(whole);
  await playground.click('More');
  await expect(playground.view.locator('.playground-number:visible').first()).toContainText(/\d+%.*match/i);
  await expect(page.getByText('Browse examples')).toBeInViewport(whole);
  await expect(page.getByRole('tab', { name: 'Code' })).toBeInViewport(whole);
  await playground.showAlone();
  await playground.click('Less');
  await expect(curve).toBeInViewport(whole);
  await playground.click('All parameters');
  await playground.type('Agents', '30');
  await expect(playground.view.getByRole('img', { name: /30 agents/ })).toBeInViewport(whole);
  await expect(playground.button('Faults')).toBeInViewport(whole);
  await expect(playground.picker('Speed')).toBeInViewport(whole);
  expect(await lab.overflow()).toBe(0);
  expect(await findings(page)).toEqual([]);
  await page.getByRole('link', { name: 'Lessons' }).click();
  await expect(playground.title).toHaveText('Lessons');
});

for (const id of sampled(['fedavg', 'bandit-strategies', 'large-gossip', 'crdts'], String, 4))
  test(`a phone shows the whole legend of ${id} above the chart`, async ({ playground, page }) => {
    await page.setViewportSize({ width: 390, height: 844 });
    await playground.openExample(id);
    await expect(page.locator('.playground-curve').getByRole('figure').first()).toBeVisible();
    expect((await playground.view.boundingBox())?.height).toBeGreaterThanOrEqual(280);
    const legend = page.locator('.playground-legend');
    await expect(legend).toHaveText(/\w/);
    await expect(legend).toBeInViewport(whole);
    const bottom = await legend.evaluate((element) => element.getBoundingClientRect().bottom);
    const chart = await page.locator('.playground-curve').boundingBox();
    expect(chart?.y).toBeGreaterThanOrEqual(Math.floor(bottom));
  });

for (const id of ['strong-model', 'turned'])
  test(`a phone keeps the basis of ${id}’s figure, and folds what its legend has no room for`, async ({
    playground,
    page,
  }) => {
    await playground.open(`playground?example=${id}`);
    const legend = playground.view.getByRole('list', { name: 'Legend' }).first();
    await expect(legend.locator('.viz-swatch').nth(3)).toBeVisible();
    const entryCount = await legend.locator('.viz-swatch').count();
    await page.setViewportSize({ width: 390, height: 664 });
    await expect(page.locator('.playground-average').first()).toBeInViewport(whole);
    const more = legend.getByRole('button', { name: /^\d+ more$/ });
    await expect(more).toBeVisible();
    for (const entry of await legend.getByRole('listitem').all())
      await expect(entry).toBeInViewport({ ratio: 0.9 });
    await more.click();
    await expect(legend.locator('.viz-swatch').nth(entryCount - 1)).toBeVisible();
  });

test('a phone’s legend refits when More shows its remarks, and keeps its menu open and in focus', async ({
  playground,
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await playground.open('playground?example=turned');
  const legend = playground.view.getByRole('list', { name: 'Legend' }).first();
  const more = legend.getByRole('button', { name: /^\d+ more$/ });
  await expect(more).toHaveText('1 more');
  await playground.button('More').click();
  await expect(legend).toContainText('(a sample)', { useInnerText: true });
  await expect(more).toBeInViewport({ ratio: 0.9 });
  await playground.button('Less').click();
  await expect(more).toHaveText('1 more');

  await more.press('Enter');
  await page.setViewportSize({ width: 330, height: 664 });
  await expect(more).toHaveText('2 more');
  await expect(more).toBeFocused();
  await expect(legend.getByText('Honest')).toBeVisible();
});

test('in three columns a mark follows a short name, and on a phone breaks no word of it', async ({
  playground,
  page,
}) => {
  await playground.open('playground?example=talk');
  const header = page.locator('.playground-pane header', { hasText: 'Fewest messages' });
  const [heading, mark] = await Promise.all(
    ['h2', '.playground-mark'].map((part) => header.locator(part).boundingBox()),
  );
  expect(mark!.x).toBeGreaterThanOrEqual(heading!.x + heading!.width);
  for (const width of [390, 320]) {
    await page.setViewportSize({ width, height: 664 });
    await expect(page.locator('.playground-narrow')).toBeVisible();
    const lineCount = await header.getByText('Hub', { exact: true }).evaluate((name) => {
      const range = document.createRange();
      range.selectNodeContents(name);
      return range.getClientRects().length;
    });
    expect(lineCount).toBe(1);
  }
});

test('a phone shows PBFT’s messages by phase', async ({ playground, page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await playground.open('playground?example=pbft');
  await expect(page.getByRole('img', { name: /Messages by phase.*Prepare: all to all, \d/ })).toBeVisible();
});

test('a time chart without a band says that its lines are means', async ({ playground, page }) => {
  await playground.open('playground?example=turned');
  await expect(page.locator('.viz-heading', { hasText: 'Over time' })).toContainText('mean of 6 runs');
});

test('a curve against steps holds still while the runs play', { tag: '@all' }, async ({
  playground,
  page,
}) => {
  const { view, ...runs } = findShipped('playground?example=bandit-strategies')!;
  const scaling = { against: 'learner.rounds', from: 250, to: 4000, steps: 5, seeds: 2 };
  await playground.open(encodeLink({ ...runs, view: { ...view, scaling } }));
  await playground.seek(1);
  const curve = page.getByRole('figure', { name: / against Step limit$/ });
  await expect(curve.getByRole('img', { name: / is [\d.]+.* at / })).toBeVisible();
  await expect(curve.getByText(/^1,(199|20[01])$/)).toHaveCount(0);
});

test('a phone and a tablet show all compared pictures at once, with their figures', { tag: '@all' }, async ({
  playground,
  page,
  lab,
}) => {
  for (const [id, count] of Object.entries({ finance: 2, 'bandit-strategies': 2 })) {
    await playground.openExample(id);
    for (const size of [
      { width: 390, height: 844 },
      { width: 768, height: 1024 },
    ]) {
      await page.setViewportSize(size);
      await expect(page.locator('.playground-curve').getByRole('figure').first()).toBeInViewport();
      const pictures = playground.view.locator('canvas');
      await expect(pictures).toHaveCount(count);
      for (const picture of await pictures.all()) await expect(picture).toBeInViewport(whole);
      expect(await lab.overflow()).toBe(0);
    }
  }
  await expect(page.locator('.playground-pane header')).toHaveText(
    ['ε-greedy', 'Greedy'].map(
      (name) => new RegExp(`^${name}.*\\d+% of pulls on the best arm, mean after 120\\ss`),
    ),
  );
});

test('at 200% zoom the headline is whole, and the page scrolls beside the picture', { tag: '@all' }, async ({
  playground,
  page,
}) => {
  await page.setViewportSize({ width: 640, height: 360 });
  await playground.open();
  await expect(page.locator('.playground-result')).toBeInViewport(whole);
  await playground.click('Learning');
  const chart = playground.chart('Match with the picture');
  await chart.scrollIntoViewIfNeeded();
  for (const part of [chart, playground.view.locator('canvas').first(), playground.button('Play')])
    await expect(part).toBeInViewport(whole);
});

test('a low window shows the picture and Play together', { tag: '@all' }, async ({
  playground,
  page,
  lab,
}) => {
  await playground.openExample('raft');
  const picture = playground.view.getByRole('img', { name: /^Network/ });
  for (const size of [
    { width: 844, height: 340 },
    { width: 640, height: 360 },
  ]) {
    await page.setViewportSize(size);
    await playground.click('All parameters');
    await expect(picture).toBeInViewport(whole);
    await expect(playground.button('Play')).toBeInViewport(whole);
    expect((await picture.boundingBox())?.height).toBeGreaterThan(size.height / 2);
    expect(await lab.overflow()).toBe(0);
    await playground.click('Done');
  }
});

test('an agent’s card is beside the picture and above a chart, and has its last rule under Details', async ({
  playground,
  page,
}) => {
  await playground.openExample('raft');
  await playground.seek(0.2);
  const chart = page.getByRole('region', { name: 'Details' }).getByRole('img', { name: / against Time/ });
  const before = await playground.view.boundingBox();
  await playground.view.getByRole('toolbar').press('Home');
  await expect(chart).toBeInViewport(whole);
  await playground.showDetails();
  await expect(playground.inspector).toContainText(/Last rule: .*AppendEntries/);
  const [picture, card] = await Promise.all([
    playground.view.boundingBox(),
    page.locator('.inspector-card').boundingBox(),
  ]);
  if (!picture || !card) throw new Error('The picture or the card is not shown.');
  expect(card.x).toBeGreaterThanOrEqual(picture.x + picture.width);
  expect(picture).toEqual(before);
});

test('a window of 640×480 has a chart beside the picture', { tag: '@all' }, async ({ playground, page }) => {
  await page.setViewportSize({ width: 640, height: 480 });
  await playground.openExample('raft');
  await expect(page.getByRole('figure', { name: / against / })).toBeInViewport(whole);
  await expect(playground.view.getByRole('img', { name: /^Network/ })).toBeInViewport(whole);
});

test.describe('on a first visit', () => {
  test.use({ isFirstVisit: true });
  for (const link of sampled(['example=raft', 'example=shared-learning', 'module=protocol.raft'], String, 2))
    test(`${link} opens with one title and one picture size`, async ({ playground, page }) => {
      await page.addInitScript(() => {
        const seen = new Set<string>();
        new MutationObserver(() => {
          const picture = document.querySelector('canvas.viz-layer');
          if (!picture) return;
          seen.add(`${document.querySelector('h1')?.textContent} ${picture.clientHeight}`);
          document.body.dataset.seen = [...seen].join('|');
        }).observe(document, { childList: true, subtree: true });
      });
      await playground.open(`playground?${link}`);
      await expect(page.getByRole('list', { name: 'Legend' }).first()).toBeVisible();
      await expect(page.locator('.viz-chart .x-axis').first()).toBeAttached();
      await expect(page.locator('.playground-tile[aria-busy=true]')).toHaveCount(0);
      await expect(page.locator('body')).toHaveAttribute('data-seen', /^[^|]+$/);
    });

  test('results that arrive after the picture do not resize it', async ({ lab, page }) => {
    const request = new Promise<Route>((resolve) => void page.route(/assets\/results-/, resolve));
    await page.goto(`${lab.address}#playground?example=shared-learning`);
    const picture = page.locator('canvas.viz-layer').first();
    const figure = page.locator('.playground-number').first();
    await expect(page.getByRole('list', { name: 'Legend' }).first()).toBeVisible();
    await expect(figure).toHaveAttribute('data-result', 'false');
    await page.evaluate(() => document.fonts.ready);
    const before = await picture.boundingBox();
    await (await request).continue();
    await expect(figure).toHaveAttribute('data-result', 'true');
    expect(await picture.boundingBox()).toEqual(before);
  });
});
