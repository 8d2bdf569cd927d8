/** Opens whatever the library and the command accept as a scenario: an object, a link, an id or a file. */
import { existsSync, readFileSync, statSync } from 'node:fs';
import type { LoadedDocument } from '../../content/schema/document.ts';
import { splitFragment } from '../../document/links/fragment.ts';
import {
  describeKnownIds,
  loadJson,
  loadLink,
  loadText,
  UnknownLinkError,
} from '../../document/links/load.ts';
import { questionIds } from '../../content/questions/ids.ts';
import { MAX_FILE_BYTES } from '../../document/links/savedFile.ts';
import { isObject } from '../../engine/contract/values.ts';
import { scenarioWithData } from '../../input/dataScenario.ts';
import { decodeText } from '../../input/decode.ts';
import { importFile } from '../../input/importFile.ts';
import type { ImportOptions } from '../../input/kinds.ts';
import { summarizeReport, withContext } from '../../input/report.ts';
import { findOwnFormat, rejectOwnFormat } from '../../document/links/ownFormats.ts';
import { patched } from '../../analysis/studies/patched.ts';
import { isProgramFile } from '../../programs/file.ts';
import { programFileScenario } from '../../programs/starters.ts';

/** A data file with corrections to how it is read. */
export interface DataSource extends ImportOptions {
  file: string;
}

/** Runs and studies validate the scenario after applying their own seed, designs and varied values. */
const options = { allowIncomplete: true };

/** Opens an object, a link, the id of an example or question, or a file. Throws a RangeError if it is invalid. */
export function loadSource(source: unknown): LoadedDocument {
  if (isObject(source) && typeof source.file === 'string') return loadFile({ ...source, file: source.file });
  if (typeof source !== 'string') return loadJson(source, options);
  if (source.trim() === '') throw new RangeError('scenario: ""; expected a file, a link or an id');
  if (isFileSource(source)) return loadFile({ file: source });
  rejectPageLink(source);
  try {
    return loadLink(source, options);
  } catch (error) {
    if (!(error instanceof UnknownLinkError) || /^(https?:|#)/.test(source)) throw error;
    throw new RangeError(
      `${source}: ${describeNonFile(source)}; expected a file, a link, ${describeKnownIds()}`,
      {
        cause: error,
      },
    );
  }
}

/** The keys of links that only the page can turn into a run, each with the reason and the way out. */
const PAGE_KEYS = {
  module: 'the page builds a module’s demo; open the link there, and use the address that it then shows',
  stored: 'the run is stored in a browser; open the link there, and use the file that Save gives',
};

function rejectPageLink(link: string): void {
  const { name, query } = splitFragment(link);
  for (const [key, reason] of Object.entries(PAGE_KEYS))
    if (['', 'playground'].includes(name) && query?.get(key))
      throw new RangeError(`link: "${key}=${query.get(key)}" holds no run, because ${reason}`);
}

/** Null unless the path is a file or a pipe. */
function fileSize(path: string): number | null {
  try {
    const stats = statSync(path);
    return stats.isDirectory() ? null : stats.size;
  } catch {
    // Also reached by links, which are often too long to be a path.
    return null;
  }
}

/** Why a path for which `fileSize` is null cannot be read. */
const describeNonFile = (path: string): string =>
  existsSync(path) ? 'this is a folder, not a file' : 'there is no such file';

/** Whether a scenario argument names a file. A question id takes precedence over a file of the same name. */
export const isFileSource = (source: string): boolean =>
  !questionIds.includes(source) && fileSize(source) !== null;

/** Reads a text file in any supported encoding. Throws a RangeError if it is missing, binary or too large. */
export function readTextFile(path: string): string {
  const size = fileSize(path);
  if (size === null) throw new RangeError(`${path}: ${describeNonFile(path)}`);
  if (size > MAX_FILE_BYTES) {
    throw new RangeError(`${path}: ${Math.ceil(size / 1e6)} MB; expected at most ${MAX_FILE_BYTES / 1e6} MB`);
  }
  return withContext(path, () => decodeText(readFileSync(path)));
}

/** A program or a data file, such as a graph, opens in a default scenario for its kind. */
function loadFile({ file, ...corrections }: DataSource): LoadedDocument {
  const text = readTextFile(file);
  if (isProgramFile(file) && corrections.kind === undefined) {
    const scenario = programFileScenario(text);
    const { document } = withContext(file, () => loadJson(scenario, options));
    return { document: { ...document, view: { main: 'code' } }, notices: [] };
  }
  const isSaved = findOwnFormat(text) === 'murmuration-playground';
  if (!isSaved) rejectOwnFormat(file, text, 'a scenario');
  const imported = isSaved ? null : withContext(file, () => importFile(text, file, corrections));
  if (!imported) {
    if (corrections.columns)
      throw new RangeError(`${file}: a scenario; expected a data file, because columns are given`);
    return loadText(text, file, options);
  }
  // `asWritten` keeps the file's original text in the scenario, so that each run reports on it again.
  const scenario = patched(scenarioWithData(imported), imported.asWritten);
  const { document } = loadJson(scenario, options);
  const mayBeWorkflow = imported.report.format === 'Mermaid' && corrections.kind === undefined;
  const offer = mayBeWorkflow
    ? ['It was read as a network of agents; --kind workflow reads it as a workflow.']
    : [];
  if (imported.kind === 'workflow' && imported.notices.length > 0 && !corrections.nodes)
    offer.push('--nodes "*=keep,NAME=tool" confirms or changes what the nodes do: model, tool or none.');
  return { document, notices: [summarizeReport(imported.report), ...imported.notices, ...offer] };
}
