/** Every question in a newly opened page, from a parameter change to its first and its final curve. */
import { readdirSync, readFileSync } from 'node:fs';
import { distFolder, newPage, printRow, withBrowser } from '../../browser/harness.mjs';

const FIRST_TARGET = 1;
const FINAL_TARGET = 5;
const TARGET = `≤ ${FIRST_TARGET} s, ≤ ${FINAL_TARGET} s`;
const LISTED = 5;

/**
 * Opens a question at its first presets, and moves the first parameter to its other end. Only the opening curve is
 * served, so that the page has to compute the other. The first curve is one run per point.
 * @param {import('../../browser/harness.mjs').Bench} bench @param {string} id
 */
async function timeChange(bench, id) {
  /** @type {import('../../../../src/content/questions/answers.ts').ShippedAnswers} */
  const { seed, curves } = JSON.parse(readFileSync(`${distFolder}/answers/${id}.json`, 'utf8'));
  const [[query, curve]] = Object.entries(curves);
  const seeds = Math.max(...curve.samples.map(({ outcomes }) => outcomes.length));
  const page = await newPage(bench);
  await page.route('**/answers/*', (route) => route.fulfill({ json: { seed, curves: { [query]: curve } } }));
  await page.goto(`${bench.address}#${id}?${query}`);
  await page.locator('.question-headline[aria-busy="false"]').waitFor();
  await page.waitForTimeout(1000);
  const times = await page
    .locator('.playground-controls :is(select, input[type=range])')
    // The axis comes first.
    .nth(1)
    .evaluate(async (/** @type {HTMLSelectElement | HTMLInputElement} */ control, firstShare) => {
      const start = performance.now();
      if (control instanceof HTMLSelectElement) control.selectedIndex = control.length - 1;
      // React ignores a change that was made through `value`.
      else control.valueAsNumber = control.value === '0' ? Number(control.max) : 0;
      control.dispatchEvent(new Event('change', { bubbles: true }));
      let first = Infinity;
      for (let wasBusy = false; ; ) {
        await new Promise(requestAnimationFrame);
        const seconds = (performance.now() - start) / 1000;
        const progress = document.querySelector('progress');
        // The study starts once the changed runs have opened.
        wasBusy ||= progress !== null;
        if (!wasBusy && seconds > 30) throw new Error(`${location.hash}: the change showed no progress.`);
        if (!wasBusy) continue;
        if (!progress || progress.value >= firstShare) first = Math.min(first, seconds);
        if (!progress) return { first, final: seconds };
      }
    }, 1 / seeds);
  await page.close();
  return { id, ...times };
}

await withBrowser(async (bench) => {
  const times = [];
  for (const file of readdirSync(`${distFolder}/answers`))
    times.push(await timeChange(bench, file.replace('.json', '')));
  const met = times.filter(({ first, final }) => first <= FIRST_TARGET && final <= FINAL_TARGET).length;
  const slowestFirst = Math.max(...times.map(({ first }) => first));
  printRow(
    `Page: ${times.length} curves after the first parameter change`,
    `${met} within both targets; slowest first curve ${slowestFirst.toFixed(1)} s`,
    TARGET,
  );
  for (const { id, first, final } of times.toSorted((a, b) => b.final - a.final).slice(0, LISTED))
    printRow(
      `Page: question ${id}`,
      `first curve ${first.toFixed(1)} s, final ${final.toFixed(1)} s`,
      TARGET,
    );
});
