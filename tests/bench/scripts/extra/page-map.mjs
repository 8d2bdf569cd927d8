/** The map of When?: how soon a card's shows, how its dot's drag lags beside a slider's, and how long an own one takes. */
import { deflateRawSync } from 'node:zlib';
import { ascending, boxOf, findSliderEnds, median, timeDrag } from '../../browser/dragLag.mjs';
import { describeLatencies, newPage, printRow, withBrowser } from '../../browser/harness.mjs';

/** @typedef {import('playwright').Page} Page */
/** @typedef {import('../../browser/harness.mjs').Bench} Bench */
/** @typedef {{ x: number, y: number }} Point */

const CARDS = ['gossip', 'doctors', 'hot-service'];
const LOOK_MS = 3000;

/** Milliseconds from a click on When? to the end of the first frame with the whole map. @param {Page} page */
const timeOpening = (page) =>
  page.getByRole('button', { name: 'When?' }).evaluate(async (/** @type {HTMLElement} */ button) => {
    const start = performance.now();
    button.click();
    while (!document.querySelector('.sweep-map:has(.sweep-cells):not(:has(.sweep-status))'))
      await new Promise(requestAnimationFrame);
    await new Promise((resolve) => setTimeout(resolve));
    return performance.now() - start;
  });

/** The middle of the map's dot, and the edges of its cells. @param {Page} page */
async function measureMap(page) {
  const dot = await boxOf(page, '.sweep-cell[aria-selected="true"]');
  return { ...(await boxOf(page, '.sweep-cells')), x: (dot.left + dot.right) / 2, y: dot.middle };
}

/**
 * Each drag of the dot, between two ends. It is timed by one parameter, and compared with that parameter's slider.
 * @type {Record<string, { timedBy: 'columns' | 'rows', findEnds(map: Awaited<ReturnType<typeof measureMap>>): Point[] }>}
 */
const DRAGS = {
  'along its row': {
    timedBy: 'columns',
    findEnds: ({ left, right, y }) => [right, left].map((x) => ({ x, y })),
  },
  'along its column': {
    timedBy: 'rows',
    findEnds: ({ top, bottom, x }) => [top, bottom].map((y) => ({ x, y })),
  },
  'from corner to corner': {
    timedBy: 'columns',
    findEnds: ({ left, right, top, bottom }) => [
      { x: right, y: bottom },
      { x: left, y: top },
    ],
  },
};

/** @param {Bench} bench @param {string} id */
async function openCard(bench, id) {
  const page = await newPage(bench);
  await page.goto(`${bench.address}#playground?example=${id}`);
  await page.waitForTimeout(LOOK_MS);
  return page;
}

/** @param {Bench} bench */
async function measureCards(bench) {
  const openings = [];
  /** By drag, and for the sliders by `timedBy`. @type {Record<string, number[]>} */
  const lags = {};
  for (const id of CARDS) {
    const paths = { columns: 'agents', rows: '' };
    for (const [name, { timedBy, findEnds }] of Object.entries(DRAGS)) {
      const page = await openCard(bench, id);
      openings.push(await timeOpening(page));
      paths.rows = await page.locator('.sweep-rows select').inputValue();
      (lags[name] ??= []).push(...(await timeDrag(page, findEnds(await measureMap(page)), paths[timedBy])));
      await page.close();
    }
    for (const [axis, path] of Object.entries(paths)) {
      const page = await openCard(bench, id);
      (lags[axis] ??= []).push(...(await timeDrag(page, await findSliderEnds(page, path), path)));
      await page.close();
    }
  }
  printRow(
    `Page: When? to the map, ${CARDS.length} cards`,
    describeLatencies(ascending(openings)),
    '≤ 200 ms',
  );
  for (const [name, { timedBy }] of Object.entries(DRAGS))
    printRow(
      `Page: lag of the picture behind the map’s dot, ${name}`,
      `median ${median(lags[name]).toFixed(0)} ms; the slider of the ${timedBy} has ${median(lags[timedBy]).toFixed(0)} ms`,
      '≤ 1.25 × the slider’s',
    );
}

/** @param {Bench} bench */
async function measureOwn(bench) {
  const scenario = {
    version: 1,
    seed: 1,
    agents: 100,
    topology: { id: 'complete' },
    network: { id: 'constant', meanSeconds: 0.4, loss: 0.2 },
    protocol: { id: 'infect-and-die', fanout: 3 },
    environment: { id: 'facts', limit: 1 },
  };
  const view = {
    main: 'scaling',
    mapRows: 'protocol.fanout',
    scaling: { measure: 'coverage', against: 'network.loss' },
  };
  const page = await newPage(bench);
  await page.goto(
    `${bench.address}#v2.${deflateRawSync(JSON.stringify({ scenario, view })).toString('base64url')}`,
  );
  await page.locator('.scaling-answer[aria-busy=false]').waitFor();
  const seconds = (await timeOpening(page)) / 1000;
  printRow('Page: map of loss against fanout, 100 agents', `${seconds.toFixed(1)} s`, '≤ 6 s');
}

await withBrowser(async (bench) => {
  await measureCards(bench);
  await measureOwn(bench);
});
