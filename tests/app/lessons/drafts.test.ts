import { beforeEach, describe, expect, it } from 'vitest';
import { type Lesson, toStudentCopy } from '../../../src/teaching/lessons/lesson.ts';
import { buildsDesign, findRow, PRESETS } from '../../../src/content/schema/rows.ts';
import { loadLink } from '../../../src/document/links/load.ts';
import { writeRows } from '../../../src/document/links/storedRows.ts';
import { packLesson } from '../../../src/teaching/lessons/links.ts';
import { loadLesson } from '../../../src/teaching/lessons/load.ts';
import { findAnswer } from '../../../src/app/lessons/store/options.ts';
import { stubBrowser } from '../fakeBrowser.ts';

stubBrowser();
const { noticeStore } = await import('../../../src/app/common/store/notices.ts');
const { adoptFormerRecords } = await import('../../../src/app/common/store/work/formerRecords.ts');
const { findItem } = await import('../../../src/app/common/store/work/items.ts');
const { buildRoster } = await import('../../../src/app/lessons/results/store/roster.ts');
const drafts = await import('../../../src/app/lessons/store/drafts.ts');
const versions = await import('../../../src/app/lessons/store/handedOut.ts');
const { deleteStep } = await import('../../../src/app/lessons/store/deletedSteps.ts');
const { identifyLesson, lessonIdOf } = await import('../../../src/app/lessons/store/identity.ts');
const { inheritProgress } = await import('../../../src/app/lessons/store/former/inheritProgress.ts');
const { formerProgressKey } = await import('../../../src/app/lessons/store/former/upgrade.ts');
const { encodeResultFile, readResult } = await import('../../../src/app/lessons/store/resultFile.ts');
const { recordWork } = await import('../../../src/app/lessons/store/learner.ts');
const learners = await import('../../../src/app/lessons/store/storedProgress.ts');
const { workOf } = await import('../../../src/app/lessons/store/work.ts');

const prediction = { prompt: 'Wich?', options: ['Sooner', 'Later'], answer: 1 };
const lesson: Lesson = { title: 'Quorums', steps: ['A', 'B', 'C'].map((title) => ({ title, prediction })) };
const draftOf = (id: string) => new Map(drafts.listDrafts()).get(id) ?? expect.unreachable('No draft.');
const titlesOf = (id: string) => draftOf(id).lesson.steps.map(({ title }) => title);
const takeNoticeAction = () => noticeStore.getState().notices.at(-1)?.action?.run();
const answerIn = (id: string) => (index: number, answer: number) =>
  recordWork({ id, progressKey: id, lesson }, index, { kind: 'answered', answer });

beforeEach(() => noticeStore.setState({ notices: [] }));

