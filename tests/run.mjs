/**
 * `npm test`: runs the types, format, lint, build, unit, browser and firefox steps, even if one fails, and prints the totals.
 * `--merge` adds the webkit step, the lint rules that need types and every test file, with samples of the long sweeps.
 * `--all` runs every case, and goes on from what it has passed on the same tree.
 * At any level, names of steps or paths of test files select those. `--changed` keeps to the tests that the edits since
 * HEAD, or since `--since COMMIT`, reach. `--failed` repeats what failed, at the level at which it did.
 */
import { existsSync, mkdirSync } from 'node:fs';
import { join, relative } from 'node:path';
import { parseArgs } from 'node:util';
import { addUp, hasQuickTest, listFiles, root, stepOf, steps } from './tools/runner/steps.mjs';
import { findCommit, readLastFullRun, storeLastFullRun } from './tools/selection/git.mjs';
import {
  hashTree,
  highestLevel,
  noteOutcome,
  readRecord,
  resumeFullRun,
  writeRecord,
} from './tools/selection/record.mjs';

/** @typedef {import('./tools/selection/record.mjs').Tally} Tally */

const SLOWEST_FILES = 20;
const { values: flags, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    merge: { type: 'boolean' },
    all: { type: 'boolean' },
    changed: { type: 'boolean' },
    since: { type: 'string' },
    failed: { type: 'boolean' },
  },
});

/** @param {string} name */
const isKnown = (name) => name in steps || (stepOf(name) !== name && existsSync(join(root, name)));
const chosen = positionals.map((name) => (name in steps ? name : relative(root, name).replaceAll('\\', '/')));
const unknown = chosen.filter((name) => !isKnown(name));
if (unknown.length > 0) {
  const expected = `a test file or one of ${Object.keys(steps).join(', ')}`;
  console.error(`Unknown step: ${unknown.join(', ')}; expected ${expected}.`);
  process.exit(1);
}

mkdirSync(join(root, 'tests', 'output'), { recursive: true });
const recordFile = join(root, 'tests', 'output', 'record.json');
const record = readRecord(recordFile);
for (const name of Object.keys(record.failures)) if (!isKnown(name)) delete record.failures[name];
const level = highestLevel([
  flags.merge ? 'merge' : 'quick',
  flags.all ? 'all' : 'quick',
  ...(flags.failed ? Object.values(record.failures) : []),
]);

/** The steps of a stage run side by side. The long steps of the higher levels each keep the cores busy alone. */
const stages =
  level === 'quick'
    ? [
        ['types', 'format', 'lint', 'build'],
        ['browser', 'firefox', 'webkit'],
      ]
    : [['types', 'format', 'lint', 'build'], ['unit'], ['browser'], ['firefox'], ['webkit']];
/** These run beside all stages. The quick unit tests outlast the first, and would leave a core idle. */
const spanning = level === 'quick' ? ['unit'] : [];

/** A step's test files, or the step itself if it has none. @param {string} name */
const expand = (name) => (name === 'unit' || name === 'browser' ? listFiles(name, level) : [name]);

/** The test files to run, and the steps that have none. @returns {Promise<string[]>} */
async function select() {
  /** @param {string} name */
  const isChosen = (name) => chosen.length === 0 || chosen.includes(name) || chosen.includes(stepOf(name));
  if (flags.failed) return Object.keys(record.failures).flatMap(expand).filter(isChosen);
  if (flags.changed || flags.since)
    return ['types', 'format', 'lint', ...(await listReached())].filter(isChosen);
  if (chosen.length > 0) return chosen.flatMap(expand);
  return Object.keys(steps)
    .filter((name) => level !== 'quick' || name !== 'webkit')
    .flatMap(expand);
}

