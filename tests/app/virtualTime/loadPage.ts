/**
 * Bundles the folder `page`, and evaluates it anew for each virtual browser. So no cache outlives its page, a seed
 * behaves the same alone as after others, and dynamic imports take no real time.
 */
import { fileURLToPath } from 'node:url';
import { compileFunction } from 'node:vm';
import { build, type Plugin, type Rolldown } from 'vite';
import { buildConstants } from '../../../src/node/tools/build.mjs';
import type * as PageCode from './page/index.ts';
import type { VirtualBrowser } from './virtualBrowser.ts';

const WORKER_URL = '\0worker-url';

const withoutWorkerScripts: Plugin = {
  name: 'without-worker-scripts',
  enforce: 'pre',
  resolveId: { filter: { id: /\?worker&url$/ }, handler: () => WORKER_URL },
  load: { filter: { id: /worker-url$/ }, handler: () => 'export default "worker.js"' },
};

const { output } = (await build({
  configFile: false,
  publicDir: false,
  logLevel: 'error',
  plugins: [withoutWorkerScripts],
  define: { ...buildConstants(), 'process.env.NODE_ENV': '"production"' },
  ssr: { noExternal: true },
  build: {
    ssr: fileURLToPath(new URL('page/index.ts', import.meta.url)),
    write: false,
    rolldownOptions: { output: { format: 'cjs', strict: true, codeSplitting: false } },
  },
})) as Rolldown.RolldownOutput;

let evaluate: ReturnType<typeof compileFunction> | undefined;

export function loadPage(browser: VirtualBrowser): typeof PageCode {
  const globals = { ...browser.createGlobals(), exports: {} };
  evaluate ??= compileFunction(output[0].code, Object.keys(globals), { filename: 'page.js' });
  evaluate(...Object.values(globals));
  return globals.exports as typeof PageCode;
}
