/** Design a team: the time to open it from Build, and from a click on each row to its picture and its final headline. */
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
  // No label names the way of learning, so the run on screen is read from the Playground's controller.
  let fiber = Object.entries(control).find(([key]) => key.startsWith('__reactFiber'))?.[1];
  while (fiber && !fiber.memoizedProps?.value?.ready) fiber = fiber.return;
  const controller = fiber?.memoizedProps.value;
  const outgoing = controller?.state.session;
  const isPictured = () =>
    controller.state.session !== outgoing &&
    controller.state.session.data.currentTime >= controller.clock.time;
  const before = read();
  const start = performance.now();
  control.click();
  let frames = 0;
  if (controller)
    do await new Promise(requestAnimationFrame);
    while (++frames < 600 && !isPictured());
  while ([before, undefined].includes(read())) {
    if (performance.now() - start > 60_000) throw new Error('The headline did not follow the click.');
    await new Promise(requestAnimationFrame);
  }
  await new Promise((resolve) => setTimeout(resolve));
  return { ms: performance.now() - start, frames };
}

await withBrowser(async (bench) => {
  const names = ['opening Design a team', ...CLICKS.map(([row]) => `a click on ${row}`)];
  /** @type {{ ms: number, frames: number }[][]} */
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
      describeLatencies(latencies[i].map(({ ms }) => ms).toSorted((a, b) => a - b)),
      'median ≤ 1,000 ms',
    );
  const frames = latencies.slice(1).map((visits) => visits.map((visit) => visit.frames).join(', '));
  printRow('Page: frames from a click on each row to its picture, by visit', frames.join('; '), '1');
});
