/**
 * With 1,000 items and the list's code in the cache: the time from a click on Your work until its list is painted, and
 * from a click on Download all until the browser starts the download.
 */
import { describeLatencies, newPage, printRow, withBrowser } from '../../browser/harness.mjs';

const ITEMS = 1000;
const OPENINGS = 7;

await withBrowser(async (bench) => {
  const page = await newPage(bench);
  await page.goto(`${bench.address}#your-system`);
  await page.getByRole('textbox', { name: 'Name of step 1', exact: true }).fill('Sort the post');
  await page.keyboard.press('Enter');
  await page.waitForURL(/#v2\./);
  await page.goto(`${bench.address}#examples`);
  await page.evaluate((count) => {
    const key = Object.keys(localStorage).find((one) => one.startsWith('murmuration.work.')) ?? '';
    for (let copy = 1; copy < count; copy++)
      localStorage.setItem(key + copy, localStorage.getItem(key) ?? '');
  }, ITEMS);
  await page.reload();
  const latencies = [];
  // The first opening downloads the code, and is left out.
  while (latencies.length <= OPENINGS) {
    await page.getByRole('button', { name: 'Main menu' }).click();
    const latency = await page.getByRole('button', { name: 'Your work' }).evaluate(async (button) => {
      const start = performance.now();
      button.dispatchEvent(new MouseEvent('click', { bubbles: true }));
      while (!document.querySelector('.work-rows li')) await new Promise(requestAnimationFrame);
      await new Promise((resolve) => setTimeout(resolve));
      return performance.now() - start;
    });
    latencies.push(latency);
    await page.getByRole('button', { name: 'Close' }).click();
  }
  const sorted = latencies.slice(1).sort((a, b) => a - b);
  printRow('Page: listing 1,000 items in Your work', describeLatencies(sorted), '≤ 100 ms');

  await page.getByRole('button', { name: 'Main menu' }).click();
  await page.getByRole('button', { name: 'Your work' }).click();
  const downloads = [];
  while (downloads.length < OPENINGS) {
    const start = performance.now();
    await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('button', { name: 'Download all' }).click(),
    ]);
    downloads.push(performance.now() - start);
  }
  printRow(
    'Page: Download all with 1,000 items',
    describeLatencies(downloads.sort((a, b) => a - b)),
    '≤ 1 s',
  );
});
