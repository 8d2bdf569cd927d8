/**
 * Reads the results of JMH, the Java Microbenchmark Harness, from its CSV, JSON or console output. The console ends
 * with a summary, which has the names of parameters in brackets:
 *
 *     Benchmark  (size)   Mode  Cnt  Score   Error  Units
 *     Queue.put      16  thrpt    5  812.4 ± 9.1    ops/s
 */

import { isObject, type JsonObject } from '../../../engine/contract/values.ts';
import { isNumeric } from '../../numbers.ts';
import { listSome } from '../../report.ts';
import { type CellRecord, type CellTable, recordsOf, tableOfRecords } from '../../tables/cells.ts';
import { flatten, objectsIn } from '../../tables/json.ts';
import { withDigits } from '../embeddedSizes.ts';
import type { Tool } from './tool.ts';

type Result = { line: number; fields: CellRecord };

/** Throughput, average time, sampled time and single-shot time. */
const MODES = ['thrpt', 'avgt', 'sample', 'ss'];
const THREADS_IN_NAME = /\d{1,9}_?thread|threads?_?\d+/i;

/** Keeps the primary results of the first mode, because the modes' scores measure different things. */
function tableOfResults(all: readonly Result[], delimiter?: string): CellTable {
  // A secondary result, such as a profiler's, has a colon in its name.
  const primary = all.filter(({ fields }) => !fields.get('Benchmark')?.includes(':'));
  const [mode, ...otherModes] = new Set(primary.map(({ fields }) => fields.get('Mode') ?? ''));
  const results = primary
    .filter(({ fields }) => fields.get('Mode') === mode)
    .map(({ line, fields }) => {
      const kept = [...fields].filter(([key]) => /^(?:Benchmark|Threads|Param: .*)$/.test(key));
      return { line, fields: new Map([...kept, ['Score', `${fields.get('Score')} ${fields.get('Unit')}`]]) };
    });
  // A summary without its log shows the threads only in the names of the methods.
  const threads = results.map(
    ({ fields }) =>
      fields.get('Threads') || THREADS_IN_NAME.exec(withDigits(fields.get('Benchmark') ?? ''))?.[0],
  );
  const variesThreads = new Set(threads).size > 1;
  // Outside the throughput mode, a score is the time of one operation in each thread.
  const timeKind = variesThreads ? 'latency' : 'time';
  return {
    ...tableOfRecords(results),
    delimiter,
    value: { name: 'Score', kind: mode === 'thrpt' ? 'rate' : timeKind },
    warnings:
      otherModes.length > 0
        ? [`Only the mode ${mode} was read. To fit ${listSome(otherModes)}, run JMH with -bm.`]
        : [],
  };
}

function readJsonResult(result: JsonObject): CellRecord | null {
  const { benchmark, mode, threads, params, primaryMetric } = result;
  if (!isObject(primaryMetric)) return null;
  const parameters = Object.entries(isObject(params) ? params : {});
  return flatten({
    Benchmark: benchmark,
    Mode: mode,
    Threads: threads,
    Score: primaryMetric.score,
    Unit: primaryMetric.scoreUnit,
    ...Object.fromEntries(parameters.map(([name, value]) => [`Param: ${name}`, value])),
  });
}

/** Reads a row of the summary: "name parameters… mode [count] score [± error] unit". Null for any other line. */
function readSummaryRow(
  words: readonly string[],
  parameters: readonly string[],
  findThreads: (name: string) => string,
): CellRecord | null {
  const [name, ...values] = words;
  const mode = values[parameters.length];
  if (!MODES.includes(mode)) return null;
  // A console that cannot encode "±" prints another character or none, so the score is found by its position.
  const numbers = values.slice(parameters.length + 1, -1);
  const hasError = numbers.length > 2 && isNumeric(numbers[1]);
  return flatten({
    Benchmark: name,
    Mode: mode,
    Threads: findThreads(name),
    Score: numbers.at(hasError ? 1 : -1),
    Unit: words.at(-1),
    ...Object.fromEntries(parameters.map((key, i) => [key, values[i]])),
  });
}

/** Reads the console output. Its summary has no column of threads, so they come from the log above it. */
function readConsoleResults(lines: readonly string[]): Result[] {
  const results: Result[] = [];
  const threadsByBenchmark = new Map<string, string>();
  let latestThreads = '';
  /** The summary's columns of parameters. Undefined until its header is found. */
  let parameters: string[] | undefined;
  // The summary shortens a benchmark's name by leaving out the start of its package.
  function findThreads(name: string): string {
    for (const [fullName, threads] of threadsByBenchmark)
      if (`.${fullName}`.endsWith(`.${name}`)) return threads ?? latestThreads;
    return latestThreads;
  }
  for (const [i, text] of lines.entries()) {
    const words = text
      .replace(/^\[info\]/, '')
      .trim()
      .split(/\s+/);
    if (words[0] === '#' && words[1] === 'Threads:') latestThreads = words[2];
    if (words[0] === '#' && words[1] === 'Benchmark:') threadsByBenchmark.set(words[2], latestThreads);
    if (words[0] === 'Benchmark' && words.includes('Mode') && words.at(-1) === 'Units')
      parameters = words.slice(1, words.indexOf('Mode')).map((word) => `Param: ${word.slice(1, -1)}`);
    const fields = parameters && readSummaryRow(words, parameters, findThreads);
    if (fields) results.push({ line: i + 1, fields });
  }
  return results;
}

export const jmh: Tool = {
  readTable: (table) =>
    ['Benchmark', 'Mode', 'Score', 'Unit'].every((name) => table.names.includes(name))
      ? tableOfResults(recordsOf(table), table.delimiter)
      : null,

  readJson(json) {
    const results = objectsIn(json).flatMap((result, i) => {
      const fields = readJsonResult(result);
      return fields ? { line: i + 1, fields } : [];
    });
    return results.length > 0 ? tableOfResults(results) : null;
  },

  readText(lines) {
    const results = readConsoleResults(lines);
    return results.length > 0 ? tableOfResults(results, ' ') : null;
  },
};
