/**
 * `npm test`: runs the types, format, lint, unit, build, browser and firefox steps, even if one fails, and prints the totals.
 * `npm test -- unit browser` selects steps. `--all` adds the webkit step, the unit tests named `*.slow.test.ts`,
 * the browser tests that are not tagged `@quick`, and every case of the sampled suites.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { chromiumOrInstall } from '../src/node/tools/chromium.mjs';
import { browsers } from './crossBrowser/browsers.mjs';
import { runSmokeTest } from './crossBrowser/smoke.mjs';
import { compareDigests, prepareDigests } from './digest/compare.mjs';

const root = fileURLToPath(new URL('..', import.meta.url));
const output = join(root, 'tests', 'output');
const runsAll = process.argv.includes('--all');
/** By default, other browsers compute one digest in this many. */
const DIGEST_SAMPLING = 16;
/** @typedef {{ passed: number, failed: number, skipped: number }} Tally */

/** Runs a tool from node_modules and returns whether it succeeded. @param {string} script @param {string[]} options */
function runTool(script, options, environment = {}) {
  const { status } = spawnSync(process.execPath, [join(root, 'node_modules', script), ...options], {
    cwd: root,
    stdio: ['ignore', 'inherit', 'inherit'],
    env: { ...process.env, ...environment },
  });
  return status === 0;
}

/** Counts a pass-or-fail step as one test. @param {boolean} succeeded @returns {Tally} */
const check = (succeeded) => ({ passed: succeeded ? 1 : 0, failed: succeeded ? 0 : 1, skipped: 0 });

/** Counts a nonzero exit code as a failure even if no test failed. @param {Tally} tally @param {boolean} succeeded */
const withExitStatus = (tally, succeeded) =>
  succeeded || tally.failed > 0 ? tally : { ...tally, failed: 1 };

/** @returns {Tally} */
function unit() {
  const file = join(output, 'vitest.json');
  rmSync(file, { force: true });
  const succeeded = runTool('vitest/vitest.mjs', [
    'run',
    '--reporter=default',
    '--reporter=json',
    `--outputFile.json=${file}`,
    ...(runsAll ? [] : ['--exclude=**/*.slow.test.ts']),
  ]);
  if (!existsSync(file)) return check(false);
  const report = JSON.parse(readFileSync(file, 'utf8'));
  // A test file that fails to load reports no tests, so count it as one failure.
  const unloaded = report.testResults.filter(
    (/** @type {{ status: string, assertionResults: unknown[] }} */ result) =>
      result.status === 'failed' && result.assertionResults.length === 0,
  ).length;
  return withExitStatus(
    {
      passed: report.numPassedTests,
      failed: report.numFailedTests + unloaded,
      skipped: report.numPendingTests + report.numTodoTests,
    },
    succeeded,
  );
}

/** The files that have a quick test. Naming them spares loading all the others. */
function listQuickSpecs() {
  const folder = join(root, 'tests', 'browser');
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter(
      (path) => path.endsWith('.spec.ts') && readFileSync(join(folder, path), 'utf8').includes('@quick'),
    )
    .map((path) => `browser/${path.replaceAll('\\', '/')}`);
}

/** @returns {Tally} */
function browser() {
  if (!existsSync(join(root, 'dist', 'index.html'))) {
    console.error('dist/index.html is missing; the build step must succeed first.');
    return check(false);
  }
  let chromium;
  try {
    chromium = chromiumOrInstall();
  } catch (error) {
    console.error(error instanceof Error ? error.message : error);
    return check(false);
  }
  const file = join(output, 'playwright.json');
  rmSync(file, { force: true });
  const selection = runsAll ? [] : [...listQuickSpecs(), '--grep', '@quick'];
  const options = ['test', '-c', 'tests/browser/playwright.config.ts', ...selection];
  const succeeded = runTool('@playwright/test/cli.js', options, {
    MURMURATION_CHROMIUM: chromium,
    PLAYWRIGHT_JSON_OUTPUT_FILE: file,
  });
  if (!existsSync(file)) return check(false);
  const { stats } = JSON.parse(readFileSync(file, 'utf8'));
  return withExitStatus(
    { passed: stats.expected, failed: stats.unexpected + stats.flaky, skipped: stats.skipped },
    succeeded,
  );
}

/** @type {ReturnType<typeof prepareDigests> | undefined} */
let nodeDigests;

/** The smoke test and the digests in another browser, if it is installed. @param {string} name @returns {Promise<Tally>} */
async function otherBrowser(name) {
  const tests = [
    () => runSmokeTest(name),
    async () => compareDigests(name, await (nodeDigests ??= prepareDigests(runsAll ? 1 : DIGEST_SAMPLING))),
  ];
  if (!browsers[name].find()) {
    console.log(`Skipped: ${name} was not found. Install ${browsers[name].requirement}.`);
    return { passed: 0, failed: 0, skipped: tests.length };
  }
  let passed = 0;
  for (const test of tests)
    if (await test().catch((error) => console.error(`${name}: FAILED, ${error.message}`))) passed++;
  return { passed, failed: tests.length - passed, skipped: 0 };
}

/** @type {Record<string, () => Tally | Promise<Tally>>} */
const steps = {
  types: () => check(runTool('typescript/bin/tsc', ['-p', '.'])),
  // `npm run format` fixes these errors.
  format: () => check(runTool('@biomejs/biome/bin/biome', ['format', 'src', 'tests', 'vite.config.ts'])),
  lint: () =>
    check(
      runTool('oxlint/bin/oxlint', [
        '--tsconfig=tsconfig.json',
        '--type-aware',
        'src',
        'tests',
        'vite.config.ts',
      ]),
    ),
  unit,
  build: () => {
    // Remove the previous build, so that browser tests never run against stale files.
    rmSync(join(root, 'dist'), { recursive: true, force: true });
    return check(runTool('vite/bin/vite.js', ['build', '--logLevel=warn']));
  },
  browser,
  firefox: () => otherBrowser('Firefox'),
  webkit: () => otherBrowser('WebKit'),
};

if (runsAll) process.env.MURMURATION_SAMPLE = 'all';
const chosen = process.argv.slice(2).filter((argument) => argument !== '--all');
const unknown = chosen.filter((name) => !(name in steps));
if (unknown.length > 0) {
  console.error(`Unknown step: ${unknown.join(', ')}; expected one of ${Object.keys(steps).join(', ')}.`);
  process.exit(1);
}

mkdirSync(output, { recursive: true });
const total = { passed: 0, failed: 0, skipped: 0 };
const rows = [];
for (const [name, step] of Object.entries(steps)) {
  if (chosen.length > 0 ? !chosen.includes(name) : name === 'webkit' && !runsAll) continue;
  console.log(`\n── ${name} ${'─'.repeat(60 - name.length)}`);
  const start = Date.now();
  const tally = await step();
  const seconds = ((Date.now() - start) / 1000).toFixed(0).padStart(4);
  total.passed += tally.passed;
  total.failed += tally.failed;
  total.skipped += tally.skipped;
  const skipped = tally.skipped > 0 ? `, ${tally.skipped} skipped` : '';
  rows.push(`${name.padEnd(8)}${seconds} s  ${tally.passed} passed, ${tally.failed} failed${skipped}`);
}

console.log(`\n── summary ${'─'.repeat(53)}`);
for (const row of rows) console.log(row);
if (total.skipped > 0) console.log(`${total.skipped} skipped; see the output above.`);
console.log(`${total.passed} passed, ${total.failed} failed`);
process.exitCode = total.failed > 0 ? 1 : 0;
