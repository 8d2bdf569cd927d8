/** A Node module hook that replaces a source file by its exports from the bundle of `bundle.ts`. */
import { readFileSync } from 'node:fs';
import { registerHooks } from 'node:module';

const list = new URL(String(process.env.MURMURATION_BUNDLE));
const bundle = new URL('bundle.mjs', list).href;
/** @type {Record<string, { index: number, names: string[] } | undefined>} */
const files = JSON.parse(readFileSync(list, 'utf8'));

/** @type {import('node:module').LoadHookSync} */
function load(url, context, nextLoad) {
  const file = files[url];
  if (!file) return nextLoad(url, context);
  const source = `import modules from ${JSON.stringify(bundle)};\nexport const { ${file.names.join()} } = modules[${file.index}];`;
  return { format: 'module', source, shortCircuit: true };
}

registerHooks({ load });
