import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vite';

const here = (path: string): string => fileURLToPath(new URL(path, import.meta.url));

/** Builds the digests twice: as a page for browsers, and with `--ssr` as a program for Node. */
export default defineConfig(({ isSsrBuild }) => ({
  root: here('.'),
  base: './',
  publicDir: false,
  // The QuickJS binary must be inlined for Node too.
  ssr: { noExternal: true },
  build: {
    outDir: here(isSsrBuild ? '../../output/digest/node' : '../../output/digest/page'),
    emptyOutDir: true,
    chunkSizeWarningLimit: Infinity,
    target: isSsrBuild ? 'node26' : 'es2022',
    modulePreload: { polyfill: false },
    rolldownOptions: {
      // As a second entry, the worker shares the page's copy of the engine.
      input: (isSsrBuild ? ['node.ts'] : ['index.html', 'worker.ts']).map(here),
      output: { entryFileNames: '[name].js' },
    },
  },
}));
