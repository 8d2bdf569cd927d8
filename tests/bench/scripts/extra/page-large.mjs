/** Whether the Playground stays usable at 100,000 agents, and what it tells the user. */
import {
  describeLatencies,
  framesPerSecond,
  NETWORK_CANVAS,
  openGossip,
  printRow,
  sliderLatencies,
  withBrowser,
} from '../../browser/harness.mjs';

await withBrowser(async (bench) => {
  const { page, openedMs, laidOutMs } = await openGossip(bench, 100_000);
  const rate = await framesPerSecond(page, NETWORK_CANVAS, 2000);
  const notices = await page.getByText(/a sample|below real time/).allTextContents();
  const results = [
    `opens in ${(openedMs / 1000).toFixed(1)} s`,
    `laid out in ${(laidOutMs / 1000).toFixed(1)} s`,
    `${rate.toFixed(0)} frames/s`,
    `slider ${describeLatencies(await sliderLatencies(page, 5))}`,
    `says "${notices.join(' ')}"`,
  ];
  printRow(
    'Page: gossip among 100,000 agents',
    results.join('; '),
    'responsive, and says when it samples or lags',
  );
});
