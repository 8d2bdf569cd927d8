/** The time from a slider's step to the shared notebook's headline, with Rewriting on and while its runs play. */
import { describeLatencies, newPage, printRow, withBrowser } from '../../browser/harness.mjs';

/** These steps pass every stop of Rewrites that mend. */
const KEYS = ['ArrowRight', 'ArrowRight', 'ArrowRight', 'ArrowLeft', 'ArrowLeft', 'ArrowLeft'];
const LOOK_MS = 1000;

/** Runs in the page. Ends with the frame that shows the new headline. @param {Element} slider @param {string} key */
async function timeStep(slider, key) {
  // Two stops can have the same headline, so a run's mean result tells that the step has been answered.
  const readResult = () => document.querySelector('.playground-number strong')?.textContent;
  const isFinal = () => document.querySelector('.playground-result[data-stale=false]') !== null;
  const before = readResult();
  const start = performance.now();
  slider.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));
  while (readResult() === before || !isFinal()) {
    if (performance.now() - start > 60_000) throw new Error('The headline did not follow the step.');
    await new Promise(requestAnimationFrame);
  }
  await new Promise((resolve) => setTimeout(resolve));
  return performance.now() - start;
}

await withBrowser(async (bench) => {
  const page = await newPage(bench);
  await page.goto(`${bench.address}#playground?example=shared-notebook`);
  await page.getByRole('switch', { name: 'Rewriting' }).click();
  const slider = page.getByRole('slider', { name: 'Rewrites that mend', exact: true });
  const latencies = [];
  for (const key of KEYS) {
    await page.waitForTimeout(LOOK_MS);
    latencies.push(await slider.evaluate(timeStep, key));
  }
  latencies.sort((a, b) => a - b);
  printRow(
    "Page: a slider's step to the headline, shared-notebook",
    describeLatencies(latencies),
    'median ≤ 1,000 ms',
  );
});
