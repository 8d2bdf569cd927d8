/** Frame rate of networks whose glyphs change on every frame: five panels side by side, and one of 200 agents. */
import { deflateRawSync } from 'node:zlib';
import { framesPerSecond, NETWORK_CANVAS, newPage, printRow, withBrowser } from '../../browser/harness.mjs';

const TARGET = '≥ 50 frames/s';
const WARM_UP_MS = 4000;

/** Raft shows a number, a running timer and votes. @param {number} agents @param {number} seed */
const raft = (agents, seed) => ({
  version: 1,
  seed,
  agents,
  topology: { id: 'complete' },
  network: { id: 'uniform', meanSeconds: 0.015 },
  protocol: { id: 'raft' },
  environment: { id: 'records', rate: 10 },
});

/**
 * The frame rate of the slowest panel.
 * @param {import('../../browser/harness.mjs').Bench} bench @param {object} document @param {number} panels
 */
async function measure(bench, document, panels) {
  const page = await newPage(bench);
  await page.goto(`${bench.address}#v2.${deflateRawSync(JSON.stringify(document)).toString('base64url')}`);
  const canvases = Array.from({ length: panels }, (_, panel) => `${NETWORK_CANVAS} >> nth=${panel}`);
  for (const canvas of canvases) await page.locator(canvas).waitFor();
  await page.getByText('Time to timeout').first().waitFor();
  await page.waitForTimeout(WARM_UP_MS);
  const rates = await Promise.all(canvases.map((canvas) => framesPerSecond(page, canvas)));
  await page.close();
  return `${Math.min(...rates).toFixed(0)} frames/s`;
}

await withBrowser(async (bench) => {
  const view = { pace: 0.08, duration: 10, charts: ['protocol.committed'] };
  const pinned = [2, 3, 4, 5].map((seed) => ({ scenario: raft(5, seed), commands: [] }));
  const compared = { scenario: raft(5, 1), pinned, view: { ...view, main: 'compare' } };
  printRow('Page: five Raft panels with glyphs', await measure(bench, compared, 5), TARGET);
  const large = { scenario: raft(200, 1), view };
  printRow('Page: Raft among 200 agents with glyphs', await measure(bench, large, 1), TARGET);
});
