/**
 * `npm test`: runs the types, format, lint, build, unit, browser and firefox steps, even if one fails, and prints the totals.
 * `npm test -- unit browser` selects steps. `--all` adds the webkit step, the lint rules that need types, the unit tests
 * named `*.slow.test.ts`, the browser tests that are not tagged `@quick`, and every case of the sampled suites.
 * `--changed` keeps to the tests that the edits since HEAD, or since `--since COMMIT`, reach. `--failed` repeats what failed.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { chromiumOrInstall } from '../src/node/tools/chromium.mjs';
import { browsers, withBrowser } from './crossBrowser/browsers.mjs';
import { runSmokeTest } from './crossBrowser/smoke.mjs';
import { compareDigests, prepareDigests } from './digest/compare.mjs';
import { noteOutcome, readRecord, writeRecord } from './selection/record.mjs';

const root = fileURLToPath(new URL('..', import.meta.url));
const output = join(root, 'tests', 'output');
const recordFile = join(output, 'record.json');
const record = readRecord(recordFile);
const { values: flags, positionals: chosen } = parseArgs({
  allowPositionals: true,
  options: {
    all: { type: 'boolean' },
    changed: { type: 'boolean' },
    since: { type: 'string' },
    failed: { type: 'boolean' },
  },
});
const runsAll = flags.all || (flags.failed && Object.values(record.failures).includes('all'));
const kind = runsAll ? 'all' : 'quick';
/** By default, other browsers compute one digest in this many. */
const DIGEST_SAMPLING = 16;
const SLOWEST_FILES = 20;
/** @typedef {{ passed: number, failed: number, skipped: number }} Tally */
/** @typedef {(text: string) => void} Write */

/** The steps of a stage run side by side. The long steps of the full run each keep the cores busy alone. */
const stages = runsAll
  ? [['types', 'format', 'lint', 'build'], ['unit'], ['browser'], ['firefox'], ['webkit']]
  : [
      ['types', 'format', 'lint', 'build'],
      ['browser', 'firefox', 'webkit'],
    ];
/** These run beside all stages. The quick unit tests outlast the first, and would leave a core idle. */
const spanning = runsAll ? [] : ['unit'];

/** @param {string} path */
const exists = (path) => existsSync(join(root, path));

/** Steps to run whole, and test files. @returns {Promise<string[]>} */
async function select() {
  if (flags.failed) return Object.keys(record.failures);
  if (flags.changed || flags.since) return ['types', 'format', 'lint', ...(await listReached())];
  return [...spanning, ...stages.flat()].filter(
    (name) => runsAll || name !== 'webkit' || chosen.includes(name),
  );
}

async function listReached() {
  await import('./helpers/registerTypeScript.mjs');
  const { fitBudget, listChangedFiles, listReachedSpecs, listReachedTests, mapImporters } = await import(
    './selection/changed.ts'
  );
  const [changed, importers] = [listChangedFiles(flags.since ?? 'HEAD'), mapImporters()];
  const tests = listReachedTests(changed, importers).filter(exists);
  const specs = listReachedSpecs(changed, importers);
  const reached = [...tests, ...specs];
  const kept = runsAll
    ? reached
    : [...fitBudget(tests, changed, record.seconds), ...specs.filter(hasQuickTest)];
  console.log(`Changed files: ${changed.length}. Test files that they reach: ${reached.length}.`);
  if (kept.length < reached.length)
    console.log(`Running the nearest ${kept.length}. Add --all for the rest.`);
  return kept;
}

/** The step that runs a test file. @param {string} name */
function stepOf(name) {
  if (name.endsWith('.test.ts')) return 'unit';
  return name.endsWith('.spec.ts') ? 'browser' : name;
}

/** @param {string} step @returns {boolean} */
function isSelected(step) {
  if (chosen.length > 0 && !chosen.includes(step)) return false;
  const isNeeded = step === 'build' && ['browser', 'firefox', 'webkit'].some(isSelected);
  return isNeeded || selection.some((name) => stepOf(name) === step);
}

/** Empty if the step runs whole. @param {string} step */
const filesOf = (step) => (selection.includes(step) ? [] : selection.filter((name) => stepOf(name) === step));

/** The type checker and the linter are Go programs, which this lets collect garbage less often. */
const rareCollection = { GOGC: '400' };
const checkedPaths = ['src', 'tests', 'vite.config.ts'];

/** Runs a tool from node_modules and returns whether it succeeded. @param {Write} write @param {string} script @param {string[]} options */
async function runTool(write, script, options, environment = {}) {
  const child = spawn(process.execPath, [join(root, 'node_modules', script), ...options], {
    cwd: root,
    stdio: ['ignore', 'pipe', 'pipe'],
    env: { ...process.env, ...environment },
  });
  for (const stream of [child.stdout, child.stderr]) stream.setEncoding('utf8').on('data', write);
  const [status] = await once(child, 'close');
  return status === 0;
}

