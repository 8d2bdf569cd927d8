import { beforeEach, describe, expect, it, vi } from 'vitest';
import { gzipSync } from 'node:zlib';
import { type ExampleId, exampleFile } from '../../../../src/extras/traces/examples.ts';
import { TraceService } from '../../../../src/extras/traces/worker/service.ts';
import { settle, stubBrowser, writeInOtherTab } from '../../../app/fakeBrowser.ts';

let service = new TraceService();
stubBrowser({ traces: () => (service = new TraceService()) });
localStorage.setItem('murmuration.prices', '{"state":{"byModel":{"former":{"input":7}}},"version":0}');
const { library, ...traces } = await import('../../../../src/extras/traces/page/store/library.ts');
const { foldersOf, joinFolders, openOrJoin, openText, removeFolder } = await import(
  '../../../../src/extras/traces/page/store/folders.ts'
);
const { chooseGrouping, findRunSource, groupingStore } = await import(
  '../../../../src/extras/traces/page/store/grouping.ts'
);
const { offerToTraces } = await import('../../../../src/extras/traces/page/store/handover.ts');
const { currentEntry, markEntry } = await import('../../../../src/extras/traces/page/store/history.ts');
const { setFollowing, startListening } = await import('../../../../src/extras/traces/page/store/live.ts');
const { priceStore, setPrice } = await import('../../../../src/extras/traces/page/store/prices.ts');
const { closeDialog, dialogStore } = await import('../../../../src/app/common/store/dialogs.ts');
const { filesToAskAbout, pendingFileStore } = await import('../../../../src/app/common/store/handover.ts');
const { navigate } = await import('../../../../src/app/common/store/route.ts');

const traceText = (id: ExampleId = 'single') => String(exampleFile(id).content);
const traceFile = (name: string, id?: ExampleId) => new File([traceText(id)], name);
const state = library.getState;
const sourceNames = () => state().sources.map(({ fileName, origin }) => fileName ?? origin);
const shownNames = () => state().shown.map(({ source }) => source.fileName ?? source.origin);

beforeEach(() => {
  // Together, the tests would reach the limit on history updates.
  vi.setSystemTime(Date.now() + 60_000);
  library.setState(library.getInitialState());
  closeDialog();
  navigate('overview');
  navigate('traces');
});

describe('an import', () => {
  it('replaces the sample, and shows its only trace', async () => {
    await traces.openSample();
    expect(location.hash).toBe('#traces?example=team');
    const [sample] = state().sources;
    const opening = traces.openFiles([traceFile('a.json')]);
    expect(state().loading).toEqual({ label: 'Reading a.json' });
    await opening;
    expect(state()).toMatchObject({ loading: null, choosing: null, isUnused: false });
    expect(sourceNames()).toEqual(['a.json']);
    expect(shownNames()).toEqual(['a.json']);
    expect(sample.connection.isClosed).toBe(true);
    expect(location.hash).toBe('#traces');
    expect(findRunSource(state().sources)).toBeUndefined();
  });

  it('goes beside the sample if the user is comparing', async () => {
    await traces.openSample();
    traces.choose('compare');
    await traces.openFiles([traceFile('a.json')]);
    expect(shownNames()).toEqual(['team', 'a.json']);
    traces.endComparison();
    expect(shownNames()).toEqual(['team']);
  });

  it('leaves what was open if it fails or is cancelled', async () => {
    await traces.openSample();
    await openText('not a trace');
    expect(state()).toMatchObject({ loading: null, error: expect.stringContaining('Pasted text') });
    const openings = ['a.json', 'b.json'].map((name) => traces.openFiles([traceFile(name)]));
    traces.cancelLoading();
    await Promise.all(openings);
    expect(state()).toMatchObject({
      loading: null,
      error: null,
      sources: [{ origin: 'team', connection: { isClosed: false } }],
    });
  });

  it('stays open however many follow, and reuses an open example', async () => {
    await traces.openExamples(['single']);
    await traces.openExamples(['single']);
    expect(sourceNames()).toEqual(['single']);
    for (const name of 'abcdefg') await traces.openFiles([traceFile(name)]);
    expect(sourceNames().join('')).toBe('gfedcbasingle');
  });

  it('is the only one to be rebuilt when its agents are named differently', async () => {
    await traces.openExamples(['team', 'single']);
    await traces.identifyAgents(state().sources[1], 'gen_ai.agent.name');
    expect(state().shown.map(({ source }) => source.agentKey)).toEqual([undefined, 'gen_ai.agent.name']);
  });
});

it('a trace that is opened from the list gets a history entry, from which Back returns', async () => {
  markEntry('list');
  const { length } = history;
  await traces.openSample();
  await traces.openExamples(['single']);
  markEntry('trace');
  expect(currentEntry()).toBe('opened');
  expect(history).toHaveLength(length + 1);
  traces.choose('open');
  expect(history).toHaveLength(length);
  for (const [screen, choosing] of [
    ['trace', null],
    ['list', 'open'],
  ] as const) {
    markEntry(screen);
    traces.followHistory();
    expect(state().choosing).toBe(choosing);
  }
});

