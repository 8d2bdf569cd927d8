import type { Page } from 'playwright';
import { defaultExample } from '../../../content/examples/index.ts';
import { type Shot, saveWebp, waitUntilIdle } from './capture.ts';

const QUALITY = 40;
/** Low enough for each file to arrive within a tenth of a second on a mobile link. */
const WINDOWS = {
  wide: { width: 1280, height: 720, scale: 1 },
  narrow: { width: 390, height: 664, scale: 1.5 },
};

async function takeStills(page: Page, address: string): Promise<void> {
  for (const [layout, { scale, ...size }] of Object.entries(WINDOWS)) {
    await page.setViewportSize(size);
    await page.goto(address);
    for (const colorScheme of ['light', 'dark'] as const) {
      await page.emulateMedia({ colorScheme });
      await waitUntilIdle(page);
      const box = await page.locator('.playground-view canvas').first().boundingBox();
      if (!box) throw new Error('The start page has no picture.');
      await saveWebp(page, `src/app/shell/still/${layout}-${colorScheme}.webp`, { ...box, scale }, QUALITY);
    }
  }
}

/** The start page's picture, which index.html shows until the run is drawn. It is retaken with the example's thumbnails. */
export const stillShot: Shot = { name: defaultExample.id, group: 'thumbnails', take: takeStills };
