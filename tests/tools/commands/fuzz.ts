import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { parseArgs } from 'node:util';
import { Worker } from 'node:worker_threads';
import { fuzzers } from '../fuzz/index.ts';
import { type Fuzzer, formatError, type TimeRequest, type ResponsivenessCheck } from '../fuzz/fuzzer.ts';
import { responsivenessChecks } from '../fuzz/responsiveness.ts';

const allChecks = { ...fuzzers, ...responsivenessChecks };
const MAX_RESPONSE_MS = 50;

const HELP = `Fuzzes the input readers and the engine. Each case is reproducible from its number.
  --kind NAME       ${Object.entries(allChecks)
    .map(([name, { description }]) => `${name}: ${description}`)
    .join('\n                    ')}
  --cases N         cases per kind (default 1000)
  --from N          first case (default 0)
  --slices N        maximum time slices per run in the responsiveness checks
Exits 1 if a case hangs or throws an unclear error, or a worker takes more than ${MAX_RESPONSE_MS} ms to respond.`;

const { values } = parseArgs({
  options: {
    kind: { type: 'string' },
    cases: { type: 'string', default: '1000' },
    from: { type: 'string', default: '0' },
    slices: { type: 'string' },
    /** Internal: marks the child process that runs the cases. */
    works: { type: 'boolean', default: false },
    help: { type: 'boolean' },
  },
});

/** CPU time after which a case counts as hung. */
const HANG_SECONDS = 10;
/** Cases per progress line. */
const PROGRESS_INTERVAL = 500;

const first = Number(values.from);
const getEndSeed = (name: string): number =>
  Math.max(first, Math.min(first + Number(values.cases), responsivenessChecks[name]?.cases ?? Infinity));

/** Starts a thread that kills this process if one case or response uses too much CPU. Returns its reset. */
function startWatchdog(): () => void {
  const now = new Int32Array(new SharedArrayBuffer(4)).fill(-1);
  const watcher = `
    const { now, seconds } = require('node:worker_threads').workerData;
    let [begun, since] = [-1, 0];
    setInterval(() => {
      const { user } = process.cpuUsage();
      if (now[0] !== begun) [begun, since] = [now[0], user];
      else if (user - since > 1e6 * seconds) process.kill(process.pid, 'SIGKILL');
    }, 500);`;
  new Worker(watcher, { eval: true, workerData: { now, seconds: HANG_SECONDS } }).unref();
  return () => void (now[0] += 1);
}

function runFuzzCase({ runCase, maxCpuMs = Infinity }: Fuzzer, seed: number): string | null {
  let best = Infinity;
  // Retry, because JIT compilation or garbage collection can slow down one attempt.
  for (let attempt = 0; attempt < 3; attempt++) {
    const before = process.cpuUsage();
    const failure = runCase(seed);
    if (failure !== null) return failure;
    best = Math.min(best, process.cpuUsage(before).user / 1000);
    if (best <= maxCpuMs) return null;
  }
  return `takes ${Math.round(best)} ms of CPU time; expected at most ${maxCpuMs}`;
}

async function runResponsivenessCase(
  { runCase }: ResponsivenessCheck,
  seed: number,
  resetWatchdog: () => void,
): Promise<string | null> {
  let best = { label: '', ms: Infinity };
  for (let attempt = 0; attempt < 3; attempt++) {
    let longest = { label: '', ms: 0 };
    const timed: TimeRequest = async (label, request) => {
      resetWatchdog();
      const [before, startTime] = [process.cpuUsage(), performance.now()];
      try {
        return await request();
      } finally {
        // Wall time includes other processes and CPU time includes other threads, so take the smaller.
        const { user, system } = process.cpuUsage(before);
        const ms = Math.min((user + system) / 1000, performance.now() - startTime);
        if (ms > longest.ms) longest = { label, ms };
      }
    };
    await runCase(seed, timed, values.slices === undefined ? undefined : Number(values.slices));
    if (longest.ms <= MAX_RESPONSE_MS) return null;
    if (longest.ms < best.ms) best = longest;
  }
  return `${best.label} takes ${Math.ceil(best.ms)} ms; expected at most ${MAX_RESPONSE_MS}`;
}

/** Runs in the child process. Prints each seed first, so that the parent knows which case hung. */
async function runCases(name: string): Promise<void> {
  const resetWatchdog = startWatchdog();
  for (let seed = first; seed < getEndSeed(name); seed++) {
    resetWatchdog();
    console.log(`at ${seed}`);
    const failure =
      name in responsivenessChecks
        ? await runResponsivenessCase(responsivenessChecks[name], seed, resetWatchdog).catch(formatError)
        : runFuzzCase(fuzzers[name], seed);
    if (failure !== null) console.log(JSON.stringify({ seed, failure }));
  }
}

/** Runs cases in a child process. Resolves to the seed at which it was killed, or null if it finished. */
function spawnRunner(
  name: string,
  from: number,
  report: (seed: number, failure: string) => void,
): Promise<number | null> {
  const args = [
    '--works',
    '--kind',
    name,
    '--from',
    String(from),
    '--cases',
    String(getEndSeed(name) - from),
  ];
  if (values.slices !== undefined) args.push('--slices', values.slices);
  const child = spawn(process.execPath, [process.argv[1], ...args], { stdio: ['ignore', 'pipe', 'inherit'] });
  let current = from;
  createInterface(child.stdout).on('line', (line) => {
    if (line.startsWith('at ')) {
      current = Number(line.slice(3));
      if (current > first && (current - first) % PROGRESS_INTERVAL === 0)
        console.log(`${name}: ${current - first} cases`);
    } else {
      const { seed, failure } = JSON.parse(line) as { seed: number; failure: string };
      report(seed, failure);
    }
  });
  return new Promise((done) => {
    child.on('close', (code) => done(code === 0 ? null : current));
  });
}

async function runCheck(name: string): Promise<number> {
  const end = getEndSeed(name);
  let failures = 0;
  const report = (seed: number, failure: string): void => {
    failures += 1;
    console.log(`\n${name} ${seed}: ${failure}`);
  };
  for (let from: number | null = first; from !== null && from < end;) {
    const hung = await spawnRunner(name, from, report);
    if (hung !== null) report(hung, 'hung or ran out of memory');
    from = hung === null ? null : hung + 1;
  }
  console.log(`${name}: ${end - first} cases, ${failures} failures`);
  return failures;
}

if (values.help) console.log(HELP);
else if (values.kind !== undefined && !(values.kind in allChecks)) {
  console.error(`--kind ${values.kind}; expected one of ${Object.keys(allChecks).join(', ')}`);
  process.exitCode = 2;
} else if (values.works) await runCases(values.kind ?? '');
else {
  let failures = 0;
  for (const name of values.kind === undefined ? Object.keys(allChecks) : [values.kind])
    failures += await runCheck(name);
  process.exitCode = failures > 0 ? 1 : 0;
}