describe('folders', () => {
  it.each([
    { open: ['a/1'], added: ['b/1'], joined: ['a/1', 'b/1'] },
    { open: ['a/1', 'a/2'], added: ['a/1', 'a/3'], joined: ['a/1', 'a/3'] },
    { open: ['a/1', 'a/2', 'a/3'], added: ['a/1'], joined: ['a/1', 'a/2', 'a/3', 'a (2)/1'] },
    { open: ['a/1', 'a (2)/2'], added: ['a/3'], joined: ['a/1', 'a (2)/2', 'a (3)/3'] },
  ])('of one name are the same if half of the files recur: %j', ({ open, added, joined }) => {
    const toFile = (name: string) => new File([], name);
    expect(joinFolders(open.map(toFile), added.map(toFile)).map(({ name }) => name)).toEqual(joined);
  });

  it('form one import, which keeps its choice of score, while a lone file starts another', async () => {
    const folders = () => state().sources.map(({ files }) => foldersOf(files));
    await openOrJoin([traceFile('a/run.json')]);
    chooseGrouping(state().sources[0], { scoreKey: 'marks' });
    await openOrJoin([traceFile('b/run.json', 'team')]);
    expect(folders()).toEqual([['a', 'b']]);
    expect([...groupingStore.getState().choices.values()]).toEqual([{ scoreKey: 'marks' }]);
    await removeFolder(state().sources[0], 'a');
    await openOrJoin([traceFile('run.json')]);
    expect(folders()).toEqual([[], ['b']]);
  });
});

describe('a dropped file', () => {
  it.each([
    { name: 'run.json', content: traceText(), hash: '#traces' },
    { name: 'run.json.gz', content: gzipSync(traceText()), hash: '#traces' },
    { name: 'marks.csv', content: 'task_id,correct\na,1\na,0\nb,1\nb,1\n', dialog: 'attempts' },
    { name: 'edges.csv', content: 'source,target\n1,2\n' },
  ])('is taken only if it holds traces or attempts: $name', async ({ name, content, hash, dialog }) => {
    navigate('overview');
    expect(await offerToTraces([new File([Buffer.from(content)], name)])).toBe(Boolean(hash ?? dialog));
    await vi.waitUntil(() => !state().loading, { interval: 1, timeout: 30_000 });
    expect(location.hash).toBe(hash ?? '#overview');
    expect(sourceNames()).toEqual(hash ? [name] : []);
    expect(dialogStore.getState().dialog?.name).toBe(dialog);
  });

  it.each([
    { name: 'flow.mmd', content: 'flowchart TD\n a --> b', isInDoubt: false },
    { name: 'edges.csv', content: 'source,target\n1,2\n', isInDoubt: true },
  ])('of another kind goes to the Playground: $name', async ({ name, content, isInDoubt }) => {
    const file = new File([content], name);
    await openOrJoin([file]);
    expect(location.hash).toBe('#playground');
    expect(pendingFileStore.getState()).toBe(file);
    expect(filesToAskAbout.has(file)).toBe(isInDoubt);
    expect(state().error).toBeNull();
  });
});

it('a live trace is shown while following, and reloaded only when it has grown', async () => {
  const listen = vi.spyOn(TraceService.prototype, 'listen').mockImplementation(() => {});
  startListening();
  startListening();
  await settle();
  expect(listen).toHaveBeenCalledOnce();
  expect(state()).toMatchObject({ live: 'connecting', following: true });
  const [[, onListing]] = listen.mock.calls;
  async function receive(id: ExampleId) {
    onListing(service.openExample(id));
    await settle();
    return state().shown;
  }
  setFollowing(false);
  expect(await receive('single')).toEqual([]);
  setFollowing(true);
  await settle();
  const { shown, choosing } = state();
  expect({ choosing, hash: location.hash }).toEqual({ choosing: null, hash: '#traces?live' });
  expect(await receive('single')).toBe(shown);
  expect((await receive('team'))[0].replay.totals.spans).toBeGreaterThan(shown[0].replay.totals.spans);
  expect(sourceNames()).toEqual(['live']);
});

it('a price takes a dollar sign and a decimal comma, and an empty one is removed', () => {
  setPrice('m', { output: 4 }, 'input', '$1,5');
  expect(priceStore.getState().byModel.m).toEqual({ input: 1.5, output: 4 });
  setPrice('m', { input: 1.5, output: 4 }, 'input', ' ');
  expect(priceStore.getState().byModel.m).toEqual({ output: 4 });
  expect(() => setPrice('m', {}, 'input', 'free')).toThrow('Price: "free"');
});

it('the prices of another tab and of release 0.14 stay when one is set', () => {
  writeInOtherTab('murmuration.price.theirs', { input: 2 });
  setPrice('ours', {}, 'input', '3');
  expect(priceStore.getState().byModel).toMatchObject({
    former: { input: 7 },
    theirs: { input: 2 },
    ours: { input: 3 },
  });
});

it('the page asks before a reload only while a trace of the user’s is open', async () => {
  const asks = (): boolean => !window.dispatchEvent(new Event('beforeunload', { cancelable: true }));
  await traces.openSample();
  expect(asks()).toBe(false);
  await traces.openFiles([traceFile('mine')]);
  expect(asks()).toBe(true);
});
