import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { murmuration } from '../../helpers/command.ts';
import { createTempFolder } from '../../helpers/folder.ts';
import { lines, request, teamRun, teamSpans } from './fixtures.ts';

const path = createTempFolder()('run.jsonl', `${lines(request(teamSpans))}\n{"cut`);

it('prints JSON for a folder, with warnings on standard error', async () => {
  const { code, out, error } = await murmuration(
    'trace',
    dirname(path),
    '--json',
    '--price',
    'input=0,cacheRead=0,output=10000',
  );
  expect(code).toBe(0);
  expect(JSON.parse(out)).toMatchObject({
    format: 'otlp',
    totals: { llmCalls: 5, durationSeconds: 107, costDollars: 1 },
  });
  expect(error).toContain('skipped line 2');
}, 60_000);

const scores = createTempFolder()('scores.csv', '');

it('compares folders with scores from a table, and names an unknown attribute', async () => {
  const root = dirname(scores);
  const rows = [];
  for (const [name, agents] of [
    ['solo', 1],
    ['crew', 3],
  ] as const) {
    mkdirSync(join(root, name));
    for (let task = 0; task < 8; task++) {
      writeFileSync(join(root, name, `${task}.json`), teamRun(`${name}${task}`, agents));
      rows.push(`${name}${task},${Number(agents > 1 || task === 0)}`);
    }
  }
  writeFileSync(scores, rows.join('\n'));
  const { out } = await murmuration('trace', root, '--group-by', 'folder');
  expect(out).toContain('Scores are from score.');
  const given = await murmuration('trace', join(root, 'solo'), '--scores', scores);
  expect(given.out).toContain('Scores are from score.');
  const halves = [rows.slice(0, 4), rows.slice(4, 8)].flatMap((half, i) => {
    const path = join(root, `half-${i}.txt`);
    writeFileSync(path, half.join('\n'));
    return ['--scores', path];
  });
  const joined = await murmuration('trace', join(root, 'solo'), ...halves, '--json');
  expect(JSON.parse(joined.out).overall.score.mean).toBe(1 / 8);
  expect(out).toMatch(
    /“crew” beat “solo”, at 3× the cost.*paired over 8 tasks.*solo +8 +1 +13%.*lead → worker 1/s,
  );
  expect(await murmuration('trace', root, '--agent-key', 'role')).toMatchObject({
    code: 2,
    error: expect.stringContaining('such as gen_ai.agent.name'),
  });
}, 60_000);

it('prints a readable summary, and exits with 2 for a missing file', async () => {
  expect((await murmuration('trace', path)).out).toMatch(/hotels +2 +1 +600.*First error.*Timeout/s);
  expect(await murmuration('trace', `${path}.missing`)).toMatchObject({
    code: 2,
    out: '',
    error: expect.stringContaining('no such file'),
  });
}, 60_000);
