/** Reads the results of Google Benchmark (C++) from its JSON, CSV or console output. */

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

const AGGREGATE = /_(?:mean|median|stddev|cv|min|max|BigO|RMS)$/;
/** A result without its header, which is often cut off: a typical name, then Time and CPU in one unit. */
const RESULT_LINE = /(?:BM_|\/threads:)\S{0,300} {1,300}[\d.]{1,20} ([num]?s) {1,40}[\d.]{1,20} \1 /;
/** The standard fields of a result. Any other field is a counter of the user's. */
const BOOKKEEPING =
  /^(?:name|run_\w+|\w+_index|repetitions|threads|iterations|real_time|cpu_time|time_unit|label|aggregate_\w+|error_\w+|skip\w+|big_o|rms|\w+_coefficient)$/;

/**
 * Before version 1.9, Time was divided by the number of threads, which made it the time for one job. Since then it is
 * each thread's latency. Without a version, the division shows in a Time that is below CPU or that falls.
 */
function describeTime(runs: readonly Run[], version: unknown): NonNullable<CellTable['value']> {
  const threaded = runs.filter(({ name }) => /\/threads:\d+/.test(name));
  if (threaded.length === 0) return { name: 'Time', kind: 'time' };
  const [major, minor] = (/^v?(\d+)\.(\d+)/.exec(String(version)) ?? []).slice(1).map(Number);
  if (major > 0) return { name: 'Time', kind: major > 1 || minor >= 9 ? 'latency' : 'time' };
  const firstTimes = new Map<string, number>();
  const isDivided = threaded.some(({ name, time, cpu }) => {
    const family = name.replace(/\/threads:\d+/, '');
    const first = firstTimes.get(family) ?? Number(time);
    firstTimes.set(family, first);
    return (
      Number(time) < first / 1.5 || (Number(cpu) > 1.2 * Number(time) && !name.includes('/process_time'))
    );
  });
  if (isDivided) return { name: 'Time', kind: 'time' };
  const reason =
    'Time was read as the latency in each thread. Before version 1.9, Google Benchmark divided it by the number of threads.';
  return { name: 'Time', kind: 'latency', ambiguity: { option: 'kind', reason, alternatives: ['time'] } };
}

/** Keeps the single repetitions, or their means if only aggregates were reported. */
function tableOfRuns(all: readonly Run[], version?: unknown): CellTable {
  const failed = all.filter(({ hasFailed }) => hasFailed).map(({ name }) => name);
  const singles = new Set(all.filter(({ name }) => !AGGREGATE.test(name)).map(({ name }) => name));
  const runs = all
    .filter(
      ({ name, hasFailed }) =>
        !hasFailed &&
        (singles.has(name) || (name.endsWith('_mean') && !singles.has(name.replace(AGGREGATE, '')))),
    )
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
    const runs = lines.flatMap((text, i): Run[] => {
      const words = text
        .replace(/^\s{0,20}(?:\/\/|[#*>])/, '')
        .trim()
        .split(/\s+/);
      if (words[0] === 'Benchmark' && words[1] === 'Time')
        counterNames = words.slice(4).filter((word) => word !== 'UserCounters...');
      const failure = words.findIndex((word) => word === 'ERROR' || word === 'SKIPPED:');
      // A result reads "name time unit cpu unit iterations counters…". `at` is the first word after the name.
      const at =
        failure > 0
          ? failure
          : words.findIndex(
              (word, j) =>
                /^\d/.test(word) && /^[num]?s$/.test(words[j + 1] ?? '') && words[j + 3] === words[j + 1],
            );
      if (at < 1) return [];
      const counters = words.slice(at + 5).flatMap((word, j): [string, string][] => {
        const [key, value] = word.includes('=') ? word.split('=') : [counterNames[j], word];
        return key ? [[key, value]] : [];
      });
      const [time, unit, cpu] = words.slice(at);
      return [
        {
          line: i + 1,
          name: words.slice(0, at).join(' '),
          time,
          cpu,
          unit,
          counters,
          hasFailed: failure > 0,
        },
      ];
    });
    return tableOfRuns(runs);
  },
};
