/** Tells the page which chunks of the engine's worker each module needs, so that it can fetch them all at once. */
import { basename, posix } from 'node:path';
import type { Plugin, Rolldown } from 'vite';
import type { engineParts } from '../../worker/engineParts.ts';
import moduleFiles from '../../worker/moduleFiles.json' with { type: 'json' };

let table: typeof engineParts | undefined;

function tabulate(chunks: readonly Rolldown.OutputChunk[], loadersPath: string): typeof engineParts {
  const chunkOf = (path: string) => chunks.find(({ moduleIds }) => moduleIds.includes(path));
  // The worker's own script asks for this one at once.
  const core = chunkOf(loadersPath);
  const files = chunks.map(({ fileName }) => fileName);
  function listNeeded(file: string): number[] {
    const own = chunkOf(file);
    if (!own) throw new Error(`No chunk of the engine’s worker has ${file}.`);
    const needed = new Set([files.indexOf(own.fileName)]);
    for (const index of needed) for (const name of chunks[index].imports) needed.add(files.indexOf(name));
    return [...needed].filter((index) => chunks[index] !== core);
  }
  const byModule = Object.entries(moduleFiles).map(([module, file]) => [
    module,
    listNeeded(posix.join(posix.dirname(loadersPath), file)),
  ]);
  return { files: files.map((name) => basename(name)), byModule: Object.fromEntries(byModule) };
}

/** For the workers' builds. */
export const collectEngineParts = (): Plugin => ({
  name: 'collect-engine-parts',
  generateBundle(_options, bundle) {
    const chunks = Object.values(bundle).filter((file) => file.type === 'chunk');
    if (!chunks.some(({ facadeModuleId }) => facadeModuleId?.endsWith('/engineWorker.ts'))) return;
    const loadersPath = [...this.getModuleIds()].find((id) => id.endsWith('/worker/moduleLoaders.ts'));
    if (loadersPath) table = tabulate(chunks, loadersPath);
  },
});

/** For the page's build. */
export const writeEngineParts: Plugin = {
  name: 'write-engine-parts',
  apply: 'build',
  load: {
    filter: { id: /\/worker\/engineParts\.ts$/ },
    async handler(id) {
      // Vite builds a worker when its address is loaded.
      await this.load({ id: id.replace(/engineParts\.ts$/, 'engineWorker.ts?worker&url') });
      if (!table) throw new Error('The build of the engine’s worker has listed no chunks.');
      return `export const engineParts = ${JSON.stringify(table)};`;
    },
  },
};
