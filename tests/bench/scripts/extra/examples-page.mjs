/**
 * Every example on one core: opening it, a step of Agents, and for three the Scaling tab's share of the processor.
 * MURMURATION_EXAMPLES chooses some, by ids with commas between.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { median, sum } from 'd3';
import { newPage, printRow, withBrowser } from '../../browser/harness.mjs';
import { openTimed, timeUntilMoving } from '../../browser/movingPicture.mjs';

/** @typedef {import('../../browser/harness.mjs').Bench} Bench */

const REFERENCE = 'shared-learning';
/** The reference is opened again after this many examples, because the machine's speed drifts. */
const REFERENCE_INTERVAL = 8;
const PROFILED = ['votes-level-off', 'cliff', 'value-factorization'];
/** A visitor looks for this long before moving a slider. */
const LOOK_MS = 2000;
const LISTED = 5;

/** @param {Bench} bench */
async function listExamples(bench) {
  const page = await newPage(bench);
  await page.goto(`${bench.address}#examples`);
  const links = page.locator('.gallery a[href*="example="]');
  await links.first().waitFor();
  for (const more of await page.locator('.gallery-more').all()) await more.click();
  const ids = await links.evaluateAll((all) =>
    all.map((link) => link.getAttribute('href')?.split('=')[1] ?? ''),
  );
  await page.close();
  return process.env.MURMURATION_EXAMPLES?.split(',') ?? [...new Set(ids)];
}

/** The step is NaN without an Agents slider. @param {Bench} bench @param {string} id */
async function timeExample(bench, id) {
  const { page, seconds } = await openTimed(bench, `playground?example=${id}`);
  const slider = page.locator('[data-path="agents"] input[type="range"]');
  let step = NaN;
  if ((await slider.count()) > 0) {
    await page.waitForTimeout(LOOK_MS);
    const isAtTop = (await slider.inputValue()) === (await slider.getAttribute('max'));
    await slider.press(isAtTop ? 'ArrowLeft' : 'ArrowRight');
    step = await timeUntilMoving(page);
  }
  await page.close();
  return { id, opening: seconds, step };
}

/** The browser's threads, with their processor time in ticks. @param {import('playwright').CDPSession} session */
async function readThreads(session) {
  const { processInfo } = await session.send('SystemInfo.getProcessInfo');
  return processInfo.flatMap(({ id: pid }) =>
    readdirSync(`/proc/${pid}/task`).map((id) => {
      const [name, fields] = readFileSync(`/proc/${pid}/task/${id}/stat`, 'utf8').split(') ');
      const [user, system] = fields.split(' ').slice(11).map(Number);
      return { id, isWorker: name.includes('DedicatedWorker'), ticks: user + system };
    }),
  );
}

/** The share of the workers that the tab starts, from a slider's step to the first curves. @param {Bench} bench @param {string} id */
async function measureStudyShare(bench, id) {
  const session = await bench.browser.newBrowserCDPSession();
  const { page } = await openTimed(bench, `playground?example=${id}`);
  await page.waitForTimeout(LOOK_MS);
  const earlier = new Set((await readThreads(session)).map((thread) => thread.id));
  await page.getByRole('tab', { name: 'Scaling' }).click();
  await page.locator('.scaling-charts[aria-busy="false"]').waitFor();
  await page.waitForTimeout(LOOK_MS);
  await page.locator('.playground-controls').getByRole('slider').last().focus();
  const before = new Map((await readThreads(session)).map((thread) => [thread.id, thread.ticks]));
  await page.keyboard.press('ArrowLeft');
  for (const selector of ['.scaling progress', '.scaling-charts[aria-busy="false"]'])
    await page.waitForFunction((one) => document.querySelector(one) !== null, selector, { polling: 50 });
  const threads = await readThreads(session);
  await page.close();
  const used = (/** @type {typeof threads} */ some) =>
    sum(some, (one) => one.ticks - (before.get(one.id) ?? 0));
  return used(threads.filter((one) => one.isWorker && !earlier.has(one.id))) / used(threads);
}

/** @param {Bench} bench */
async function measure(bench) {
  const times = [];
  const references = [];
  for (const [index, id] of (await listExamples(bench)).entries()) {
    if (index % REFERENCE_INTERVAL === 0) {
      const { page, seconds } = await openTimed(bench, `playground?example=${REFERENCE}`);
      references.push(seconds);
      await page.close();
    }
    times.push(await timeExample(bench, id));
  }
  const reference = median(references) ?? NaN;
  printRow(`Page: opening ${REFERENCE}`, `${references.map((one) => one.toFixed(2)).join(', ')} s`, '');
  for (const [key, work, target] of /** @type {const} */ ([
    ['opening', 'first moving picture', 1.5],
    ['step', 'a step of Agents', 0.5],
  ])) {
    const ratios = times
      .map((one) => ({ id: one.id, ratio: one[key] / reference }))
      .filter(({ ratio }) => !Number.isNaN(ratio))
      .sort((a, b) => b.ratio - a.ratio);
    const slowest = ratios.slice(0, LISTED).map(({ id, ratio }) => `${id} ${ratio.toFixed(2)}×`);
    printRow(
      `Page: ${work} ÷ that, ${ratios.length} examples`,
      `median ${median(ratios, ({ ratio }) => ratio)?.toFixed(2)}×; ${slowest.join(', ')}`,
      `≤ ${target}×`,
    );
  }
  if (!existsSync('/proc/self/task')) return;
  for (const { id } of times.filter((one) => PROFILED.includes(one.id))) {
    const share = await measureStudyShare(bench, id);
    printRow(`Page: the study's share of the processor, ${id}`, `${(100 * share).toFixed(0)}%`, '≥ 70%');
  }
}

await withBrowser(measure, { isOnOneCore: true });
