/** The Scaling tab of every example: on opening, after a slider change and on changing it back. */
import { framesPerSecond, NETWORK_CANVAS, newPage, printRow, withBrowser } from '../../browser/harness.mjs';

/** Seconds until every design has a first curve, and until all are final. */
const TARGETS = { opening: { first: 0.3, final: 3.5 }, change: { first: 0.4, final: 2.5 } };
const LISTED = 3;
/** After a slider has moved, the Run tab's curve waits this long before it is measured. */
const REST_MS = 600;

/** @typedef {{ first: number, final: number, hasRuns: boolean }} Times */

/**
 * Runs in the page. Clicks an element or presses a key on it, and follows the curves until they are final.
 * @param {HTMLElement} element @param {string} key @returns {Promise<Times>}
 */
async function timeAction(element, key) {
  const start = performance.now();
  if (key === '') element.click();
  else
    for (const type of ['keydown', 'keyup'])
      element.dispatchEvent(new KeyboardEvent(type, { key, bubbles: true }));
  let [first, hasRuns] = [Infinity, false];
  for (;;) {
    await new Promise(requestAnimationFrame);
    const seconds = (performance.now() - start) / 1000;
    const isRunning = document.querySelector('.scaling progress') !== null;
    hasRuns ||= isRunning;
    // After a key press, the old curves are on screen until the runs begin.
    const isNew = hasRuns || key === '';
    if (
      isNew &&
      document.querySelector('.scaling-charts[aria-busy="false"], .scaling > .scaling-answer:last-child')
    )
      first = Math.min(first, seconds);
    const isFinal = !isRunning && (hasRuns || first < Infinity);
    if (isFinal || seconds > 60) return { first, final: seconds, hasRuns };
    const isSettled =
      document.querySelector('.scaling-answer:not(.muted)') &&
      !document.querySelector('.scaling [aria-busy="true"]');
    if (!isNew && isSettled && seconds > 1) return { first: 0, final: 0, hasRuns };
  }
}

/**
 * The change is one step of the first slider that needs new runs.
 * @param {import('../../browser/harness.mjs').Bench} bench @param {string} id
 * @returns {Promise<{ id: string, opening: Times, change?: Times, back?: Times }>}
 */
async function timeTab(bench, id) {
  const page = await newPage(bench);
  try {
    await page.goto(`${bench.address}#playground?example=${id}`);
    const tab = page.getByRole('tab', { name: 'Scaling' });
    await tab.waitFor();
    // An example that opens on the tab has had a head start.
    if ((await tab.getAttribute('aria-selected')) !== 'true') await page.waitForTimeout(500);
    const opening = await tab.evaluate(timeAction, '');
    for (const slider of await page.getByRole('slider', { name: /^(?!Agents|Time)/ }).all()) {
      const change = await slider.evaluate(timeAction, 'ArrowRight');
      if (change.hasRuns)
        return { id, opening, change, back: await slider.evaluate(timeAction, 'ArrowLeft') };
    }
    return { id, opening };
  } finally {
    await page.close();
  }
}

/** @param {string} work @param {({ id: string } & Times)[]} times @param {{ first: number, final: number }} target */
function printTimes(work, times, target) {
  const limits = `≤ ${target.first} s, ≤ ${target.final} s`;
  const inTime = (/** @type {'first' | 'final'} */ key) =>
    times.filter((one) => one[key] <= target[key]).length;
  printRow(
    `Page: Scaling tab ${work}, ${times.length} examples`,
    `first curves in time for ${inTime('first')}, final ones for ${inTime('final')}`,
    limits,
  );
  for (const { id, first, final } of times.toSorted((a, b) => b.final - a.final).slice(0, LISTED))
    printRow(
      `Page: ${id} ${work}`,
      `first curves ${first.toFixed(2)} s, final ${final.toFixed(2)} s`,
      limits,
    );
}

await withBrowser(async (bench) => {
  const page = await newPage(bench);
  await page.goto(`${bench.address}#playground?example=shared-learning`);
  await page.locator('.playground-tile').getByRole('button', { name: 'Why?' }).waitFor();
  await page.getByRole('slider', { name: 'Packet loss' }).press('PageUp');
  await page.locator('.playground-tile[data-outdated="true"]').waitFor();
  await page.waitForTimeout(REST_MS);
  const frames = await framesPerSecond(page, NETWORK_CANVAS, 1000);
  printRow(
    'Page: shared-learning while its scaling curve is recomputed',
    `${frames.toFixed(0)} frames/s`,
    '≥ 50',
  );
  await page.getByRole('link', { name: 'Browse examples' }).click();
  const links = page.locator('.gallery a[href*="example="]');
  await links.first().waitFor();
  for (const more of await page.locator('.gallery-more').all()) await more.click();
  const ids = await links.evaluateAll((anchors) =>
    anchors.map((anchor) => anchor.getAttribute('href')?.split('=')[1] ?? ''),
  );
  await page.close();

  const times = [];
  for (const id of ids) times.push(await timeTab(bench, id));
  const changed = times.flatMap(({ id, change }) => (change ? { id, ...change } : []));
  printTimes(
    'on opening',
    times.map(({ id, opening }) => ({ id, ...opening })),
    TARGETS.opening,
  );
  printTimes('after a slider change', changed, TARGETS.change);
  const repeated = times.filter(({ back }) => back?.hasRuns).map(({ id }) => id);
  printRow(
    'Page: Scaling tabs that run again on returning to an earlier value',
    repeated.join(', ') || 'None',
    'None',
  );
});