/** Counts a pass-or-fail step as one test. @param {boolean} succeeded @returns {Tally} */
const check = (succeeded) => ({ passed: succeeded ? 1 : 0, failed: succeeded ? 0 : 1, skipped: 0 });

/** Counts a nonzero exit code as a failure even if no test failed. @param {Tally} tally @param {boolean} succeeded */
const withExitStatus = (tally, succeeded) =>
  succeeded || tally.failed > 0 ? tally : { ...tally, failed: 1 };

/** The seconds that each test file took. @type {Map<string, number>} */
const secondsByFile = new Map();

/** @param {string} path @param {number} seconds @param {boolean} hasPassed */
function noteFile(path, seconds, hasPassed) {
  const name = relative(root, path).replaceAll('\\', '/');
  secondsByFile.set(name, seconds);
  record.seconds[name] = Number(seconds.toFixed(1));
  noteOutcome(record, name, hasPassed, kind);
}

/** A step counts as failed itself unless one of its files has failed in its place. @param {string} step @param {Tally} tally */
function noteStep(step, { passed, failed }) {
  const hasFailedFile = [...secondsByFile.keys()].some(
    (name) => stepOf(name) === step && name in record.failures,
  );
  if (failed > 0 && !hasFailedFile) noteOutcome(record, step, false, kind);
  else if (passed > 0 && selection.includes(step)) noteOutcome(record, step, true, kind);
  writeRecord(recordFile, record);
}

/** @typedef {{ file: string, suites?: Suite[], specs: { tests: { status: string, results: { duration: number }[] }[] }[] }} Suite */
/** The milliseconds of a suite in Playwright's report. @param {Suite} suite @returns {number} */
function durationOf({ specs, suites = [] }) {
  const own = specs.flatMap(({ tests }) =>
    tests.flatMap(({ results }) => results.map(({ duration }) => duration)),
  );
  return [...own, ...suites.map(durationOf)].reduce((sum, duration) => sum + duration, 0);
}

/** @param {Suite} suite @returns {boolean} */
const hasSuitePassed = ({ specs, suites = [] }) =>
  specs.every(({ tests }) => tests.every(({ status }) => status === 'expected' || status === 'skipped')) &&
  suites.every(hasSuitePassed);

function printSlowestFiles() {
  console.log(`\n── slowest files ${'─'.repeat(47)}`);
  for (const [file, seconds] of [...secondsByFile].sort((a, b) => b[1] - a[1]).slice(0, SLOWEST_FILES))
    console.log(`${seconds.toFixed(0).padStart(5)} s  ${file}`);
}

