/** The time from a slider's step to the question of Ask first, with its choices. */
import { describeLatencies, newPage, printRow, withBrowser } from '../../browser/harness.mjs';
import { steppedExamples, timeSliderSteps } from '../../browser/sliderSteps.mjs';

await withBrowser(async (bench) => {
  for (const id of steppedExamples) {
    const page = await newPage(bench);
    await page.addInitScript(() => sessionStorage.setItem('murmuration.askFirst', 'on'));
    await page.goto(`${bench.address}#playground?example=${id}`);
    const latencies = await timeSliderSteps(page, '.playground-show-answer > p');
    await page.close();
    printRow(
      `Page: a slider's step to the question of Ask first, ${id}`,
      describeLatencies(latencies),
      'median ≤ 1,000 ms',
    );
  }
});
