import { normalizeText, readFileText } from '../../input/decode.ts';
import { guessKind } from '../../input/detectKind.ts';
import { chosenKind, importFile } from '../../input/importFile.ts';
import { activatingValues, type DataKind, type ImportOptions } from '../../input/kinds.ts';
import { createReport, type FieldReport, type ImportReport } from '../../input/report.ts';
import { isDirectedFlowchart } from '../../input/workflow/flowchart.ts';
import { MAX_FILE_BYTES } from '../../document/links/savedFile.ts';
import { loadModulesFor } from '../loadModules.ts';

/** What importing a file with some options would give. It has either a report or an error. */
export interface ImportPreview {
  kind?: DataKind;
  /** The start of the file. */
  lines: string[];
  report?: ImportReport;
  error?: string;
  /** The columns of a dataset. They are known even after most errors, so that the user can correct those. */
  fields?: FieldReport[];
  /** The columns of an edge list that has more than two. */
  endpoints?: ImportReport['endpoints'];
}

const PREVIEW_LINES = 10;
const MAX_LINE_LENGTH = 200;

export async function previewFile(file: File, options: ImportOptions): Promise<ImportPreview> {
  const text = await readFileText(file, MAX_FILE_BYTES);
  const lines = text.split('\n', PREVIEW_LINES).map((line) => line.slice(0, MAX_LINE_LENGTH));
  const chosen = chosenKind(options) ?? (isDirectedFlowchart(normalizeText(text)) ? 'workflow' : undefined);
  const kind = chosen ?? guessKind(text, file.name)?.kind;
  if (kind) await loadModulesFor(activatingValues(kind));
  const report = createReport();
  let error: string | undefined;
  try {
    if (!importFile(text, file.name, { ...options, kind: chosen }, report))
      error = 'This is a scenario, not a data file.';
  } catch (cause) {
    if (!(cause instanceof RangeError)) throw cause;
    error = cause.message;
  }
  const { fields, endpoints } = report;
  return {
    kind,
    lines,
    fields,
    endpoints: endpoints && endpoints.names.length > 2 ? endpoints : undefined,
    ...(error === undefined ? { report } : { error }),
  };
}
