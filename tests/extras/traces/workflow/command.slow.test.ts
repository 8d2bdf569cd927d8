import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { loadText } from '../../../../src/document/links/load.ts';
import { encodeFile } from '../../../../src/document/links/savedFile.ts';
import { run } from '../../../../src/node/package/run.ts';
import { murmuration } from '../../../helpers/command.ts';
import { createTempFolder } from '../../../helpers/folder.ts';
import { graphRunsText, repeat } from './graphRuns.ts';

const createTempFile = createTempFolder();
const runs = createTempFile(
  'runs.jsonl',
  graphRunsText(repeat(5, [['plan'], [{ node: 'work', copies: 2 }]])),
);

it('predicts, and saves a scenario that runs the same way', async () => {
  const file = join(dirname(runs), 'workflow.json');
  const settings = 'width=6,concurrency=2,work=each';
  const { code, out } = await murmuration('trace', runs, '--predict', settings, '--workflow', file, '--json');
  expect(code).toBe(0);
  expect(JSON.parse(out)).toMatchObject({
    totals: { llmCalls: 15 },
    workflow: { runs: 5, widths: [2] },
    prediction: { medianSeconds: { value: 4, low: 4, high: 4 }, meanTokens: { value: 770 } },
  });
  const { measures } = run(file, { set: { 'environment.limit': 3 } });
  expect(measures['environment.seconds']).toBeCloseTo(4);
}, 60_000);

it('saves over its own file, but over no other', async () => {
  const own = join(dirname(runs), 'own.json');
  const save = (path: string) => murmuration('trace', runs, '--predict', 'work=each', '--workflow', path);
  expect([(await save(own)).code, (await save(own)).code]).toEqual([0, 0]);
  const { document, notices } = loadText(readFileSync(own, 'utf8'), own);
  expect(notices).toEqual([]);
  const savedByPage = createTempFile('edited.json', encodeFile(document));
  for (const path of [runs, savedByPage]) {
    const before = readFileSync(path, 'utf8');
    expect(await save(path)).toMatchObject({ code: 2, error: expect.stringContaining('did not write') });
    expect(readFileSync(path, 'utf8')).toBe(before);
  }
}, 60_000);

it('saves no workflow whose time it withholds', async () => {
  const narrow = repeat(20, [[{ node: 'work', copies: 2 }], ['list']]);
  const wide = repeat(20, [[{ node: 'work', copies: 4 }], [{ node: 'sort', seconds: 9 }]]);
  const twoSystems = createTempFile('two.jsonl', graphRunsText([...narrow, ...wide]));
  const file = join(dirname(runs), 'unreliable.json');
  const result = await murmuration('trace', twoSystems, '--workflow', file);
  expect(result).toMatchObject({ code: 2, error: expect.stringContaining('not saved') });
  expect(existsSync(file)).toBe(false);
}, 60_000);

it('replays an input of one run', async () => {
  const one = createTempFolder()('run.jsonl', graphRunsText([[['plan'], [{ node: 'work', copies: 4 }]]]));
  const { out, error } = await murmuration('trace', one, '--predict', 'work.speed=2,concurrency=2', '--json');
  expect(JSON.parse(out).prediction).toEqual({ medianSeconds: { value: 2, low: 2, high: 2 } });
  expect(error).toContain('shared server');
}, 60_000);
