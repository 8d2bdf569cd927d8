/**
 * The library's `attempts`: reads an evaluation's attempts (a task, and whether it was solved) from a table, from
 * traces or from a list, and analyzes them.
 */
import {
  type AnalysisOptions,
  analyzeAttempts,
  type AttemptsReport,
} from '../../analysis/attempts/report.ts';
import { isObject, rejectValue } from '../../engine/contract/values.ts';
import { tabulateJson } from '../../input/attempts/jsonRows.ts';
import { holdsAttempts } from '../../input/attempts/layout.ts';
import { type AttemptColumns, NO_COLUMN } from '../../input/attempts/names.ts';
import { type Attempt, type AttemptSet, readAttempts } from '../../input/attempts/read.ts';
import { type AttemptTable, readAttemptFiles } from '../../input/attempts/table.ts';
import { withContext } from '../../input/report.ts';
import { listPrice } from '../../extras/traces/analysis/priceTable.ts';
import { attemptsOfRuns } from '../../extras/traces/groups/attempts.ts';
import { checkGroupOptions, reportGroups } from '../../extras/traces/groups/report.ts';
import { runRow } from '../../extras/traces/groups/runs.ts';
import type { TraceSet } from '../../extras/traces/model.ts';
import { parseTraces, type TraceFile } from '../../extras/traces/read.ts';
import { readFiles } from './traces.ts';

/** For traces, `task`, `correct`, `answer` and `group` name attributes. */
export interface AttemptsOptions extends AnalysisOptions, AttemptColumns {}

function readRuns({ traces, warnings }: TraceSet, columns: AttemptColumns): AttemptSet {
  const { task, correct, group } = columns;
  const rows = traces.map(runRow);
  const pricing = { listPrice, userPrice: () => ({}) };
  const options = { taskKey: task, scoreKey: correct, groupBy: group === NO_COLUMN ? undefined : group };
  checkGroupOptions(rows, pricing, options);
  const set = attemptsOfRuns(reportGroups(rows, pricing, options), columns);
  return { ...set, warnings: [...warnings, ...set.warnings] };
}

/** Returns the error for unreadable input, so that the caller can try another format before it throws one. */
function tryReading<T>(read: () => T): T | RangeError {
  try {
    return read();
  } catch (error) {
    if (error instanceof RangeError) return error;
    throw error;
  }
}

const holdsRows = (table: AttemptTable | RangeError): table is AttemptTable =>
  !(table instanceof RangeError) && holdsAttempts(table);

/**
 * Reads the files as a flat table if they are one. Otherwise it tries them as traces, whose readers also know the models,
 * tokens and prices, and last as a table of nested rows.
 */
function readEvaluation(path: string, files: readonly TraceFile[], columns: AttemptColumns): AttemptSet {
  const table = tryReading(() => readAttemptFiles(files));
  const readTable = (): AttemptSet => {
    if (table instanceof RangeError) throw table;
    return withContext(path, () => readAttempts(table, columns));
  };
  const isTooLarge = table instanceof RangeError && table.message.includes('too many rows');
  if (isTooLarge || (holdsRows(table) && !table.isNested)) return readTable();

  const traces = tryReading(() => parseTraces(files));
  if (traces instanceof RangeError) {
    const isInspectLog = path.endsWith('.eval');
    if (isInspectLog) throw traces;
    return readTable();
  }
  const runs = tryReading(() => withContext(path, () => readRuns(traces, columns)));
  if (!(runs instanceof RangeError)) return runs;
  const canFallBack = traces.format !== 'inspect' && holdsRows(table);
  if (!canFallBack) throw runs;
  return readTable();
}

function readList(list: readonly unknown[], columns: AttemptColumns): AttemptSet {
  for (const [i, item] of list.entries())
    if (!isObject(item)) rejectValue(`attempt ${i + 1}`, item, 'an object');
  return list.length > 0
    ? readAttempts(tabulateJson(list), columns)
    : { attempts: [], columns: {}, warnings: [] };
}

/**
 * The success of voting and of the best of n attempts, recorded and forecast. `source` is a file or a folder with an
 * evaluation's results, Inspect logs or traces, or a list of rows. Rejects with a RangeError if it cannot be read.
 */
export async function attempts(
  source: string | readonly Attempt[] | readonly Record<string, unknown>[],
  options: AttemptsOptions = {},
): Promise<AttemptsReport> {
  const set =
    typeof source === 'string'
      ? readEvaluation(source, await readFiles(source), options)
      : readList(source, options);
  return analyzeAttempts(set, options);
}
