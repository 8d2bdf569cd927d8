import { basename } from 'node:path';
import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vite';
import { aboutBuild, constantsKept } from './build.mjs';

const root = fileURLToPath(new URL('..', import.meta.url));
const library = ['src/package/index.ts', 'src/package/testing.ts', 'src/package/thread.ts'];
/** What the package carries beside the library. */
const packed = ['src/cli/murmuration.ts', 'tests/commands/evidence.ts'];

const fileOf = (command: string): string =>
  command === 'murmuration' ? packed[0] : `tests/commands/${command}.ts`;

/** Builds a command for a Node that runs no TypeScript: the one that the mode names, or what the package carries. `tests/cli.mjs` says where. */
export default defineConfig(({ mode }) => {
  const entries = [...(mode === 'production' ? packed : [fileOf(mode)]), ...library];
  return {
    root,
    publicDir: false,
    define: aboutBuild(),
    // Neither has files of its own that Node could import by name.
    ssr: { noExternal: ['comlink', 'd3-dsv'] },
    build: {
      ssr: true,
      target: 'node20',
      minify: false,
      rolldownOptions: {
        input: Object.fromEntries(entries.map((file) => [basename(file, '.ts'), root + file])),
        // All in one folder, where threads are found beside who starts them.
        output: { ...constantsKept, entryFileNames: '[name].js', chunkFileNames: 'parts-[name].js' },
      },
    },
  };
});
