/**
 * Reads the results of Google Benchmark (C++) from its JSON, CSV or console output:
 *
 *     Benchmark              Time      CPU   Iterations
 *     BM_Queue/threads:4   120 ns   470 ns      1500000 items_per_second=8.3M/s
 */

import { isObject } from '../../../engine/contract/values.ts';
import { type CellTable, describeFailures, recordsOf, tableOfRecords } from '../../tables/cells.ts';
import { objectsIn, tableOfObjects } from '../../tables/json.ts';
import type { Tool } from './tool.ts';

interface Run {
  line: number;
  name: string;
  time: string;
  cpu: string;
  unit: string;
  counters: [string, string][];
  hasFailed: boolean;
}

/** The suffix of a row that sums up the repetitions of a benchmark. */
const AGGREGATE = /_(?:mean|median|stddev|cv|min|max|BigO|RMS)$/;
/** A result without its header, which is often cut off: a typical name, then Time and CPU in one unit. */
const RESULT_LINE = /(?:BM_|\/threads:)\S{0,300} {1,300}[\d.]{1,20} ([num]?s) {1,40}[\d.]{1,20} \1 /;
/** The standard fields of a result. Any other field is a counter of the user's. */
const BOOKKEEPING =
  /^(?:name|run_\w+|\w+_index|repetitions|threads|iterations|real_time|cpu_time|time_unit|label|aggregate_\w+|error_\w+|skip\w+|big_o|rms|\w+_coefficient)$/;

/** Factors beyond which a difference between two times is not taken for noise. */
const CLEAR_FALL = 1.5;
const CLEAR_CPU_EXCESS = 1.2;

/** Whether Time falls clearly as threads are added, or is clearly below the CPU time of one thread. */
function isDividedByThreads(runs: readonly Run[]): boolean {
  const firstTimes = new Map<string, number>();
  for (const { name, time, cpu } of runs) {
    const benchmark = name.replace(/\/threads:\d+/, '');
    const firstTime = firstTimes.get(benchmark) ?? Number(time);
    firstTimes.set(benchmark, firstTime);
    const hasFallen = Number(time) < firstTime / CLEAR_FALL;
    const isBelowCpu = Number(cpu) > CLEAR_CPU_EXCESS * Number(time) && !name.includes('/process_time');
    if (hasFallen || isBelowCpu) return true;
  }
  return false;
}

/**
 * Before version 1.9, Time was divided by the number of threads, which made it the time for one job. Since then it is
 * each thread's latency. Without a version, the numbers decide.
 */
function describeTime(runs: readonly Run[], version: unknown): NonNullable<CellTable['value']> {
  const threaded = runs.filter(({ name }) => /\/threads:\d+/.test(name));
  if (threaded.length === 0) return { name: 'Time', kind: 'time' };
  const [major, minor] = (/^v?(\d+)\.(\d+)/.exec(String(version)) ?? []).slice(1).map(Number);
  const hasVersion = major > 0;
  if (hasVersion) return { name: 'Time', kind: major > 1 || minor >= 9 ? 'latency' : 'time' };
  if (isDividedByThreads(threaded)) return { name: 'Time', kind: 'time' };
  const reason =
    'Time was read as the latency in each thread. Before version 1.9, Google Benchmark divided it by the number of threads.';
  return { name: 'Time', kind: 'latency', ambiguity: { option: 'kind', reason, alternatives: ['time'] } };
}

