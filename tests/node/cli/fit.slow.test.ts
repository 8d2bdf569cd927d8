import { dirname } from 'node:path';
import { expect, it } from 'vitest';
import { fit } from '../../../src/node/package/fit.ts';
import { summarizeTraces } from '../../../src/extras/traces/analysis/summary.ts';
import { parseTraces } from '../../../src/extras/traces/read.ts';
import { murmuration } from '../../helpers/command.ts';
import { createTempFolder } from '../../helpers/folder.ts';
import { gossip } from '../../analysis/studies/gossip.ts';
import { teamRun } from '../../extras/traces/fixtures.ts';

const file = createTempFolder();

it('fits chosen columns of a table and prints JSON', async () => {
  const throughput = (n: number) => (50 * n) / (1 + 0.02 * (n - 1) + 0.001 * n * (n - 1));
  const rows = [2, 8, 8, 32, 64, 128].map((n, run) => `${run},${throughput(n)},${n}`);
  const table = file('load.csv', ['trial,done,load', ...rows].join('\r\n'));
  const { code, out } = await murmuration('fit', table, '--x', 'load', '--y', 'done', '--json');
  const [{ law, parameters }] = JSON.parse(out).fits;
  expect([code, law, Object.keys(parameters)]).toEqual([0, 'usl', ['alpha', 'beta', 'gamma']]);
  expect(parameters.alpha).toEqual({
    value: expect.closeTo(0.02, 5),
    low: expect.any(Number),
    high: expect.any(Number),
  });
});

it('names the law of a study, and fits its results again from the file', async () => {
  const out = file('runs.csv');
  const options = [
    '--vary',
    'agents=4,8,16,32',
    '--set',
    'protocol.id=flooding',
    '--set',
    'network.id=uniform',
  ];
  const study = await murmuration(
    'study',
    file('gossip.json', gossip.scenario),
    ...options,
    '--metric',
    'world.sent',
    '--seconds',
    '5',
    '--seeds',
    '2',
    '--out',
    out,
  );
  expect(study.out).toMatch(/world\.sent +n\^2\.\d+ .* n²/);
  expect((await murmuration('fit', out)).out).toMatch(/^n²; exponent/);
});

it('says that two points are too few', async () => {
  const { code, error } = await murmuration('fit', file('short.csv', 'n,throughput\n1,10\n2,19\n'));
  expect([code, error]).toEqual([2, expect.stringContaining('2 different sizes; expected at least 3')]);
});

it('fits a summary of traces, and points from a folder to that summary', () => {
  const runs = [1, 2, 4, 8].map((agents) => ({
    name: `${agents}.json`,
    content: teamRun(`run${agents}`, agents),
  }));
  const summary = summarizeTraces(parseTraces(runs), {}, { groupBy: 'agents' });
  const path = file('traces.json', JSON.stringify(summary, null, 2));
  const direct = summary.traces.map((run): [number, number] => [
    run.agents,
    Number(run.inputTokens) + Number(run.outputTokens),
  ]);
  // As JSON, because each result has its own prediction functions.
  expect(JSON.stringify(fit(path, { y: 'tokens' }))).toBe(
    JSON.stringify({ ...fit(direct, { kind: 'cost' }), x: 'agents', y: 'tokens' }),
  );
  const scored = {
    ...summary,
    grouping: { ...summary.grouping, scoreDirection: 'lower' },
    traces: summary.traces.map((run) => ({ ...run, score: 1 / run.agents })),
  };
  expect(fit(file('scored.json', JSON.stringify(scored)), { y: 'score' }).kind).toBe('cost');
  expect(() => fit(dirname(path))).toThrow(/a folder of measurements.*trace FOLDER --group-by agents --json/);
});

const twoLocks = [
  'lock,threads,throughput,latency',
  ...Object.entries({ mutex: 0.4, sharded: 0.02 }).flatMap(([lock, alpha]) =>
    [1, 2, 4, 8].map((n) => `${lock},${n},${(500 * n) / (1 + alpha * (n - 1))},${1 + alpha * (n - 1)}`),
  ),
  'spin,1,700,0.7',
].join('\n');

it('fits each group, and says which it could not fit', () => {
  const path = file('locks.csv', twoLocks);
  const { groups, warnings } = fit(path, { law: 'amdahl' });
  expect(groups?.map(({ name, fits }) => [name, fits[0].parameters.alpha.value])).toEqual([
    ['mutex', expect.closeTo(0.4, 4)],
    ['sharded', expect.closeTo(0.02, 4)],
  ]);
  expect(warnings).toEqual([
    expect.stringContaining('use --y latency'),
    expect.stringContaining('3 groups by lock'),
    expect.stringMatching(/^Not fitted: spin: /),
  ]);
  expect(fit(path, { design: 'sharded', y: 'throughput' })).toMatchObject({ points: 4, warnings: [] });
  expect(fit(path, { group: 'none' }).points).toBe(9);
});

it('refuses more groups than it fits, instead of pooling them as repeats', () => {
  const rows = Array.from({ length: 101 }, (_, k) => [1, 2, 4].map((n) => `lock${k},${n},${n + k}`));
  const path = file('many.csv', ['lock,threads,throughput', ...rows.flat()].join('\n'));
  expect(() => fit(path)).toThrow(/101 groups by lock.*--group none/);
  expect(fit(path, { design: 'lock7' }).points).toBe(3);
});

it('refuses groups of two sizes each, instead of pooling them as repeats', () => {
  const rows = ['1,mutex,100', '8,mutex,210', '1,sharded,100', '4,sharded,380', '1,spin,90', '2,spin,120'];
  const path = file('short.csv', ['threads,lock,throughput', ...rows].join('\n'));
  expect(() => fit(path)).toThrow(/too few points.*3 groups by lock.*--group none/s);
});

it('names the cells that were left out when too few sizes remain', () => {
  const path = file('gaps.csv', 'n,seconds\n1,9\n2,5\n4,timeout\n');
  expect(() => fit(path)).toThrow(/2 different sizes[^]*Line 4, seconds: "timeout"/);
});

it('refuses a large table by the size of its file, and not of its decoded text', () => {
  expect(() => fit(file('large.csv', 'é'.repeat(8e6)))).toThrow('16 MB; expected at most 5 MB');
});
