import { beforeEach, expect, it, vi } from 'vitest';
import { reportGroups } from '../../../../src/extras/traces/groups/report.ts';
import { TraceService } from '../../../../src/extras/traces/worker/service.ts';
import { stubBrowser } from '../../../app/fakeBrowser.ts';
import { lines } from '../fixtures.ts';
import { byId, byName, FIX_BY_FILE, FIX_BY_ID, runsOf, successOf } from '../scoredRuns.ts';

stubBrowser({ traces: () => new TraceService() });
const { library } = await import('../../../../src/extras/traces/page/store/library.ts');
const { openOrJoin, removeFolder } = await import('../../../../src/extras/traces/page/store/folders.ts');
const { groupingStore } = await import('../../../../src/extras/traces/page/store/grouping.ts');
const { addScores, dismissRefusal, removeScores, scoreRefusalStore } = await import(
  '../../../../src/extras/traces/page/store/scores.ts'
);
const { pendingFileStore } = await import('../../../../src/app/common/store/handover.ts');
const { navigate } = await import('../../../../src/app/common/store/route.ts');

const open = (...files: { name: string; content: string }[]) =>
  openOrJoin(files.map(({ name, content }) => new File([content], name)));
/** As Choose files and a drop do. */
const give = (...tables: string[]) =>
  open(...tables.map((content, i) => ({ name: `table${i}.csv`, content })));
const source = () => library.getState().sources[0];
const added = () => groupingStore.getState().choices.get(source().connection)?.addedScores ?? [];
const pricing = { listPrice: () => undefined, userPrice: () => ({}) };
const success = () =>
  successOf(reportGroups(source().rows, pricing, { groupBy: 'folder', addedScores: added() }));
const refusal = scoreRefusalStore.getState;

beforeEach(() => {
  // Together, the tests would reach the limit on history updates.
  vi.setSystemTime(Date.now() + 60_000);
  library.setState(library.getInitialState());
  dismissRefusal();
  navigate('traces');
});

it('keeps scores with their runs when a folder is added, and then asks which folder is meant', async () => {
  await open(...runsOf('w2'));
  await give(byName('w2'));
  await open(...runsOf('w4'));
  expect(success()).toEqual({ w2: 0.4, w4: null });
  await give(byName('w4'));
  expect(success()).toEqual({ w2: 0.4, w4: null });
  expect(refusal()).toMatchObject({
    message: expect.stringContaining('"task-0.json"'),
    folders: ['w2/', 'w4/'],
  });
  await addScores(refusal()?.files ?? [], { folder: 'w4/' });
  expect(success()).toEqual({ w2: 0.4, w4: 0.8 });
  expect(refusal()).toBeNull();
});

it('corrects the scores of a folder, until the correction is removed', async () => {
  const table = { name: 'pilot/scores.csv', content: byId('w2', 'w4') };
  await open(...runsOf('w2', 'pilot/w2/'), ...runsOf('w4', 'pilot/w4/'), table);
  await give(FIX_BY_ID);
  expect(success()).toEqual({ w2: 0.8, w4: 0.8 });
  removeScores(source(), added()[0]);
  expect(success()).toEqual({ w2: 0.4, w4: 0.8 });
});

it('takes several files at once, unless their order would matter', async () => {
  await open(...runsOf('w2'), ...runsOf('w4'));
  await give(byId('w2'), FIX_BY_FILE);
  expect(refusal()?.message).toContain('add them one after the other');
  expect(added()).toEqual([]);
  await give(byId('w2'), byId('w4'));
  await give(FIX_BY_FILE);
  expect(success()).toEqual({ w2: 0.8, w4: 0.8 });
});

it('forgets the scores of a folder that is removed', async () => {
  await open(...runsOf('w2'), ...runsOf('w4'));
  await give(byId('w2'), byId('w4'));
  await removeFolder(source(), 'w2');
  await open(...runsOf('w2'));
  expect(success()).toEqual({ w2: null, w4: 0.8 });
});

it('sees that two runs share an id, although it lists them under different ones', async () => {
  const session = (folder: string) => ({
    name: `${folder}/chat.json`,
    content: lines({
      messages: [
        { role: 'user', content: folder },
        { role: 'assistant', content: 'Yes' },
      ],
    }),
  });
  await open(session('a'), session('b'));
  const [first, second] = source().rows;
  expect(second.recordedId).toBe(first.id);
  await give(`trace_id,score\n${first.id},1`);
  expect(refusal()?.folders).toEqual(['a/', 'b/']);
});

it('says why scores are not added, and passes other tables on', async () => {
  await give(byId('w2'));
  expect(refusal()?.message).toContain('open them first');
  await open(...runsOf('w4'));
  await give(byId('w2'));
  expect(refusal()?.message).toContain('no row matches');
  await give('trace_id,score\nw4-0,good');
  expect(refusal()?.message).toContain('table0.csv: line 2: "good"');
  expect(pendingFileStore.getState()).toBeNull();
  await give('source,target\n1,2\n');
  expect(pendingFileStore.getState()?.name).toBe('table0.csv');
});

it('asks which column holds the scores, and then which folder is meant', async () => {
  await open(...runsOf('w2'), ...runsOf('w4'));
  const rows = [0, 1, 2, 3, 4].map((task) => `task-${task}.json,1,${Number(task < 2)}`);
  await give(['id,fluent,useful', ...rows].join('\n'));
  expect(refusal()).toMatchObject({ columns: ['fluent', 'useful'], folders: [] });
  await addScores(refusal()?.files ?? [], { column: 'useful' });
  expect(refusal()).toMatchObject({ chosen: { column: 'useful' }, folders: ['w2/', 'w4/'] });
  await addScores(refusal()?.files ?? [], { column: 'useful', folder: 'w2/' });
  expect(success()).toEqual({ w2: 0.4, w4: null });
});
