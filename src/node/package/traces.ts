import { createReadStream } from 'node:fs';
import { readdir, readFile, stat } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { MAX_SNIFFED_BYTES, rejectOwnFormat } from '../../document/links/ownFormats.ts';
import { checkSize, isReadFromFolder } from '../../input/traceLimits.ts';
import type { TraceSet } from '../../extras/traces/model.ts';
import { parseTraces, type ReadOptions, type TraceFile } from '../../extras/traces/read.ts';

/** Yields each file with its size, which is 0 for a pipe. Symbolic links inside a folder are not followed. */
async function* listFiles(path: string): AsyncGenerator<[path: string, size: number]> {
  if (path === '-') return yield [path, 0];
  const info = await stat(path).catch((error: NodeJS.ErrnoException) => {
    throw new RangeError(`${path}: ${error.code === 'ENOENT' ? 'no such file or folder' : error.message}`);
  });
  if (!info.isDirectory()) return yield [path, info.isFile() ? info.size : 0];
  const entries = await readdir(path, { withFileTypes: true });
  for (const entry of entries.toSorted((a, b) => a.name.localeCompare(b.name, 'en'))) {
    const inner = join(path, entry.name);
    if (entry.isDirectory()) yield* listFiles(inner);
    else if (entry.isFile() && isReadFromFolder(entry.name))
      for await (const [name, size] of listFiles(inner))
        if (isReadFromFolder(entry.name, size)) yield [name, size];
  }
}

async function readStream(path: string): Promise<Uint8Array> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of path === '-' ? process.stdin : createReadStream(path)) {
    size += chunk.length;
    checkSize(size);
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}

/** The files, and the traces and tables in the folders; "-" is standard input. */
export async function readFiles(paths: string | readonly string[]): Promise<TraceFile[]> {
  const found = new Map<string, [string, number]>();
  let total = 0;
  for (const path of [paths].flat())
    for await (const [name, size] of listFiles(path)) {
      if (found.has(resolve(name))) continue;
      found.set(resolve(name), [name, size]);
      total += size;
      checkSize(total, found.size);
    }
  const files: TraceFile[] = [];
  const named = new Set([paths].flat().map((path) => resolve(path)));
  for (const [path, [name, size]] of found)
    files.push({
      isUnordered: !named.has(path),
      name: name === '-' ? 'standard input' : name,
      content: await (size > 0 ? readFile(name) : readStream(name)),
    });
  const [only] = files;
  if (files.length === 1 && only.content instanceof Buffer)
    rejectOwnFormat(
      only.name,
      only.content.toString('utf8', 0, MAX_SNIFFED_BYTES),
      'traces or an evaluation’s results',
    );
  return files;
}

/** Reads agent traces from files and folders; "-" is standard input. Rejects with a RangeError if none can be read. */
export async function readTraces(
  paths: string | readonly string[],
  options?: ReadOptions,
): Promise<TraceSet> {
  return parseTraces(await readFiles(paths), undefined, options);
}
