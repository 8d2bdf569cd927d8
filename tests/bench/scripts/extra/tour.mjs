/** Time from a clicker press until the tour's closing sentence or next step is drawn, and the frames without a picture. */
import { fileURLToPath } from 'node:url';
import { chromium } from 'playwright';
import { serve } from '../../../../src/node/server/serve.mjs';
import { chromiumFlags, chromiumOrInstall } from '../../../../src/node/tools/chromium.mjs';

/** A hurried presenter's time on a step's closing sentence. */
const DWELL_MS = 1000;

/** Runs in the page. Presses Page Down, and waits until every picture is of the new step. */
async function moveOn(/** @type {number} */ step) {
  const frame = () => new Promise(requestAnimationFrame);
  const pending = '.playground[aria-busy=true], .playground-hint, .playground-pane-picture[data-stale=true]';
  const start = performance.now();
  let blanks = 0;
  document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'PageDown', bubbles: true }));
  for (;;) {
    await frame();
    const stage = document.querySelector('.tour-stage:not([inert])');
    const hasPicture = stage?.querySelector('.playground-view canvas, .overview-curve');
    if (!hasPicture) blanks++;
    else if (stage?.getAttribute('data-step') === String(step) && !stage.querySelector(pending)) break;
    if (performance.now() - start > 10_000) throw new Error(`${location.hash} shows no picture.`);
  }
  await new Promise((resolve) => setTimeout(resolve));
  return { ms: Math.round(performance.now() - start), blanks };
}

const server = await serve({ folder: fileURLToPath(new URL('../../../../dist', import.meta.url)) });
const browser = await chromium.launch({ executablePath: chromiumOrInstall(), args: chromiumFlags });
try {
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 }, serviceWorkers: 'block' });
  await page.goto(`${server.address}#lessons/when-and-why/1`);
  await page.locator('.tour figure').first().waitFor();
  const count = await page.locator('.tour-dots button').count();
  /** @type {{ ms: number, blanks: number, step: number }[]} */
  const moves = [];
  const waits = [];
  for (let step = 2; step <= count; step++) {
    const start = performance.now();
    await page.keyboard.press('PageDown');
    await page.waitForFunction(() => document.querySelector('.lesson-effect > p'));
    waits.push({ ms: Math.round(performance.now() - start), step: step - 1 });
    await page.waitForTimeout(DWELL_MS);
    moves.push({ ...(await page.evaluate(moveOn, step)), step });
  }
  moves.sort((a, b) => b.ms - a.ms);
  const [slowest] = moves;
  const blanks = moves.reduce((sum, move) => sum + move.blanks, 0);
  waits.sort((a, b) => b.ms - a.ms);
  console.log(
    `| Closing sentence appears (${waits.length} actions) | median ${waits[waits.length >> 1].ms} ms, slowest ${waits[0].ms} ms (step ${waits[0].step}) | ≤ 4 s |`,
  );
  console.log(
    `| Next tour step is drawn (${moves.length} moves) | median ${moves[moves.length >> 1].ms} ms, slowest ${slowest.ms} ms (step ${slowest.step}), ${blanks} blank frames | ≤ 300 ms, none blank |`,
  );
} finally {
  await browser.close();
  await server.close();
}