/** Keeps the single repetitions, or their means if only aggregates were reported. */
function tableOfRuns(all: readonly Run[], version?: unknown): CellTable {
  const failed = all.filter(({ hasFailed }) => hasFailed).map(({ name }) => name);
  const singles = new Set(all.filter(({ name }) => !AGGREGATE.test(name)).map(({ name }) => name));
  const isOnlyMean = (name: string): boolean =>
    name.endsWith('_mean') && !singles.has(name.replace(AGGREGATE, ''));
  const runs = all
    .filter(({ name, hasFailed }) => !hasFailed && (singles.has(name) || isOnlyMean(name)))
    .map((run) => ({
      ...run,
      name: run.name.replace(AGGREGATE, '').replace(/\/(?:iterations|repeats|min_time):[\d.]+/g, ''),
    }));
  const records = runs.map(({ line, name, time, cpu, unit, counters }) => ({
    line,
    fields: new Map([
      ['Benchmark', name],
      ['Time', `${time} ${unit}`],
      ['CPU', `${cpu} ${unit}`],
      ...counters,
    ]),
  }));
  return {
    ...tableOfRecords(records),
    sizesIn: 'Benchmark',
    value: describeTime(runs, version),
    warnings: describeFailures(failed, 'benchmarks'),
  };
}

const runsOf = (table: CellTable): Run[] =>
  recordsOf(table).map(({ line, fields }) => ({
    line,
    name: fields.get('name') ?? '',
    time: fields.get('real_time') ?? '',
    cpu: fields.get('cpu_time') ?? '',
    unit: fields.get('time_unit') || 'ns',
    counters: [...fields].filter(([key]) => !BOOKKEEPING.test(key)),
    hasFailed: fields.get('error_occurred') === 'true' || fields.get('skipped') === 'true',
  }));

const hasTimes = ({ names }: CellTable): boolean =>
  ['name', 'real_time', 'cpu_time'].every((name) => names.includes(name));

/** Output that is pasted into source code or Markdown may start each line with one of these. */
const COMMENT_MARK = /^\s{0,20}(?:\/\/|[#*>])/;

/** Reads "name time unit cpu unit iterations counters…", or a name and an error. Null for any other line. */
function readConsoleResult(
  words: readonly string[],
  counterNames: readonly string[],
): Omit<Run, 'line'> | null {
  // A name may contain spaces, so it ends where two times in one unit begin, as in "120 ns 470 ns".
  const startsTimes = (word: string, i: number): boolean =>
    /^\d/.test(word) && /^[num]?s$/.test(words[i + 1] ?? '') && words[i + 3] === words[i + 1];
  const errorAt = words.findIndex((word) => word === 'ERROR' || word === 'SKIPPED:');
  const hasFailed = errorAt > 0;
  const nameEnd = hasFailed ? errorAt : words.findIndex(startsTimes);
  if (nameEnd < 1) return null;
  const [time, unit, cpu, _cpuUnit, _iterations, ...counterWords] = words.slice(nameEnd);
  const counters = counterWords.flatMap((word, i): [string, string][] => {
    // A counter is written as "name=value", or as a bare value under its name in the header.
    const [key, value] = word.includes('=') ? word.split('=') : [counterNames[i], word];
    return key ? [[key, value]] : [];
  });
  return { name: words.slice(0, nameEnd).join(' '), time, cpu, unit, counters, hasFailed };
}

export const googleBenchmark: Tool = {
  readJson(json) {
    if (!isObject(json)) return null;
    const table = tableOfObjects(objectsIn(json.benchmarks));
    return hasTimes(table)
      ? tableOfRuns(runsOf(table), isObject(json.context) && json.context.library_version)
      : null;
  },

  readTable: (table) => (hasTimes(table) ? tableOfRuns(runsOf(table)) : null),

  readText(lines) {
    const hasHeader = lines.some((line) => /Benchmark {1,300}Time {1,40}CPU {1,40}Iterations/.test(line));
    if (!hasHeader && !lines.some((line) => RESULT_LINE.test(line))) return null;
    let counterNames: string[] = [];
    const runs: Run[] = [];
    for (const [i, text] of lines.entries()) {
      const words = text.replace(COMMENT_MARK, '').trim().split(/\s+/);
      // The header reads "Benchmark Time CPU Iterations counters…".
      if (words[0] === 'Benchmark' && words[1] === 'Time')
        counterNames = words.slice(4).filter((word) => word !== 'UserCounters...');
      const run = readConsoleResult(words, counterNames);
      if (run) runs.push({ line: i + 1, ...run });
    }
    return tableOfRuns(runs);
  },
};