async function listReached() {
  const { fitBudget, listChangedFiles, listReachedSpecs, listReachedTests, mapImporters } = await import(
    './tools/selection/changed.ts'
  );
  const [changed, importers] = [listChangedFiles(flags.since ?? 'HEAD'), mapImporters()];
  const tests = listReachedTests(changed, importers).filter(isKnown);
  const specs = listReachedSpecs(changed, importers);
  const reached = [...tests, ...specs];
  const kept =
    level === 'quick'
      ? [...fitBudget(tests, changed, record.seconds), ...specs.filter(hasQuickTest)]
      : reached;
  console.log(`Changed files: ${changed.length}. Test files that they reach: ${reached.length}.`);
  if (kept.length < reached.length)
    console.log(`Running the nearest ${kept.length}. Add --merge for the rest.`);
  return kept;
}

/** Tells the tests what has changed since the last full run, and returns the files that run whole. */
async function widen() {
  const commit = readLastFullRun();
  const name = `the last full run (${commit.slice(0, 9)})`;
  try {
    if (!findCommit(commit)) throw new Error('this checkout lacks that commit.');
    const { changes, wholeFiles, lines } = (await import('./tools/selection/widening.ts')).findWidening(
      commit,
    );
    process.env.MURMURATION_CHANGES = JSON.stringify(changes);
    console.log([`Changes since ${name}, which widen the samples:`, ...lines].join('\n  '));
    return wholeFiles;
  } catch (error) {
    // A source file that does not load is for the steps to report.
    console.log(
      `Using the default sample. Cannot compare with ${name}: ${error instanceof Error ? error.message : error}`,
    );
    return [];
  }
}

const selection = [...new Set(await select())];
const hasTests = selection.some((name) => stepOf(name) !== name);
const wholeFiles = level === 'merge' && hasTests ? await widen() : [];
/** The files and steps that need not run again. Only a full run's outlast it. */
const passed = level === 'all' ? resumeFullRun(record, hashTree(root)) : {};
/** The files that have ended in this run. @type {import('./tools/runner/events.mjs').FileEvent[]} */
const ended = [];
/** The tests that failed or needed a retry, as lines for the summary. @type {string[]} */
const mishaps = [];

/** @param {string} name A file or a step. @param {Tally} tally */
function note(name, tally) {
  noteOutcome(record, name, tally.failed === 0, level);
  if (tally.failed === 0) passed[name] = tally;
  writeRecord(recordFile, record);
}

/** A failure is printed at once, also while its step's output is held. @type {import('./tools/runner/steps.mjs').Job['report']} */
function report(event) {
  if (event.kind === 'ended') {
    ended.push(event);
    record.seconds[event.file] = Number(event.seconds.toFixed(1));
    return note(event.file, event.tally);
  }
  const line = `${event.kind.toUpperCase()} ${event.file} > ${event.title}`;
  mishaps.push(line);
  console.log(`\n${line}\n${event.message.replaceAll(/^/gm, '    ')}`);
}

/** @param {string} step @param {Omit<import('./tools/runner/steps.mjs').Job, 'files' | 'isWhole'>} job @param {string[]} files */
async function runFiles(step, job, files) {
  const tallies = [];
  for (const isWhole of [false, true]) {
    const group = files.filter((file) => (level === 'all' || wholeFiles.includes(file)) === isWhole);
    if (group.length > 0) tallies.push(await steps[step]({ ...job, files: group, isWhole }));
  }
  const tally = addUp(tallies);
  if (tally.failed > 0) {
    // A file that never ended must be repeated. If only the tool itself failed, any file may be the cause.
    const isExplained = ended.some((one) => files.includes(one.file) && one.tally.failed > 0);
    for (const file of files) if (!(isExplained && file in passed)) noteOutcome(record, file, false, level);
  }
  // A record may name the step, in place of all its files.
  if (expand(step).every((file) => selection.includes(file))) noteOutcome(record, step, true, level);
  writeRecord(recordFile, record);
  return tally;
}

