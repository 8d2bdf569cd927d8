/** Drives the built page in Chromium without a GPU, for the browser rows of the benchmark. */
import { execFileSync, spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { deflateRawSync } from 'node:zlib';
import { chromium } from 'playwright';
import { serve } from '../../../src/node/server/serve.mjs';
import { chromiumFlags, chromiumOrInstall } from '../../../src/node/tools/chromium.mjs';

/** @typedef {import('playwright').Page} Page */
/** @typedef {{ browser: import('playwright').Browser, address: string }} Bench */

export const distFolder = fileURLToPath(new URL('../../../dist', import.meta.url));
export const NETWORK_CANVAS = '.viz-network canvas';
/** Simulated seconds after which every agent has something to gossip about. */
const WARM_UP_SECONDS = 40;

/** @param {string} work @param {string} result @param {string} target */
export const printRow = (work, result, target) => console.log(`| ${work} | ${result} | ${target} |`);

const launch = () => chromium.launch({ executablePath: chromiumOrInstall(), args: chromiumFlags });

/** Chromium's own throttle spares workers. Its processes inherit the cores that this thread has at the launch. */
async function launchOnOneCore() {
  const taskset = (/** @type {string[]} */ ...cores) =>
    spawnSync('taskset', ['-cp', ...cores, String(process.pid)], { encoding: 'utf8' });
  const current = taskset();
  if (current.status !== 0) {
    printRow('Page: cores', 'all, because taskset is not available', 'one');
    return launch();
  }
  const cores = current.stdout.split(': ')[1].trim();
  taskset(String(Number.parseInt(cores, 10)));
  return launch().finally(() => taskset(cores));
}

/** @param {(bench: Bench) => Promise<void>} measure */
export async function withBrowser(measure, { isOnOneCore = false } = {}) {
  const server = await serve({ folder: distFolder });
  const browser = await (isOnOneCore ? launchOnOneCore() : launch());
  try {
    await measure({ browser, address: server.address });
  } finally {
    await browser.close();
    await server.close();
  }
}

/** A page with an empty cache. Every canvas dispatches a "repaint" event when it starts a new picture. @param {Bench} bench */
export async function newPage({ browser }) {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, serviceWorkers: 'block' });
  page.setDefaultTimeout(120_000);
  await page.addInitScript(() => {
    const { clearRect } = CanvasRenderingContext2D.prototype;
    CanvasRenderingContext2D.prototype.clearRect = function (...rect) {
      clearRect.apply(this, rect);
      this.canvas.dispatchEvent(new Event('repaint', { bubbles: true }));
    };
  });
  return page;
}

/**
 * Opens push gossip on a small world of degree 6 with 1% loss and a new rumour every five seconds, in real time.
 * Resolves when it runs at full traffic with its final layout.
 * @param {Bench} bench @param {number} agents @param {number} duration
 */
export async function openGossip(bench, agents, duration = 400) {
  const scenario = {
    version: 1,
    seed: 1,
    agents,
    topology: { id: 'watts-strogatz', eachSide: 3 },
    network: { id: 'exponential', meanSeconds: 0.5, loss: 0.01 },
    protocol: { id: 'gossip', mode: 'push', timing: 'poisson' },
    environment: { id: 'facts', meanSeconds: 5 },
  };
  const view = { pace: 1, duration, controls: ['protocol.fanout', 'network.loss'] };
  const page = await newPage(bench);
  await page.goto(
    `${bench.address}#v2.${deflateRawSync(JSON.stringify({ scenario, view })).toString('base64url')}`,
  );
  await page.locator(`${NETWORK_CANVAS}[aria-label^="Network of"]`).waitFor();
  const openedMs = await page.evaluate(() => performance.now());
  await page.getByText('Computing the layout').waitFor({ state: 'hidden' });
  const laidOutMs = await page.evaluate(() => performance.now());
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  await page
    .getByRole('slider', { name: 'Time', exact: true })
    .fill(String(Math.round((100 * WARM_UP_SECONDS) / duration) / 100));
  await page.getByText('Simulating up to').waitFor({ state: 'hidden' });
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await page.waitForTimeout(700);
  return { page, openedMs, laidOutMs };
}

