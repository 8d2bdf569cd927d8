import { beforeEach, describe, expect, it, vi } from 'vitest';
import type { Lesson } from '../../../src/teaching/lessons/lesson.ts';
import { stubBrowser, withFullStorage, writeInOtherTab } from '../fakeBrowser.ts';

stubBrowser();
const { storedRecords } = await import('../../../src/app/common/store/storedRecords.ts');
const { noticeStore } = await import('../../../src/app/common/store/notices.ts');
const lessons = await import('../../../src/app/lessons/store/drafts.ts');
const programs = await import('../../../src/app/playground/code/store/drafts.ts');
const { progressStore, updateProgress } = await import('../../../src/app/lessons/store/storedProgress.ts');

const notices = () => noticeStore.getState().notices;
const clearNotices = () => noticeStore.setState({ notices: [] });
const program = { family: 'protocol', source: 'edited', base: 'original' } as const;

vi.useFakeTimers({ toFake: ['Date'] });
beforeEach(clearNotices);

describe('stored records', () => {
  const open = (prefix: string) =>
    storedRecords<object>(prefix, ({ size }) => size !== undefined, { unit: 'm' });

  it('load in the order of their ids, with defaults, and without damaged or foreign ones', () => {
    const items = {
      'a.2': '{"size":2,"unit":"s"}',
      'a.1': '{"size":1}',
      'a.3': '{',
      'a.4': '{}',
      'z.5': '{"size":5}',
    };
    for (const [key, text] of Object.entries(items)) localStorage.setItem(key, text);
    expect([...open('a.').store.getState()]).toEqual([
      ['1', { size: 1, unit: 'm' }],
      ['2', { size: 2, unit: 's' }],
    ]);
  });

  it('are written and deleted at once, and stay in memory if storage is full', () => {
    const records = open('b.');
    expect(records.write('1', { size: 1 })).toBe(true);
    expect(localStorage.getItem('b.1')).toBe('{"size":1}');
    records.write('1', null);
    expect(localStorage.getItem('b.1')).toBeNull();
    withFullStorage(() => expect(records.write('2', { size: 2 })).toBe(false));
    expect([...records.store.getState().keys()]).toEqual(['2']);
  });

  it.each([
    { kind: 'lesson-draft', store: lessons.draftStore, valid: { title: '', steps: [] } },
    { kind: 'lesson-progress', store: progressStore, valid: { step: 0, answers: {}, solved: {} } },
  ])('of another tab are taken over only if complete: $kind', ({ kind, store, valid }) => {
    writeInOtherTab(`murmuration.${kind}.x`, valid);
    expect(store.getState().get('x')).toMatchObject(valid);
    for (const field of Object.keys(valid)) {
      writeInOtherTab(`murmuration.${kind}.x`, { ...valid, [field]: null });
      expect(store.getState().has('x'), field).toBe(false);
    }
  });

  it.each([{ id: 'lesson-progress', save: () => updateProgress('x', () => ({ step: 1 })) }])(
    'warn once of full storage: $id',
    ({ id, save }) => {
      save();
      expect(notices()).toEqual([]);
      withFullStorage(save);
      expect(notices()).toMatchObject([{ id }]);
      clearNotices();
      withFullStorage(save);
      expect(notices()).toEqual([]);
    },
  );
});

describe('a draft of a lesson', () => {
  const lesson: Lesson = { title: 'Quorums', steps: ['A', 'B', 'C'].map((title) => ({ title, text: '' })) };
  const titles = () =>
    lessons.draftStore
      .getState()
      .get('one')
      ?.steps.map(({ title }) => title);

  it('is found again by its content, and suggested if it was edited last', () => {
    lessons.saveDraft('one', lesson);
    const other = lessons.draftOf(lessons.emptyLesson);
    expect(lessons.currentDraftId()).toBe(other);
    expect(lessons.draftOf(lesson)).toBe('one');
    expect(lessons.currentDraftId()).toBe('one');
    lessons.deleteDraft('one', lesson);
    expect(lessons.currentDraftId()).toBe(other);
    notices()[0].action?.run();
    expect(titles()).toEqual(['A', 'B', 'C']);
  });

  it('gets a deleted step back in its place', () => {
    lessons.deleteStep('one', lesson, 1);
    expect(titles()).toEqual(['A', 'C']);
    notices()[0].action?.run();
    expect(titles()).toEqual(['A', 'B', 'C']);
  });

  it('shows an error until it can be stored', () => {
    withFullStorage(() => lessons.saveDraft('one', lesson));
    expect(notices()).toMatchObject([{ tone: 'error' }]);
    expect(lessons.unstoredDraftStore.getState().one).toBe(true);
    lessons.saveDraft('one', lesson);
    expect(notices()).toEqual([]);
  });
});

it('keeps every program, and prefers the draft of this tab', () => {
  programs.saveDraft('exercise-old', program);
  for (let id = 1; id <= 22; id++) {
    vi.advanceTimersByTime(1);
    programs.saveDraft(String(id), program);
  }
  expect(programs.draftStore.getState().size).toBe(23);
  expect(programs.findDraft('original')?.[0]).toBe('22');
  programs.rememberDraft('7', 'original');
  expect(programs.findDraft('original')?.[0]).toBe('7');
  expect(programs.findDraft('another')).toBeUndefined();
});
