import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vite';
import { nodeOutputOptions } from '../../src/node/tools/build.mjs';

const here = (path: string): string => fileURLToPath(new URL(path, import.meta.url));

/** Bundles the benchmark rows, the engine and the comparison libraries into one program. */
export default defineConfig({
  root: here('.'),
  publicDir: false,
  ssr: { noExternal: true },
  resolve: { alias: { './GeoWorld.js': here('rows/no-maps.ts') } },
  build: {
    ssr: here('kernel.ts'),
    outDir: here('../output/bench'),
    emptyOutDir: true,
    target: 'node26',
    minify: false,
    rolldownOptions: { output: nodeOutputOptions },
  },
});
