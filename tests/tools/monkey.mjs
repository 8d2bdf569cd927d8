/** `npm run hunt -- monkey --seed N --steps N --minutes N`: random input on the built page in Chromium. */
import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { chromiumOrInstall } from '../../src/node/tools/chromium.mjs';

const { values } = parseArgs({
  options: {
    seed: { type: 'string', default: '1' },
    steps: { type: 'string', default: '300' },
    /** Continues with further seeds for this long, or until one fails. */
    minutes: { type: 'string', default: '0' },
  },
});
const root = fileURLToPath(new URL('../..', import.meta.url));
/** @param {string} script @param {string[]} options @param {Record<string, string>} environment */
const run = (script, options, environment = {}) =>
  spawnSync(process.execPath, [`${root}/node_modules/${script}`, ...options], {
    cwd: root,
    stdio: 'inherit',
    env: { ...process.env, ...environment },
  }).status ?? 1;

const until = Date.now() + 60_000 * Number(values.minutes);
let seed = Number(values.seed);
let status = run('vite/bin/vite.js', ['build', '--logLevel=warn']);
do {
  if (status !== 0) break;
  status = run(
    '@playwright/test/cli.js',
    ['test', '-c', 'tests/browser/playwright.config.ts', 'monkey.spec'],
    {
      MURMURATION_CHROMIUM: chromiumOrInstall(),
      MONKEY_SEED: String(seed++),
      MONKEY_STEPS: values.steps,
    },
  );
} while (Date.now() < until);
process.exitCode = status;
