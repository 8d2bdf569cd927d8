/** The time from a slider's step to the final headline, while the example's run plays. */
import { describeLatencies, newPage, printRow, withBrowser } from '../../browser/harness.mjs';
import { steppedExamples, timeSliderSteps } from '../../browser/sliderSteps.mjs';

await withBrowser(async (bench) => {
  for (const id of steppedExamples) {
    const page = await newPage(bench);
    await page.goto(`${bench.address}#playground?example=${id}`);
    const latencies = await timeSliderSteps(page, '.playground-result');
    await page.close();
    printRow(
      `Page: a slider's step to the headline, ${id}`,
      describeLatencies(latencies),
      'median ≤ 1,000 ms',
    );
  }
});
