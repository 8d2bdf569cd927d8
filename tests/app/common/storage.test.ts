import { describe, expect, it, vi } from 'vitest';
import { stubBrowser, withFullStorage } from '../fakeBrowser.ts';

stubBrowser();
const { storedRecords } = await import('../../../src/app/common/store/storedRecords.ts');
const programs = await import('../../../src/app/playground/code/store/drafts.ts');

const program = { family: 'protocol', source: 'edited', base: 'original' } as const;

vi.useFakeTimers({ toFake: ['Date'] });

describe('stored records', () => {
  const open = (prefix: string) => storedRecords<object>(prefix, ({ size }) => size !== undefined);

  it('load in the order of their ids, without damaged or foreign ones', () => {
    const items = {
      'a.2': '{"size":2,"unit":"s"}',
      'a.1': '{"size":1}',
      'a.3': '{',
      'a.4': '{}',
      'z.5': '{"size":5}',
    };
    for (const [key, text] of Object.entries(items)) localStorage.setItem(key, text);
    expect([...open('a.').store.getState()]).toEqual([
      ['1', { size: 1 }],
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
});

it('keeps every program, and prefers the draft of this tab', () => {
  programs.saveDraft('exercise-old', program, 'learner');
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
