/** The time from an edit in a workflow's table of roles to the final curves and headline. */
import { describeLatencies, newPage, printRow, withBrowser } from '../../browser/harness.mjs';

const WIDTHS = [4, 32];
/** No curve is shipped for any of these. */
const ACCURACIES = ['20', '55', '30', '65', '45'];
const LOOK_MS = 1500;

/** Runs in the page. Ends with the frame that shows other final curves, and a final headline. @param {HTMLElement} field */
async function timeEdit(field) {
  const read = () => {
    const isFinal = !document.querySelector(
      '.playground-result[data-stale=true], .small-curve[aria-busy=true]',
    );
    const curves = [...document.querySelectorAll('.small-curve [role=img]')];
    return isFinal && curves.length > 0 ? curves.map(({ ariaLabel }) => ariaLabel).join() : undefined;
  };
  const before = read();
  const start = performance.now();
  field.blur();
  while ([before, undefined].includes(read())) {
    if (performance.now() - start > 60_000) throw new Error('The curves did not follow the edit.');
    await new Promise(requestAnimationFrame);
  }
  await new Promise((resolve) => setTimeout(resolve));
  return performance.now() - start;
}

await withBrowser(async (bench) => {
  for (const width of WIDTHS) {
    const page = await newPage(bench);
    await page.goto(`${bench.address}#playground?example=strong-model`);
    await page.getByRole('textbox', { name: 'Width' }).fill(String(width));
    await page.keyboard.press('Enter');
    await page.getByText('Roles', { exact: true }).click();
    const field = page.getByRole('textbox', { name: 'Worker: Accuracy, cheap' });
    const latencies = [];
    for (const accuracy of ACCURACIES) {
      await page.waitForTimeout(LOOK_MS);
      await field.fill(accuracy);
      latencies.push(await field.evaluate(timeEdit));
    }
    await page.close();
    printRow(
      `Page: an edit of strong-model at width ${width}, to the final curves and headline`,
      describeLatencies(latencies.toSorted((a, b) => a - b)),
      'median ≤ 1,000 ms',
    );
  }
});
