import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('../../..', import.meta.url));

/** @param {string} folder */
const listFiles = (folder) =>
  readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name))
    .toSorted();

/** A machine-independent hash of the names and contents of all files in some folders. @param {string[]} folders */
export function hashFolders(folders, base = root) {
  const hash = createHash('sha256');
  for (const path of folders.flatMap((folder) => listFiles(join(base, folder)))) {
    const portableName = relative(base, path).replaceAll('\\', '/');
    hash.update(portableName).update(readFileSync(path));
  }
  return hash.digest('hex').slice(0, 12);
}

/** The generators bundle this file, and `root` is then wrong, so nothing is read until it is needed. @returns {string} */
const readVersion = () => JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')).version;

/** Names a cached build of some folders. The version counts too, since it is built in. @param {string[]} folders */
export const nameBuild = (folders) => `${readVersion()}-${hashFolders(folders)}`;

/** Build constants for Vite's `define`. Results tables record the version and the engine digest. */
export const buildConstants = () => ({
  __BUILD__: JSON.stringify({
    version: readVersion(),
    engine: hashFolders(['src/engine', 'src/input', 'src/programs', 'src/analysis/studies']),
  }),
});

/** Output options for Node builds. Vite would turn top-level `const` into `var`, which V8 cannot inline. */
export const nodeOutputOptions = { topLevelVar: false };
