/** Times how long the Playground takes to show a moving picture. */
import { newPage } from './harness.mjs';

const TIMEOUT_MS = 30_000;

/**
 * Runs in the page. Measures "moving" from navigation, or from the latest key press, until the main picture is painted
 * for the second time and every run opened since then has played on from its starting time.
 */
function watchPictures() {
  /** @type {Map<number, Set<number>>} The times that each new run has been asked for, from its latest jump on. */
  const runs = new Map();
  const frames = new Set();
  let start = 0;
  const { postMessage } = Worker.prototype;
  Worker.prototype.postMessage = function (/** @type {any[]} */ ...args) {
    const { path = [], argumentList: [id, request] = [] } = args[0];
    if (path[0] === 'open' && request.value.commands && !request.value.vary) runs.set(id.value, new Set());
    if (path[0] === 'seek' && !request.value.playing) runs.get(id.value)?.clear();
    if (path[0] === 'seek') runs.get(id.value)?.add(request.value.time);
    Reflect.apply(postMessage, this, args);
  };
  const restart = () => {
    start = performance.now();
    runs.clear();
    performance.clearMeasures('moving');
  };
  addEventListener('keydown', restart, true);
  document.addEventListener('repaint', ({ target }) => {
    if (!(target instanceof Element) || !target.closest('.playground-view') || target.closest('.viz-chart'))
      return;
    frames.add(document.timeline.currentTime);
    const arePlaying = runs.size > 0 && [...runs.values()].every((times) => times.size > 1);
    if (arePlaying && frames.size > 1) performance.measure('moving', { start });
  });
}

/** Seconds. An example that opens on another tab is taken to Run. @param {import('playwright').Page} page */
export const timeUntilMoving = (page) =>
  page.evaluate(async (timeout) => {
    const deadline = performance.now() + timeout;
    while (performance.now() < deadline) {
      const entry = performance.getEntriesByName('moving').at(0);
      if (entry) return entry.duration / 1000;
      const tab = document.querySelector('.playground-bar [role="tab"]');
      if (tab instanceof HTMLElement && tab.ariaSelected === 'false') tab.click();
      await new Promise((resolve) => setTimeout(resolve, 100));
    }
    return Infinity;
  }, TIMEOUT_MS);

/** Opens an address with an empty cache. @param {import('./harness.mjs').Bench} bench @param {string} hash */
export async function openTimed(bench, hash) {
  const page = await newPage(bench);
  await page.addInitScript(watchPictures);
  await page.goto(`${bench.address}#${hash}`);
  return { page, seconds: await timeUntilMoving(page) };
}
