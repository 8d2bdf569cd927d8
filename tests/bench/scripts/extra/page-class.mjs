/** The time from Next until a demonstration of the course shows its question and its picture, which is always simulated. */
import { courseClasses } from '../../../../src/teaching/lessons/course.ts';
import { describeLatencies, newPage, printRow, timeUntil, withBrowser } from '../../browser/harness.mjs';

/** The steps that follow a class's opening vote. */
const DEMONSTRATIONS = [2, 3, 4, 5];
const LOOK_MS = 1000;

/** Runs in the page. @param {number} step */
const showsStep = (step) =>
  document.querySelector('.lesson-bar option:checked')?.textContent.startsWith(`${step} of`) &&
  !document.querySelector('.lesson-body :is([aria-busy=true], .playground-view:not(:has(figure)))');

await withBrowser(async (bench) => {
  for (const { id } of courseClasses) {
    const page = await newPage(bench);
    await page.goto(`${bench.address}#lessons/${id}/1`);
    const next = page.locator('.lesson-next');
    await next.waitFor();
    const latencies = [];
    for (const step of DEMONSTRATIONS) {
      await page.waitForTimeout(LOOK_MS);
      latencies.push(await timeUntil(page, () => next.dispatchEvent('click'), showsStep, step));
    }
    await page.close();
    printRow(
      `Page: Next to a demonstration of ${id}, empty cache`,
      describeLatencies(latencies.toSorted((a, b) => a - b)),
      '≤ 1,000 ms',
    );
  }
});
