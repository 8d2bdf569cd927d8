/** The steps of `npm test`. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { chromiumOrInstall } from '../../../src/node/tools/chromium.mjs';
import { browsers, withBrowser } from '../crossBrowser/browsers.mjs';
import { runSmokeTest } from '../crossBrowser/smoke.mjs';
import { compareDigests, prepareDigests } from '../digest/compare.mjs';
import { EVENT_PIPE } from './events.mjs';

/** @typedef {import('../selection/record.mjs').Level} Level */
/** @typedef {import('../selection/record.mjs').Tally} Tally */
/**
 * @typedef {object} Job
 * @property {Level} level
 * @property {string[]} files The test files, for a step that has any.
 * @property {boolean} isWhole Whether they run every case.
 * @property {boolean} sharesCores Whether other steps run meanwhile.
 * @property {(text: string) => void} write
 * @property {(event: import('./events.mjs').TestEvent | import('./events.mjs').FileEvent) => void} report
 */

export const root = fileURLToPath(new URL('../../..', import.meta.url));
/** Except in a full run, other browsers compute one digest in this many. */
const DIGEST_SAMPLING = 16;
/** The type checker and the linter are Go programs, which this lets collect garbage less often. */
const rareCollection = { GOGC: '400' };
const checkedPaths = ['src', 'tests', 'vite.config.ts'];

/** The step that runs a test file. @param {string} name */
export function stepOf(name) {
  if (name.endsWith('.test.ts')) return 'unit';
  return name.endsWith('.spec.ts') ? 'browser' : name;
}

