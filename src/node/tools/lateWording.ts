/**
 * Keeps the examples' wording out of the page's first script, although each example is one file. The build has two
 * copies of those files. The usual one lacks the functions that word a result, and `wording.ts` imports the whole one.
 */
import { type Plugin, Visitor } from 'vite';

export const WHOLE_COPY = '?whole';
const EXAMPLE_FILE = /\/src\/content\/examples\/\w+\.ts$/;
const WORDING_FILE = '/src/content/examples/wording.ts';
/** The members of an `Answer` that are functions. */
const WORDING_MEMBERS = new Set(['word', 'why', 'state', 'inThisRun']);
/** The page asks whether an example has a wording before it loads one. */
const PLACEHOLDER = `() => { throw new Error('Use answerOf in wording.ts.'); }`;

export const lateWording: Plugin = {
  name: 'late-wording',
  apply: 'build',
  resolveId: {
    order: 'pre',
    filter: { id: /^\.\/\w+\.ts$/ },
    async handler(source, importer = '') {
      if (!importer.endsWith(WORDING_FILE) && !importer.endsWith(WHOLE_COPY)) return null;
      const resolved = await this.resolve(source, importer);
      return resolved && resolved.id + WHOLE_COPY;
    },
  },
  transform: {
    filter: { id: EXAMPLE_FILE },
    handler(code) {
      const pieces: string[] = [];
      let copiedUntil = 0;
      new Visitor({
        Property({ key, start, end }) {
          if (key.type !== 'Identifier' || !WORDING_MEMBERS.has(key.name) || start < copiedUntil) return;
          pieces.push(code.slice(copiedUntil, start), `${key.name}: ${PLACEHOLDER}`);
          copiedUntil = end;
        },
      }).visit(this.parse(code, { lang: 'ts' }));
      return pieces.join('') + code.slice(copiedUntil);
    },
  },
};
