/** Chooses the test files for `npm test -- --changed`. */
import { posix } from 'node:path';
import { filesMatching, filesUnder, listImports, read } from '../../helpers/source.ts';
import { git } from './git.mjs';

/** For each file, the files that load it. */
export type Importers = ReadonlyMap<string, readonly string[]>;

/** The time for slow files, summed over the workers. */
const BUDGET_SECONDS = 90;
/** Assumed of a slow file that has not run in this checkout. */
const USUAL_SECONDS = 15;

/** The files that differ from a commit, or that Git does not know yet. */
export function listChangedFiles(commit: string): string[] {
  const list = (...options: string[]): string[] =>
    git(...options)
      .split('\0')
      .filter(Boolean);
  return [
    ...list('diff', '-z', '--name-only', '--no-renames', commit, '--'),
    ...list('ls-files', '-z', '--others', '--exclude-standard'),
  ];
}

/** Besides imports, it knows that tests read the manual and start the command. It misses other uses of a path. */
export function mapImporters(): Importers {
  const tests = filesUnder('tests', /\.(tsx?|mjs)$/);
  const { imports } = JSON.parse(read('package.json'));
  const readersOfManual = filesMatching(tests, /public\/docs/).filter(isUnitTest);
  const importers = new Map<string, string[]>([
    ['src/node/cli/murmuration.ts', ['tests/helpers/command.ts']],
    ...['README.md', ...filesUnder('public/docs', /\.md$/)].map(
      (page) => [page, readersOfManual] as [string, string[]],
    ),
  ]);
  for (const { from, to, typeOnly } of [...filesUnder('src', /\.(tsx?|mjs)$/), ...tests].flatMap(
    listImports,
  )) {
    const target = imports[to]?.default.slice('./'.length) ?? to;
    if (!typeOnly) importers.set(target, [...(importers.get(target) ?? []), from]);
  }
  return importers;
}

const isUnitTest = (path: string): boolean => path.endsWith('.test.ts');

/** The changed files and all that load them, each with the number of imports that lead there. */
export function findDistances(changed: readonly string[], importers: Importers): Map<string, number> {
  const distances = new Map(changed.map((path) => [path, 0]));
  // The loop also visits the entries that it adds.
  for (const [path, distance] of distances)
    for (const importer of importers.get(path) ?? [])
      if (!distances.has(importer)) distances.set(importer, distance + 1);
  return distances;
}

/** How many folders, from the top, a test shares with a source file that it may mirror. */
function countSharedFolders(test: string, source: string): number {
  const [mirror, original] = [test, source].map((path) => posix.dirname(path).split('/').slice(1));
  const differing = original.findIndex((folder, i) => folder !== mirror[i]);
  return differing === -1 ? original.length : differing;
}

/**
 * The unit tests that load a changed file, nearest first. Imports alone would not rank them for an engine module,
 * which most tests load through the catalog, so those in the folder that mirrors the file come first.
 */
export function listReachedTests(changed: readonly string[], importers: Importers): string[] {
  const ranked = [...findDistances(changed, importers)]
    .filter(([path]) => isUnitTest(path))
    .map(([path, distance]) => ({
      path,
      distance,
      shared: Math.max(...changed.map((source) => countSharedFolders(path, source))),
    }));
  return ranked
    .toSorted(
      (a, b) =>
        Number(a.distance > 0) - Number(b.distance > 0) || b.shared - a.shared || a.distance - b.distance,
    )
    .map(({ path }) => path);
}

/** Every quick or changed file, and of the other slow ones the first that fit the budget. */
export function fitBudget(
  tests: readonly string[],
  changed: readonly string[],
  seconds: Record<string, number | undefined>,
): string[] {
  let left = BUDGET_SECONDS;
  return tests.filter((path) => {
    if (!path.endsWith('.slow.test.ts') || changed.includes(path)) return true;
    const cost = seconds[path] ?? USUAL_SECONDS;
    if (cost > left) return false;
    left -= cost;
    return true;
  });
}

/** The browser specs that load a changed test file, or are named like a changed folder of `src/app` or `src/extras`. */
export function listReachedSpecs(changed: readonly string[], importers: Importers): string[] {
  const features = changed.flatMap((path) => /^src\/(?:app|extras)\/(\w+)\//.exec(path)?.[1] ?? []);
  const reached = findDistances(
    changed.filter((path) => path.startsWith('tests/')),
    importers,
  );
  return filesUnder('tests/browser', /\.spec\.ts$/).filter(
    (path) => reached.has(path) || features.includes(path.split(/[/.]/)[2]),
  );
}
