import { open } from 'node:fs/promises';

const NEWLINE = Buffer.from('\n');
/** How every line that the receiver writes begins. */
const LINE_START = '{"resource';

export interface SpanFile {
  /** Resolves once the line is on disk. Lines are written one at a time. */
  append(line: Buffer): Promise<void>;
  close(): Promise<void>;
}

/**
 * Opens a JSON Lines file for appending. A new file is private to the user, because traces hold prompts. Rejects with a
 * RangeError if the file holds something else.
 */
export async function openSpanFile(path: string): Promise<SpanFile> {
  const file = await open(path, 'a+', 0o600);
  const { buffer, bytesRead } = await file.read(Buffer.alloc(LINE_START.length), 0, LINE_START.length, 0);
  if (!LINE_START.startsWith(buffer.toString('utf8', 0, bytesRead))) {
    await file.close();
    throw new RangeError(`--out ${path}: a file that this option did not write; expected a new name`);
  }
  let queue: Promise<unknown> = Promise.resolve();
  async function write(line: Buffer): Promise<void> {
    // A crash or a full disk may have left half a line, which must not swallow this one.
    const { size } = await file.stat();
    const isCut = size > 0 && !(await file.read(Buffer.alloc(1), 0, 1, size - 1)).buffer.equals(NEWLINE);
    await file.appendFile(Buffer.concat(isCut ? [NEWLINE, line, NEWLINE] : [line, NEWLINE]));
    await file.datasync();
  }
  return {
    append(line) {
      const written = queue.then(() => write(line));
      queue = Promise.allSettled([written]);
      return written;
    },
    close: () => queue.then(() => file.close()),
  };
}