const testFiles = readdirSync(join(root, 'tests'), { recursive: true, encoding: 'utf8' })
  .map((path) => `tests/${path.replaceAll('\\', '/')}`)
  .filter((path) => stepOf(path) !== path && !/\/node_modules\/|^tests\/output\//.test(path))
  .toSorted();

/** Whether plain `npm test` runs any test of a file. @param {string} path */
export const hasQuickTest = (path) =>
  stepOf(path) === 'unit'
    ? !path.endsWith('.slow.test.ts')
    : readFileSync(join(root, path), 'utf8').includes('@quick');

/** A step's test files. @param {string} step @param {Level} level */
export const listFiles = (step, level) =>
  testFiles.filter((path) => stepOf(path) === step && (level !== 'quick' || hasQuickTest(path)));

/** @param {Tally[]} tallies @returns {Tally} */
export function addUp(tallies) {
  /** @param {keyof Tally} key */
  const sum = (key) => tallies.reduce((total, tally) => total + tally[key], 0);
  return { passed: sum('passed'), failed: sum('failed'), skipped: sum('skipped') };
}

/** Counts a pass-or-fail step as one test. @param {boolean} succeeded @returns {Tally} */
const check = (succeeded) => ({ passed: succeeded ? 1 : 0, failed: succeeded ? 0 : 1, skipped: 0 });

/** Runs a tool from node_modules and returns whether it succeeded. @param {Job} job @param {string} script @param {string[]} options */
async function runTool({ write, report }, script, options, environment = {}) {
  const child = spawn(process.execPath, [join(root, 'node_modules', script), ...options], {
    cwd: root,
    stdio: ['ignore', 'pipe', 'pipe', 'pipe'],
    env: { ...process.env, ...environment },
  });
  for (const stream of [child.stdout, child.stderr]) stream?.setEncoding('utf8').on('data', write);
  const input = /** @type {NodeJS.ReadableStream} */ (child.stdio[EVENT_PIPE]);
  createInterface({ input }).on('line', (line) => report(JSON.parse(line)));
  const [status] = await once(child, 'close');
  return status === 0;
}

/** Runs Vitest or Playwright. A nonzero exit code counts as a failure even if no test failed. @param {Job} job @param {string} script @param {string[]} options */
async function runTests(job, script, options, environment = {}) {
  /** @type {Tally[]} */
  const tallies = [];
  /** @type {Job['report']} */
  const report = (event) => {
    if (event.kind === 'ended') tallies.push(event.tally);
    job.report(event);
  };
  const sample = job.isWhole ? { MURMURATION_SAMPLE: 'all' } : {};
  const succeeded = await runTool({ ...job, report }, script, options, { ...environment, ...sample });
  const tally = addUp(tallies);
  return succeeded || tally.failed > 0 ? tally : { ...tally, failed: 1 };
}

/** @param {Job} job @returns {Promise<Tally>} */
function unit(job) {
  const { files, sharesCores } = job;
  const others = listFiles('unit', 'all').filter((path) => !files.includes(path));
  return runTests(job, 'vitest/vitest.mjs', [
    'run',
    // A list of all files would be too long for a command on Windows.
    ...(files.length < others.length ? files : others.map((path) => `--exclude=${path}`)),
    '--reporter=default',
    '--reporter=./tests/tools/runner/vitestReporter.mjs',
    // Each worker loads and compiles the engine, and other steps need cores too.
    ...(sharesCores ? ['--maxWorkers=50%'] : []),
  ]);
}

/** @param {Job} job @returns {Promise<Tally>} */
async function browser(job) {
  const { files, level, write } = job;
  if (!existsSync(join(root, 'dist', 'index.html'))) {
    write('dist/index.html is missing; the build step must succeed first.\n');
    return check(false);
  }
  let chromium;
  try {
    chromium = chromiumOrInstall();
  } catch (error) {
    write(`${error instanceof Error ? error.message : error}\n`);
    return check(false);
  }
  const options = [
    'test',
    '--config=tests/browser/playwright.config.ts',
    '--reporter=list,./tests/tools/runner/playwrightReporter.mjs',
    `--retries=${level === 'merge' ? 1 : 0}`,
    ...(level === 'quick' ? ['--grep=@quick'] : []),
    // These tests are variants of others, or slow.
    ...(job.isWhole ? [] : ['--grep-invert=@all']),
    ...files,
  ];
  return runTests(job, '@playwright/test/cli.js', options, { MURMURATION_CHROMIUM: chromium });
}

/** @type {ReturnType<typeof prepareDigests> | undefined} */
let nodeDigests;

/** The smoke test and the digests in another browser, if it is installed. @param {string} name @param {Job} job @returns {Promise<Tally>} */
async function otherBrowser(name, { level, write }) {
  const prepareOnce = () => (nodeDigests ??= prepareDigests(level === 'all' ? 1 : DIGEST_SAMPLING));
  /** @param {string} line */
  const log = (line) => write(`${line}\n`);
  /** @type {((visit: import('../crossBrowser/browsers.mjs').Visit) => Promise<boolean>)[]} */
  const tests = [
    (visit) => runSmokeTest(name, visit, log),
    async (visit) => compareDigests(name, visit, await prepareOnce(), log),
  ];
  if (!browsers[name].find()) {
    log(`Skipped: ${name} was not found. Install ${browsers[name].requirement}.`);
    return { passed: 0, failed: 0, skipped: tests.length };
  }
  // The digests are built during the smoke test. Their own test reports a failure.
  prepareOnce().catch(() => {});
  let passed = 0;
  await withBrowser(name, async (visit) => {
    for (const test of tests)
      if (await test(visit).catch((error) => log(`${name}: FAILED, ${error.message}`))) passed++;
  });
  return { passed, failed: tests.length - passed, skipped: 0 };
}

/** @type {Record<string, (job: Job) => Promise<Tally>>} */
export const steps = {
  // Each further checker would work out the shared types again.
  types: (job) =>
    runTool(
      job,
      'typescript/bin/tsc',
      ['-b', '.', 'src/node/tools/browsers.json', '--checkers', '1'],
      rareCollection,
    ).then(check),
  // `npm run format` fixes these errors.
  format: (job) => runTool(job, '@biomejs/biome/bin/biome', ['format', ...checkedPaths]).then(check),
  lint(job) {
    // The rules that need types work them all out again, which takes ten times as long as the other rules.
    const options = [
      '--tsconfig=tsconfig.json',
      ...(job.level === 'quick' ? [] : ['--type-aware']),
      ...checkedPaths,
    ];
    return runTool(job, 'oxlint/bin/oxlint', options, rareCollection).then(check);
  },
  build(job) {
    // Remove the previous build, so that browser tests never run against stale files.
    rmSync(join(root, 'dist'), { recursive: true, force: true });
    return runTool(job, 'vite/bin/vite.js', ['build', '--logLevel=warn']).then(check);
  },
  unit,
  browser,
  firefox: (job) => otherBrowser('Firefox', job),
  webkit: (job) => otherBrowser('WebKit', job),
};
