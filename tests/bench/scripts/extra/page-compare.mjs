/** The list of Compare: how soon an untouched card's shows its figures, and what an open one adds to a drag's lag. */
import { ascending, findSliderEnds, median, timeDrag } from '../../browser/dragLag.mjs';
import { describeLatencies, newPage, printRow, withBrowser } from '../../browser/harness.mjs';

/** The first list of `recommenders` is tuned. */
const CARDS = ['hidden-picture', 'gossip', 'hot-service', 'recommenders'];
const LOOK_MS = 3000;
const ROUNDS = 2;

/** Milliseconds from a click on the first choice to the first frame with figures. @param {import('playwright').Page} page */
async function timeOpening(page) {
  await page.getByRole('button', { name: 'Compare', exact: true }).click();
  // A person reads the menu first.
  await page.waitForTimeout(500);
  return page
    .locator('.menu:popover-open .menu-item')
    .first()
    .evaluate(async (/** @type {HTMLElement} */ choice) => {
      const start = performance.now();
      choice.click();
      while (!document.querySelector('.ranking[aria-busy=false] .ranking-figure'))
        await new Promise(requestAnimationFrame);
      await new Promise((resolve) => setTimeout(resolve));
      return performance.now() - start;
    });
}

await withBrowser(async (bench) => {
  const openings = [];
  /** @type {Record<'closed' | 'open', number[]>} */
  const lags = { closed: [], open: [] };
  for (let round = 0; round < ROUNDS; round++)
    for (const id of CARDS)
      for (const state of /** @type {const} */ (['closed', 'open'])) {
        const page = await newPage(bench);
        await page.goto(`${bench.address}#playground?example=${id}`);
        await page.waitForTimeout(LOOK_MS);
        if (state === 'open') openings.push(await timeOpening(page));
        lags[state].push(...(await timeDrag(page, await findSliderEnds(page))));
        await page.close();
      }
  printRow(
    `Page: a choice to its list, ${CARDS.length} cards`,
    describeLatencies(ascending(openings)),
    '≤ 300 ms',
  );
  printRow(
    'Page: lag of the picture behind a slider, beside an open list',
    `median ${median(lags.open).toFixed(0)} ms; without the list ${median(lags.closed).toFixed(0)} ms`,
    '≤ 1.1 × that without',
  );
});
