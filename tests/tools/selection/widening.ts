/** What has changed since the last full run, by which `npm test -- --merge` widens its samples. */
import { posix } from 'node:path';
import { examples } from '../../../src/content/examples/index.ts';
import { builtInLessons } from '../../../src/teaching/lessons/library/index.ts';
import { everyEntry } from '../../helpers/catalogEntries.ts';
import type { Changes, Subject } from '../../helpers/sample.ts';
import { filesMatching, filesUnder, read } from '../../helpers/source.ts';
import { findDistances, type Importers, listChangedFiles, mapImporters } from './changed.ts';
import { git } from './git.mjs';

export const STORED_RESULTS = 'tests/reference/__snapshots__/results.slow.test.ts.snap';
/** Several test files take minutes each when they run whole. */
const MAX_WHOLE_FILES = 4;

const idsOf = (list: readonly { id: string }[]): string[] => list.map(({ id }) => id);

export const subjects: Record<Subject, { folder: string; ids: readonly string[] }> = {
  module: { folder: 'src/engine/modules', ids: everyEntry.map(({ entry }) => entry.id) },
  example: { folder: 'src/content/examples', ids: idsOf(examples) },
  lesson: { folder: 'src/teaching/lessons/library', ids: idsOf(builtInLessons) },
};

/** The subjects that a file is named after, or declares in the `id` of an outermost object. */
export function listDeclared(subject: Subject, path: string): string[] {
  const name = posix.parse(path).name.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
  const declarations = path.endsWith('.ts') ? (read(path).match(/^ {2,4}id: .*/gm) ?? []).join() : '';
  return subjects[subject].ids.filter((id) => id === name || declarations.includes(`'${id}'`));
}

/** The subjects whose files have changed, or load a changed file of the subjects' own folder. */
export function findEdits(
  subject: Subject,
  changed: readonly string[],
  importers: Importers,
): Changes['edits'] {
  const files = new Set(filesUnder(subjects[subject].folder, /\.(ts|json)$/));
  const keepOwn = (paths: readonly string[]): string[] => paths.filter((path) => files.has(path));
  const ownImporters = new Map([...files].map((path) => [path, keepOwn(importers.get(path) ?? [])]));
  const edits = new Map<string, number>();
  for (const [path, distance] of findDistances(keepOwn(changed), ownImporters))
    for (const id of listDeclared(subject, path)) if (!edits.has(id)) edits.set(id, distance);
  return Object.fromEntries(edits);
}

/** The examples that run an edited module. Their pictures are in no stored result. */
export function findExamplesUsing(modules: Changes['edits']): Changes['edits'] {
  const distances = examples.map(({ id, document }) => {
    const runs = JSON.stringify([document, ...document.pinned].map(({ scenario }) => scenario));
    const used = Object.keys(modules).filter((module) => runs.includes(`"id":"${module}"`));
    return [id, 1 + Math.min(...used.map((module) => modules[module]))] as const;
  });
  return Object.fromEntries(distances.filter(([, distance]) => distance < Infinity));
}

/** Whether the later lines hold all the earlier ones, in their order. */
function keepsLines(earlier: readonly string[], later: readonly string[]): boolean {
  let kept = 0;
  for (const line of later) if (line === earlier[kept]) kept += 1;
  return kept === earlier.length;
}

/**
 * The modules or examples that are new, or of which a stored value has changed. A further metric changes none, and
 * one that every simulation has would otherwise make the merge check a full run.
 */
export function listNewResults(subject: 'module' | 'example', before: string, after: string): string[] {
  const split = (text: string): string[][] =>
    text.split(/^exports\[`/m).map((entry) => entry.trim().split('\n'));
  const known = new Map(split(before).map((lines) => [lines[0], lines]));
  return split(after)
    .filter(([title]) => title.startsWith(`${subject} > `))
    .filter((lines) => {
      const earlier = known.get(lines[0]);
      return !earlier || !keepsLines(earlier, lines);
    })
    .flatMap(([title]) => /([\w-]+) 1`\]/.exec(title)?.[1] ?? []);
}

/** The changed test files that leave out cases by default. */
export function listSampling(changed: readonly string[], importers: Importers): string[] {
  const tests = filesUnder('tests', /\.(test|spec)\.ts$/).filter((path) => changed.includes(path));
  const samplers = findDistances(['tests/helpers/sample.ts'], importers);
  const tagged = filesMatching(tests, /tag: .*'@all'/);
  return tests.filter((path) => samplers.has(path) || tagged.includes(path));
}

export interface Widening {
  changes: Record<Subject, Changes>;
  /** The test files that run every case. */
  wholeFiles: string[];
  /** Says what is added. */
  lines: string[];
}

export function findWidening(commit: string): Widening {
  const [changed, importers] = [listChangedFiles(commit), mapImporters()];
  const [before, after] = [git('show', `${commit}:${STORED_RESULTS}`), read(STORED_RESULTS)];
  const describe = (subject: Subject, results: string[]): Changes => ({
    results,
    edits: findEdits(subject, changed, importers),
  });
  const changes = {
    module: describe('module', listNewResults('module', before, after)),
    example: describe('example', listNewResults('example', before, after)),
    lesson: describe('lesson', []),
  };
  changes.example.edits = { ...findExamplesUsing(changes.module.edits), ...changes.example.edits };
  const sampling = listSampling(changed, importers);
  const wholeFiles = sampling.length <= MAX_WHOLE_FILES ? sampling : [];
  const lines = Object.entries(changes).map(
    ([subject, { results, edits }]) =>
      `${subject}s: ${results.length} with another stored result, ${Object.keys(edits).length} edited`,
  );
  lines.push(
    `test files with samples: ${sampling.length} edited, ${wholeFiles.length} run whole` +
      (wholeFiles.length < sampling.length ? `. More than ${MAX_WHOLE_FILES} call for --all.` : ''),
  );
  return { changes, wholeFiles, lines };
}
