import { setMaxListeners } from 'node:events';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { saveInOtherTab, settle, stubBrowser, withFullStorage, writeInOtherTab } from '../fakeBrowser.ts';

const database = vi.hoisted(() => Object.assign(new Map<string, unknown>(), { failures: 0 }));
vi.mock('idb-keyval', () => {
  const read = <T>(value: T) =>
    database.failures-- > 0 ? Promise.reject(new Error('Connection lost.')) : Promise.resolve(value);
  return {
    keys: () => read([...database.keys()]),
    getMany: (keys: string[]) => read(keys.map((key) => database.get(key))),
    setMany: (entries: [string, unknown][]) =>
      Promise.resolve(entries.forEach(([key, value]) => database.set(key, value))),
    delMany: (keys: string[]) => Promise.resolve(keys.forEach((key) => database.delete(key))),
    del: (key: string) => Promise.resolve(void database.delete(key)),
  };
});
const downloadFile = vi.hoisted(() => vi.fn());
vi.mock('../../../src/app/common/download.ts', async (original) => ({ ...(await original()), downloadFile }));

stubBrowser();
// Each `load` listens anew.
setMaxListeners(0, window);

/** Starts the page's stores on what the browser holds, as a reload does. */
async function load() {
  vi.resetModules();
  const items = await import('../../../src/app/common/store/work/items.ts');
  const { adoptFormerRecords } = await import('../../../src/app/common/store/work/formerRecords.ts');
  const { noticeStore } = await import('../../../src/app/common/store/notices.ts');
  const { programWork } = await import('../../../src/app/playground/code/store/drafts.ts');
  await items.bodiesLoaded.then(adoptFormerRecords);
  return {
    ...items,
    work: programWork,
    sourceOf: (id: string) => programWork.store.getState().get(id)?.source,
    rows: () => programWork.list(),
    notices: () => noticeStore.getState().notices,
  };
}

const draft = (source: string) => ({ family: 'protocol', source, base: '', savedAt: 5 }) as const;
const large = 'x'.repeat(20_000);
const KEY = 'murmuration.work.program.a';

function clearLocalStorage(): void {
  for (const key of Object.keys(localStorage)) localStorage.removeItem(key);
}

beforeEach(() => {
  clearLocalStorage();
  database.clear();
  database.failures = 0;
  downloadFile.mockClear();
});

it('stores a large body at once, and then moves it to the database', async () => {
  (await load()).work.save('a', draft(large));
  expect(localStorage.getItem(KEY)).toContain(large);
  await settle();
  expect(localStorage.getItem(KEY)).not.toContain(large);
  const { sourceOf, rows, eraseItem } = await load();
  expect(sourceOf('a')).toBe(large);
  await eraseItem(rows()[0].item);
  expect([localStorage.getItem(KEY), database.size]).toEqual([null, 0]);
});

it('spells the file of a program as the user named it, since the code does not hold that name', async () => {
  const { work, rows } = await load();
  work.save('a', draft('code'), { title: 'Program', name: 'My TCP gossip, v1.2' });
  await rows()[0].download();
  expect(downloadFile.mock.calls).toEqual([['My TCP gossip, v1.2.js', expect.any(String), 'code']]);
});

it('keeps the last of several quick changes, whatever their sizes', async () => {
  const { work } = await load();
  for (const source of [large, `${large}y`, 'small']) work.save('a', draft(source));
  await settle();
  expect((await load()).sourceOf('a')).toBe('small');
});

it('follows another tab, also when the body is in the database', async () => {
  const { sourceOf } = await load();
  saveInOtherTab('program', 'a', draft('theirs'));
  expect(sourceOf('a')).toBe('theirs');
  database.set('body', draft(large));
  writeInOtherTab(KEY, { format: 1, revision: 2, bodyKey: 'body' });
  expect(sourceOf('a')).toBe('theirs');
  await settle();
  expect(sourceOf('a')).toBe(large);
});

