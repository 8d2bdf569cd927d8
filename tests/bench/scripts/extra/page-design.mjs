/** Design a team: the time to open it from Build, and from a click on each row to the final curve and headline. */
import { describeLatencies, newPage, printRow, withBrowser } from '../../browser/harness.mjs';

const VISITS = 3;
const LOOK_MS = 1500;
/** Each click changes another row than the one before, so that only the first finds its curve already computed. */
const CLICKS = [
  ['Architecture', 'Specialists'],
  ['Communication', 'Gossip'],
  ['Learning', 'Switch'],
  ['Models', 'Mixed'],
];

/** Runs in the page. Ends with the frame that shows another final headline and curve. @param {HTMLElement} control */
async function timeClick(control) {
  const read = () => {
    const headline = document.querySelector('.playground-result[data-stale=false]')?.textContent;
    const curve = document.querySelector('.small-curve[aria-busy=false] [role=img]')?.ariaLabel;
    return headline && curve ? headline + curve : undefined;
  };
  const before = read();
  const start = performance.now();
  control.click();
  while ([before, undefined].includes(read())) {
    if (performance.now() - start > 60_000) throw new Error('The headline did not follow the click.');
    await new Promise(requestAnimationFrame);
  }
  await new Promise((resolve) => setTimeout(resolve));
  return performance.now() - start;
}

await withBrowser(async (bench) => {
  const names = ['opening Design a team', ...CLICKS.map(([row]) => `a click on ${row}`)];
  /** @type {number[][]} */
  const latencies = names.map(() => []);
  for (let visit = 0; visit < VISITS; visit++) {
    const page = await newPage(bench);
    await page.goto(`${bench.address}#build`);
    const controls = [
      page.getByRole('link', { name: 'Design a team' }),
      ...CLICKS.map(([, option]) => page.getByRole('button', { name: option, exact: true })),
    ];
    for (const [i, control] of controls.entries()) {
      await page.waitForTimeout(LOOK_MS);
      latencies[i].push(await control.evaluate(timeClick));
    }
    await page.close();
  }
  for (const [i, name] of names.entries())
    printRow(
      `Page: ${name}, to the final curve and headline`,
      describeLatencies(latencies[i].toSorted((a, b) => a - b)),
      'median ≤ 1,000 ms',
    );
});
