/** Results that the workers of one test run share. The default export is Vitest's global setup. */
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { deserialize, serialize } from 'node:v8';
import type { TestProject } from 'vitest/node';

/** No result outlives its run, so none comes from older code. */
export default function createFolder(project: TestProject): () => void {
  const folder = mkdtempSync(join(tmpdir(), 'murmuration-results-'));
  process.env.MURMURATION_SHARED_RESULTS = folder;
  const remove = (): void => rmSync(folder, { recursive: true });
  project.onTestsRerun(() => {
    remove();
    mkdirSync(folder);
  });
  return remove;
}

function fileFor(inputs: unknown): string | undefined {
  const folder = process.env.MURMURATION_SHARED_RESULTS;
  return folder && join(folder, createHash('sha1').update(JSON.stringify(inputs)).digest('hex'));
}

function store<T>(file: string | undefined, result: T): T {
  if (!file) return result;
  // Renamed into place, so that another worker never reads half a file.
  writeFileSync(`${file}.${process.pid}`, serialize(result));
  renameSync(`${file}.${process.pid}`, file);
  return result;
}

/** Computes plain data, unless some worker has done so for equal inputs. */
export function computeOnce<T>(inputs: unknown, compute: () => T): T {
  const file = fileFor(inputs);
  return file && existsSync(file) ? deserialize(readFileSync(file)) : store(file, compute());
}

/** `computeOnce` for asynchronous work. */
export async function awaitOnce<T>(inputs: unknown, compute: () => Promise<T>): Promise<T> {
  const file = fileFor(inputs);
  return file && existsSync(file) ? deserialize(readFileSync(file)) : store(file, await compute());
}
