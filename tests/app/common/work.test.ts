import { setMaxListeners } from 'node:events';
import { randomLcg } from 'd3';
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
  const state = { ...draft(''), draftId: '', exercise: { owner: 'learner' } };
  const text = new EditorText({ getState: () => state, setState: (patch) => Object.assign(state, patch) });
  work.save('a', draft('mine'));
  text.load(draft('starter'), 'a');
  text.rebaseDraft('starter');
  expect(sourceOf('a')).toBe('mine');
  text.edit('starter ');
  expect([sourceOf('a'), findEarlierSource(work.store.getState(), 'a')]).toEqual(['starter ', 'mine']);
});

it('adopts a former record once, also if the page closed before it could remove the record', async () => {
  const former = 'murmuration.program-draft.a';
  for (let visit = 0; visit < 2; visit++) {
    localStorage.setItem(former, JSON.stringify(draft('old')));
    expect([...(await load()).work.store.getState().values()]).toMatchObject([{ source: 'old' }]);
    expect(localStorage.getItem(former)).toBeNull();
  }
});

it('finds the relations that earlier releases kept in ids', async () => {
  saveInOtherTab('progress', 'my-lesson.2', { step: 0, answers: {}, solved: {} });
  for (const id of ['exercise-my-lesson.2-first-step', 'exercise-my-lesson.2-first-step~x', 'a~y'])
    saveInOtherTab('program', id, draft(id));
  expect(
    [...(await load()).itemStore.getState().values()].map(({ owner, earlierOf }) => [owner, earlierOf]),
  ).toEqual([
    [undefined, 'a'],
    ['my-lesson.2', undefined],
    ['my-lesson.2', 'exercise-my-lesson.2-first-step'],
    [undefined, undefined],
  ]);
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

  it('a deletion stays', async () => {
    const { work } = await load();
    work.save('a', draft('first'));
    const onDisk = localStorage.getItem(KEY) ?? '';
    work.remove('a');
    localStorage.setItem(KEY, onDisk);
    expect((await load()).rows()[0].item.deletedAt).toBeDefined();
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
    const { packItems } = await import('../../../src/app/common/store/work/archive.ts');
    const { openArchive } = await import('../../../src/app/shell/work/store/openArchive.ts');
    const { listWork } = await import('../../../src/app/shell/work/store/rows.ts');
    const all = () => [...page.itemStore.getState().values()];
    return {
      ...page,
      all,
      titles: () => listWork(page.itemStore.getState()).map(({ title }) => title),
      pack: async () => (await packItems(all())).text,
      open: (text: string) => openArchive(new File([text], 'your.work.json')),
    };
  }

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
  const program = (source: string, id = 'a') => ({ kind: 'program', id, body: draft(source) });
  const scenario = (agents: number, id = 'a') => ({ kind: 'scenario', id, body: { scenario: { agents } } });

  it.each([1, Date.now() * 2])(
    'keeps another version of revision %i beside this one, once',
    async (revision) => {
      const { work, open, sourceOf, titles, notices } = await loadWithArchive();
      work.save('a', draft(large));
      for (let time = 0; time < 2; time++) await open(fileOf({ ...program('theirs'), revision }));
      expect([sourceOf('a'), titles()]).toEqual([large, ['Program', 'Program (from your.work.json)']]);
      expect(notices()[0].text).toBe('Added 0 items from your.work.json. This browser already had 1 item.');
    },
  );

  it('gives the copy of a learner their own exercises, also beside one who has only typed code', async () => {
    const { open, all, partsOf, sourceOf } = await loadWithArchive();
    await open(fileOf(learner('', { tag: 'minor' }), program('mine', 'exercise-raft-1')));
    const exercises = [program('theirs', 'exercise-raft-1'), program('earlier', 'exercise-raft-1~x')];
    for (let time = 0; time < 2; time++) await open(fileOf(learner('Student 2'), ...exercises));
    const [, copy, ...others] = all().filter(({ kind }) => kind === 'progress');
    const slot = `exercise-${copy.id}-1`;
    expect([copy.formerId, others, sourceOf('exercise-raft-1')]).toEqual(['raft', [], 'mine']);
    expect(partsOf(copy)).toMatchObject([
      { id: slot, body: { source: 'theirs' } },
      { earlierOf: slot, body: { source: 'earlier' } },
    ]);
  });

  it('copies a program with its scenario, and a lesson with its id and shared versions', async () => {
    const { open, all, rows, partsOf } = await loadWithArchive();
    const shared = { id: 'week-1', title: 'Week 1', steps: [] };
    const bodies = ['Mine', 'Theirs'].map((title) => ({ ...shared, title, handedOut: [shared] }));
    for (const [index, body] of bodies.entries())
      await open(fileOf(program('code'), scenario(index), { kind: 'lesson', id: 'week-1', body }));
    expect(rows().map(({ item }) => partsOf(item)[0].body)).toEqual([scenario(0).body, scenario(1).body]);
    expect(all().flatMap(({ kind, body }) => (kind === 'lesson' ? [body] : []))).toEqual(bodies);
  });

  it('is what a program with a scenario downloads as', async () => {
    const { open, rows } = await loadWithArchive();
    await open(fileOf(program('code'), scenario(7)));
    await rows()[0].download();
    const [name, , text] = downloadFile.mock.calls[0];
    clearLocalStorage();
    const elsewhere = await loadWithArchive();
    await elsewhere.open(text);
    expect([name, elsewhere.all()]).toMatchObject(['program.work.json', [program('code'), scenario(7)]]);
  });

  const damages = [
    { body: null },
    { body: { source: 'cut' } },
    { body: '{"sou' },
    { revision: 'x' },
    { id: 1 },
  ];

  it.each([...damages, learner('', { body: { step: 0, answers: {}, solved: {}, opened: {} } })])(
    'leaves out an item that has %o, and adds the others',
    async (damage) => {
      const { work, open, all, notices } = await loadWithArchive();
      work.save('a', draft('mine'));
      await open(fileOf({ ...program('theirs'), revision: Date.now() * 2, ...damage }, program('good', 'b')));
      expect(all()).toMatchObject([program('mine'), program('good', 'b')]);
      expect(notices()[0].text).toBe('Added 1 item from your.work.json. Left out 1 damaged item.');
    },
  );

  it('deletes nothing, and brings back what has been deleted here', async () => {
    const { work, open, pack, sourceOf } = await loadWithArchive();
    work.save('a', draft('mine'));
    await open(fileOf({ ...program('mine'), deletedAt: 5, revision: Date.now() * 2 }));
    expect(sourceOf('a')).toBe('mine');
    const backup = await pack();
    work.remove('a');
    await open(backup);
    expect([...work.store.getState().values()]).toMatchObject([{ source: 'mine' }]);
  });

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

  it('is stored whole, or refused whole if the browser has no room for it', async () => {
    const many = (count: number) =>
      fileOf(...Array.from({ length: count }, (_, index) => program(`${index}`.padEnd(1000), `p${index}`)));
    const { open, all } = await loadWithArchive();
    await expect(open(many(10_000))).rejects.toThrow('10,000 items; expected at most 5 MB');
    expect(all()).toEqual([]);
    await open(many(500));
    expect((await load()).rows()).toHaveLength(500);
  });

  it.each([1, 2, 3])(
    'loses no version between two browsers, in order %i of editing and exchanging',
    async (seed) => {
      const random = randomLcg(seed / 4);
      const pick = <T>(options: readonly T[]): T => options[Math.floor(random() * options.length)];
      const browsers = [0, 1].map(() => ({ local: {}, stored: new Map<string, unknown>() }));
      const files: string[] = [];
      const makers = [
        (version: number) => program(`version ${version};${pick(['', large])}`, pick(['a', 'b'])),
        (version: number) => program(`version ${version};`, 'exercise-raft-1'),
        (version: number) => learner(`version ${version};`),
        (version: number) => ({
          kind: 'scenario',
          id: pick(['a', 'c']),
          body: { scenario: { title: `version ${version};` } },
        }),
        (version: number) => ({ kind: 'lesson', id: 'l', body: { title: `version ${version};`, steps: [] } }),
      ];
      const versionsIn = (items: unknown) => JSON.stringify(items).match(/version \d+;/g) ?? [];
      for (let turn = 0; turn < 25; turn++) {
        const browser = pick(browsers);
        clearLocalStorage();
        database.clear();
        Object.assign(localStorage, browser.local);
        for (const [key, value] of browser.stored) database.set(key, value);
        const { open, pack, all, writeItem } = await loadWithArchive();
        for (let edit = 0; edit < 2; edit++) {
          const item = pick(makers)(2 * turn + edit) as Parameters<typeof writeItem>[0];
          await writeItem({ ...item, title: '', updatedAt: 1, revision: Math.floor(random() * 9) });
        }
        files.push(await pack());
        const { items } = JSON.parse(pick(files));
        const broken = { ...items.splice(Math.floor(random() * 2 * items.length), 1)[0], ...pick(damages) };
        const [file, before] = [fileOf(...items, broken), all()];
        await open(file);
        expect(all()).toEqual(expect.arrayContaining(before));
        expect(versionsIn(await pack())).toEqual(expect.arrayContaining(versionsIn(items)));
        const after = all();
        await open(file);
        expect(all()).toEqual(after);
        await settle();
        Object.assign(browser, {
          local: Object.fromEntries(Object.entries(localStorage)),
          stored: new Map(database),
        });
      }
    },
  );

  it.each([
    ['{"format":"murmuration-work","version":1,"items":[{"ki', 'cut short'],
    ['{"version":2,"items":[]}', 'newer release'],
  ])('is refused if it reads %s', async (text, cause) => {
    await expect((await loadWithArchive()).open(text)).rejects.toThrow(cause);
  });
});
