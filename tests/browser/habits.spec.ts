/** What people do with browsers: scrolling with a thumb, other locales and keyboards, high contrast and printing. */
import type { Locator } from '@playwright/test';
import { expect, test } from './playground/fixture.ts';

/** Puts a finger at a share of an element's width, moves it by a distance, and lifts it. */
async function swipe(target: Locator, share: number, across: number, down: number): Promise<void> {
  await target.evaluate((element) => element.scrollIntoView({ block: 'center' }));
  const box = (await target.boundingBox())!;
  const session = await target.page().context().newCDPSession(target.page());
  const touchAt = (part: number) => [
    { x: box.x + share * box.width + part * across, y: box.y + box.height / 2 + part * down },
  ];
  await session.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: touchAt(0) });
  for (let step = 1; step <= 15; step++)
    await session.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: touchAt(step / 15) });
  await session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  await session.detach();
}

test.describe('on a phone', () => {
  test.use({ hasTouch: true, viewport: { width: 390, height: 664 } });

  test('scrolling over a slider keeps its value, while a drag and a tap change it', async ({
    playground,
    page,
  }) => {
    await playground.open('playground?example=scale-free-gossip');
    const slider = page.getByRole('slider', { name: 'Agents', exact: true });
    const agents = playground.field('Agents');
    await page.evaluate(() => addEventListener('touchend', () => (document.title = 'Lifted')));
    await slider.evaluate((input) =>
      input.addEventListener('pointercancel', () => (input.dataset.scrolled = 'true')),
    );
    await swipe(slider, 0.85, 0, -150);
    await expect(page).toHaveTitle('Lifted');
    await expect(slider).toHaveAttribute('data-scrolled', 'true');
    await playground.settle();
    await expect(agents).toHaveValue('200');

    await swipe(slider, 0.5, -100, 5);
    await playground.settle();
    const dragged = Number(await agents.inputValue());
    expect(dragged).toBeLessThan(200);

    const { width, height } = (await slider.boundingBox())!;
    await slider.tap({ position: { x: 0.85 * width, y: height / 2 } });
    await expect.poll(async () => Number(await agents.inputValue())).toBeGreaterThan(200);
  });

  test('scrolling over the timeline keeps the time', { tag: '@all' }, async ({ playground, page }) => {
    // A tablet has room for the timeline.
    await page.setViewportSize({ width: 1024, height: 664 });
    await playground.open('playground?example=scale-free-gossip');
    const timeline = page.getByRole('slider', { name: 'Time', exact: true });
    const before = await timeline.inputValue();
    await swipe(timeline, 0.7, 0, -150);
    await playground.settle();
    await expect(timeline).toHaveValue(before);
    await swipe(timeline, 0.2, 40, 0);
    await expect(timeline).not.toHaveValue(before);
  });

  test('no field has text so small that an iPhone would zoom in', { tag: '@all' }, async ({
    playground,
    page,
  }) => {
    await playground.open('playground?example=scale-free-gossip');
    await page.keyboard.press('/');
    await expect(page.getByRole('dialog')).toBeVisible();
    const sizes = await page
      .locator('input:not([type=range], [type=checkbox]), select, textarea')
      .evaluateAll((fields) => fields.map((field) => Number.parseFloat(getComputedStyle(field).fontSize)));
    expect(sizes.length).toBeGreaterThan(2);
    expect(Math.min(...sizes)).toBeGreaterThanOrEqual(16);
  });

  test('a tap outside closes a menu, even if the browser does not', { tag: '@all' }, async ({
    playground,
    page,
  }) => {
    await playground.open();
    await page.locator('.shell-header [popovertarget]').last().tap();
    const menu = page.locator('.menu:popover-open');
    await expect(menu).toBeVisible();
    // Chromium does not close a popover for an event from a script, just as iOS 17 does not for a real one.
    await menu.dispatchEvent('pointerup', { pointerType: 'touch' });
    await expect(menu).toBeVisible();
    await page.locator('main').dispatchEvent('pointerup', { pointerType: 'touch' });
    await expect(menu).toHaveCount(0);
  });
});

test.describe('in German', () => {
  test.use({ locale: 'de-DE', isFirstVisit: true });

  test('a point separates thousands, and a number with two readings gets a message', async ({
    playground,
    page,
  }) => {
    await playground.openExample('scale-free-gossip');
    await playground.type('Agents', '1.000');
    await expect(playground.field('Agents')).toHaveValue('1,000');
    await playground.type('Packet loss', '2,5');
    await expect(playground.field('Packet loss')).toHaveValue('2.5%');
    await playground.type('Packet loss', '1.500');
    await expect(page.getByRole('alert').filter({ hasText: 'Packet loss' })).toHaveText(
      'Packet loss: "1.500" can be read in two ways; type 1500 or 1,5.',
    );
  });
});

test('R resets the run on a Russian keyboard', { tag: '@all' }, async ({ playground, page }) => {
  await playground.openExample('scale-free-gossip');
  const start = await playground.clock.innerText();
  await playground.seek(0.5);
  await expect(playground.clock).not.toHaveText(start);
  await page.locator('main').dispatchEvent('keydown', { key: 'к', code: 'KeyR' });
  await expect(playground.clock).toHaveText(start);
});

test('with forced colours, the chosen option has an outline', { tag: '@all' }, async ({
  playground,
  page,
}) => {
  await page.emulateMedia({ forcedColors: 'active' });
  await playground.open();
  await expect(page.locator('.button-row [aria-pressed=true]')).toHaveCSS('outline-style', 'solid');
  await expect(playground.button('Everyone')).toHaveCSS('outline-style', 'none');
});

test.describe('on paper', () => {
  /** The width of A4 within its margins. */
  const paper = { width: 718, height: 1047 };

  test('the start page keeps the shape of its picture, a clear headline and its switches', {
    tag: '@all',
  }, async ({ playground, page }) => {
    await playground.open();
    const picture = playground.view.locator('canvas');
    const shapeOf = ({ width, height }: typeof paper) => width / height;
    const onScreen = (await picture.boundingBox())!;
    await page.evaluate(() => dispatchEvent(new Event('beforeprint')));
    await page.emulateMedia({ media: 'print' });
    const printed = (await picture.boundingBox())!;
    expect(shapeOf(printed)).toBeCloseTo(shapeOf(onScreen), 1);
    expect(printed.width).toBeLessThanOrEqual(paper.width);
    const headline = (await page.locator('.playground-result').boundingBox())!;
    expect(headline.y + headline.height).toBeLessThanOrEqual(
      (await page.locator('.playground-tally').boundingBox())!.y,
    );
    await expect(page.getByRole('switch', { name: 'Liars' })).toHaveCSS('print-color-adjust', 'exact');
    await expect(playground.button('All parameters')).toBeHidden();
  });

  test('a page of the manual is printed whole and alone', { tag: '@all' }, async ({ playground, page }) => {
    await playground.open();
    await page.keyboard.press('?');
    const article = page.getByRole('dialog').getByRole('article');
    await expect(article.getByRole('heading', { level: 1 })).toBeVisible();
    await page.emulateMedia({ media: 'print' });
    await expect(page.locator('main')).toBeHidden();
    expect(await article.evaluate((box) => box.scrollHeight - box.clientHeight)).toBe(0);
    expect((await article.boundingBox())!.height).toBeGreaterThan(page.viewportSize()!.height);
  });
});
