import { expect, test } from './fixture.ts';
import { sampled } from '../../helpers/sample.ts';

const LONG_LEGENDS = ['module=environment.foraging', 'example=raft', 'example=plumtree', 'example=crdts'];

for (const link of sampled(LONG_LEGENDS, String, 4))
  test(`the legend of ${link} is short and whole, and never resizes the picture`, async ({ playground }) => {
    await playground.open(`playground?${link}`);
    const picture = playground.view.locator('canvas').first();
    const legend = playground.view.getByRole('list', { name: 'Legend' }).first();
    const heights = new Set<number>();
    for (const share of [0.02, 0.1, 0.3, 0.5]) {
      await playground.seek(share);
      heights.add(await picture.evaluate((canvas) => canvas.clientHeight));
      expect(await legend.locator('.viz-swatch').count()).toBeLessThanOrEqual(5);
      await expect(legend.getByRole('button')).toHaveCount(0);
    }
    expect([...heights]).toHaveLength(1);
  });

test('Plumtree’s legend has at most five entries in a small embed', { tag: '@all' }, async ({
  page,
  lab,
}) => {
  await page.setViewportSize({ width: 640, height: 480 });
  await page.goto(`${lab.address}?embed#playground?example=plumtree`);
  const legend = page.locator('.playground-legend');
  await expect(legend).toContainText('Duplicates');
  expect(await legend.locator('.viz-swatch').count()).toBeLessThanOrEqual(5);
  await expect(legend.getByRole('button')).toHaveCount(0);
});

for (const id of ['raft', 'microservices', 'manufacturing'])
  test(`Present shows the pictures of ${id}, larger`, { tag: '@all' }, async ({ playground, page }) => {
    const pictures = page.locator('figure:not(.viz-chart) canvas[role=img]');
    const describe = () => pictures.evaluateAll((all) => all.map(({ ariaLabel }) => ariaLabel));
    const measure = () => pictures.first().evaluate((canvas) => canvas.clientWidth * canvas.clientHeight);
    await playground.openExample(id);
    await expect(pictures.last()).toHaveAccessibleName(/\d/);
    await expect(page.locator('.viz-chart .x-axis').first()).toBeAttached();
    const [descriptions, area] = [await describe(), await measure()];
    await page.setViewportSize({ width: 1920, height: 1080 });
    await playground.button('Present').click();
    await expect(playground.button('Exit')).toBeVisible();
    await expect.poll(describe).toEqual(descriptions);
    expect(await measure()).toBeGreaterThan(1.5 * area);
  });

test('after a change, the old curve stays as a ghost until the new one arrives', async ({
  playground,
  page,
}) => {
  await playground.openExample('push-sum');
  const curve = page.locator('.playground-tile[data-outdated]');
  await expect(curve).toHaveAttribute('data-outdated', 'false');
  await Promise.all([
    page.waitForFunction(() =>
      document.querySelector('.playground-tile[data-outdated=true]')?.textContent.includes('Before'),
    ),
    playground.type('Degree', '4'),
  ]);
  await expect(curve).toHaveAttribute('data-outdated', 'false');
});

test('at 1024×768 the finding is beside the tabs, and All parameters fits its button', {
  tag: '@all',
}, async ({ playground, page }) => {
  await page.setViewportSize({ width: 1024, height: 768 });
  await playground.openExample('healthcare');
  const finding = page.locator('.playground-result');
  await expect(finding).toHaveText(/\d/);
  const findingRight = await finding.evaluate((sentence) => sentence.getBoundingClientRect().right);
  expect((await page.getByRole('tablist').boundingBox())?.x).toBeGreaterThanOrEqual(findingRight);
  const button = playground.button('All parameters');
  expect(await button.evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth)).toBe(0);
});

test('an embed in a column of text has one control at a time, and its legend above the chart', {
  tag: '@all',
}, async ({ playground, page, lab }) => {
  await page.setViewportSize({ width: 700, height: 640 });
  await page.goto(`${lab.address}?embed#playground?example=shared-learning`);
  await expect(page.locator('.playground-curve').getByRole('figure').first()).toBeVisible();
  const bottomOf = (element: Element): number => Math.floor(element.getBoundingClientRect().bottom);
  const legendBottom = await page.locator('.playground-legend').evaluate(bottomOf);
  expect((await page.locator('.playground-curve').boundingBox())?.y).toBeGreaterThanOrEqual(legendBottom);
  await expect(page.getByRole('region', { name: 'Controls' }).getByRole('slider')).toHaveCount(1);
  for (const control of [page.getByRole('slider', { name: 'Agents' }), playground.button('All parameters')])
    await expect(control).toBeInViewport({ ratio: 0.99 });
  expect(await lab.overflow()).toBe(0);
});

test('a headline of three lines uses the width of its row', async ({ playground, page }) => {
  await playground.openExample('raft');
  const headline = page.locator('.playground-result');
  await expect(headline).toHaveText(/\d/);
  await expect(headline).toHaveAttribute('data-long', 'false');
  const filledShare = await headline.evaluate((sentence) => {
    sentence.textContent = 'A few more words follow. '.repeat(6);
    sentence.dataset.long = 'true';
    const range = new Range();
    range.selectNodeContents(sentence);
    return range.getBoundingClientRect().width / sentence.clientWidth;
  });
  expect(filledShare).toBeGreaterThan(0.85);
});
