import { beforeEach, expect, it, vi } from 'vitest';
import type { Lesson } from '../../../src/teaching/lessons/lesson.ts';
import { encodeLessonFile } from '../../../src/teaching/lessons/links.ts';
import { loadLessonFile, loadPackedLesson } from '../../../src/teaching/lessons/load.ts';
import { stubBrowser } from '../fakeBrowser.ts';
import { gossip } from '../session/helpers.ts';

const downloadFile = vi.hoisted(() => vi.fn());
vi.mock('../../../src/app/common/download.ts', async (original) => ({ ...(await original()), downloadFile }));

stubBrowser({ editor: () => ({ loadLessonFile, loadPackedLesson }) });
const results = await import('../../../src/app/lessons/results/store/classResults.ts');
const drafts = await import('../../../src/app/lessons/store/drafts.ts');
const { findUnsettledQuestion } = await import('../../../src/app/lessons/store/handedOut.ts');
const { identifyLesson } = await import('../../../src/app/lessons/store/identity.ts');
const { encodeResultFile } = await import('../../../src/app/lessons/store/resultFile.ts');
const { noProgress } = await import('../../../src/app/lessons/store/progress.ts');
const { withEvent, workOf } = await import('../../../src/app/lessons/store/work.ts');
const { downloadAll } = await import('../../../src/app/shell/work/store/actions.ts');
const { openArchive } = await import('../../../src/app/shell/work/store/openArchive.ts');

const quiz: Lesson = {
  title: 'Quiz',
  steps: [
    {
      title: 'Guess',
      playground: { scenario: gossip, commands: [], pinned: [], view: {} },
      prediction: { prompt: 'Which?', options: ['a', 'b'], answer: 0 },
    },
  ],
};

const lessonOf = (id: string) => drafts.findDraft(id)!.lesson;

function changeQuestion(id: string, change: object) {
  const [step] = lessonOf(id).steps;
  drafts.saveDraft(id, {
    ...lessonOf(id),
    steps: [{ ...step, prediction: { ...step.prediction!, ...change } }],
  });
}

/** The file of a student who answered “b”. */
function resultOf(lesson: Lesson) {
  const work = withEvent(lesson, workOf(lesson, noProgress), 0, { kind: 'answered', answer: 1 });
  return new File([encodeResultFile('Student', identifyLesson(lesson), work)], 'student.json');
}

const marks = () =>
  results.classStore.getState().roster.students.map((one) => one.marks[0].prediction?.isCorrect);

beforeEach(() => {
  results.closeResults();
  for (const key of Object.keys(localStorage)) {
    localStorage.removeItem(key);
    window.dispatchEvent(Object.assign(new Event('storage'), { key }));
  }
});

/** A draft, and a copy of it from Download all that has had more edits. */
async function draftAndCopy() {
  const own = drafts.createDraft(quiz);
  await downloadAll();
  const [name, , text] = downloadFile.mock.lastCall!;
  const archive = JSON.parse(text);
  Object.assign(archive.items[0].body, { revision: 99, goal: 'Typed elsewhere' });
  await openArchive(new File([JSON.stringify(archive)], name));
  const [copy] = drafts.listDrafts().find(([id]) => id !== own)!;
  return { own, copy, name, result: resultOf(lessonOf(own)) };
}

it('asks which of two drafts counts before it shows a mark, and follows the answer', async () => {
  const { own, copy, name, result } = await draftAndCopy();
  changeQuestion(own, { answer: 1 });
  drafts.saveDraft(copy, lessonOf(copy));
  expect(name).toMatch(/^your-work-\d{4}-\d\d-\d\d\.work\.json$/);
  expect([own, copy].map(drafts.titleOfDraft)).toEqual(['Quiz', `Quiz (from ${name})`]);

  await results.addResultFiles([result]);
  expect(results.classStore.getState().rivals.toSorted()).toEqual([own, copy].toSorted());
  expect(marks()).toEqual([]);
  await results.chooseKey(own);
  expect(marks()).toEqual([true]);
  await results.chooseKey(copy);
  expect(marks()).toEqual([false]);
});

it('asks nothing if the drafts mark alike', async () => {
  await results.addResultFiles([(await draftAndCopy()).result]);
  expect(results.classStore.getState().rivals).toEqual([]);
  expect(marks()).toEqual([false]);
});

it.each([
  ['that it has handed out gives way to the draft', {}, [true]],
  ['that was changed elsewhere is a rival of the draft', { revision: 99 }, []],
])('a lesson file %s', async (_name, change, expected) => {
  const id = drafts.createDraft(quiz);
  const given = lessonOf(id);
  drafts.handOut(given);
  changeQuestion(id, { answer: 1 });
  await results.addResultFiles([
    resultOf(given),
    new File([encodeLessonFile({ ...given, ...change })], 'quiz.json'),
  ]);
  expect(marks()).toEqual(expected);
});

it.each([
  ['Download', () => drafts.lessonWork.list()[0].download()],
  ['Download all', () => downloadAll()],
])('%s records the version, and leaves a changed question open', async (_name, download) => {
  const id = drafts.createDraft(quiz);
  const given = lessonOf(id);
  await download();
  expect(drafts.findDraft(id)!.handedOut).toMatchObject([given]);
  changeQuestion(id, { prompt: 'Which one?' });
  await download();
  expect(findUnsettledQuestion(drafts.findDraft(id)!, lessonOf(id).steps[0])?.prompt).toBe('Which?');
});

it('records no draft that students could not open', async () => {
  const id = drafts.createDraft(quiz);
  changeQuestion(id, { options: [] });
  await downloadAll();
  expect(drafts.findDraft(id)!.handedOut).toEqual([]);
});
