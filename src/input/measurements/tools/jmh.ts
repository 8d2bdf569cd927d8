/** Reads the results of JMH, the Java Microbenchmark Harness, from its CSV, JSON or console output. */

import { isObject } from '../../../engine/contract/values.ts';
import { listSome } from '../../report.ts';
import { type CellRecord, type CellTable, recordsOf, tableOfRecords } from '../../tables/cells.ts';
import { flatten, objectsIn } from '../../tables/json.ts';
import type { Tool } from './tool.ts';

type Result = { line: number; fields: CellRecord };

const MODES = ['thrpt', 'avgt', 'sample', 'ss'];

/** Keeps the primary results of the first mode, because the modes' scores measure different things. */
function tableOfResults(all: readonly Result[], delimiter?: string): CellTable {
  const primary = all.filter(({ fields }) => !fields.get('Benchmark')?.includes(':'));
  const [mode, ...otherModes] = new Set(primary.map(({ fields }) => fields.get('Mode') ?? ''));
  const results = primary
    .filter(({ fields }) => fields.get('Mode') === mode)
    .map(({ line, fields }) => {
      const kept = [...fields].filter(([key]) => /^(?:Benchmark|Threads|Param: .*)$/.test(key));
      return { line, fields: new Map([...kept, ['Score', `${fields.get('Score')} ${fields.get('Unit')}`]]) };
    });
  const variesThreads = new Set(results.map(({ fields }) => fields.get('Threads'))).size > 1;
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

export const jmh: Tool = {
  readTable: (table) =>
    ['Benchmark', 'Mode', 'Score', 'Unit'].every((name) => table.names.includes(name))
      ? tableOfResults(recordsOf(table), table.delimiter)
      : null,

  readJson(json) {
    const results = objectsIn(json).flatMap(
      ({ benchmark, mode, threads, params, primaryMetric: metric }, i) => {
        if (!isObject(metric)) return [];
        const parameters = Object.entries(isObject(params) ? params : {}).map(([name, value]) => [
          `Param: ${name}`,
          value,
        ]);
        const fields = {
          Benchmark: benchmark,
          Mode: mode,
          Threads: threads,
          Score: metric.score,
          Unit: metric.scoreUnit,
        };
        return [{ line: i + 1, fields: flatten({ ...fields, ...Object.fromEntries(parameters) }) }];
      },
    );
    return results.length > 0 ? tableOfResults(results) : null;
  },

  /** The summary has no column of threads, so they come from the log above it. */
  readText(lines) {
    const threadsOf = new Map<string, string>();
    let threads = '';
    let parameters: string[] | undefined;
    const results = lines.flatMap((text, i): Result[] => {
      const words = text
        .replace(/^\[info\]/, '')
        .trim()
        .split(/\s+/);
      if (words[0] === '#' && words[1] === 'Threads:') threads = words[2];
      if (words[0] === '#' && words[1] === 'Benchmark:') threadsOf.set(words[2], threads);
      if (words[0] === 'Benchmark' && words.includes('Mode') && words.at(-1) === 'Units')
        parameters = words.slice(1, words.indexOf('Mode')).map((word) => `Param: ${word.slice(1, -1)}`);
      // A row of the summary reads "name parameters… mode [count] score [± error] unit".
      const [name, ...values] = words;
      if (!parameters || !MODES.includes(values[parameters.length])) return [];
      // The summary shortens a benchmark's name by leaving out the start of its package.
      const ownThreads = [...threadsOf].find(([full]) => `.${full}`.endsWith(`.${name}`))?.[1] ?? threads;
      const score = words.at(words.at(-3) === '±' ? -4 : -2);
      const fields = {
        Benchmark: name,
        Mode: values[parameters.length],
        Threads: ownThreads,
        Score: score,
        Unit: words.at(-1),
      };
      return [
        {
          line: i + 1,
          fields: flatten({ ...fields, ...Object.fromEntries(parameters.map((key, j) => [key, values[j]])) }),
        },
      ];
    });
    return results.length > 0 ? tableOfResults(results, ' ') : null;
  },
};
