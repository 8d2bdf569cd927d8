/**
 * Links, progress and result files hold these hashes. If one changes, earlier work no longer finds its example, its
 * lesson or its marks. Change the code until this test passes, and never `storedHashes.json`.
 */
import '../../../src/node/package/sandbox.ts';
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { hashTask, hasTask, identifyLesson } from '../../../src/app/lessons/store/identity.ts';
import { formerProgressKey } from '../../../src/app/lessons/store/former/upgrade.ts';
import { versionOf } from '../../../src/document/links/exampleLink.ts';
import { exampleVersions } from '../../../src/document/links/exampleVersions.ts';
import { type Lesson, toStudentCopy } from '../../../src/teaching/lessons/lesson.ts';
import { packLesson } from '../../../src/teaching/lessons/links.ts';
import { loadLesson } from '../../../src/teaching/lessons/load.ts';
import { releasedLessons } from '../../../src/teaching/lessons/released.ts';

const readJson = (path: string) =>
  JSON.parse(readFileSync(new URL(`corpus/${path}`, import.meta.url), 'utf8'));
const stored = readJson('storedHashes.json');

function hashesOf(lesson: Lesson) {
  const { tasks, runs } = identifyLesson(lesson);
  return [tasks, runs, ...lesson.steps.filter(hasTask).map(hashTask)].join(', ');
}

/** Progress of release 0.14 is looked for under the key of each version of a lesson, and of its copy for students. */
function describeLessonFile(path: string) {
  const { lesson, named } = loadLesson(readJson(path), { keepsView: true });
  const keysOf = (version: Lesson) =>
    [version, toStudentCopy(version)].map((copy) => formerProgressKey(packLesson(copy))).join(', ');
  // An edition that lacks one of the examples has the present one in its place. No progress was stored under that.
  const existed = ({ steps }: Lesson) =>
    steps.every((step, i) => step !== lesson.steps[i] || step === named?.written.steps[i]);
  const versions = named?.versions.filter(existed).toReversed() ?? [lesson];
  return versions.map((version) => `${hashesOf(version)}; ${keysOf(version)}`);
}

it('keeps the version of each released example', () => {
  expect(Object.keys(stored.examples).length).toBeGreaterThan(0);
  for (const [id, hashes] of Object.entries<string>(stored.examples)) {
    const versions = exampleVersions[id]!.map(({ document }) => versionOf(document));
    expect(versions.slice(0, hashes.split(' ').length).join(' '), id).toBe(hashes);
  }
});

it('keeps the task hashes of each released built-in lesson', () => {
  expect(releasedLessons.slice(0, stored.builtInLessons.length).map(hashesOf)).toEqual(stored.builtInLessons);
});

it.each(Object.entries<string[]>(stored.lessonFiles))(
  'keeps the task hashes and the keys of progress of %s',
  (path, versions) => {
    expect(describeLessonFile(path).slice(0, versions.length)).toEqual(versions);
  },
);
