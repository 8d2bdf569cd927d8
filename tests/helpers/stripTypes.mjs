/** A Node module hook that loads TypeScript files. Node 20 cannot do that itself. */
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { threadId } from 'node:worker_threads';

/** Every test worker loads the whole engine. `npm ci` empties this folder, so a new compiler finds no old output. */
const cache = fileURLToPath(new URL('../../node_modules/.cache/stripped-types', import.meta.url));
mkdirSync(cache, { recursive: true });

/** @param {string} source @param {string} path */
async function compile(source, path) {
  const { transformWithOxc } = await import('vite');
  const { code, map } = await transformWithOxc(source, path, { sourcemap: true });
  const mapUrl = `data:application/json;base64,${Buffer.from(JSON.stringify(map)).toString('base64')}`;
  return `${code}\n//# sourceMappingURL=${mapUrl}`;
}

/** The URL of the folder whose files this hook loads. */
let folder = '';

/** @type {import('node:module').InitializeHook<string | undefined>} */
export function initialize(only = '') {
  folder = only;
}

/** Relative imports name their files in full, so they need no search. @type {import('node:module').ResolveHook} */
export function resolve(specifier, context, nextResolve) {
  const url = /^\..*\.ts$/.test(specifier) ? new URL(specifier, context.parentURL).href : '';
  return url && url.startsWith(folder) ? { url, shortCircuit: true } : nextResolve(specifier, context);
}

/** @type {import('node:module').LoadHook} */
export async function load(url, context, nextLoad) {
  if (!url.startsWith(folder) || !url.endsWith('.ts')) return nextLoad(url, context);
  const path = fileURLToPath(url);
  const source = readFileSync(path, 'utf8');
  const file = join(cache, createHash('sha256').update(path).update(source).digest('hex'));
  if (!existsSync(file)) {
    // Renamed into place, so that another worker never reads half a file.
    const draft = `${file}.${process.pid}.${threadId}`;
    writeFileSync(draft, await compile(source, path));
    renameSync(draft, file);
  }
  return { format: 'module', source: readFileSync(file, 'utf8'), shortCircuit: true };
}
