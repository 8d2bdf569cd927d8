/** How long a user waits for the chart Each agent, and what it costs the picture while the run plays. */
import {
  framesPerSecond,
  NETWORK_CANVAS,
  openGossip,
  printRow,
  withBrowser,
} from '../../browser/harness.mjs';

/**
 * Milliseconds from a click, or from choosing a value in a menu, to the end of the frame whose bars show a quantity.
 * @param {import('playwright').Locator} control @param {string} quantity @param {string} [value]
 */
const timeUntilBars = (control, quantity, value) =>
  control.evaluate(
    async (element, [wanted, choice]) => {
      const start = performance.now();
      if (element instanceof HTMLSelectElement) {
        element.value = choice ?? '';
        element.dispatchEvent(new Event('change', { bubbles: true }));
      } else if (element instanceof HTMLElement) element.click();
      while (!document.querySelector(`.each-agent [role="img"][aria-label*="${wanted}"] path`)) {
        if (performance.now() - start > 20_000) throw new Error('The bars did not appear.');
        await new Promise(requestAnimationFrame);
      }
      await new Promise((resolve) => setTimeout(resolve));
      return performance.now() - start;
    },
    [quantity, value],
  );

await withBrowser(async (bench) => {
  for (const agents of [100, 10_000, 100_000]) {
    const { page } = await openGossip(bench, agents);
    const closedRate = await framesPerSecond(page, NETWORK_CANVAS, 2000);
    await page.getByRole('button', { name: 'View', exact: true }).click();
    const openMs = await timeUntilBars(page.getByText('Each agent', { exact: true }), 'Messages received');
    const menu = page.getByRole('combobox', { name: 'Value of each agent' });
    const changeMs = await timeUntilBars(menu, 'Messages sent', 'world.sent');
    const openRate = await framesPerSecond(page, NETWORK_CANVAS, 2000);
    const results = [
      `opens in ${openMs.toFixed(0)} ms`,
      `another value in ${changeMs.toFixed(0)} ms`,
      `picture at ${openRate.toFixed(0)} frames/s, and ${closedRate.toFixed(0)} with the chart closed`,
    ];
    printRow(`Page: Each agent, ${agents.toLocaleString('en')} agents`, results.join('; '), 'under 1 s');
    await page.close();
  }
});
