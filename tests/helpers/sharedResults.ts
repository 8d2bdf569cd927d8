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

/** Computes plain data, unless some worker has done so for equal inputs. */
export function computeOnce<T>(inputs: unknown, compute: () => T): T {
  const folder = process.env.MURMURATION_SHARED_RESULTS;
  if (!folder) return compute();
  const file = join(folder, createHash('sha1').update(JSON.stringify(inputs)).digest('hex'));
  if (existsSync(file)) return deserialize(readFileSync(file));
  const result = compute();
  // Renamed into place, so that another worker never reads half a file.
  writeFileSync(`${file}.${process.pid}`, serialize(result));
  renameSync(`${file}.${process.pid}`, file);
  return result;
}
