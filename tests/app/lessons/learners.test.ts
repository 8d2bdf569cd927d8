import { expect, it, vi } from 'vitest';
import { unpackJson } from '../../../src/document/links/packedJson.ts';
import { stubBrowser } from '../fakeBrowser.ts';

vi.mock('idb-keyval', async (original) => ({ ...(await original()), delMany: async () => {} }));
stubBrowser();
const { buildRoster } = await import('../../../src/app/lessons/results/store/roster.ts');
const { adoptAnswers, packAnswers } = await import('../../../src/app/lessons/store/carriedAnswers.ts');
const learner = await import('../../../src/app/lessons/store/learner.ts');
const { openLesson } = await import('../../../src/app/lessons/store/openLesson.ts');
const { readResult } = await import('../../../src/app/lessons/store/resultFile.ts');
const stored = await import('../../../src/app/lessons/store/storedProgress.ts');
const { draftStore, saveDraft } = await import('../../../src/app/playground/code/store/drafts.ts');

const program = { family: 'protocol', base: '', source: '// Mine' } as const;
const first = { cause: 'weak', agents: [] };

it('gives each learner a random id, which is settled before they begin', async () => {
  const opened = await openLesson('gossip');
  const ids = [];
  for (const name of ['Student 1', 'Student 2']) {
    const id = stored.currentLearner('gossip');
    await openLesson('student.gossip');
    learner.handIn(opened, name);
    expect(stored.progressWork.store.getState().get(id)?.name).toBe(name);
    ids.push(id);
    learner.startAfresh(opened);
  }
  expect(new Set([...ids, stored.currentLearner('gossip')]).size).toBe(3);
  expect(ids.join()).not.toContain('gossip');
  expect(
    stored
      .listEarlierLearners()
      .map(({ item }) => item.id)
      .toSorted(),
  ).toEqual(ids.toSorted());
});

it('finds the code that a learner without progress typed under an id of release 0.16, and erases it', async () => {
  saveDraft('exercise-whole-system-0', program);
  const opened = await openLesson('whole-system');
  expect(learner.collectWork(opened).steps[0].program?.source).toBe('// Mine');
  learner.handIn(opened, 'Student 1');
  await learner.eraseLearner(stored.currentLearner('whole-system'));
  expect(draftStore.getState().size).toBe(0);
  expect(learner.hasAnswers(opened)).toBe(false);
  expect(JSON.parse(learner.handIn(opened, 'Student 2')).start.number).toBe(2);
});

it('remarks on corrected names and on a repeated id', async () => {
  const opened = await openLesson('trust');
  for (const name of ['A', 'B']) learner.handIn(opened, name);
  const corrected = learner.handIn(opened, 'A', 'a@example.org');
  learner.startAfresh(opened);
  const files = [corrected, learner.handIn(opened, 'C', 'A@example.org')].map((text) => ({
    fileName: '',
    result: readResult(JSON.parse(text)),
  }));
  expect(buildRoster(files, [opened.lesson]).students.map(({ remarks }) => remarks)).toEqual([
    ['another file has this email or student id', 'name corrected from B'],
    ['another file has this email or student id', 'second start on this computer'],
  ]);
});

it('takes only answered cases to a new tab, and only once', async () => {
  const opened = await openLesson('find-the-cause');
  learner.recordWork(opened, 0, { kind: 'investigated', mystery: 'vote', work: { seed: 5, first } });
  learner.recordWork(opened, 1, { kind: 'investigated', mystery: 'vote', work: { seed: 123456789 } });
  const packed = packAnswers(opened)!;
  expect(JSON.stringify(unpackJson(packed))).not.toContain('123456789');
  await learner.eraseLearner(stored.currentLearner('find-the-cause'));
  for (const seed of [7, 8]) {
    adoptAnswers(opened, packed);
    learner.recordWork(opened, 1, { kind: 'investigated', mystery: 'vote', work: { seed, first } });
  }
  const seeds = () =>
    learner
      .collectWork(opened)
      .steps.slice(0, 2)
      .map(({ cases }) => cases?.vote?.seed);
  expect(seeds()).toEqual([5, 7]);
  expect(stored.listLearners('find-the-cause')).toHaveLength(1);
  // Practice does not take back an answer.
  learner.practise(opened, 0, 5);
  expect(seeds()).toEqual([5, 7]);
});
