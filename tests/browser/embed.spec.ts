import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Page } from '@playwright/test';
import { test as base, expect } from './lab.ts';

/** Opens a long page of another origin, with a focused field at its top and an embed `offset` pixels below. */
const test = base.extend<{ openHost: (hash: string, offset: number, host?: string) => Promise<void> }>({
  openHost: async ({ page, address }, use) => {
    let html = '';
    const server = createServer((_, response) => response.setHeader('Content-Type', 'text/html').end(html));
    await once(server.listen(0, '127.0.0.1'), 'listening');
    await use(async (hash, offset, host = '127.0.0.1') => {
      html = `<!doctype html><body style="height: 4000px"><input autofocus><div style="height: ${offset}px"></div>
        <iframe src="${address}?embed#${hash}" width="100%" height="640"></iframe>`;
      await page.goto(`http://${host}:${(server.address() as AddressInfo).port}/`);
    });
    server.close().closeAllConnections();
  },
});
test.use({ isFirstVisit: true, viewport: { width: 1280, height: 720 } });

const readScroll = (page: Page) => page.evaluate(() => scrollY);

test('a lesson with a stored answer leaves its host the scroll position and the focus', async ({
  page,
  openHost,
}) => {
  const prediction = page.frameLocator('iframe').getByRole('group', { name: 'Prediction' });
  const verdict = prediction.locator('.lesson-success, .lesson-outcome:not(:has(.muted)) > p').first();
  // Browsers may deny storage to a frame of another site, so this host differs only in its port.
  await openHost('lessons/gossip/1', 1100, 'localhost');
  // A frame of another origin gets no animation frames while it is out of sight, and a click waits for two.
  await page.locator('iframe').scrollIntoViewIfNeeded();
  await prediction.getByRole('button').first().click();
  await expect(verdict).toBeVisible();

  await page.goto('about:blank');
  await openHost('lessons/gossip/1', 1100, 'localhost');
  const question = page.frameLocator('iframe').getByRole('group', { name: 'Earlier answers' });
  // A real click would scroll the host and take its focus.
  await question.getByRole('button', { name: 'Continue' }).dispatchEvent('click');
  await expect(verdict).toBeVisible();
  expect(await readScroll(page)).toBe(0);
  await expect(page.getByRole('textbox')).toBeFocused();
});

test('the wheel scrolls the host until the picture has been clicked', { tag: '@all' }, async ({
  page,
  openHost,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openHost('playground', 0);
  const picture = page.frameLocator('iframe').getByRole('tabpanel').locator('canvas').first();
  // D3 keeps the camera on the element, once the gestures have loaded.
  const readZoom = () => picture.evaluate((canvas) => Reflect.get(canvas, '__zoom')?.k);
  await expect.poll(readZoom).toBe(1);
  await picture.hover();
  await page.mouse.wheel(0, 100);
  await expect.poll(() => readScroll(page)).toBe(100);
  expect(await readZoom()).toBe(1);

  await picture.click();
  const scrolled = await readScroll(page);
  await page.mouse.wheel(0, 100);
  await expect.poll(readZoom).toBeLessThan(1);
  expect(await readScroll(page)).toBe(scrolled);
});
