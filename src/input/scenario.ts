/** Converts the users' data that is embedded in a scenario, such as a graph, to the form that the engine reads. */
import { isObject, type JsonObject } from '../engine/contract/values.ts';
import { splitColumnNames } from './delimited.ts';
import { importData, type ImportedData, parameterOfKind } from './importData.ts';
import {
  COLUMN_PARAMETERS,
  type ColumnChoice,
  DATA_KINDS,
  DATA_SLOTS,
  type DataKind,
  pathOfKind,
} from './kinds.ts';
import { type ImportReport, withContext } from './report.ts';

export interface NormalizedScenario<T = unknown> {
  scenario: T;
  reports: { path: string; report: ImportReport }[];
  /** The warnings of all reports, each prefixed with its parameter path. */
  warnings: string[];
}

/** A study normalizes the same text for each of its cells, so recent results are kept. */
const CACHE_SIZE = 4;
const cache: { contents: string; key: string; imported: ImportedData }[] = [];

function importCached(contents: string, kind: DataKind, choice: ColumnChoice): ImportedData {
  const key = JSON.stringify([kind, choice]);
  const cached = cache.find((entry) => entry.key === key && entry.contents === contents);
  if (cached) return cached.imported;
  const imported = importData(contents, kind, choice);
  if (cache.unshift({ contents, key, imported }) > CACHE_SIZE) cache.pop();
  return imported;
}

/** The columns that a dataset's parameters ask for. Empty parameters leave the choice to the import. */
export function readColumnChoice(dataset: JsonObject): ColumnChoice {
  const [target, features] = COLUMN_PARAMETERS.map((key) =>
    typeof dataset[key] === 'string' ? dataset[key].trim() : '',
  );
  return { ...(target && { target }), ...(features && { columns: splitColumnNames(features) }) };
}

/**
 * Converts the graphs, tables, job shops and task lists inside a scenario to the forms that the engine reads.
 * Every entry point calls this before parsing a scenario. Throws a RangeError for unreadable data and leaves all other
 * validation to the parser.
 */
export function normalizeScenario<T>(json: T): NormalizedScenario<T> {
  const result: NormalizedScenario<T> = { scenario: json, reports: [], warnings: [] };
  if (!isObject(json)) return result;
  for (const kind of DATA_KINDS) {
    // Each kind of data is the text of one parameter of one module. That module uses it only with the required values.
    const { family, module, parameter, requires } = DATA_SLOTS[kind];
    const choice = json[family];
    if (!isObject(choice) || choice.id !== module) continue;
    const columns = kind === 'dataset' ? readColumnChoice(choice) : {};
    const hasColumns = Object.keys(columns).length > 0;
    const example = parameterOfKind(kind).default;
    const contents = choice[parameter] ?? example;
    // The built-in example is already in the engine's form.
    if (typeof contents !== 'string' || contents.trim() === '' || (contents === example && !hasColumns))
      continue;
    const path = pathOfKind(kind);
    const { text, report } = withContext(path, () => importCached(contents, kind, columns));
    // Columns have moved in the normalized text, so positions no longer apply.
    const resolved = hasColumns && { targetColumn: report.target, featureColumns: '*' };
    result.scenario = { ...result.scenario, [family]: { ...choice, [parameter]: text, ...resolved } };
    result.reports.push({ path, report });
    result.warnings.push(...report.warnings.map((warning) => `${path}: ${warning}`));
    for (const [key, value] of Object.entries(requires))
      if (choice[key] !== value)
        result.warnings.push(`${path} is not used unless ${family}.${key} is "${value}".`);
  }
  return result;
}
