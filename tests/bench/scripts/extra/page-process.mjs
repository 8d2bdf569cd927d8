/** How soon Your system answers a drag, an entry and each starting point, while its run plays. */
import { describeLatencies, printRow, withBrowser } from '../../browser/harness.mjs';
import { openTimed } from '../../browser/movingPicture.mjs';

/** @typedef {import('playwright').Page} Page */
/** @typedef {{ point: number, headline: number, whole: number }} Latency */

/** A visitor looks for this long before the next input. */
const LOOK_MS = 1000;
const DRAG_STEPS = 12;
const TYPED_TIMES = ['3 min', '5 min', '90 s', '1,5 h', '7 min'];
const BATCH_TIMES = ['3-9 min', '6 min, p95 25 min', '8 min', '5 min, p95 12 min', '4 min, p95 30 min'];
const SIMULATED = {
  'Research agents': 'Time of Read',
  'A support desk': 'Time of Reply',
  'A batch of documents': 'Time of Fetch',
};

/**
 * Runs in the page. Times the next event of a `type` to the end of the first frame with the visitor's own point, with
 * the headline, and with the curve and the changes too.
 * @param {string} type
 */
function watchAnswer(type) {
  const read = () => document.querySelector('.small-curve [role="img"]')?.ariaLabel ?? '';
  async function measure() {
    const before = read();
    /** @type {Event} */
    const { timeStamp } = await new Promise((resolve) =>
      addEventListener(type, resolve, { capture: true, once: true }),
    );
    const latency = { point: 0, headline: 0, whole: 0 };
    while (!latency.whole) {
      await new Promise(requestAnimationFrame);
      const hasPoint = read() !== before && read().includes('Your system is ');
      const hasHeadline = hasPoint && document.querySelector('.playground-result[data-stale="false"]');
      const isWhole = hasHeadline && document.querySelector('.process-help[aria-busy="false"]');
      await new Promise((resolve) => setTimeout(resolve));
      const elapsed = performance.now() - timeStamp;
      if (hasPoint) latency.point ||= elapsed;
      if (hasHeadline) latency.headline ||= elapsed;
      if (isWhole) latency.whole = elapsed;
    }
    return latency;
  }
  // In an object, so that the caller does not wait for it yet.
  return { latency: measure() };
}

/** @param {Page} page @param {string} type The event that `act` causes. @param {() => Promise<unknown>} act */
async function timeAnswer(page, type, act) {
  const watcher = await page.evaluateHandle(watchAnswer, type);
  await act();
  return watcher.evaluate(({ latency }) => latency);
}

/** @param {Page} page @param {string} name @param {string} text */
async function enter(page, name, text) {
  const field = page.getByRole('textbox', { name, exact: true });
  await field.fill(text);
  await page.waitForTimeout(LOOK_MS);
  return timeAnswer(page, 'keydown', () => field.press('Enter'));
}

/** @param {Page} page */
async function dragAgents(page) {
  const box = await page.getByRole('slider', { name: 'Agents' }).boundingBox();
  if (!box) throw new Error('The Agents slider is not in sight.');
  /** @param {number} step */
  const moveTo = (step) =>
    page.mouse.move(box.x + (box.width * step) / (DRAG_STEPS + 2), box.y + box.height / 2);
  await moveTo(1);
  const latencies = [await timeAnswer(page, 'pointerdown', () => page.mouse.down())];
  for (let step = 2; step <= DRAG_STEPS; step++)
    latencies.push(await timeAnswer(page, 'pointermove', () => moveTo(step)));
  await page.mouse.up();
  return latencies;
}

/** @param {Latency[]} latencies @param {keyof Latency} part */
const summarize = (latencies, part = 'whole') =>
  describeLatencies(latencies.map((latency) => latency[part]).sort((a, b) => a - b));

/** @param {string} work @param {Latency} latency */
function printSimulated(work, { point, headline, whole }) {
  const times = [point, headline, whole].map((time) => `${time.toFixed(0)} ms`).join(', ');
  printRow(`Your system: ${work}, to its point, headline and whole answer`, times, '≤ 500 ms, ≤ 3,000 ms');
}

/** A nightly batch of 60 coding tasks. @param {Page} page */
async function editPricedWaves(page) {
  /** @param {string} name @param {string} text */
  async function type(name, text) {
    await page.getByRole('textbox', { name, exact: true }).fill(text);
    await page.keyboard.press('Enter');
  }
  await page.getByRole('button', { name: 'New system' }).click();
  await page.getByRole('combobox', { name: 'Work' }).selectOption('batch');
  await type('Tasks in the batch', '60');
  await page.getByRole('combobox', { name: 'Agents start a task' }).selectOption('waves');
  await page.getByRole('button', { name: 'More about Do the task' }).click();
  await type('Cost of Do the task', '$4.50');
  await type('Cost of each agent an hour', '$2');
  const latencies = [];
  for (const text of BATCH_TIMES) latencies.push(await enter(page, 'Time of Do the task', text));
  return latencies;
}

await withBrowser(async (bench) => {
  const { page } = await openTimed(bench, 'your-system');
  await page.waitForTimeout(LOOK_MS);
  printRow('Your system: drag to a calculated answer', summarize(await dragAgents(page)), '≤ 100 ms');
  const entries = [];
  for (const text of TYPED_TIMES) entries.push(await enter(page, 'Time of Run tests', text));
  printRow('Your system: entry to a calculated answer', summarize(entries), '≤ 100 ms');
  const edits = await editPricedWaves(page);
  const work = 'An edit in Your system with prices and waves';
  printRow(`${work}, to its time and bill`, summarize(edits, 'headline'), '≤ 1,000 ms');
  printRow(`${work}, to both curves and the changes`, summarize(edits), '≤ 1,000 ms');
  await page.close();

  for (const [label, field] of Object.entries(SIMULATED)) {
    // A new page has no workers running and no results stored.
    const { page: fresh } = await openTimed(bench, 'your-system');
    const menu = fresh.getByRole('combobox', { name: 'Start from' });
    await menu.focus();
    await fresh.waitForTimeout(LOOK_MS);
    printSimulated(
      `choosing ${label}`,
      await timeAnswer(fresh, 'change', () => menu.selectOption({ label })),
    );
    printSimulated(`an entry in ${label}`, await enter(fresh, field, '45 s'));
    await fresh.close();
  }
});
