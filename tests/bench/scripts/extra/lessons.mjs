/** Time from a clicker press to the next picture, for every step and reveal of the built-in lessons. */
import { fileURLToPath } from 'node:url';
import { chromium } from 'playwright';
import { serve } from '../../../../src/node/server/serve.mjs';
import { chromiumFlags, chromiumOrInstall } from '../../../../src/node/tools/chromium.mjs';

/** Lets the current step play, so that leaving it interrupts real work. */
const DWELL_MS = 150;

/**
 * Runs in the page. Reveals the prediction or presses Page Down, and waits for the frame after the main figure has drawn something.
 * @returns {Promise<number | 'text' | 'end'>} Milliseconds, or what came up in place of a picture.
 */
async function advance() {
  const frame = () => new Promise(requestAnimationFrame);
  const probe = new OffscreenCanvas(64, 64).getContext('2d', { willReadFrequently: true });
  function hasPicture() {
    if (document.querySelector('.lesson-body > [aria-busy=true]')) return false;
    // The Code tab has its picture in the side column.
    const stage = document.querySelector(
      '.playground-view:not([aria-label="Code"]), .playground-side, .lesson-question',
    );
    if (stage?.querySelector('.viz-plot svg text, .architecture-bar')) return true;
    for (const canvas of stage?.querySelectorAll('canvas') ?? [])
      if (canvas.width * canvas.height > 0) probe?.drawImage(canvas, 0, 0, 64, 64);
    return probe?.getImageData(0, 0, 64, 64).data.some(Boolean);
  }
  // Skipping to a verdict and performing an action keep the picture that is already there.
  const skips =
    document.querySelector('.lesson-next')?.textContent.includes('Skip') ||
    document.querySelector('.lesson-action[data-due=true]');
  const reveal = document.querySelector('.lesson-prediction > p > button');
  const start = performance.now();
  if (reveal instanceof HTMLElement) reveal.click();
  else document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'PageDown', bubbles: true }));
  await frame();
  if (document.querySelector('.lesson-summary')) return 'end';
  if (skips || document.querySelector('.lesson-slide')) return 'text';
  while (!hasPicture()) {
    if (performance.now() - start > 10_000) throw new Error(`${location.hash} shows no picture.`);
    await frame();
  }
  await new Promise((resolve) => setTimeout(resolve));
  return performance.now() - start;
}

const server = await serve({ folder: fileURLToPath(new URL('../../../../dist', import.meta.url)) });
const browser = await chromium.launch({ executablePath: chromiumOrInstall(), args: chromiumFlags });
try {
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 }, serviceWorkers: 'block' });
  await page.goto(`${server.address}#lessons`);
  const titles = page.locator('.lesson-card h2 a');
  await titles.first().waitFor();
  const links = await titles.evaluateAll((anchors) => anchors.map((anchor) => anchor.getAttribute('href')));
  /** @type {{ ms: number, step: string }[]} */
  const moves = [];
  for (const link of links) {
    await page.goto(server.address + link);
    await page.locator('.lesson-panel').first().waitFor();
    for (;;) {
      await page.waitForTimeout(DWELL_MS);
      const ms = await page.evaluate(advance);
      if (ms === 'end') break;
      if (ms !== 'text') moves.push({ ms: Math.round(ms), step: page.url().split('#lessons/')[1] });
    }
  }
  moves.sort((a, b) => b.ms - a.ms);
  const [slowest] = moves;
  const median = moves[moves.length >> 1];
  console.log(
    `| Next lesson step shows its picture (${moves.length} moves) | median ${median.ms} ms, slowest ${slowest.ms} ms (${slowest.step}) | ≤ 300 ms |`,
  );
} finally {
  await browser.close();
  await server.close();
}
