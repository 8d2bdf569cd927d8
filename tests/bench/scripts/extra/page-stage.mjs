/** Frame rate of two stages of 16 agents, with the figures and curves of the example around them. */
import { deflateRawSync } from 'node:zlib';
import { framesPerSecond, newPage, printRow, withBrowser } from '../../browser/harness.mjs';

const CANVAS = '.viz-stage canvas';
const WARM_UP_MS = 4000;
/** Longer than a task, so that the change to the next one counts. */
const MEASURED_MS = 12_000;

/** @param {string} id */
const team = (id) => ({
  version: 1,
  seed: 1,
  agents: 16,
  topology: { id: 'complete' },
  network: { id: 'constant', meanSeconds: 0.2 },
  protocol: { id: 'broadcast' },
  environment: { id: 'tasks', arrivals: 'one', steps: 16, parallelShare: 1 },
  architecture: { id, budget: 1000, tests: false },
});

await withBrowser(async (bench) => {
  const charts = ['environment.allRight', 'environment.tokens'];
  const view = {
    main: 'compare',
    compared: 'stage',
    charts,
    start: 200,
    pace: 20,
    duration: 2400,
    window: 0,
  };
  const document = {
    scenario: team('centralized'),
    pinned: [{ scenario: team('decentralized'), commands: [] }],
    view,
  };
  const page = await newPage(bench);
  await page.goto(`${bench.address}#v2.${deflateRawSync(JSON.stringify(document)).toString('base64url')}`);
  await page.getByText('Follow one task').waitFor({ state: 'attached' });
  await page.waitForTimeout(WARM_UP_MS);
  const rate = await framesPerSecond(page, CANVAS, MEASURED_MS);
  printRow('Page: two stages of 16 agents', `${rate.toFixed(0)} frames/s`, '≥ 50 frames/s');
});
