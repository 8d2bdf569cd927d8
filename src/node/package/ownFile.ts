import { readFileSync, statSync } from 'node:fs';
import { tryParseJson } from './table/parseHeader.ts';

/**
 * Throws a RangeError if writing to `path` would replace a file that the command did not write. `isOwn` recognizes the
 * command's output by its JSON.
 */
export function refuseForeignFile(option: string, path: string, isOwn: (json: unknown) => boolean): void {
  const stats = statSync(path, { throwIfNoEntry: false });
  // An empty file, or a device such as /dev/stdout, has nothing to lose.
  if (!stats?.isFile() || stats.size === 0) return;
  if (!isOwn(tryParseJson(readFileSync(path, 'utf8'))))
    throw new RangeError(`${option} ${path}: a file that this option did not write; expected a new name`);
}
