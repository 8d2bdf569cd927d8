import { existsSync } from 'node:fs';
import { basename } from 'node:path';
import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vite';
import manifest from '../../../package.json' with { type: 'json' };
import { buildConstants, nodeOutputOptions } from './build.mjs';
import { collectLicences, writeLicences } from './licences.mjs';

const root = fileURLToPath(new URL('../../..', import.meta.url));
const library = ['src/node/package/index.ts', 'src/node/package/testing.ts', 'src/node/package/thread.ts'];
/** The executables in the published package. */
const packed = ['src/node/cli/murmuration.ts', 'src/node/tools/evidence.ts'];

const commandFolders = [
  'src/node/cli',
  'src/node/generate/commands',
  'src/node/tools',
  'tests/tools/commands',
];

function fileOf(command: string): string {
  const file = commandFolders
    .map((folder) => `${folder}/${command}.ts`)
    .find((path) => existsSync(root + path));
  if (!file) throw new Error(`There is no command "${command}".`);
  return file;
}

/** Builds the library and the command that the mode names. Production mode builds the published executables. */
export default defineConfig(({ mode }) => {
  const entries = [...(mode === 'production' ? packed : [fileOf(mode)]), ...library];
  if (mode === 'curves' || mode === 'generate') entries.push('src/node/generate/pointThread.ts');
  return {
    root,
    publicDir: false,
    define: buildConstants(),
    // The published library bundles code too, and may be packed without the page.
    plugins: mode === 'production' ? [collectLicences(), writeLicences()] : [],
    // Everything but the runtime dependencies is bundled.
    ssr: { noExternal: true as const, external: Object.keys(manifest.dependencies) },
    build: {
      ssr: true,
      target: 'node26',
      minify: false,
      rolldownOptions: {
        input: Object.fromEntries(entries.map((file) => [basename(file, '.ts'), root + file])),
        // A flat folder, because workers are located relative to the file that starts them.
        output: { ...nodeOutputOptions, entryFileNames: '[name].js', chunkFileNames: 'parts-[name].js' },
      },
    },
  };
});