it('undoes a deletion, and keeps a deleted item when its id is used again', async () => {
  const { work, sourceOf, rows, notices } = await load();
  work.save('a', draft('first'));
  work.remove('a');
  expect(sourceOf('a')).toBeUndefined();
  notices()[0].action?.run();
  expect(sourceOf('a')).toBe('first');
  work.remove('a');
  work.save('a', draft('second'));
  const deleted = rows().filter(({ item }) => item.deletedAt);
  expect([sourceOf('a'), deleted]).toMatchObject(['second', [{ item: { body: { source: 'first' } } }]]);
});

it.each([
  { damage: 'cut short', key: KEY, text: '{"format":1,"body":{"source":"mine' },
  { damage: 'of a newer format', key: KEY, text: '{"format":2,"body":{"source":"mine"}}' },
  { damage: 'incomplete', key: KEY, text: '{"format":1,"body":{"source":"mine"}}' },
  { damage: 'cut short by an earlier release', key: 'murmuration.program-draft.a', text: '{"source":"mine' },
])('lists an item that is $damage as damaged, and never overwrites it', async ({ key, text }) => {
  localStorage.setItem(key, text);
  (await load()).work.save('a', draft('new'));
  const { rows, sourceOf } = await load();
  const damaged = rows().filter(({ isDamaged }) => isDamaged);
  expect([sourceOf('a'), damaged.length]).toEqual(['new', 1]);
  await damaged[0].download();
  expect(downloadFile.mock.calls[0][2]).toContain('"source":"mine');
});

it('says once that it cannot save, and offers the latest text as a file', async () => {
  const { work, notices, hasUnstoredWork } = await load();
  withFullStorage(() => work.save('a', draft('one')));
  const [notice] = notices();
  withFullStorage(() => work.save('a', draft('two')));
  expect(notices()).toEqual([notice]);
  expect(hasUnstoredWork()).toBe(true);
  notice.action?.run();
  await settle();
  expect(downloadFile.mock.calls).toEqual([['program.js', expect.any(String), 'two']]);
  work.save('a', draft('three'));
  expect([notices(), hasUnstoredWork()]).toEqual([[], false]);
});

it('stores what was refused when the page closes, if there is room again', async () => {
  const { work, hasUnstoredWork } = await load();
  withFullStorage(() => work.save('a', draft('one')));
  window.dispatchEvent(new Event('beforeunload'));
  expect([hasUnstoredWork(), (await load()).sourceOf('a')]).toEqual([false, 'one']);
});

it('keeps both versions if another tab saves an item that was refused here', async () => {
  const { work, hasUnstoredWork } = await load();
  withFullStorage(() => work.save('a', draft('mine')));
  writeInOtherTab(KEY, { format: 1, revision: Date.now() + 1, body: draft('theirs') });
  const sources = [...(await load()).work.store.getState().values()].map(({ source }) => source);
  expect([hasUnstoredWork(), sources.toSorted()]).toEqual([false, ['mine', 'theirs']]);
});

it('lists progress only once something has been answered', async () => {
  const { itemStore } = await load();
  const { listWork } = await import('../../../src/app/shell/work/store/rows.ts');
  const { progressWork } = await import('../../../src/app/lessons/store/storedProgress.ts');
  progressWork.save('watched', { step: 1, answers: {}, solved: {} });
  progressWork.save('answered', { step: 1, answers: { 1: 0 }, solved: {} });
  expect(listWork(itemStore.getState())).toMatchObject([{ item: { id: 'answered' } }]);
});

it('keeps an exercise’s draft when the editor has been filled with another program', async () => {
  const { work, sourceOf } = await load();
  const { EditorText } = await import('../../../src/app/playground/code/store/editorText.ts');
  const { findEarlierSource } = await import('../../../src/app/playground/code/store/drafts.ts');
  const state = { ...draft(''), draftId: '', exercise: {} };
  const text = new EditorText({ getState: () => state, setState: (patch) => Object.assign(state, patch) });
  work.save('a', draft('mine'));
  text.load(draft('starter'), 'a');
  text.rebaseDraft('starter');
  expect(sourceOf('a')).toBe('mine');
  text.edit('starter ');
  expect([sourceOf('a'), findEarlierSource(work.store.getState(), 'a')]).toEqual(['starter ', 'mine']);
});