describe('a draft', () => {
  it('with rows in their stored form is edited and graded with them, and knows its own link and file', () => {
    const steps = ['team-designs', 'design-a-team'].map((id) => {
      const { document } = loadLink(id);
      return { id, title: id, playground: { ...document, display: writeRows(document.display!) } };
    });
    const stored = { models: 8, id: 'former-rows', revision: 1, title: 'Former rows', steps };
    drafts.lessonWork.save(stored.id, { ...stored, handedOut: [stored] });
    const draft = draftOf(stored.id);
    const lessons = [draft.lesson, ...versions.listGradedVersions(draft)];
    expect(lessons).toHaveLength(3);
    for (const [menu, design] of lessons.map((one) => one.steps)) {
      expect(findRow(menu.playground?.display, PRESETS)?.label).toBe('Task');
      expect(buildsDesign(design.playground?.display)).toBe(true);
    }
    const opened = { ...stored, title: 'As loading changed it' };
    expect(drafts.draftForEditing(packLesson(stored), opened)).toBe(stored.id);
    expect(drafts.keepLesson(opened, 'own.json', stored)).toBe(stored.id);
  });

  it('gets every deleted step back in its place', () => {
    const id = drafts.createDraft(lesson);
    for (const index of [1, 1]) deleteStep(id, draftOf(id).lesson, index);
    expect(titlesOf(id)).toEqual(['A']);
    takeNoticeAction();
    takeNoticeAction();
    expect(titlesOf(id)).toEqual(['A', 'B', 'C']);
  });

  it('stays beside another version from a file, which keeps the id and is added once', () => {
    const id = drafts.createDraft({ ...lesson, title: 'Edited twice' });
    const own = draftOf(id).lesson;
    expect(drafts.keepLesson(own, 'same.json')).toBe(id);
    const other = { ...own, steps: own.steps.slice(1) };
    const copy = drafts.keepLesson(other, 'other.json');
    expect(drafts.keepLesson(other, 'again.json')).toBe(copy);
    expect([id, copy].map(titlesOf)).toEqual([
      ['A', 'B', 'C'],
      ['B', 'C'],
    ]);
    expect(draftOf(copy)).toMatchObject({ lesson: { id }, handedOut: [{ id }] });
    expect(drafts.titleOfDraft(copy)).toBe('Edited twice (from other.json)');
    for (const one of [id, copy])
      expect(drafts.draftForEditing(packLesson(draftOf(one).lesson), draftOf(one).lesson)).toBe(one);
  });

  it('gives a duplicated step its own id, and a file with a repeated id is refused', () => {
    const id = drafts.createDraft(lesson);
    const [first] = draftOf(id).lesson.steps;
    drafts.saveDraft(id, { ...draftOf(id).lesson, steps: [first, first] });
    expect(draftOf(id).lesson.steps.map((step) => step.id === first.id)).toEqual([true, false]);
    const step = { id: 'same', title: 'A', overview: { agents: 1 } };
    const file = { format: 'murmuration-lesson', version: 1, title: 'Copied', steps: [step, step] };
    expect(() => loadLesson(file)).toThrow('Step 2: id: "same"; expected an id that no other step has');
  });

  it('asks once for each new wording whether a question that was handed out is the same', () => {
    const id = drafts.createDraft(lesson);
    function isAskedAfter(change: object): boolean {
      const { lesson: own } = draftOf(id);
      const step = { ...own.steps[0], prediction: { ...own.steps[0].prediction!, ...change } };
      drafts.saveDraft(id, { ...own, steps: [step] });
      return versions.findUnsettledQuestion(draftOf(id), step) !== undefined;
    }
    expect(isAskedAfter({ prompt: 'Wich one?' })).toBe(false);
    drafts.handOut(draftOf(id).lesson);
    expect([{ answer: 0 }, { prompt: 'Which?' }].map(isAskedAfter)).toEqual([false, true]);
    drafts.settleQuestion(id, 0, true);
    expect([{ answer: 1 }, { options: ['Later', 'Sooner'] }].map(isAskedAfter)).toEqual([false, true]);
  });

  it('follows an option through the rewordings that its author has declared', () => {
    const id = drafts.createDraft(lesson);
    function reword(options: string[], reworded: Record<string, string | null>) {
      drafts.handOut(draftOf(id).lesson);
      const { lesson: own } = draftOf(id);
      const step = { ...own.steps[0], prediction: { ...own.steps[0].prediction!, options } };
      drafts.saveDraft(id, { ...own, steps: [step] });
      drafts.settleQuestion(id, 0, true, reworded);
      const settled = draftOf(id).lesson.steps[0];
      expect(versions.findUnsettledQuestion(draftOf(id), settled)).toBeUndefined();
      return [0, 1].map((answer) => findAnswer({ ...prediction, answer }, settled.prediction!));
    }
    expect(reword(['After', 'Before'], { Sooner: 'Before', Later: 'After' })).toEqual([1, 0]);
    expect(reword(['Earlier', 'Never'], { Before: 'Earlier', After: null })).toEqual([0, undefined]);
  });

  it('of someone else’s lesson is a new lesson, unless its author says otherwise', () => {
    const theirs = { ...lesson, title: 'Theirs', id: 'theirs' };
    const id = drafts.draftForEditing(packLesson(theirs), theirs);
    expect(draftOf(id).lesson.id).not.toBe('theirs');
    takeNoticeAction();
    expect(draftOf(id).lesson.id).toBe('theirs');
    expect(drafts.draftForEditing(packLesson(theirs), theirs)).toBe(id);
    const changedByHand = { ...theirs, goal: 'Another' };
    const other = draftOf(drafts.draftForEditing(packLesson(changedByHand), changedByHand));
    expect(other.lesson).toMatchObject({ id: 'theirs', goal: 'Another' });
  });
});

