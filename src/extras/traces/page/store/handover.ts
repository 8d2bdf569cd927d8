/** Recognizes traces and evaluation results among dropped files by their first bytes, and opens them. */
import { type AttemptRole, findCandidates } from '../../../../input/attempts/names.ts';
import { previewText } from '../../../../input/encoding.ts';
import { looksLikeTrace } from '../../formats.ts';
import { openEvaluation } from '../../../../app/common/store/dialogs.ts';
import { requireSamePage } from '../../../../app/common/store/openingFile.ts';
import { navigate } from '../../../../app/common/store/route.ts';
import { callTraceWorker } from './connection.ts';

const HEAD_BYTES = 262_144;
const MAX_SNIFFED_FILES = 10;
/** Enough for a header, or for the keys of a first record with a long prompt. */
const HEADER_CHARACTERS = 50_000;
const MAX_NAME_LENGTH = 60;
/** Larger files are parsed as an evaluation only if their start has its column names, or is unreadable zstd. */
const MAX_UNNAMED_BYTES = 2_000_000;
/** CSV, TSV, JSON or JSON Lines, possibly compressed. */
const EVALUATION_FILE_NAME = /\.(?:[ct]sv|jsonl?|ndjson)(?:\.gz|\.zst)?$/i;

/** The start of a file, unpacked. */
async function readHead(file: File): Promise<string> {
  const [first, second] = new Uint8Array(await file.slice(0, 2).arrayBuffer());
  const isGzip = first === 0x1f && second === 0x8b;
  const stream = isGzip ? file.stream().pipeThrough(new DecompressionStream('gzip')) : file.stream();
  const reader = stream.getReader();
  let head = new Blob();
  let chunk = await reader.read();
  while (!chunk.done && head.size < HEAD_BYTES) {
    head = new Blob([head, chunk.value.subarray(0, HEAD_BYTES)]);
    chunk = await reader.read();
  }
  await reader.cancel();
  return previewText(new Uint8Array(await head.arrayBuffer()));
}

const readHeads = (files: readonly File[]): Promise<string[]> =>
  Promise.all(files.slice(0, MAX_SNIFFED_FILES).map((file) => readHead(file).catch(() => '')));

/** Whether the start of a file has names for a task column and for a mark or right answer. It is a cheap first test. */
function hasAttemptColumns(head: string): boolean {
  // Splitting at quotes and delimiters yields both a table's headers and JSON's keys, without parsing either.
  const words = [...new Set(head.slice(0, HEADER_CHARACTERS).split(/[",;|\t\n]/))].filter(
    ({ length }) => length < MAX_NAME_LENGTH,
  );
  const has = (role: AttemptRole): boolean => findCandidates(words, role).length > 0;
  return has('task') && (has('correct') || has('key'));
}

/** Opens an evaluation's results, in one file or one per run, in a dialog. Returns whether the files were such. */
export async function offerToAttempts(files: readonly File[]): Promise<boolean> {
  if (!files.some(({ name }) => EVALUATION_FILE_NAME.test(name))) return false;
  const heads = await readHeads(files);
  if (heads.some((head) => looksLikeTrace(head, { isSure: true }))) return false;
  const isZstd = files.some(({ name }) => name.endsWith('.zst'));
  const size = files.reduce((sum, file) => sum + file.size, 0);
  const isLikely = heads.some(hasAttemptColumns);
  const isWorthParsing = size <= MAX_UNNAMED_BYTES || isZstd || isLikely;
  if (!isWorthParsing) return false;
  // The dialog reports a failure.
  if (isLikely) import('../attempts/AttemptsPanel.tsx').catch(() => null);
  const isEvaluation = await callTraceWorker((remote) => remote.holdsEvaluation(files));
  requireSamePage(files[0]);
  if (!isEvaluation) return false;
  openEvaluation(files);
  return true;
}

/** Opens the files if they look like agent traces or recorded attempts. Returns whether it did. */
export async function offerToTraces(files: readonly File[]): Promise<boolean> {
  if (await offerToAttempts(files)) return true;
  if (!(await readHeads(files)).some((head) => looksLikeTrace(head))) return false;
  const { openDroppedTraces } = await import('./workflow.ts');
  requireSamePage(files[0]);
  navigate('traces');
  void openDroppedTraces(files);
  return true;
}
