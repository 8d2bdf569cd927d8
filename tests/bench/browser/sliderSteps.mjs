/** Times the answer to each step of an example's first slider. */

/** Each step reaches a new value, so that no answer is remembered. The first also starts the workers. */
const STEPS = 5;
/** A visitor reads for this long before each step. */
const LOOK_MS = 2000;

/** Runs in the page. Ends with the frame that shows the final answer. @param {Element} slider @param {string} answer */
async function timeStep(slider, answer) {
  const isStale = () => document.querySelector(answer)?.getAttribute('data-stale') === 'true';
  const start = performance.now();
  slider.dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight', bubbles: true }));
  for (const awaited of [true, false])
    while (isStale() !== awaited) {
      if (performance.now() - start > 60_000) throw new Error('The answer did not follow the step.');
      await new Promise(requestAnimationFrame);
    }
  await new Promise((resolve) => setTimeout(resolve));
  return performance.now() - start;
}

/** The examples that ship no results for a slider's step, or those whose ids MURMURATION_EXAMPLES lists with commas. */
export const steppedExamples = process.env.MURMURATION_EXAMPLES?.split(',') ?? [
  'bandit-strategies',
  'value-factorization',
  'cheap-or-strong',
];

/**
 * Sorted milliseconds. `answer` selects the element whose `data-stale` tells whether it is final.
 * @param {import('playwright').Page} page @param {string} answer
 */
export async function timeSliderSteps(page, answer) {
  await page.locator(`${answer}[data-stale=false]`).waitFor();
  const slider = page.getByRole('region', { name: 'Controls' }).getByRole('slider').first();
  const latencies = [];
  while (latencies.length < STEPS) {
    await page.waitForTimeout(LOOK_MS);
    latencies.push(await slider.evaluate(timeStep, answer));
  }
  return latencies.toSorted((a, b) => a - b);
}