it('a file without ids opens its draft again, and the draft that was changed last is the newest', () => {
  const file = { ...lesson, title: 'Handwritten' };
  const id = drafts.draftForEditing(packLesson(file), file);
  for (const goal of ['a', 'ab', 'abc']) drafts.saveDraft(id, { ...draftOf(id).lesson, goal });
  expect(drafts.draftForEditing(packLesson(file), file)).toBe(id);
  const changed = { ...file, takeaway: 'By hand' };
  const other = drafts.draftForEditing(packLesson(changed), changed);
  drafts.saveDraft(other, draftOf(other).lesson);
  expect(draftOf(other).lesson.revision).toBeGreaterThan(draftOf(id).lesson.revision!);
});

describe('what release 0.14 stored', () => {
  it('as a draft keeps its identity through an edit, and counts as handed out', async () => {
    localStorage.setItem('murmuration.lesson-draft.old', JSON.stringify(lesson));
    await adoptFormerRecords();
    drafts.saveDraft('old', { ...draftOf('old').lesson, title: 'Renamed' });
    expect(draftOf('old')).toMatchObject({
      lesson: { id: lessonIdOf(identifyLesson(lesson)), models: 1 },
      handedOut: [lesson],
    });
  });

  it('as progress by link and by file is kept twice, and the fuller is continued', async () => {
    const [link, file] = [toStudentCopy(lesson), lesson].map(packLesson);
    const store = (id: string, answers: object) =>
      localStorage.setItem(
        `murmuration.lesson-progress.${formerProgressKey(id)}`,
        JSON.stringify({ step: 0, answers, solved: {} }),
      );
    store(link, { 0: 0, 1: 1 });
    store(file, { 0: 1 });
    await adoptFormerRecords();
    inheritProgress({ id: file, progressKey: 'quorums', lesson });
    expect(learners.listLearners('quorums')).toHaveLength(2);
    expect(workOf(lesson, learners.currentProgress('quorums'))).toMatchObject({
      steps: [{ answer: 0 }, { answer: 1 }, { answer: undefined }],
      start: { number: 1 },
    });
  });

  it.each([
    ['lesson-draft', 'lesson', drafts.lessonWork],
    ['lesson-progress', 'progress', learners.progressWork],
  ] as const)('as a %s that is cut short is listed as damaged', async (prefix, kind, work) => {
    localStorage.setItem(`murmuration.${prefix}.cut`, '{"ste');
    await adoptFormerRecords();
    expect(work.list().find(({ item }) => item === findItem(kind, 'cut'))).toMatchObject({
      isDamaged: true,
      item: { body: '{"ste' },
    });
  });
});

it('a look at the answers as someone else leaves a remark after going back', () => {
  const answer = answerIn('look');
  answer(0, 0);
  const own = learners.currentLearner('look');
  learners.switchLearner('look');
  answer(1, 0);
  learners.switchLearner('look', own);
  answer(1, 1);
  const text = encodeResultFile(
    'A',
    identifyLesson(lesson),
    workOf(lesson, learners.currentProgress('look')),
  );
  expect(
    buildRoster([{ fileName: '', result: readResult(JSON.parse(text)) }], [lesson]).students,
  ).toMatchObject([{ remarks: ['another start on this computer was not handed in'] }]);
});

it('deleting progress does not reset the number of starts', () => {
  const answer = answerIn('own');
  answer(0, 0);
  learners.progressWork.remove(learners.currentLearner('own'));
  answer(0, 1);
  expect(workOf(lesson, learners.currentProgress('own'))).toMatchObject({
    steps: [{ answer: 1 }, {}, {}],
    start: { number: 2 },
  });
});
