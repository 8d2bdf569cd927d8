/** The time to open what a user brings: a dataset, a Mermaid chart and a log of retries. Each visit has an empty cache. */
import { randomLcg, randomNormal, range } from 'd3';
import { describeLatencies, newPage, printRow, timeUntil, withBrowser } from '../../browser/harness.mjs';

/** @typedef {import('playwright').Page} Page */

const VISITS = 3;
const LOOK_MS = 1500;
const RETRIES = 100_000;
const random = randomLcg(1);

/** Two classes of 500 samples, with 30 features. */
function writeDataset() {
  const noise = randomNormal.source(random)();
  const features = range(30).map((feature) => `x${feature}`);
  const rows = range(1000).map((row) => [...features.map(() => ((row % 2) + noise()).toFixed(4)), row % 2]);
  return [[...features, 'label'], ...rows].join('\n');
}

/** Each task is tried until it is right, or five times. */
function writeLog() {
  const rows = ['task,attempt,correct,verdict'];
  for (let task = 0, retries = 0; retries < RETRIES; task++)
    for (let attempt = 1, isRight = false; attempt <= 5 && !isRight && retries < RETRIES; attempt++) {
      isRight = random() < 0.5 / attempt;
      rows.push(`t${task},${attempt},${Number(isRight)},${isRight ? 'approved' : 'rejected'}`);
      if (attempt > 1) retries++;
    }
  return rows.join('\n');
}

const CHART = `flowchart LR
  Plan --> Search & Read --> Draft --> Review{Good?}
  Review -->|rejected| Draft
  Review -->|approved| Publish`;

/** Gives the page a file, and returns the action that drops it. @param {Page} page @param {string} name @param {string} text */
async function holdFile(page, name, text) {
  await page.locator('.playground-result[data-stale=false]').waitFor();
  await page.waitForTimeout(LOOK_MS);
  const dataTransfer = await page.evaluateHandle(
    (file) => {
      const transfer = new DataTransfer();
      transfer.items.add(new File([file.text], file.name));
      return transfer;
    },
    { name, text },
  );
  return () => page.locator('main').dispatchEvent('drop', { dataTransfer });
}

/** Runs in the page. Whether the document with this title is drawn, and is stored in Your work. @param {string} title */
const isOpenAndSaved = (title) =>
  document.title.toLowerCase().startsWith(title) &&
  document.querySelector('.playground[aria-busy=false] .playground-view :is(canvas, svg[role=img])') &&
  Object.keys(localStorage).some((key) => key.startsWith('murmuration.work.scenario'));

/** @type {{ work: string, hash: string, target: string, time: (page: Page) => Promise<number> }[]} */
const cases = [
  {
    work: 'a dropped dataset of 1,000 rows, to its saved and drawn run',
    hash: '',
    target: '1,000 ms',
    time: async (page) =>
      timeUntil(page, await holdFile(page, 'samples.csv', writeDataset()), isOpenAndSaved, 'samples'),
  },
  {
    work: 'a chart that is pasted the moment its dialog opens, to its saved and drawn run',
    hash: 'build',
    target: '1,000 ms',
    async time(page) {
      await page.waitForTimeout(LOOK_MS);
      await page.getByRole('button', { name: 'Paste a Mermaid chart' }).click();
      await page.getByRole('textbox', { name: 'Mermaid chart' }).fill(CHART);
      const open = () => page.getByRole('button', { name: 'Open', exact: true }).dispatchEvent('click');
      return timeUntil(page, open, isOpenAndSaved, 'your chart');
    },
  },
  {
    work: 'a dropped log of 100,000 retries, to its rates',
    hash: 'playground?example=strong-model',
    target: '3,000 ms',
    time: async (page) =>
      timeUntil(page, await holdFile(page, 'log.csv', writeLog()), () =>
        document
          .querySelector('dialog[open] table')
          ?.closest('dialog')
          ?.textContent.includes('Retry success'),
      ),
  },
];

await withBrowser(async (bench) => {
  for (const { work, hash, target, time } of cases) {
    const latencies = [];
    while (latencies.length < VISITS) {
      const page = await newPage(bench);
      await page.goto(`${bench.address}#${hash}`);
      latencies.push(await time(page));
      await page.close();
    }
    printRow(`Page: ${work}`, describeLatencies(latencies.toSorted((a, b) => a - b)), `median ≤ ${target}`);
  }
});
