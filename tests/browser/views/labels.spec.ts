import { groups } from 'd3';
import { encodeLink } from '../../../src/content/documents/link.ts';
import { timeAfter } from '../../../src/content/documents/pacing.ts';
import type { Example } from '../../../src/content/examples/example.ts';
import { examples } from '../../../src/content/examples/index.ts';
import { expect, type PlaygroundDriver, test } from '../playground/fixture.ts';
import { checkDrawnLabels, recordCanvasLabels } from './drawnLabels.ts';

const WATCHED_SECONDS = 10;
const WINDOWS = [
  { width: 1280, height: 720 },
  { width: 390, height: 844 },
];
/** The most crowded network, tables and queues. The other examples run with `npm run test-all`. */
const CROWDED = new Set(['crdts', 'partition', 'specialists', 'retry-storm']);
/** Loading the page takes longer than checking an example, so several share one. */
const EXAMPLES_PER_PAGE = 8;

async function expectClearLabels(
  playground: PlaygroundDriver,
  { id, title, document }: Example,
): Promise<void> {
  const { page } = playground;
  const { duration = Infinity, main } = document.view;
  const time = Math.min(duration, timeAfter(document.view, WATCHED_SECONDS));
  const view = { ...document.view, time, seeds: 1, main: main === 'scaling' ? 'compare' : main } as const;
  await page.setViewportSize(WINDOWS[0]);
  await playground.open(encodeLink({ ...document, view }));
  await expect(page).toHaveTitle(`${title} · Murmuration`);
  await expect(page.locator('.playground-side .playground-tile:not(:has(.x-axis))')).toHaveCount(0);
  for (const size of WINDOWS) {
    await page.setViewportSize(size);
    await expect(page.locator('canvas.viz-layer').first()).not.toHaveAttribute('aria-label', 'Loading');
    await playground.settle();
    // The views are measured in one frame and painted in the next.
    await page.evaluate(
      () => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))),
    );
    // On a phone the chart arrives after the picture, and a maze alone has only four labels.
    await expect
      .soft(async () => {
        const { count, faults } = await page.evaluate(checkDrawnLabels);
        expect(count).toBeGreaterThan(5);
        expect(faults).toEqual([]);
      }, `${id}, ${size.width} px wide`)
      .toPass({ timeout: 15_000 });
  }
}

const pages = groups(examples, ({ id }, index) => CROWDED.has(id) || Math.floor(index / EXAMPLES_PER_PAGE));

for (const [, shown] of pages) {
  const ids = shown.map(({ id }) => id);
  const tag = CROWDED.has(ids[0]) ? [] : ['@all'];
  test(`no label is cut or covers another in ${ids.join(', ')}`, { tag }, async ({ playground, page }) => {
    test.setTimeout(60_000 * shown.length);
    await page.addInitScript(recordCanvasLabels);
    for (const example of shown) await test.step(example.id, () => expectClearLabels(playground, example));
  });
}
