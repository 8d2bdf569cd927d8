import { findCandidates } from '../../../input/attempts/columns.ts';
import { looksLikeTrace } from '../../../traces/formats.ts';
import { openAttempts } from '../../common/store/dialogs.ts';
import { navigate } from '../../common/store/route.ts';

const HEAD_BYTES = 262_144;
const MAX_SNIFFED_FILES = 10;
/** Enough for a header, or for the keys of a first record with a long prompt. */
const HEADER_CHARACTERS = 50_000;
const MAX_UNNAMED_BYTES = 2_000_000;

/** The start of a file, unpacked. Zero bytes are dropped, which is enough to find ASCII keys in UTF-16. */
async function readHead(file: File): Promise<string> {
  const [first, second] = new Uint8Array(await file.slice(0, 2).arrayBuffer());
  const isGzip = first === 0x1f && second === 0x8b;
  const reader = (
    isGzip ? file.stream().pipeThrough(new DecompressionStream('gzip')) : file.stream()
  ).getReader();
  let head = '';
  for (let chunk = await reader.read(); !chunk.done && head.length < HEAD_BYTES; chunk = await reader.read())
    head += new TextDecoder().decode(chunk.value.subarray(0, HEAD_BYTES));
  await reader.cancel();
  return head.replaceAll('\0', '');
}

/** Opens a table with one row per attempt at a task in a dialog. Returns whether the files were one. */
export async function offerToAttempts(files: readonly File[]): Promise<boolean> {
  if (files.length !== 1 || !/\.(?:[ct]sv|jsonl?|ndjson)(?:\.gz)?$/i.test(files[0].name)) return false;
  const [file] = files;
  const head = await readHead(file).catch(() => '');
  // Most large files are ruled out by their words, without being read twice.
  const words = [...new Set(head.slice(0, HEADER_CHARACTERS).split(/[",;|\t\n]/))];
  const isNamed = (['task', 'correct'] as const).every((role) => findCandidates(words, role).length > 0);
  if ((!isNamed && file.size > MAX_UNNAMED_BYTES) || looksLikeTrace(head)) return false;
  const { callTraceWorker } = await import('./connection.ts');
  if (!(await callTraceWorker((remote) => remote.isAttemptsFile(file)))) return false;
  openAttempts({ name: file.name, source: file });
  return true;
}

/** Opens the files if they look like agent traces or recorded attempts. Returns whether it did. */
export async function offerToTraces(files: readonly File[]): Promise<boolean> {
  const heads = await Promise.all(
    files.slice(0, MAX_SNIFFED_FILES).map((file) => readHead(file).catch(() => '')),
  );
  if (!heads.some(looksLikeTrace)) return offerToAttempts(files);
  const { openDroppedTraces } = await import('./workflow.ts');
  navigate('traces');
  void openDroppedTraces(files);
  return true;
}
