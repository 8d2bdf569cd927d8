/** How long the picture takes to follow a drag. */
import { setTimeout as sleep } from 'node:timers/promises';

/** @typedef {import('playwright').Page} Page */
/** @typedef {{ x: number, y: number }} Point */

/** The finger crosses the map or the track in this time, and reports its place this often. */
const [CROSSING_MS, MOVE_MS] = [1500, 16];

/**
 * Runs in the page. Times each value that a slider takes, from its pointer move to the frame that pictures it.
 * @param {string} path
 */
function watchLags(path) {
  const slider = document.querySelector(`[data-path="${path}"] input[type="range"]`);
  if (!slider) throw new Error(`There is no slider for ${path}.`);
  // The picture's label names only the size, so other values are read from the Playground's controller.
  let fiber = Object.entries(slider).find(([key]) => key.startsWith('__reactFiber'))?.[1];
  while (!fiber.memoizedProps?.value?.ready) fiber = fiber.return;
  const controller = fiber.memoizedProps.value;
  const readInRun = () =>
    String(path.split('.').reduce((part, key) => part[key], controller.state.session.spec.scenario));
  const readDragged = () => {
    const { dragged } = controller.state;
    return dragged ? String(dragged.row?.[path] ?? dragged.value) : readInRun();
  };
  const readAsked = () => (path === 'agents' ? slider.ariaValueText?.match(/[\d,]+/)?.[0] : readDragged());
  function readShown() {
    if (document.querySelector('.playground-status')?.textContent?.includes('Simulating up to'))
      return undefined;
    if (path !== 'agents') return readInRun();
    return document.querySelector('.playground-view [role=img]')?.ariaLabel?.match(/(\d[\d,]*)\sagent/)?.[1];
  }
  /** @type {{ pending: { value: string | undefined, at: number }[], lags: number[] }} */
  const log = { pending: [], lags: [] };
  let movedAt = 0;
  document.addEventListener('pointermove', (event) => (movedAt = event.timeStamp), { capture: true });
  new MutationObserver(() => log.pending.push({ value: readAsked(), at: movedAt })).observe(slider, {
    attributeFilter: ['aria-valuetext'],
  });
  let before = readShown();
  function readFrame() {
    const shown = readShown();
    const isNew = shown !== before || shown === log.pending.at(-1)?.value;
    const reached = isNew ? log.pending.findLastIndex(({ value }) => value === shown) : -1;
    log.lags.push(...log.pending.splice(0, reached + 1).map(({ at }) => performance.now() - at));
    before = shown;
    requestAnimationFrame(() => setTimeout(readFrame));
  }
  readFrame();
  return log;
}

/** Drags from one point to another and back, without waiting for the page. @param {Page} page @param {Point[]} ends */
export async function timeDrag(page, [from, to], path = 'agents') {
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  await page.waitForTimeout(500);
  const log = await page.evaluateHandle(watchLags, path);
  const moves = [];
  const beganAt = performance.now();
  for (let done = 0; done < 2; await sleep(MOVE_MS)) {
    done = Math.min(2, (performance.now() - beganAt) / CROSSING_MS);
    const share = 1 - Math.abs(1 - done);
    moves.push(page.mouse.move(from.x + share * (to.x - from.x), from.y + share * (to.y - from.y)));
  }
  await Promise.all(moves);
  await page.mouse.up();
  await page.waitForFunction(({ pending }) => pending.length === 0, log);
  return log.evaluate(({ lags }) => lags);
}

/** @param {Page} page @param {string} selector */
export async function boxOf(page, selector) {
  const { x = 0, y = 0, width = 0, height = 0 } = (await page.locator(selector).first().boundingBox()) ?? {};
  return { left: x + 8, right: x + width - 8, top: y + 8, middle: y + height / 2, bottom: y + height - 8 };
}

/** The ends of a slider, the upper one first. @param {Page} page @returns {Promise<Point[]>} */
export async function findSliderEnds(page, path = 'agents') {
  const { left, right, middle } = await boxOf(page, `[data-path="${path}"] input[type="range"]`);
  return [right, left].map((x) => ({ x, y: middle }));
}

/** @param {number[]} times */
export const ascending = (times) => times.toSorted((a, b) => a - b);
/** @param {number[]} times */
export const median = (times) => ascending(times)[times.length >> 1];
