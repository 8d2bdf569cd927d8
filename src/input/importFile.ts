/** Opens a file of unknown kind, in the same way for the page, the CLI and the library. */
import { csvFormatRow } from 'd3-dsv';
import { isObject, rejectValue } from '../engine/contract/values.ts';
import { normalizeText } from './decode.ts';
import { guessKind, type KindGuess } from './detectKind.ts';
import { withFormatDirective } from './graph/formats.ts';
import { importData, type ImportedData } from './importData.ts';
import { parseJson, unwrapJson } from './json.ts';
import { DATA_KINDS, type DataKind, type ImportOptions, KIND_NOUNS, pathOfKind } from './kinds.ts';
import { createReport, type ImportReport } from './report.ts';

export interface ImportedFile extends ImportedData {
  /** Values by path that keep the original text in a scenario, so that each run reports on it again. */
  asWritten: Record<string, string>;
  /** The warnings that such a scenario cannot repeat. */
  notices: string[];
}

const SUPPORTED_FORMATS = [
  'a scenario, saved file or lesson (JSON)',
  'a graph (edge list, adjacency list or matrix, GraphML, GEXF, GML, DOT, Mermaid, Pajek, Matrix Market, KONECT, SIF, DIMACS, METIS, or node-link, adjacency or Cytoscape JSON)',
  'a data table (CSV or TSV)',
  'a job shop (OR-Library or Taillard)',
  'tasks (JSON task list, PlanCraft or WfCommons)',
  'a workflow (JSON or a Mermaid flowchart)',
  'an agent trace (open it in Traces, or with "murmuration trace")',
];

const NOT_RECOGNIZED = `the format was not recognized; expected one of:\n- ${SUPPORTED_FORMATS.join('\n- ')}`;

const JSON_START = /^\s*(?:\{\s*"|\[\s*[[{"])/;
/** A whole object on the first line, and another on the next, as in a trace. */
const JSON_LINES_START = /^\s*\{.*\}[ \t\r]*\n\s*\{/;

const DOCUMENT_KEYS = [
  'format',
  'scenario',
  'address',
  'version',
  'agents',
  'topology',
  'protocol',
  'environment',
];

/** Whether the text is meant as a scenario or saved file, so that the errors of their loader would help. */
function isDocument(text: string): boolean {
  if (!/^\s*(?:\{|$)/.test(text)) return false;
  try {
    const json: unknown = JSON.parse(text);
    return isObject(json) && DOCUMENT_KEYS.some((key) => key in json);
  } catch {
    return text.trim() === '' || DOCUMENT_KEYS.some((key) => text.includes(`"${key}"`));
  }
}

/** If the kind was only a last guess, an error in a line says that the format was not recognized. */
function importGuessed(
  text: string,
  guess: KindGuess,
  options: ImportOptions,
  report: ImportReport,
): ImportedData {
  try {
    return importData(text, guess.kind, options, report);
  } catch (cause) {
    // Named endpoint columns show that the file is an edge list.
    const isUnidentified = guess.isLastGuess && report.columns.length === 0;
    if (!isUnidentified || !(cause instanceof RangeError) || !/^line \d/.test(cause.message)) throw cause;
    throw new RangeError(
      `${NOT_RECOGNIZED}\nAs a last guess, it was tried as an edge list: ${cause.message}`,
      { cause },
    );
  }
}

/** The kind of data that the options name or imply. Only a dataset has a target, and only a workflow has kinds of node. */
export const chosenKind = ({ kind, nodes, target }: ImportOptions): DataKind | undefined =>
  kind ?? (nodes && 'workflow') ?? (target === undefined ? undefined : 'dataset');

/**
 * Imports a data file, or returns null for a scenario or saved file. Throws a RangeError for unreadable data
 * and for a format that is not supported.
 */
export function importFile(
  text: string,
  fileName: string,
  options: ImportOptions = {},
  report = createReport(),
): ImportedFile | null {
  if (options.kind !== undefined && !DATA_KINDS.includes(options.kind))
    rejectValue('kind', options.kind, `one of ${DATA_KINDS.join(', ')}`);
  const chosen = chosenKind(options);
  const json = unwrapJson(text);
  // The lines of a wrapped scenario could pass for a table.
  if (!chosen && json !== text && json.trim() !== '' && isDocument(json)) return null;
  const guess: KindGuess | null = chosen ? { kind: chosen } : guessKind(text, fileName);
  if (!guess) {
    if (isDocument(text)) return null;
    // Malformed JSON has no kind to recognize, so the error says where it is malformed.
    if (JSON_START.test(text) && !JSON_LINES_START.test(text)) parseJson(normalizeText(text));
    throw new RangeError(NOT_RECOGNIZED);
  }
  const { kind, alternative } = guess;
  // A scenario keeps the text but not the file's name, so a format that only the name reveals is noted in the text.
  const written = kind === 'graph' ? withFormatDirective(text, fileName) : text;
  const imported = importGuessed(written, guess, options, report);
  if (report.ambiguity) throw new RangeError(report.ambiguity);
  const guessWarnings = alternative
    ? [
        `Reading the file as ${KIND_NOUNS[kind]} is a guess. If it is ${KIND_NOUNS[alternative]}, choose that kind of file.`,
      ]
    : [];
  // A scenario has no parameter for the columns of an edge list, so it cannot keep that file as it is.
  // A flowchart is converted once, so that its nodes can be edited.
  const isConverted = kind === 'workflow' || (kind === 'graph' && options.columns !== undefined);
  const datasetColumns = kind === 'dataset' && {
    'environment.targetColumn': options.target ?? '',
    'environment.featureColumns': csvFormatRow([...(options.columns ?? [])]),
  };
  const notices = isConverted ? [...guessWarnings, ...report.warnings] : guessWarnings;
  report.warnings.unshift(...guessWarnings);
  return {
    ...imported,
    notices,
    asWritten: isConverted ? {} : { [pathOfKind(kind)]: written, ...datasetColumns },
  };
}
