/** Users' programs: the cost of a message, the time of a check, and the page's response and frame rate. */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { deflateRawSync } from 'node:zlib';
import { median } from 'd3';
import { built } from '../../../../src/node/tools/cli.mjs';
import { flooding } from '../../../../src/programs/sources/dissemination.ts';
import { paxos } from '../../../../src/programs/sources/consensus.ts';
import { forgetfulPaxos } from '../../../../src/programs/sources/exercises.ts';
import { framesPerSecond, NETWORK_CANVAS, newPage, printRow, withBrowser } from '../../browser/harness.mjs';

const TRIALS = 3;
const WARM_UP_MS = 6000;

const { check, run } = await import(pathToFileURL(join(await built(), 'index.js')).href);

/** A new update floods a small world of degree 6 about every second. @param {number} agents @param {object} protocol */
const floodingScenario = (agents, protocol = { id: 'custom', source: flooding }) => ({
  version: 1,
  seed: 1,
  agents,
  topology: { id: 'watts-strogatz', eachSide: 3 },
  network: { id: 'exponential', meanSeconds: 0.5 },
  protocol,
  environment: { id: 'facts', meanSeconds: 1 },
});

/** Nanoseconds of CPU time per message. @param {object} scenario */
function costPerMessage(scenario) {
  const start = process.cpuUsage();
  const { measures } = run(scenario, { seconds: 60 });
  const { user, system } = process.cpuUsage(start);
  return (1000 * (user + system)) / measures['world.sent'];
}

function measureMessages() {
  const scenarios = [floodingScenario(1000), floodingScenario(1000, { id: 'flooding' })];
  const trials = Array.from({ length: TRIALS }, () => scenarios.map(costPerMessage));
  const [program, builtIn] = [0, 1].map((index) => Math.min(...trials.map((costs) => costs[index])));
  const result = `${(program / builtIn).toFixed(0)}× the built-in's (${program.toFixed(0)} ns against ${builtIn.toFixed(0)} ns)`;
  printRow('Flooding as a program, 1,000 agents, cost per message', result, '≤ 30×');
}

/** @param {string} work @param {string} source @param {boolean} passes @param {string} target */
async function measureCheck(work, source, passes, target) {
  const scenario = {
    ...floodingScenario(5, { id: 'custom', source }),
    topology: { id: 'complete' },
    network: { id: 'exponential', meanSeconds: 0.1 },
  };
  const seconds = [];
  while (seconds.length < TRIALS) {
    const start = performance.now();
    if ((await check(scenario, { threads: 2 })).passed !== passes) throw new Error(`${work}: wrong verdict.`);
    seconds.push((performance.now() - start) / 1000);
  }
  printRow(`Check: ${work}, on two threads that start cold`, `${median(seconds)?.toFixed(1)} s`, target);
}

/** @param {import('../../browser/harness.mjs').Bench} bench @param {number} agents @param {string} main */
async function openFlooding(bench, agents, main) {
  const document = { scenario: floodingScenario(agents), view: { main, pace: 1, duration: 400 } };
  const page = await newPage(bench);
  await page.goto(`${bench.address}#v2.${deflateRawSync(JSON.stringify(document)).toString('base64url')}`);
  await page.locator(NETWORK_CANVAS).waitFor();
  await page.waitForTimeout(WARM_UP_MS);
  return page;
}

/** Milliseconds from a click on Run until the network is drawn for the edited program. @param {import('playwright').Page} page */
async function measureRun(page) {
  await page.getByRole('textbox', { name: 'Program' }).press('Control+End');
  await page.keyboard.insertText(' ');
  return page.getByRole('button', { name: 'Run code', exact: true }).evaluate((button, selector) => {
    const start = performance.now();
    button.dispatchEvent(new MouseEvent('click', { bubbles: true }));
    return new Promise((resolve) =>
      document.addEventListener('repaint', ({ target }) => {
        const isRunning = document.querySelector('.code-status')?.textContent.startsWith('Running');
        if (isRunning && target instanceof Element && target.matches(selector))
          resolve(performance.now() - start);
      }),
    );
  }, NETWORK_CANVAS);
}

measureMessages();
await measureCheck('correct Paxos with five agents and the defaults', paxos, true, '≤ 5 s');
await measureCheck('forgetful Paxos with five agents, and shrinking', forgetfulPaxos, false, '≤ 3 s');
await withBrowser(async (bench) => {
  const small = await openFlooding(bench, 50, 'code');
  const delays = [];
  while (delays.length < 2 * TRIALS) delays.push(Number(await measureRun(small)));
  await small.close();
  printRow(
    'Page: Run pressed to first frame, 50 agents',
    `median ${median(delays)?.toFixed(0)} ms`,
    '≤ 300 ms',
  );
  const large = await openFlooding(bench, 1000, 'network');
  const rate = await framesPerSecond(large, NETWORK_CANVAS);
  printRow('Page: flooding as a program, 1,000 agents', `${rate.toFixed(0)} frames/s`, '≥ 50 frames/s');
});
