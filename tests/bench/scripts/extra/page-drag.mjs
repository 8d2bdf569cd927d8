/**
 * How soon the scaling curve and the headline follow a drag, a switch or a typed value, while the run plays.
 * MURMURATION_EXAMPLES chooses among the pages below, by ids with commas between.
 */
import { describeLatencies, printRow, withBrowser } from '../../browser/harness.mjs';
import { openTimed } from '../../browser/movingPicture.mjs';

/** @typedef {import('playwright').Page} Page */
/** @typedef {import('playwright').Locator} Locator */
/** @typedef {{ point: number, provisional: number, whole: number }} Latency */

/** By page and slider, values between its stops. @type {Record<string, Record<string, string[]>>} */
const TYPED = {
  'how-far': { Servers: ['20', '40'], 'Work under the lock': ['12', '25'], 'Cost of an update': ['0.7'] },
  'hot-service': { Machines: ['7', '11'], 'Memory per machine': ['22'], 'Traffic multiplier': ['3.5', '7'] },
  doctors: { Clinicians: ['9', '15'], 'Patients per hour': ['10', '17', '20'] },
  'hidden-picture': { Agents: ['12', '24', '40', '56', '96'] },
};
const CURVE = '.small-curve';
/** A visitor looks for this long before touching a control. */
const LOOK_MS = 2000;
/** An answer is final once it is complete and has not changed for this long. */
const STABLE_MS = 300;
const TIMEOUT_MS = 60_000;

/**
 * Runs in the page. Times the next event of a `type` to the end of the first frame with the final values on the dots
 * (`point`), with a seed of every point (`provisional`), and with the final curve and headline (`whole`).
 * Null if the curve stays the same.
 * @param {{ type: string, selector: string, stableMs: number, timeoutMs: number }} options
 */
function watchAnswer({ type, selector, stableMs, timeoutMs }) {
  function read() {
    const tile = document.querySelector(selector);
    const headline = document.querySelector('.playground-result');
    const description = tile?.querySelector('[role="img"]')?.ariaLabel ?? '';
    const paths = [...(tile?.querySelectorAll('.viz-layer path') ?? [])].map((path) =>
      path.getAttribute('d'),
    );
    const curve = description + paths.join();
    const hasLines = tile?.getAttribute('data-outdated') === 'false';
    const isComplete =
      hasLines && tile?.ariaBusy === 'false' && headline?.getAttribute('data-stale') === 'false';
    const point = description.match(/ is [^:]+? at [\d,]+/g)?.join();
    return { curve, hasLines, isComplete, point, whole: [curve, headline?.textContent, isComplete].join() };
  }

  async function measure() {
    const before = read();
    /** @type {Event} */
    const { timeStamp } = await new Promise((resolve) =>
      addEventListener(type, resolve, { capture: true, once: true }),
    );
    const latency = { point: 0, provisional: 0, whole: 0 };
    for (let last = before; performance.now() - timeStamp < timeoutMs;) {
      await new Promise(requestAnimationFrame);
      const shown = read();
      await new Promise((resolve) => setTimeout(resolve));
      const elapsed = performance.now() - timeStamp;
      // A dot may keep its value while the rest of the curve changes.
      if (shown.point !== last.point || last.curve === before.curve) latency.point = elapsed;
      if (!last.hasLines || last === before) latency.provisional = elapsed;
      if (shown.whole !== last.whole || last === before) latency.whole = elapsed;
      last = shown;
      if (shown.isComplete && elapsed - latency.whole > stableMs)
        return shown.curve === before.curve ? null : latency;
    }
    throw new Error('The curve or the headline did not become final.');
  }
  // In an object, so that the caller does not wait for it yet.
  return { latency: measure() };
}

/** @param {Page} page @param {string} type The event that `act` causes. @param {() => Promise<void>} act */
async function timeAnswer(page, type, act) {
  const options = { type, selector: CURVE, stableMs: STABLE_MS, timeoutMs: TIMEOUT_MS };
  const watcher = await page.evaluateHandle(watchAnswer, options);
  await act();
  return watcher.evaluate(({ latency }) => latency);
}

