import { encodeLink } from '../../../src/content/documents/link.ts';
import { timeAfter } from '../../../src/content/documents/pacing.ts';
import { examples } from '../../../src/content/examples/index.ts';
import { expect, test } from '../playground/fixture.ts';
import { checkDrawnLabels, recordCanvasLabels } from './drawnLabels.ts';

const WATCHED_SECONDS = 10;
const WINDOWS = [
  { width: 1280, height: 720 },
  { width: 390, height: 844 },
];
/** The most crowded network, tables and queues. The other examples run with `npm run test-all`. */
const CROWDED = new Set(['crdts', 'partition', 'specialists', 'retry-storm']);

for (const { id, document } of examples) {
  const tag = CROWDED.has(id) ? [] : ['@all'];
  test(`no label of ${id} is cut or covers another`, { tag }, async ({ playground, page }) => {
    const { duration = Infinity, main } = document.view;
    const time = Math.min(duration, timeAfter(document.view, WATCHED_SECONDS));
    const view = { ...document.view, time, seeds: 1, main: main === 'scaling' ? 'compare' : main } as const;
    await page.addInitScript(recordCanvasLabels);
    await playground.open(encodeLink({ ...document, view }));
    for (const size of WINDOWS) {
      await page.setViewportSize(size);
      await expect(page.locator('canvas.viz-layer').first()).not.toHaveAttribute('aria-label', 'Loading');
      await playground.settle();
      // The views are measured in one frame and painted in the next.
      await page.evaluate(
        () => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))),
      );
      // On a phone the chart arrives after the picture, and a maze alone has only four labels.
      await expect(async () => {
        const { count, faults } = await page.evaluate(checkDrawnLabels);
        expect(count).toBeGreaterThan(5);
        expect(faults, `${size.width} px wide`).toEqual([]);
      }).toPass({ timeout: 15_000 });
    }
  });
}