it('adopts a former record once, and keeps both if an earlier release writes it again', async () => {
  const former = 'murmuration.program-draft.a';
  const sourcesAfter = async (source: string) => {
    localStorage.setItem(former, JSON.stringify(draft(source)));
    return [...(await load()).work.store.getState().values()].map((one) => one.source).toSorted();
  };
  expect(await sourcesAfter('old')).toEqual(['old']);
  expect(localStorage.getItem(former)).toBeNull();
  expect(await sourcesAfter('old')).toEqual(['old']);
  expect(await sourcesAfter('written again')).toEqual(['old', 'written again']);
});

it('does not bring back what a tab of release 0.15 has erased', async () => {
  (await load()).work.save('a', draft('first'));
  localStorage.removeItem(KEY);
  window.dispatchEvent(Object.assign(new Event('storage'), { key: KEY }));
  expect((await load()).rows()).toEqual([]);
});

async function loadLearners() {
  const page = await load();
  const learners = await import('../../../src/app/lessons/store/storedProgress.ts');
  const actions = await import('../../../src/app/shell/work/store/actions.ts');
  const opened = { id: 'raft', progressKey: 'raft', lesson: { title: 'Raft', steps: [] } };
  const answer = (name: string) => learners.updateProgress(opened, () => ({ name, answers: { 1: 0 } }));
  return { ...page, ...learners, ...actions, answer };
}

it('opens the answers of the learner whose row was clicked', async () => {
  const { answer, switchLearner, selectItem, progressWork, currentProgress } = await loadLearners();
  answer('Student 1');
  switchLearner('raft');
  answer('Student 2');
  selectItem(progressWork.list().find(({ title }) => title === 'Raft, Student 1')!.item);
  expect(currentProgress('raft').name).toBe('Student 1');
});

describe('after a crash', () => {
  it('answers from a first visit are kept beside those that were given since', async () => {
    (await loadLearners()).answer('Student 1');
    clearLocalStorage();
    const now = vi.spyOn(Date, 'now').mockReturnValue(Date.now() + 1000);
    const { answer, adoptStrays, listLearners, currentProgress } = await loadLearners();
    answer('Student 2');
    now.mockRestore();
    await adoptStrays();
    expect(listLearners('raft').map(([, { name }]) => name)).toEqual(['Student 2', 'Student 1']);
    expect(currentProgress('raft').name).toBe('Student 2');
  });

  it.each(['small', large])('the backup wins over an older or missing item', async (source) => {
    const { work } = await load();
    work.save('a', draft('first'));
    const onDisk = localStorage.getItem(KEY) ?? '';
    work.save('a', draft(source));
    await settle();
    localStorage.setItem(KEY, onDisk);
    expect((await load()).sourceOf('a')).toBe(source);
    localStorage.removeItem(KEY);
    expect((await load()).sourceOf('a')).toBe(source);
  });

  it('a deletion stays, and so does what a tab of release 0.15 has written', async () => {
    const { work } = await load();
    work.save('a', draft('first'));
    const onDisk = localStorage.getItem(KEY) ?? '';
    work.remove('a');
    localStorage.setItem(KEY, onDisk);
    expect((await load()).rows()[0].item.deletedAt).toBeDefined();
    // That release changes neither `revision` nor `writtenAt` when it restores an item.
    localStorage.setItem(
      KEY,
      JSON.stringify({ ...JSON.parse(localStorage.getItem(KEY) ?? ''), deletedAt: undefined }),
    );
    expect((await load()).sourceOf('a')).toBe('first');
  });

  it('the latest learner goes on, and the next one is new', async () => {
    const learners = async () => (await load(), import('../../../src/app/lessons/store/storedProgress.ts'));
    const opened = { id: 'raft', progressKey: 'raft', lesson: { title: 'Raft', steps: [] } };
    const before = await learners();
    for (const name of ['Student 1', 'Student 2']) {
      before.switchLearner('raft');
      before.updateProgress(opened, () => ({ name }));
    }
    localStorage.removeItem('murmuration.lesson-starts.raft');
    const after = await learners();
    expect(after.currentProgress('raft').name).toBe('Student 2');
    after.switchLearner('raft');
    expect(after.currentProgress('raft').name).toBeUndefined();
  });

  it('the list adopts what localStorage does not know of, once', async () => {
    (await load()).work.save('a', draft('backed up'));
    database.set('murmuration.work.stray', draft(large));
    clearLocalStorage();
    const { rows, work } = await load();
    expect(rows()).toEqual([]);
    const { adoptStrays } = await import('../../../src/app/shell/work/store/actions.ts');
    await adoptStrays();
    await adoptStrays();
    expect([...work.store.getState().values()].map(({ source }) => source)).toEqual(['backed up', large]);
  });
});

