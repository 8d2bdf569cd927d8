import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { fitBudget, listReachedSpecs, listReachedTests } from './changed.ts';
import { hashTree, noteOutcome, resumeFullRun, type RunRecord } from './record.mjs';

describe('a change', () => {
  const importers = new Map([
    ['src/engine/raft/log.ts', ['src/engine/catalog.ts']],
    ['src/engine/catalog.ts', ['tests/app/menu.test.ts', 'tests/engine/open.test.ts', 'src/engine/open.ts']],
    [
      'src/engine/open.ts',
      ['src/engine/catalog.ts', 'tests/engine/raft/log.test.ts', 'tests/app/run.test.ts'],
    ],
    ['src/app/menu.ts', ['tests/app/menu.test.ts']],
    ['tests/browser/releases.ts', ['tests/browser/offline.spec.ts']],
  ]);

  it('reaches the tests in its own folder first, and then the nearest', () =>
    expect(listReachedTests(['src/engine/raft/log.ts'], importers)).toEqual([
      'tests/engine/raft/log.test.ts',
      'tests/engine/open.test.ts',
      'tests/app/menu.test.ts',
      'tests/app/run.test.ts',
    ]));

  it('reaches a changed test, and none that loads only other files', () =>
    expect(listReachedTests(['src/app/menu.ts', 'tests/new.test.ts', 'LICENSE'], importers)).toEqual([
      'tests/new.test.ts',
      'tests/app/menu.test.ts',
    ]));

  it('reaches the browser specs of its feature, and those of a changed helper', () =>
    expect(listReachedSpecs(['src/app/gallery/Card.tsx', 'tests/browser/releases.ts'], importers)).toEqual([
      'tests/browser/gallery.spec.ts',
      'tests/browser/offline.spec.ts',
    ]));
});

it('the budget skips a slow file that does not fit, but no quick or changed one', () => {
  const [near, long, short, edited] = ['near', 'long', 'short', 'edited'].map(
    (name) => `${name}.slow.test.ts`,
  );
  const seconds = { [near]: 60, [long]: 60, [short]: 30, [edited]: 500 };
  const tests = [near, long, short, 'untimed.slow.test.ts', edited, 'quick.test.ts'];
  expect(fitBudget(tests, [edited], seconds)).toEqual([near, short, edited, 'quick.test.ts']);
});

it('a failure is kept until it passes in a run that is as thorough', () => {
  const record: RunRecord = { seconds: {}, failures: { lint: 'all', types: 'quick', build: 'quick' } };
  noteOutcome(record, 'lint', false, 'quick');
  noteOutcome(record, 'lint', true, 'quick');
  noteOutcome(record, 'types', true, 'quick');
  noteOutcome(record, 'format', false, 'all');
  expect(record.failures).toEqual({ lint: 'all', build: 'quick', format: 'all' });
  noteOutcome(record, 'lint', true, 'all');
  expect(record.failures).not.toHaveProperty('lint');
});

it('a merge check clears its own failures and quick ones, but not those of a full run', () => {
  const record: RunRecord = { seconds: {}, failures: { lint: 'all', types: 'merge', build: 'quick' } };
  noteOutcome(record, 'types', true, 'quick');
  expect(record.failures.types).toBe('merge');
  for (const step of ['lint', 'types', 'build']) noteOutcome(record, step, true, 'merge');
  expect(record.failures).toEqual({ lint: 'all' });
});

describe('a full run', () => {
  const tally = { passed: 1, failed: 0, skipped: 0 };

  it('goes on only on the same tree, and repeats what has since failed', () => {
    const record: RunRecord = { seconds: {}, failures: {} };
    Object.assign(resumeFullRun(record, 'one'), { lint: tally, types: tally });
    noteOutcome(record, 'types', false, 'quick');
    expect(resumeFullRun(record, 'one')).toEqual({ lint: tally });
    expect(resumeFullRun(record, 'another')).toEqual({});
  });

  it('tells trees apart by any file but the output', () => {
    const folder = mkdtempSync(join(tmpdir(), 'tree-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    function hashWith(path: string, text: string) {
      mkdirSync(dirname(join(folder, path)), { recursive: true });
      writeFileSync(join(folder, path), text);
      return hashTree(folder);
    }
    const first = hashWith('src/main.ts', 'one');
    for (const path of [
      'dist/index.html',
      'tests/output/record.json',
      'tests/bench/node_modules/a.js',
      'ci.log',
    ])
      expect(hashWith(path, 'output'), path).toBe(first);
    const edited = [
      hashWith('src/main.ts', 'two'),
      hashWith('package.json', '{}'),
      hashWith('tests/a.test.ts', ''),
    ];
    expect(new Set([first, ...edited]).size).toBe(4);
  });
});