/** A step that runs alone prints as it goes. Beside others, it prints when it ends. @param {string} step @param {boolean} sharesCores */
async function runStep(step, sharesCores) {
  let held = '';
  /** @param {string} text */
  const write = (text) => {
    if (sharesCores) held += text;
    else process.stdout.write(text);
  };
  write(`\n── ${step} ${'─'.repeat(60 - step.length)}\n`);
  const start = Date.now();
  const names = selection.filter((name) => stepOf(name) === step);
  // Other runs replace `dist`, so it is always built again.
  const left = step === 'build' ? [step] : names.filter((name) => !(name in passed));
  const tallies = names.filter((name) => !left.includes(name)).map((name) => passed[name]);
  if (tallies.length > 0)
    write(`${tallies.length} of ${names.length} have passed on this tree, and do not run again.\n`);
  const job = { level, sharesCores, write, report };
  if (left.includes(step)) {
    const tally = await steps[step]({ ...job, files: [], isWhole: level === 'all' });
    // A missing browser clears no failure.
    if (tally.skipped === 0 || !(step in record.failures)) note(step, tally);
    tallies.push(tally);
  } else tallies.push(await runFiles(step, job, left));
  process.stdout.write(held);
  return { step, seconds: (Date.now() - start) / 1000, ...addUp(tallies) };
}

/** @param {string} step @returns {boolean} */
const isSelected = (step) =>
  selection.some((name) => stepOf(name) === step) ||
  (step === 'build' && ['browser', 'firefox', 'webkit'].some(isSelected));

function printSlowestFiles() {
  console.log(`\n── slowest files ${'─'.repeat(47)}`);
  for (const { file, seconds } of ended.toSorted((a, b) => b.seconds - a.seconds).slice(0, SLOWEST_FILES))
    console.log(`${seconds.toFixed(0).padStart(5)} s  ${file}`);
  console.log('tests/output/record.json has the seconds of every file.');
}

/** Once all its pieces have passed, the next full run starts afresh, and merge checks compare with this commit. */
function concludeFullRun() {
  const left = Object.keys(steps)
    .flatMap(expand)
    .filter((name) => !(name in passed));
  if (left.length > 0)
    return console.log(
      `The full run has ${left.length} files and steps left, which \`npm test -- --all\` runs.`,
    );
  delete record.fullRun;
  writeRecord(recordFile, record);
  if (storeLastFullRun())
    console.log('The full run has passed. Commit tests/tools/selection/lastFullRun.json.');
}

if (flags.failed && selection.length === 0) console.log('No failure is on record.');
const results = [];
const beside = spanning.filter(isSelected);
const spanningResults = Promise.all(beside.map((step) => runStep(step, stages.flat().some(isSelected))));
for (const stage of stages) {
  const names = stage.filter(isSelected);
  const running = [...names, ...beside];
  if (running.length > 1) console.log(`\nRunning ${running.join(', ')} side by side…`);
  results.push(...(await Promise.all(names.map((step) => runStep(step, running.length > 1)))));
}
results.push(...(await spanningResults));

if (level !== 'quick' && ended.length > 0) printSlowestFiles();
console.log(`\n── summary ${'─'.repeat(53)}`);
for (const line of mishaps) console.log(line);
for (const { step, seconds, passed, failed, skipped } of results) {
  const counts = `${passed} passed, ${failed} failed${skipped > 0 ? `, ${skipped} skipped` : ''}`;
  console.log(`${step.padEnd(8)}${seconds.toFixed(0).padStart(4)} s  ${counts}`);
}
console.log(`${'in all'.padEnd(8)}${process.uptime().toFixed(0).padStart(4)} s`);
const total = addUp(results);
if (level === 'all') concludeFullRun();
if (total.failed > 0) console.log('`npm test -- --failed` repeats what failed.');
if (total.skipped > 0) console.log(`${total.skipped} skipped; see the output above.`);
console.log(`${total.passed} passed, ${total.failed} failed`);
process.exitCode = total.failed > 0 ? 1 : 0;
