/** Collects the notices that a build must carry: those of borrowed code and data, and of all bundled packages. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** @param {string} path */
const readFromRoot = (path) => readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8');

function creditTeamStudies() {
  /** @type {Record<string, { credit: string, source: string }>} */
  const studies = JSON.parse(readFromRoot('src/content/measuredTeams/studies.json'));
  const lines = Object.values(studies).map(({ credit, source }) => `  ${credit}: ${source}\n`);
  return `The scores of measured teams are quoted or computed from these studies:\n\n${lines.join('')}`;
}

/** Without it, a browser garbles the text if the host sends no charset. */
const BYTE_ORDER_MARK = '\uFEFF';

/** The folder of the package that a file belongs to, or null for the project's own files. @param {string} path */
const packageOf = (path) => /^.*[/\\]node_modules[/\\](?:@[^/\\]+[/\\])?[^/\\]+/.exec(path)?.[0] ?? null;

/** @param {string} folder */
function licenceOf(folder) {
  const { name, version, license } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
  const file = readdirSync(folder).find((one) => /^(licen[cs]e|copying)/i.test(one));
  // Some packages have no license file.
  const text = file ? readFileSync(join(folder, file), 'utf8').trim() : '';
  return `${name} ${version}, ${license}\n\n${text}\n`;
}

/** Shared by the main build and the separate builds of workers. @type {Set<string>} */
const folders = new Set();

/** Records which packages a build includes. @returns {import('vite').Plugin} */
export const collectLicences = () => ({
  name: 'collect-licences',
  apply: 'build',
  moduleParsed({ id }) {
    const folder = packageOf(id.replace(/^\0/, '').replace(/\?.*$/, ''));
    if (folder) folders.add(folder);
  },
});

/** Writes `licences.txt`, including the packages of assets such as fonts. @returns {import('vite').Plugin} */
export const writeLicences = () => ({
  name: 'write-licences',
  apply: 'build',
  generateBundle(_options, bundle) {
    for (const file of Object.values(bundle).flatMap((one) =>
      one.type === 'asset' ? one.originalFileNames : [],
    )) {
      const folder = packageOf(join(process.cwd(), file));
      if (folder) folders.add(folder);
    }
    const texts = [
      readFromRoot('LICENSE'),
      `${readFromRoot('src/node/tools/notices.txt')}\n${creditTeamStudies()}`,
      ...[...folders].toSorted().map(licenceOf),
    ];
    const source = BYTE_ORDER_MARK + texts.join(`\n${'─'.repeat(80)}\n\n`);
    this.emitFile({ type: 'asset', fileName: 'licences.txt', source });
  },
});
