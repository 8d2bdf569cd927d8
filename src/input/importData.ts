import { catalog } from '../engine/catalog.ts';
import type { TextParam, Value } from '../engine/contract/params.ts';
import { normalizeDataset, normalizePatients } from './dataset/normalize.ts';
import { normalizeText } from './decode.ts';
import { normalizeGraph } from './graph/normalize.ts';
import { normalizeJobShop } from './jobShop.ts';
import {
  activatingValues,
  DATA_SLOTS,
  type DataKind,
  type ImportOptions,
  KIND_NOUNS,
  pathOfKind,
} from './kinds.ts';
import { createReport, type ImportReport, quote } from './report.ts';
import { normalizeTasks } from './tasks/normalize.ts';
import { normalizeWorkflow } from './workflow/normalize.ts';

export interface ImportedData {
  kind: DataKind;
  /** The data in the form that the engine reads. */
  text: string;
  report: ImportReport;
  /** Values by path that put the data into a scenario. */
  values: Record<string, Value>;
}

const NORMALIZERS: Record<DataKind, (text: string, report: ImportReport, choice: ImportOptions) => string> = {
  graph: normalizeGraph,
  dataset: normalizeDataset,
  patients: normalizePatients,
  jobShop: normalizeJobShop,
  tasks: normalizeTasks,
  workflow: normalizeWorkflow,
};

/** The declaration of the parameter that holds this kind of data. */
export function parameterOfKind(kind: DataKind): TextParam {
  const { family, module, parameter } = DATA_SLOTS[kind];
  return catalog[family].get(module)?.params[parameter] as TextParam;
}

function looksLikeFileName(text: string): boolean {
  if (text.length > 1000 || /[\n{<]/.test(text)) return false;
  const hasDataExtension = /\.(?:csv|tsv|txt|json|graphml|gexf|gml|dot|mtx|mmd|sif)$/i.test(text);
  const isOneWord = !/[\s,;]/.test(text);
  // As in "@edges", "data/edges" or "edges.dat".
  const isPathLike = /^@|[/\\]|\.[a-z]\w{0,8}$/i.test(text);
  return hasDataExtension || (isOneWord && isPathLike);
}

/** Throws a RangeError if a data parameter was given a file's name in place of its contents. */
export function rejectFileName(contents: string, path: string): void {
  if (looksLikeFileName(contents.trim()))
    throw new RangeError(
      `${quote(contents.trim())} looks like a file name; expected the file's contents (on the command line, use --set ${path}=@FILE)`,
    );
}

/** Parameters that follow from the data itself. */
function derivedValues(kind: DataKind, { counts, target = '' }: ImportReport): Record<string, Value> {
  if (kind === 'graph') return { agents: counts.nodes };
  if (kind === 'jobShop') return { agents: counts.machines };
  if (kind !== 'dataset') return {};
  const classifier = counts.classes === 2 ? 'logistic' : 'softmax';
  return {
    // The text holds only the chosen columns. Saying so keeps later imports from choosing again.
    'environment.targetColumn': target,
    'environment.featureColumns': '*',
    'environment.task': counts.classes ? 'classes' : 'numbers',
    'environment.model': counts.classes ? classifier : 'linear',
  };
}

/**
 * Reads the contents of a data file. Throws a RangeError that names the cause and, where possible, the line.
 * What was understood until then stays in `report`.
 */
export function importData(
  contents: string,
  kind: DataKind,
  choice: ImportOptions = {},
  report = createReport(),
): ImportedData {
  const { maxLength } = parameterOfKind(kind);
  const path = pathOfKind(kind);
  if (contents.length > maxLength)
    throw new RangeError(`${contents.length} characters; expected at most ${maxLength}`);
  rejectFileName(contents, path);
  if (choice.target !== undefined && kind !== 'dataset')
    throw new RangeError(`target: ${quote(choice.target)} for ${KIND_NOUNS[kind]}; expected a dataset`);
  if (choice.columns && kind !== 'dataset' && kind !== 'graph')
    throw new RangeError(`columns: given for ${KIND_NOUNS[kind]}; expected a dataset or an edge list`);
  if (choice.nodes && kind !== 'workflow')
    throw new RangeError(`nodes: given for ${KIND_NOUNS[kind]}; expected a workflow`);
  const text = NORMALIZERS[kind](normalizeText(contents), report, choice);
  return {
    kind,
    text,
    report,
    values: { ...activatingValues(kind), [path]: text, ...derivedValues(kind, report) },
  };
}