describe('a read that fails', () => {
  beforeEach(async () => {
    (await load()).work.save('a', draft(large));
    await settle();
  });

  it('is tried again', async () => {
    database.failures = 1;
    const { sourceOf, notices } = await load();
    expect([sourceOf('a'), notices()]).toEqual([large, []]);
  });

  it('is reported if it goes on failing, and its item is neither damaged nor absent', async () => {
    database.failures = Infinity;
    const { rows, notices, loadBodies, sourceOf } = await load();
    expect(notices()).toMatchObject([{ text: expect.stringContaining('cannot be read') }]);
    expect(rows()).toMatchObject([{ isDamaged: false }]);
    await expect(loadBodies()).rejects.toThrow('cannot be read');
    database.failures = 0;
    await loadBodies();
    expect(sourceOf('a')).toBe(large);
  });
});

describe('the file of Download all', () => {
  async function loadWithArchive() {
    const page = await load();
    const { openArchive, packItems } = await import('../../../src/app/common/store/work/archive.ts');
    const pack = async () => (await packItems([...page.itemStore.getState().values()])).text;
    return { ...page, pack, open: (text: string) => openArchive(new File([text], 'your.work.json')) };
  }

  it('never overwrites a newer item, and keeps an older one under Deleted', async () => {
    const { work, pack, open, sourceOf, rows, writeItem } = await loadWithArchive();
    work.save('a', draft('first'));
    const [older, { item }] = [await pack(), rows()[0]];
    work.save('a', draft(large));
    const newer = await pack();
    await open(older);
    expect([sourceOf('a'), rows().length]).toEqual([large, 1]);
    await writeItem(item);
    await open(newer);
    await open(newer);
    expect(sourceOf('a')).toBe(large);
    expect(rows().filter((row) => row.item.deletedAt)).toMatchObject([
      { item: { body: { source: 'first' } } },
    ]);
  });

  it('keeps another browser’s learner apart from this one’s, with their exercises', async () => {
    const { open, itemStore } = await loadWithArchive();
    const fileOf = (createdAt: number) => {
      const header = { title: '', createdAt, updatedAt: createdAt, revision: createdAt, body: {} };
      const items = [
        { ...header, kind: 'progress', id: 'raft' },
        { ...header, kind: 'program', id: 'exercise-raft-1' },
      ];
      return JSON.stringify({ format: 'murmuration-work', version: 1, items });
    };
    for (const createdAt of [1, 2, 2]) await open(fileOf(createdAt));
    expect([...itemStore.getState().values()].map(({ id }) => id)).toEqual([
      'raft',
      'exercise-raft-1',
      'raft.2',
      'exercise-raft.2-1',
    ]);
  });

  const fileOf = (...items: object[]) =>
    JSON.stringify({
      format: 'murmuration-work',
      version: 1,
      items: items.map((item) => ({ title: '', updatedAt: 1, revision: 1, ...item })),
    });
  const learner = (name: string, header = {}) => ({
    kind: 'progress',
    id: 'raft',
    body: { step: 0, answers: { 1: 0 }, solved: {}, name },
    ...header,
  });

  it('keeps apart two learners who began in release 0.14', async () => {
    const { open, itemStore } = await loadWithArchive();
    const theirs = fileOf(learner('Student 2', { writtenAt: Date.now() + 1000 }));
    for (const text of [fileOf(learner('Student 1')), theirs, theirs]) await open(text);
    expect([...itemStore.getState().values()]).toMatchObject([
      { body: { name: 'Student 1' } },
      { body: { name: 'Student 2' } },
    ]);
  });

  it('continues a learner who comes back from a shared computer', async () => {
    const { open, findItem } = await loadWithArchive();
    await open(fileOf(learner('At home', { createdAt: 2 })));
    await open(fileOf(learner('In the lab', { id: 'raft.2', createdAt: 2, revision: 2 })));
    expect(findItem('progress', 'raft')).toMatchObject({ body: { name: 'In the lab' } });
    expect(findItem('progress', 'raft.2')).toBeUndefined();
  });

  it('does not give a learner the code that another has only typed', async () => {
    const { open, sourceOf } = await loadWithArchive();
    const exercise = (createdAt: number, source: string) => ({
      kind: 'program',
      id: 'exercise-raft-1',
      createdAt,
      body: draft(source),
    });
    await open(fileOf(learner('', { createdAt: 1, tag: 'minor' }), exercise(1, 'mine')));
    await open(fileOf(learner('Student 2', { createdAt: 2 }), exercise(2, 'theirs')));
    expect(['exercise-raft-1', 'exercise-raft.2-1'].map(sourceOf)).toEqual(['mine', 'theirs']);
  });

  it('keeps a program’s replaced scenario, with the program under Deleted', async () => {
    const { open, rows, findItem } = await loadWithArchive();
    const program = { kind: 'program', id: 'a', body: draft('code') };
    for (const revision of [1, 2])
      await open(fileOf(program, { kind: 'scenario', id: 'a', revision, body: { scenario: { revision } } }));
    const scenarios = rows().map(({ item }) => [
      Boolean(item.deletedAt),
      findItem('scenario', item.id)?.body,
    ]);
    expect(scenarios).toEqual([
      [false, { scenario: { revision: 2 } }],
      [true, { scenario: { revision: 1 } }],
    ]);
  });

  it.each([{ deletedAt: 5 }, { body: null }])(
    'takes nothing away with an item that has %o',
    async (change) => {
      const { work, open, rows, sourceOf } = await loadWithArchive();
      work.save('a', draft('mine'));
      await open(fileOf({ ...rows()[0].item, writtenAt: Date.now() + 1000, ...change }));
      expect(sourceOf('a')).toBe('mine');
    },
  );

  it('repairs an item whose body the browser has lost', async () => {
    const { work, pack } = await loadWithArchive();
    work.save('a', draft(large));
    const text = await pack();
    await settle();
    database.clear();
    const { open, sourceOf, rows } = await loadWithArchive();
    await open(text);
    expect([sourceOf('a'), rows().length]).toEqual([large, 1]);
  });

  it('lists an item as damaged if its row cannot be made', async () => {
    const { open, itemStore } = await loadWithArchive();
    const { listWork } = await import('../../../src/app/shell/work/store/rows.ts');
    await open(fileOf(learner('', { body: { step: 0, answers: {}, solved: {}, opened: {} } })));
    expect(listWork(itemStore.getState())).toMatchObject([{ isDamaged: true }]);
  });

  it.each([
    ['{"format":"murmuration-work","version":1,"items":[{"ki', 'cut short'],
    ['{"version":2,"items":[]}', 'newer release'],
    ['{"version":1,"items":[{"kind":"program"}]}', 'item 1 is damaged'],
  ])('is refused if it reads %s', async (text, cause) => {
    await expect((await loadWithArchive()).open(text)).rejects.toThrow(cause);
  });
});
