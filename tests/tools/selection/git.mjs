/** What the tests ask of Git. A source archive has no repository, and a shallow clone lacks older commits. */
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('../../..', import.meta.url));
const lastFullRunFile = new URL('lastFullRun.json', import.meta.url);

/** @param {string[]} options */
export const git = (...options) =>
  execFileSync('git', options, { cwd: root, encoding: 'utf8', stdio: 'pipe', maxBuffer: Infinity });

/** The full name of a commit, or undefined where Git or that commit is missing. @param {string} name */
export function findCommit(name) {
  // Git would otherwise answer for a repository in a folder above the project.
  if (!existsSync(`${root}/.git`)) return undefined;
  try {
    return git('rev-parse', '--verify', `${name}^{commit}`).trim();
  } catch {
    return undefined;
  }
}

/** The last commit that passed `npm test -- --all`. @returns {string} */
export const readLastFullRun = () => JSON.parse(readFileSync(lastFullRunFile, 'utf8')).commit;

/** Stores HEAD as that commit unless the tree differs from it. Returns whether it did. */
export function storeLastFullRun() {
  const commit = findCommit('HEAD');
  if (!commit || git('status', '--porcelain') !== '') return false;
  writeFileSync(lastFullRunFile, `{ "commit": "${commit}" }\n`);
  return true;
}
