import { pathToFileURL } from 'node:url';
import type { Locator, Page } from '@playwright/test';
import decodeQR from 'qr/decode.js';
import { reach } from '../../../src/node/generate/screenshots/controls.ts';
import { watch } from '../lab.ts';
import { test as base, expect, PlaygroundDriver } from '../playground/fixture.ts';

export { expect };

/** Operates lessons and the Share dialog through their visible controls. */
export class LessonDriver extends PlaygroundDriver {
  get stepTitle(): Locator {
    return this.title.first();
  }

  get picture(): Locator {
    return this.page.locator('.lesson-body figure').first();
  }

  group(name: string): Locator {
    return this.page.getByRole('group', { name, exact: true });
  }

  input(label: string): Locator {
    return this.page.getByLabel(label, { exact: true });
  }

  /** Activates a button by keyboard, which spares the two animation frames that a click waits for. */
  async press(name: string): Promise<void> {
    await (await reach(this.page, 'button', name)).press('Enter');
  }

  /** Leaves Present, and waits until the window can be resized again. */
  async stopPresenting(): Promise<void> {
    await this.page.waitForFunction(() => document.fullscreenElement !== null);
    await this.press('Exit');
    await this.page.waitForFunction(() => document.fullscreenElement === null);
  }

  async check(outcome: 'Solved.' | 'Not solved yet.'): Promise<void> {
    await this.button('Check').click();
    await expect(this.group('Challenge')).toContainText(outcome);
  }

  /** Saves what a button downloads and returns its path. */
  async save(button: string): Promise<string> {
    const [download] = await Promise.all([this.page.waitForEvent('download'), this.press(button)]);
    const path = base.info().outputPath(download.suggestedFilename());
    await download.saveAs(path);
    return path;
  }

  /** Decodes the QR code from a screenshot of it. */
  async scanQrCode(): Promise<string> {
    const png = await this.page.getByRole('img', { name: 'QR code' }).screenshot();
    const { grey, width, height } = await this.page.evaluate(async (base64) => {
      const image = await createImageBitmap(
        new Blob([Uint8Array.from(atob(base64), (byte) => byte.charCodeAt(0))]),
      );
      const context = new OffscreenCanvas(image.width, image.height).getContext('2d');
      context?.drawImage(image, 0, 0);
      const pixels = context?.getImageData(0, 0, image.width, image.height).data;
      return {
        grey: String(pixels?.filter((_, index) => index % 4 === 0)),
        width: image.width,
        height: image.height,
      };
    }, png.toString('base64'));
    const rgba = grey
      .split(',')
      .map(Number)
      .flatMap((level) => [level, level, level, 255]);
    return decodeQR({ data: Uint8ClampedArray.from(rgba), width, height });
  }
}

export const sidewaysOverflow = (page: Page): Promise<number> =>
  page
    .locator('html, main, .shell-header, .lesson-body')
    .evaluateAll((boxes) => Math.max(...boxes.map((box) => box.scrollWidth - box.clientWidth)));

/** Polls on every frame, where a locator would back off for up to a second. */
export function waitForText(page: Page, text: string, needsPicture = true): Promise<unknown> {
  return page.waitForFunction(
    ([wanted, pictures]) => {
      const main = document.querySelector('main');
      return (
        (main?.querySelector('.lesson-body') ?? main)?.textContent.includes(wanted) &&
        main?.querySelector(pictures) &&
        !main.querySelector('[aria-busy=true]')
      );
    },
    [text, needsPicture ? 'figure, .architecture-bar, .code' : 'h1'],
    // A page is busy until its curve is measured, which takes longer than an action on two shared cores.
    { timeout: 45_000 },
  );
}

interface Fixtures {
  app: LessonDriver;
  /** Opens an exported file in a fresh browser profile without a network. Any request fails the test. */
  openOffline: (path: string) => Promise<LessonDriver>;
}

export const test = base.extend<Fixtures>({
  app: async ({ playground, address }, use) => {
    await use(new LessonDriver(playground.page, address));
  },
  openOffline: async ({ browser, problems }, use) => {
    const context = await browser.newContext({ offline: true, reducedMotion: 'reduce' });
    await use(async (path) => {
      const page = await context.newPage();
      const { href } = pathToFileURL(path);
      watch(page, href, problems);
      await page.goto(href);
      return new LessonDriver(page, href);
    });
    await context.close();
  },
});
