/** Reads and writes text files line by line, in chunks, because a study's result table may not fit in one string. */
import {
  closeSync,
  existsSync,
  openSync,
  readSync,
  realpathSync,
  renameSync,
  rmSync,
  writeSync,
} from 'node:fs';
import { MAX_FILE_BYTES } from '../../../document/links/savedFile.ts';
import { createDecoder, previewText } from '../../../input/encoding.ts';
import { withContext } from '../../../input/report.ts';

export interface Line {
  text: string;
  /** From 1. */
  number: number;
  /** False for a last line without a line end, which may have been cut off. */
  isTerminated: boolean;
}

const CHUNK_SIZE = 1 << 20;
const HEAD_SIZE = 1 << 16;
/** A CR at the very end of a chunk is left for the next one, because it may be half of a CRLF. */
const LINE_END = /\r\n|\n|\r(?!$)/;

/** Opens a file that `using` closes. */
export function openFile(path: string, flags: string): Disposable & { fd: number } {
  const fd = openSync(path, flags);
  return { fd, [Symbol.dispose]: () => closeSync(fd) };
}

/** Streams the decoded lines of a file of any size. */
export function* readLines(path: string): Generator<Line, void> {
  using file = openFile(path, 'r');
  const buffer = Buffer.allocUnsafe(CHUNK_SIZE);
  const readChunk = (): Uint8Array => buffer.subarray(0, readSync(file.fd, buffer, 0, CHUNK_SIZE, null));
  let chunk = readChunk();
  const decode = createDecoder(chunk);
  // The start of a line whose end has not been read yet.
  let rest = '';
  let endsWithReturn = false;
  let number = 0;
  for (; chunk.length > 0; chunk = readChunk()) {
    const decoded = withContext(path, () => decode(chunk));
    // Scanning a long line again for every chunk would take quadratic time.
    if (!/[\r\n]/.test(decoded) && !endsWithReturn) {
      rest += decoded;
      if (rest.length <= MAX_FILE_BYTES) continue;
      throw new RangeError(
        `${path}, line ${number + 1}: too long; expected at most ${MAX_FILE_BYTES / 1e6} MB`,
      );
    }
    endsWithReturn = decoded.endsWith('\r');

    const lines = (rest + decoded).split(LINE_END);
    rest = lines.pop() ?? '';
    for (const text of lines) yield { text, number: ++number, isTerminated: true };
  }
  if (rest !== '')
    yield { text: rest.replace('\r', ''), number: number + 1, isTerminated: rest.endsWith('\r') };
}

/** The start of a file, decoded. */
export function readHead(path: string): string {
  using file = openFile(path, 'r');
  const buffer = Buffer.allocUnsafe(HEAD_SIZE);
  return previewText(buffer.subarray(0, readSync(file.fd, buffer, 0, HEAD_SIZE, 0)));
}

/** Encodes lines in chunks of about a megabyte. */
export function* encodeLines(lines: Iterable<string>): Generator<Uint8Array> {
  let pending = '';
  for (const line of lines) {
    pending += `${line}\n`;
    if (pending.length < CHUNK_SIZE) continue;
    yield Buffer.from(pending);
    pending = '';
  }
  yield Buffer.from(pending);
}

/** Writes lines at a byte position and returns the position after them. */
export function writeLines(file: number, lines: Iterable<string>, start = 0): number {
  let position = start;
  for (const bytes of encodeLines(lines)) {
    for (let done = 0; done < bytes.length;)
      done += writeSync(file, bytes, done, bytes.length - done, position + done);
    position += bytes.length;
  }
  return position;
}

/** Replaces a file atomically, so that a failure leaves the old one intact. */
export function replaceFile(path: string, lines: Iterable<string>): void {
  const target = existsSync(path) ? realpathSync(path) : path;
  const temporary = `${target}.${process.pid}.new`;
  const file = openSync(temporary, 'w');
  try {
    try {
      writeLines(file, lines);
    } finally {
      closeSync(file);
    }
    renameSync(temporary, target);
  } finally {
    rmSync(temporary, { force: true });
  }
}
