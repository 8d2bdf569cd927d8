import { afterEach, expect, it } from 'vitest';
import type { Lesson } from '../../../src/teaching/lessons/lesson.ts';
import { partial } from '../../helpers/partial.ts';
import { settle, stubBrowser } from '../fakeBrowser.ts';

stubBrowser();
const { addResultFiles, cancelVerifying, classStore, closeResults, listUnverified, verifyAll } = await import(
  '../../../src/app/lessons/results/store/classResults.ts'
);
const { encodeResultFile, readResult } = await import('../../../src/app/lessons/store/resultFile.ts');
const { identifyLesson } = await import('../../../src/app/lessons/store/identity.ts');
const { buildRoster } = await import('../../../src/app/lessons/results/store/roster.ts');
const { builtInLessons } = await import('../../../src/teaching/lessons/library/index.ts');

/** Three students claim a challenge and an exercise, without solutions. The first two hand in the same work. */
function openClass(): void {
  const task = { challenge: { goals: [] } };
  const lesson = partial<Lesson>({ title: 'Homework', steps: [{}, task, { exercise: {} }, task] });
  const steps = [{ isSolved: true }, { isSolved: true }, { isSolved: true }, {}];
  const files = [1, 1, 2].map((models, index) => {
    const text = encodeResultFile(`Student ${index}`, identifyLesson(lesson), { steps, restarts: 0, models });
    return { fileName: '', result: readResult(JSON.parse(text)) };
  });
  classStore.setState({ roster: buildRoster(files, [lesson]) });
}

afterEach(closeResults);

it.each([
  { withExercises: false, total: 2 },
  { withExercises: true, total: 4 },
])('verifies each distinct claim once: %j', async ({ total, ...scope }) => {
  openClass();
  const verifying = verifyAll(scope);
  expect(classStore.getState().progress).toEqual({ done: 0, total });
  await verifying;
  const state = classStore.getState();
  expect([...state.verifications.values()].map(({ outcome }) => outcome)).toEqual(
    Array(total).fill('not verified'),
  );
  expect(state.progress).toBeNull();
  expect(listUnverified(state, scope).size).toBe(0);
});

it.each([
  ['cancelling', cancelVerifying],
  ['closing', closeResults],
])('records nothing after %s', async (_name, stop) => {
  openClass();
  const verifying = verifyAll({ withExercises: true });
  stop();
  await verifying;
  expect(classStore.getState().progress).toBeNull();
  expect(classStore.getState().verifications.size).toBe(0);
});

it('adds files to the class, and keeps verifications', async () => {
  const [{ lesson }] = builtInLessons.filter(({ id }) => id === 'more-agents');
  const steps = lesson.steps.map(({ challenge }) => (challenge ? { isSolved: true as const } : {}));
  const fileOf = (name: string) =>
    new File([encodeResultFile(name, identifyLesson(lesson), { steps, restarts: 0 })], name);
  await addResultFiles([fileOf('B'), new File([], 'empty')]);
  await settle();
  const { verifications } = classStore.getState();
  expect(new Set([...verifications.values()].map(({ outcome }) => outcome))).toEqual(
    new Set(['not verified']),
  );
  await addResultFiles([fileOf('A')]);
  expect(classStore.getState().verifications).toBe(verifications);
  expect(classStore.getState()).toMatchObject({
    roster: { students: [{ fileName: 'A' }, { fileName: 'B' }] },
    unread: [{ fileName: 'empty' }],
  });
  closeResults();
  expect(classStore.getState().files).toEqual([]);
});

it('asks before a reload discards the files', async () => {
  const isUnloaded = (): boolean => window.dispatchEvent(new Event('beforeunload', { cancelable: true }));
  expect(isUnloaded()).toBe(true);
  const identity = identifyLesson({ title: 'Unknown', steps: [] });
  await addResultFiles([new File([encodeResultFile('A', identity, { steps: [], restarts: 0 })], 'a.json')]);
  expect(isUnloaded()).toBe(false);
});