/** @param {Write} write @returns {Promise<Tally>} */
async function unit(write) {
  const file = join(output, 'vitest.json');
  rmSync(file, { force: true });
  const files = filesOf('unit');
  const succeeded = await runTool(write, 'vitest/vitest.mjs', [
    'run',
    ...files,
    '--reporter=default',
    '--reporter=json',
    `--outputFile.json=${file}`,
    // Each worker loads and compiles the engine, and other steps need cores too.
    ...(runsAll || files.length > 0 ? [] : ['--exclude=**/*.slow.test.ts', '--maxWorkers=50%']),
  ]);
  if (!existsSync(file)) return check(false);
  const report = JSON.parse(readFileSync(file, 'utf8'));
  for (const { name, startTime, endTime, status } of report.testResults)
    noteFile(name, (endTime - startTime) / 1000, status !== 'failed');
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

/** @param {string} path */
const hasQuickTest = (path) => readFileSync(join(root, path), 'utf8').includes('@quick');

/** The files that have a quick test. Naming them spares loading all the others. */
const listQuickSpecs = () =>
  readdirSync(join(root, 'tests', 'browser'), { recursive: true, encoding: 'utf8' })
    .map((path) => `tests/browser/${path.replaceAll('\\', '/')}`)
    .filter((path) => path.endsWith('.spec.ts') && hasQuickTest(path));

/** @param {Write} write @returns {Promise<Tally>} */
async function browser(write) {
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
  const file = join(output, 'playwright.json');
  rmSync(file, { force: true });
  const files = filesOf('browser');
  const filters = runsAll ? files : [...(files.length > 0 ? files : listQuickSpecs()), '--grep', '@quick'];
  const options = ['test', '-c', 'tests/browser/playwright.config.ts', ...filters];
  const succeeded = await runTool(write, '@playwright/test/cli.js', options, {
    MURMURATION_CHROMIUM: chromium,
    PLAYWRIGHT_JSON_OUTPUT_FILE: file,
  });
  if (!existsSync(file)) return check(false);
  const { stats, suites } = JSON.parse(readFileSync(file, 'utf8'));
  for (const suite of suites)
    noteFile(join(root, 'tests', 'browser', suite.file), durationOf(suite) / 1000, hasSuitePassed(suite));
  return withExitStatus(
    { passed: stats.expected, failed: stats.unexpected + stats.flaky, skipped: stats.skipped },
    succeeded,
  );
}

/** @type {ReturnType<typeof prepareDigests> | undefined} */
let nodeDigests;
const prepareOnce = () => (nodeDigests ??= prepareDigests(runsAll ? 1 : DIGEST_SAMPLING));

/** The smoke test and the digests in another browser, if it is installed. @param {string} name @param {Write} write @returns {Promise<Tally>} */
async function otherBrowser(name, write) {
  /** @param {string} line */
  const log = (line) => write(`${line}\n`);
  /** @type {((visit: import('./crossBrowser/browsers.mjs').Visit) => Promise<boolean>)[]} */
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

/** @type {Record<string, (write: Write) => Promise<Tally>>} */
const steps = {
  // Each further checker would work out the shared types again.
  types: (write) =>
    runTool(write, 'typescript/bin/tsc', ['-p', '.', '--checkers', '1'], rareCollection).then(check),
  // `npm run format` fixes these errors.
  format: (write) => runTool(write, '@biomejs/biome/bin/biome', ['format', ...checkedPaths]).then(check),
  lint(write) {
    // The rules that need types work them all out again, which takes ten times as long as the other rules.
    const options = ['--tsconfig=tsconfig.json', ...(runsAll ? ['--type-aware'] : []), ...checkedPaths];
    return runTool(write, 'oxlint/bin/oxlint', options, rareCollection).then(check);
  },
  build(write) {
    // Remove the previous build, so that browser tests never run against stale files.
    rmSync(join(root, 'dist'), { recursive: true, force: true });
    return runTool(write, 'vite/bin/vite.js', ['build', '--logLevel=warn']).then(check);
  },
  unit,
  browser,
  firefox: (write) => otherBrowser('Firefox', write),
  webkit: (write) => otherBrowser('WebKit', write),
};

/** A step that runs alone prints as it goes. Beside others, it prints when it ends. @param {string} name @param {boolean} isAlone */
async function runStep(name, isAlone) {
  let held = '';
  /** @type {Write} */
  const write = isAlone ? (text) => process.stdout.write(text) : (text) => (held += text);
  write(`\n── ${name} ${'─'.repeat(60 - name.length)}\n`);
  const start = Date.now();
  const tally = await steps[name](write);
  process.stdout.write(held);
  noteStep(name, tally);
  return { name, seconds: (Date.now() - start) / 1000, ...tally };
}

if (runsAll) process.env.MURMURATION_SAMPLE = 'all';
const unknown = chosen.filter((name) => !(name in steps));
if (unknown.length > 0) {
  console.error(`Unknown step: ${unknown.join(', ')}; expected one of ${Object.keys(steps).join(', ')}.`);
  process.exit(1);
}

mkdirSync(output, { recursive: true });
for (const name of Object.keys(record.failures))
  if (!(name in steps || exists(name))) delete record.failures[name];
const selection = await select();
if (selection.length === 0) console.log('No failure is on record.');
const results = [];
const beside = spanning.filter(isSelected);
const spanningResults = Promise.all(beside.map((name) => runStep(name, !stages.flat().some(isSelected))));
for (const stage of stages) {
  const names = stage.filter(isSelected);
  const running = [...names, ...beside];
  if (running.length > 1) console.log(`\nRunning ${running.join(', ')} side by side…`);
  results.push(...(await Promise.all(names.map((name) => runStep(name, running.length === 1)))));
}
results.push(...(await spanningResults));

if (runsAll && secondsByFile.size > 0) printSlowestFiles();
console.log(`\n── summary ${'─'.repeat(53)}`);
const total = { passed: 0, failed: 0, skipped: 0 };
for (const { name, seconds, passed, failed, skipped } of results) {
  total.passed += passed;
  total.failed += failed;
  total.skipped += skipped;
  const counts = `${passed} passed, ${failed} failed${skipped > 0 ? `, ${skipped} skipped` : ''}`;
  console.log(`${name.padEnd(8)}${seconds.toFixed(0).padStart(4)} s  ${counts}`);
}
console.log(`${'in all'.padEnd(8)}${process.uptime().toFixed(0).padStart(4)} s`);
if (total.failed > 0) console.log('`npm test -- --failed` repeats what failed.');
if (total.skipped > 0) console.log(`${total.skipped} skipped; see the output above.`);
console.log(`${total.passed} passed, ${total.failed} failed`);
process.exitCode = total.failed > 0 ? 1 : 0;
