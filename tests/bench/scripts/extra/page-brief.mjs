/** The time from Check on a brief of the lesson Design a team until its verdict shows and the picture has caught up. */
import { describeLatencies, newPage, printRow, withBrowser } from '../../browser/harness.mjs';

const LOOK_MS = 1500;
/** Steps of the lesson. Each is a visit of its own, whose first check also starts a worker. */
const BRIEFS = [2, 3, 4, 5];
/** A click on each comes before a check. A check is always simulated, whatever its settings. */
const OPTIONS = ['Specialists', 'Gossip', 'Mixed'];

/** Runs in the page. Ends with the frame that shows the verdict. @param {HTMLElement} button */
async function timeCheck(button) {
  const start = performance.now();
  button.click();
  for (const awaited of ['Checking…', 'Check'])
    while (button.textContent !== awaited) {
      if (performance.now() - start > 60_000) throw new Error('The check gave no verdict.');
      await new Promise(requestAnimationFrame);
    }
  await new Promise((resolve) => setTimeout(resolve));
  if (!document.querySelector('.lesson-outcome > p > strong')) throw new Error('The check failed.');
  return performance.now() - start;
}

await withBrowser(async (bench) => {
  const latencies = [];
  for (const step of BRIEFS) {
    const page = await newPage(bench);
    await page.goto(`${bench.address}#lessons/design-a-team/${step}`);
    for (const name of OPTIONS) {
      await page.getByRole('button', { name, exact: true }).click();
      await page.waitForTimeout(LOOK_MS);
      latencies.push(await page.getByRole('button', { name: 'Check', exact: true }).evaluate(timeCheck));
    }
    await page.close();
  }
  printRow(
    'Page: Check on a brief of Design a team, to its verdict',
    describeLatencies(latencies.toSorted((a, b) => a - b)),
    'median ≤ 1,000 ms',
  );
});
