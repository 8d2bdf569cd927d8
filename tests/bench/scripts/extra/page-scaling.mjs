/** The Scaling tab of every example in a newly opened page, and the frame rate of a run while its curve is computed. */
import { framesPerSecond, NETWORK_CANVAS, newPage, printRow, withBrowser } from '../../browser/harness.mjs';

const FIRST_TARGET = 1;
const FINAL_TARGET = 5;
const TARGET = `≤ ${FIRST_TARGET} s, ≤ ${FINAL_TARGET} s`;
const LISTED = 5;

/**
 * Seconds from the click on the tab until a curve is drawn and until every curve is final.
 * @param {import('../../browser/harness.mjs').Bench} bench @param {string} id
 */
async function timeTab(bench, id) {
  const page = await newPage(bench);
  await page.goto(`${bench.address}#playground?example=${id}`);
  const tab = page.getByRole('tab', { name: 'Scaling' });
  await tab.waitFor();
  await page.waitForTimeout(500);
  const times = await tab.evaluate(async (/** @type {HTMLElement} */ button) => {
    const start = performance.now();
    button.click();
    let first = Infinity;
    for (;;) {
      await new Promise(requestAnimationFrame);
      const seconds = (performance.now() - start) / 1000;
      if (document.querySelector('.scaling figure')) first = Math.min(first, seconds);
      const isFinal = first < Infinity && !document.querySelector('.scaling progress');
      if (isFinal || seconds > 60) return { first, final: seconds };
    }
  });
  await page.close();
  return { id, ...times };
}

await withBrowser(async (bench) => {
  const page = await newPage(bench);
  await page.goto(bench.address);
  await page.locator('.playground-tile').getByRole('button', { name: 'Why?' }).waitFor();
  const frames = await framesPerSecond(page, NETWORK_CANVAS, 1000);
  printRow(
    'Page: the start page while its scaling curve is computed',
    `${frames.toFixed(0)} frames/s`,
    '≥ 30',
  );
  await page.getByRole('button', { name: 'Browse examples' }).click();
  const links = page.locator('.gallery-card a');
  await links.first().waitFor();
  const ids = await links.evaluateAll((anchors) =>
    anchors.map((anchor) => anchor.getAttribute('href')?.split('=')[1] ?? ''),
  );
  await page.close();

  const times = [];
  for (const id of ids) times.push(await timeTab(bench, id));
  const met = times.filter(({ first, final }) => first <= FIRST_TARGET && final <= FINAL_TARGET).length;
  const slowestFirst = Math.max(...times.map(({ first }) => first));
  printRow(
    `Page: Scaling tab of ${times.length} examples`,
    `${met} within both targets; slowest first curve ${slowestFirst.toFixed(1)} s`,
    TARGET,
  );
  const finalInTime = times.filter(({ final }) => final <= FINAL_TARGET).length;
  const late = times.filter(({ first }) => first > FIRST_TARGET);
  printRow('Page: of these, with the final curve in time', String(finalInTime), TARGET);
  printRow(
    'Page: with a late first curve',
    late.map(({ id, first }) => `${id} ${first.toFixed(1)} s`).join(', ') || 'None',
    TARGET,
  );
  for (const { id, first, final } of times.toSorted((a, b) => b.final - a.final).slice(0, LISTED))
    printRow(
      `Page: scaling of ${id}`,
      `first curve ${first.toFixed(1)} s, final ${final.toFixed(1)} s`,
      TARGET,
    );
});
