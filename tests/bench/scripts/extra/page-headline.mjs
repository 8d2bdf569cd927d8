/**
 * The time from a slider's step to the final headline, for examples that ship no results for it, while their run plays.
 * MURMURATION_EXAMPLES chooses others, by ids with commas between.
 */
import { describeLatencies, newPage, printRow, withBrowser } from '../../browser/harness.mjs';

const SLOWEST = ['bandit-strategies', 'value-factorization', 'cheap-or-strong'];
/** Each step reaches a new value, so that no headline is remembered. The first also starts the workers. */
const STEPS = 5;
/** A visitor reads for this long before each step. */
const LOOK_MS = 2000;

/** Runs in the page. Ends with the frame that shows the final headline. @param {Element} slider */
async function timeStep(slider) {
  const isStale = () => document.querySelector('.playground-result')?.getAttribute('data-stale') === 'true';
  const start = performance.now();
  slider.dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight', bubbles: true }));
  for (const awaited of [true, false])
    while (isStale() !== awaited) {
      if (performance.now() - start > 60_000) throw new Error('The headline did not follow the step.');
      await new Promise(requestAnimationFrame);
    }
  await new Promise((resolve) => setTimeout(resolve));
  return performance.now() - start;
}

await withBrowser(async (bench) => {
  for (const id of process.env.MURMURATION_EXAMPLES?.split(',') ?? SLOWEST) {
    const page = await newPage(bench);
    await page.goto(`${bench.address}#playground?example=${id}`);
    await page.locator('.playground-result[data-stale=false]').waitFor();
    const slider = page.getByRole('region', { name: 'Controls' }).getByRole('slider').first();
    const latencies = [];
    while (latencies.length < STEPS) {
      await page.waitForTimeout(LOOK_MS);
      latencies.push(await slider.evaluate(timeStep));
    }
    await page.close();
    latencies.sort((a, b) => a - b);
    printRow(
      `Page: a slider's step to the headline, ${id}`,
      describeLatencies(latencies),
      'median ≤ 1,000 ms',
    );
  }
});
