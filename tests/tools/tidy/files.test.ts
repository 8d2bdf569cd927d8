import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { filesUnder, read, root } from '../../helpers/source.ts';

const topLevel = new Set([
  ...[
    '.ci',
    '.gitattributes',
    '.gitignore',
    'LICENSE',
    'README.md',
    'index.html',
    'package-lock.json',
    'package.json',
  ],
  ...['public', 'src', 'tests', 'tsconfig.json', 'vite.config.ts'],
  // Editors look for the formatter and linter configuration at the top level.
  ...['biome.json', '.oxlintrc.json'],
]);

/** Files under version control. A source archive has no index, so there the source folders are listed instead. */
const tracked = existsSync(join(root, '.git'))
  ? execFileSync('git', ['ls-files', '-z'], { cwd: root, encoding: 'utf8' }).split('\0').filter(Boolean)
  : ['public', 'src', 'tests'].flatMap((folder) => filesUnder(folder, /./));

describe('the files', () => {
  it('are only in the allowed top-level entries', () => {
    const topLevelNames = new Set(tracked.map((path) => path.split('/')[0]));
    expect([...topLevelNames].filter((top) => !topLevel.has(top))).toEqual([]);
  });

  it('include no build output or installed dependencies', () => {
    const wrong = tracked.filter((path) => /(^|\/)(node_modules|dist|dist-cli|tests\/output)\//.test(path));
    expect(wrong).toEqual([]);
  });

  it('pin every package to one version', () => {
    const { dependencies, devDependencies } = JSON.parse(read('package.json'));
    const unpinned = Object.entries<string>({ ...dependencies, ...devDependencies }).filter(
      ([, version]) => !/^\d+\.\d+\.\d+(-[\w.]+)?$/.test(version),
    );
    expect(unpinned).toEqual([]);
  });

  it('lock the optional packages of every platform, which npm ci requires (npm run lock adds them)', () => {
    const { packages } = JSON.parse(read('package-lock.json')) as {
      packages: Record<string, { optionalDependencies?: Record<string, string> }>;
    };
    const wanted = Object.values(packages).flatMap(({ optionalDependencies = {} }) =>
      Object.keys(optionalDependencies),
    );
    expect(wanted.length).toBeGreaterThan(0);
    expect(wanted.filter((name) => !(`node_modules/${name}` in packages))).toEqual([]);
  });
});
