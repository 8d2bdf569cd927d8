/**
 * Vitest's global setup that bundles the layers below the page. In one scope, V8 can fold constants and calls across
 * files, as in the built program. Vitest would make each use of an import a getter call. `bundleHook.mjs` gives a test
 * that imports one of these files its part of the bundle.
 */
import { existsSync, mkdirSync, readdirSync, renameSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { build } from 'vite';
import type { TestProject } from 'vitest/node';
import { buildConstants, nameBuild, nodeOutputOptions } from '../../src/node/tools/build.mjs';
import { removeStaleBuilds } from '../../src/node/tools/cli.mjs';

/** Apart from `UNBUNDLED`, none of them imports another folder of `src`. */
export const bundledLayers = [
  'engine',
  'input',
  'analysis',
  'content',
  'document',
  'teaching',
  'findings',
  'programs',
  'extras',
];

/** The parts of the extras that belong to the page or a worker, and the table that loads them. */
const UNBUNDLED = /[\\/]extras[\\/](index\.ts$|\w+[\\/](page|worker)[\\/])/;

const root = fileURLToPath(new URL('../..', import.meta.url));
/** `npm ci` empties this folder, so new dependencies find no old bundle. */
const bundles = join(root, 'node_modules', '.cache', 'test-bundles');

/** It is read as text and runs in the sandbox, whose globals it replaces. */
const guest = join(root, 'src', 'programs', 'sandbox', 'guest.ts');

const listFiles = (): string[] =>
  bundledLayers.flatMap((layer) =>
    readdirSync(join(root, 'src', layer), { recursive: true, encoding: 'utf8' })
      .filter((path) => /(?<!\.d)\.ts$/.test(path))
      .map((path) => join(root, 'src', layer, path))
      .filter((path) => path !== guest && !UNBUNDLED.test(path)),
  );

/** Writes `bundle.mjs`, and `exports.json`, which says where it has the exports of each file. */
async function writeBundle(folder: string): Promise<void> {
  const files = listFiles();
  const entry = join(folder, 'entry.mjs');
  const imports = files.map((file, i) => `import * as module${i} from ${JSON.stringify(file)};`);
  mkdirSync(folder, { recursive: true });
  writeFileSync(
    entry,
    `${imports.join('\n')}\nexport default [${files.map((_, i) => `module${i}`).join()}];`,
  );
  const output = {
    ...nodeOutputOptions,
    entryFileNames: 'bundle.mjs',
    codeSplitting: false,
    sourcemapExcludeSources: true,
  };
  await build({
    configFile: false,
    root,
    publicDir: false,
    logLevel: 'error',
    define: buildConstants(),
    ssr: { noExternal: true },
    build: {
      ssr: entry,
      outDir: folder,
      emptyOutDir: false,
      target: 'node26',
      sourcemap: true,
      rolldownOptions: { output },
    },
  });
  const { default: modules } = await import(pathToFileURL(join(folder, 'bundle.mjs')).href);
  const exports = files.map((file, index) => [
    pathToFileURL(file).href,
    { index, names: Object.keys(modules[index]) },
  ]);
  writeFileSync(join(folder, 'exports.json'), JSON.stringify(Object.fromEntries(exports)));
}

/** A bundle's folder is named by a hash of its sources, so an edit makes a new one. */
async function updateBundle(): Promise<void> {
  const folder = join(bundles, nameBuild([...bundledLayers.map((layer) => `src/${layer}`), 'tests/helpers']));
  if (existsSync(folder)) utimesSync(folder, new Date(), new Date());
  else {
    const draft = `${folder}.${process.pid}`;
    await writeBundle(draft);
    // Another run may have finished the same bundle first.
    if (!existsSync(folder)) renameSync(draft, folder);
    removeStaleBuilds(bundles);
  }
  process.env.MURMURATION_BUNDLE = pathToFileURL(join(folder, 'exports.json')).href;
}

export default function setUp(project: TestProject): Promise<void> {
  project.onTestsRerun(updateBundle);
  return updateBundle();
}
