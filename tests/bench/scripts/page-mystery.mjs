/** Time from opening a mystery, and from a change of its size, until its run and its figure are on screen. */
import { describeLatencies, newPage, printRow, timeUntil, withBrowser } from '../browser/harness.mjs';

/** Steps of Find the cause. Each draws a random case, and every size that is tried is a new one. */
const STEPS = [
  { name: 'vote', step: 1, sizes: [15, 31, 45] },
  { name: 'service', step: 3, sizes: [8, 24, 32] },
  { name: 'Raft', step: 6, sizes: [3, 7, 9] },
];
const VISITS = 3;

/** Runs in the page. @param {string} text */
function showsCase(text) {
  const body = document.querySelector('.lesson-body');
  const bars = body?.querySelector('.each-agent-menu')?.closest('figure');
  const figures = body?.querySelector('.mystery-figures')?.textContent ?? '–';
  return (
    bars?.outerHTML.includes(text) &&
    !figures.includes('–') &&
    !body?.querySelector('.playground[aria-busy=true]')
  );
}

await withBrowser(async (bench) => {
  for (const { name, step, sizes } of STEPS) {
    const openings = [];
    const changes = [];
    for (let visit = 0; visit < VISITS; visit++) {
      const page = await newPage(bench);
      await page.goto(`${bench.address}#lessons`);
      await page.getByRole('link', { name: 'Find the cause', exact: true }).waitFor();
      const open = () => page.evaluate((hash) => location.assign(hash), `#lessons/find-the-cause/${step}`);
      openings.push(await timeUntil(page, open, showsCase, ' agents'));
      const field = page.locator('.mystery-task .control-value');
      for (const size of sizes) {
        await field.fill(String(size));
        changes.push(await timeUntil(page, () => field.press('Enter'), showsCase, `${size} agents`));
      }
      await page.context().close();
    }
    const describe = (/** @type {number[]} */ times) => describeLatencies(times.sort((a, b) => a - b));
    printRow(`Page: open the ${name} mystery from Lessons, empty cache`, describe(openings), '≤ 1 s');
    printRow(`Page: change the size of the ${name} mystery`, describe(changes), '≤ 1 s');
  }
});
