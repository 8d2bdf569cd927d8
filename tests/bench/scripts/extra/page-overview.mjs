/** The Overview: loading from an empty cache, frames at its largest size, and the slider. */
import {
  describeLatencies,
  framesPerSecond,
  newPage,
  printRow,
  withBrowser,
} from '../../browser/harness.mjs';

const PAGES = 3;
const PRESSES = 12;

/**
 * Milliseconds to the end of the frame that draws all six pictures at the slider's size: from a key press on the
 * slider or, without a key, from the start of loading.
 * @param {string | null} key
 */
async function timePictures(key) {
  const slider = () => document.querySelector('.overview [type=range]');
  const start = key ? performance.now() : 0;
  if (key) slider()?.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));
  do {
    if (performance.now() - start > 10_000) throw new Error('The pictures did not appear.');
    await new Promise(requestAnimationFrame);
  } while (
    document.querySelectorAll(`[data-agents="${slider()?.ariaValueText}"] figcaption:not(:empty)`).length < 6
  );
  await new Promise((resolve) => setTimeout(resolve));
  return performance.now() - start;
}

/** @param {number[]} times */
const describe = (times) => describeLatencies(times.toSorted((a, b) => a - b));

await withBrowser(async (bench) => {
  const loads = [];
  for (let index = 0; index < PAGES; index++) {
    const page = await newPage(bench);
    await page.goto(`${bench.address}#overview`, { waitUntil: 'commit' });
    loads.push(await page.evaluate(timePictures, null));
    await page.close();
  }
  printRow('Overview: load to all six pictures', describe(loads), '≤ 1,000 ms');

  const page = await newPage(bench);
  await page.goto(`${bench.address}#overview?agents=48`);
  await page.evaluate(timePictures, null);
  await page.waitForTimeout(1000);
  const frames = await framesPerSecond(page, '.miniature canvas');
  printRow('Overview: six systems of 48 agents', `${frames.toFixed(0)} frames/s`, '≥ 50 frames/s');

  const latencies = [];
  for (let press = 0; press < PRESSES; press++) {
    latencies.push(await page.evaluate(timePictures, press < (2 * PRESSES) / 3 ? 'PageDown' : 'PageUp'));
    await page.waitForTimeout(400);
  }
  printRow('Overview: slider to all six pictures', describe(latencies), '≤ 100 ms');
  await page.close();

  const remedied = await newPage(bench);
  await remedied.goto(`${bench.address}#overview?agents=48&remedies=on`);
  await remedied.evaluate(timePictures, null);
  await remedied.waitForTimeout(1000);
  const remediedFrames = await framesPerSecond(remedied, '.miniature canvas');
  printRow('Overview: 48 agents with the remedies', `${remediedFrames.toFixed(0)} frames/s`, '≥ 50 frames/s');
});