/** @param {Page} page */
async function waitUntilPlaying(page) {
  await page.locator(`${CURVE}[aria-busy="false"]`).first().waitFor();
  await page.locator('.playground-status[aria-busy=false]').waitFor({ state: 'attached' });
  // A changed example stops at the end of its timeline.
  const play = page.getByRole('button', { name: /^(Play|Replay)$/ });
  if (await play.isVisible()) await play.click();
  await page.getByRole('button', { name: 'Pause', exact: true }).waitFor();
}

/** Drags a slider over all its stops and back, and then restores its value. @param {Page} page @param {Locator} control */
async function dragSlider(page, control) {
  const field = control.getByRole('textbox');
  const original = await field.inputValue();
  const stops = await control.locator('.control-stops circle').evaluateAll((circles) =>
    circles.map((circle) => {
      const { x, y, width, height } = circle.getBoundingClientRect();
      return { x: x + width / 2, y: y + height / 2 };
    }),
  );
  await page.mouse.move(stops[0].x, stops[0].y);
  const latencies = [await timeAnswer(page, 'pointerdown', () => page.mouse.down())];
  for (const { x, y } of [...stops.slice(1), ...stops.toReversed().slice(1)])
    latencies.push(await timeAnswer(page, 'pointermove', () => page.mouse.move(x, y)));
  await page.mouse.up();
  await typeValue(page, field, original);
  return latencies;
}

/** Turns every switch on, and then off in reverse order. @param {Page} page */
async function flipSwitches(page) {
  const switches = await page.locator('.switches').getByRole('switch').all();
  const latencies = [];
  for (const one of [...switches, ...switches.toReversed()])
    latencies.push(await timeAnswer(page, 'click', () => one.click()));
  return latencies;
}

/** @param {Page} page @param {Locator} field @param {string} text */
async function typeValue(page, field, text) {
  await waitUntilPlaying(page);
  await field.fill(text);
  const latency = await timeAnswer(page, 'keydown', () => field.press('Enter'));
  if ((await field.getAttribute('aria-invalid')) === 'true') throw new Error(`"${text}" was refused.`);
  await waitUntilPlaying(page);
  return latency;
}

/** @param {Page} page @param {Record<string, string[]>} values */
async function typeValues(page, values) {
  const latencies = [];
  for (const [label, texts] of Object.entries(values)) {
    const field = page.getByRole('textbox', { name: `${label} value`, exact: true });
    const original = await field.inputValue();
    for (const text of texts) latencies.push(await typeValue(page, field, text));
    await typeValue(page, field, original);
  }
  return latencies;
}

/** @param {(Latency | null)[]} latencies @param {keyof Latency} part */
function summarize(latencies, part) {
  const times = latencies.flatMap((latency) => latency?.[part] ?? []).sort((a, b) => a - b);
  if (times.length === 0) throw new Error('No input changed the curve.');
  return `${describeLatencies(times)}; ${times.length} of ${latencies.length} inputs changed the curve`;
}

await withBrowser(async (bench) => {
  const chosen = process.env.MURMURATION_EXAMPLES?.split(',');
  for (const id of Object.keys(TYPED).filter((one) => chosen?.includes(one) ?? true)) {
    const { page } = await openTimed(bench, `playground?example=${id}`);
    await page.waitForTimeout(LOOK_MS);
    await waitUntilPlaying(page);
    const drags = [];
    for (const control of await page.locator('.control:has(.control-stops):visible').all())
      drags.push(...(await dragSlider(page, control)));
    printRow(`Page: drag to curve and headline, ${id}`, summarize(drags, 'whole'), '≤ 100 ms');
    const flips = await flipSwitches(page);
    if (flips.length > 0)
      printRow(`Page: switch to curve and headline, ${id}`, summarize(flips, 'whole'), '≤ 100 ms');
    const typed = await typeValues(page, TYPED[id]);
    printRow(`Page: typed value to its point, ${id}`, summarize(typed, 'point'), '≤ 1,000 ms');
    printRow(`Page: typed value to a provisional curve, ${id}`, summarize(typed, 'provisional'), '');
    printRow(`Page: typed value to curve and headline, ${id}`, summarize(typed, 'whole'), '');
    await page.close();
  }
});