/** Animation frames per second in which a canvas was repainted. @param {Page} page @param {string} selector */
export const framesPerSecond = (page, selector, milliseconds = 3000) =>
  page
    .locator(selector)
    .first()
    .evaluate(async (canvas, duration) => {
      const frames = new Set();
      canvas.addEventListener('repaint', () => frames.add(document.timeline.currentTime));
      const start = performance.now();
      await new Promise((resolve) => setTimeout(resolve, duration));
      return (1000 * frames.size) / (performance.now() - start);
    }, milliseconds);

/**
 * Milliseconds from a key press on the fanout slider to the end of the frame that marks the change on a chart.
 * The marker comes from the worker's recording, so the simulation has applied the change by then.
 * @param {Page} page @param {number} presses
 */
export const sliderLatencies = (page, presses) =>
  page.getByRole('slider', { name: /^Fanout/ }).evaluate(async (slider, count) => {
    const lastMarker = () =>
      document
        .querySelector('.playground-tile:not(.small-curve) .viz-chart [role="img"]')
        ?.ariaLabel?.match(/Fanout\D*\d+/g)
        ?.at(-1);
    const latencies = [];
    for (let press = 0; press < count; press++) {
      const before = lastMarker();
      const start = performance.now();
      slider.dispatchEvent(
        new KeyboardEvent('keydown', { key: press % 2 ? 'ArrowLeft' : 'ArrowRight', bubbles: true }),
      );
      while (lastMarker() === before) {
        if (performance.now() - start > 10_000) throw new Error('The change did not appear on the chart.');
        await new Promise(requestAnimationFrame);
      }
      await new Promise((resolve) => setTimeout(resolve));
      latencies.push(performance.now() - start);
      await new Promise((resolve) => setTimeout(resolve, 230 + 13 * press));
    }
    return latencies.sort((a, b) => a - b);
  }, presses);

/**
 * Milliseconds from the start of `act` to the first frame in which `isShown`, which runs in the page, is true.
 * @template Wanted
 * @param {Page} page @param {() => Promise<unknown>} act @param {(wanted: Wanted) => unknown} isShown @param {Wanted} [wanted]
 */
export async function timeUntil(page, act, isShown, wanted) {
  const began = performance.now();
  await act();
  await page.waitForFunction(/** @type {(wanted: unknown) => unknown} */ (isShown), wanted);
  return performance.now() - began;
}

/** The examples that the catalogue links to before any More is opened. @param {Bench} bench */
export async function listCards(bench) {
  const page = await newPage(bench);
  await page.goto(`${bench.address}#examples`);
  const links = page.locator('.gallery a[href*="example="]');
  await links.first().waitFor();
  const ids = await links.evaluateAll((all) =>
    all.map((link) => link.getAttribute('href')?.split('=')[1] ?? ''),
  );
  await page.close();
  return [...new Set(ids)];
}

/** Collects the garbage of a page and of its workers. @param {Page} page */
export async function collectGarbage(page) {
  await page.requestGC();
  // Playwright has no protocol session for a worker, so the page's relays the messages.
  const session = await page.context().newCDPSession(page);
  /** @type {string[]} */
  const workers = [];
  session.on('Target.attachedToTarget', ({ sessionId }) => workers.push(sessionId));
  await session.send('Target.setAutoAttach', {
    autoAttach: true,
    waitForDebuggerOnStart: false,
    flatten: false,
  });
  for (const sessionId of workers) {
    const reply = new Promise((resolve) => {
      session.once('Target.receivedMessageFromTarget', resolve);
      session.once('Target.detachedFromTarget', resolve);
    });
    const message = JSON.stringify({ id: 1, method: 'HeapProfiler.collectGarbage' });
    // An idle worker may just have been released.
    await session.send('Target.sendMessageToTarget', { sessionId, message }).then(
      () => reply,
      () => undefined,
    );
  }
  await session.detach();
}

/** Resident megabytes of the largest renderer process, which holds the page and its workers. @param {import('playwright').CDPSession} session */
export async function rendererMegabytes(session) {
  const { processInfo } = await session.send('SystemInfo.getProcessInfo');
  const ids = processInfo.filter(({ type }) => type === 'renderer').map(({ id }) => id);
  const kibibytes = execFileSync('ps', ['-o', 'rss=', '-p', ids.join()], { encoding: 'utf8' });
  return Math.round((Math.max(...kibibytes.trim().split(/\s+/).map(Number)) * 1024) / 1e6);
}

/** @param {number[]} sorted */
export const describeLatencies = (sorted) =>
  `median ${sorted[sorted.length >> 1].toFixed(0)} ms, slowest ${sorted[sorted.length - 1].toFixed(0)} ms`;
