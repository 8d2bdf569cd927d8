/**
 * With 1,000 items and the list's code in the cache: the time from a click on Your work until its list is painted, and
 * from a click on Download all until the browser starts the download. Then a second browser opens that file, and
 * starts with its items and with their backups.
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

  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Download all' }).click(),
  ]);
  const second = await newPage(bench);
  const timeStarts = async () => {
    const starts = [];
    while (starts.length < OPENINGS) {
      await second.reload();
      await second.locator('.gallery a').first().waitFor();
      starts.push(await second.evaluate(() => performance.now()));
    }
    return describeLatencies(starts.sort((a, b) => a - b));
  };
  await second.goto(`${bench.address}#examples`);
  printRow('Page: a reload of Examples without items', await timeStarts(), '');
  await second.getByRole('button', { name: 'Main menu' }).click();
  await second.getByRole('button', { name: 'Your work' }).click();
  const [chooser] = await Promise.all([
    second.waitForEvent('filechooser'),
    second.getByRole('button', { name: 'Open a file' }).click(),
  ]);
  const start = performance.now();
  await chooser.setFiles(await download.path());
  await second.locator('.work-rows li').first().waitFor();
  printRow('Page: opening a file of 1,000 items', `${Math.round(performance.now() - start)} ms`, '≤ 1 s');
  printRow('Page: a reload of Examples with 1,000 items', await timeStarts(), '≤ 1 s');
});
