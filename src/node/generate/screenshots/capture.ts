import { writeFile } from 'node:fs/promises';
import type { Page } from 'playwright';

/** One named job of `npm run generate -- screenshot`. */
export interface Shot {
  name: string;
  group: 'thumbnails' | 'manual' | 'modules';
  take(page: Page, address: string): Promise<void>;
}

interface Clip {
  x: number;
  y: number;
  width: number;
  height: number;
  /** Image pixels per CSS pixel. */
  scale: number;
}

/** Every text that reports work in progress. */
const BUSY_TEXT = /(Starting|Loading|Simulating|Computing).{0,60}…/;
const STABLE_FRAMES = 6;
const MAX_WAIT_MS = 120_000;

/** Waits until nothing has been loading or computing for several frames in a row. */
export async function waitUntilIdle(page: Page): Promise<void> {
  // A figure can have no height while a thumbnail has lifted its plot out of the layout.
  await page.locator('figure, .gallery').first().waitFor({ state: 'attached' });
  const isBusy = (source: string): boolean =>
    new RegExp(source).test(document.body.innerText) ||
    document.fonts.status === 'loading' ||
    document.querySelector('.playground-result[data-stale="true"]') !== null ||
    document.querySelector('progress, [aria-busy="true"], canvas[aria-label="Loading"]') !== null;
  const deadline = Date.now() + MAX_WAIT_MS;
  let idleFrames = 0;
  while (idleFrames < STABLE_FRAMES) {
    if (Date.now() > deadline) throw new Error(`The page was still busy after ${MAX_WAIT_MS / 1000} s.`);
    await page.evaluate(() => new Promise(requestAnimationFrame));
    idleFrames = (await page.evaluate(isBusy, BUSY_TEXT.source)) ? 0 : idleFrames + 1;
  }
}

/** Playwright's own screenshots have no WebP. */
export async function captureWebp(page: Page, clip: Clip, quality: number): Promise<Buffer> {
  const session = await page.context().newCDPSession(page);
  const { data } = await session.send('Page.captureScreenshot', { format: 'webp', quality, clip });
  return Buffer.from(data, 'base64');
}

/** `path` is relative to the repository. */
export async function saveWebp(page: Page, path: string, clip: Clip, quality: number): Promise<void> {
  await writeFile(new URL(`../../../../${path}`, import.meta.url), await captureWebp(page, clip, quality));
}
