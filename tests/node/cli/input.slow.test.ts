import { truncateSync, writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { parseDesign } from '../../../src/node/cli/arguments.ts';
import { defaultEventLimit } from '../../../src/analysis/studies/eventLimit.ts';
import { run } from '../../../src/node/package/run.ts';
import { defineStudy } from '../../../src/node/package/studyOptions.ts';
import { patched } from '../../../src/analysis/studies/patched.ts';
import { murmuration } from '../../helpers/command.ts';
import { createTempFolder } from '../../helpers/folder.ts';
import { gossip } from '../../analysis/studies/gossip.ts';

const file = createTempFolder();
const scenario = file('scenario.json');
writeFileSync(scenario, `\uFEFF${JSON.stringify(gossip.scenario)}`, 'utf16le');
const graph = file('graph.csv', 'src;dst;note\nnorth gate;hall;new\nhall;yard;old\n');
const small = ['--metric', 'world.alive', '--seeds', '2', '--threads', '1'];

it.each([
  ['run', ['--set', `topology.graph=@${graph}`], /world\.alive +3 /],
  ['study', ['--design', `own: topology.graph=@${graph}`, ...small], /own +2 +converged +3\n/],
  [
    'compare',
    ['--design', 'base:', '--design', `own: topology.graph=@${graph}`, '--minimize', ...small],
    /own +3\n/,
  ],
])('%s reads a graph file and prints its warnings', async (command, flags, result) => {
  const { out, error } = await murmuration(command, scenario, ...flags);
  expect(error).toContain('Warning: topology.graph: Ignored columns: "note".');
  expect(out).toMatch(result);
});

it('runs a data file directly, and rejects its name in place of its contents', () => {
  expect(run(graph).measures['world.alive']).toBe(3);
  expect(() => run(scenario, { set: { 'topology.id': 'given', 'topology.graph': graph } })).toThrow(
    'topology.graph=@FILE',
  );
});

it('warns when the work limit cuts runs short', async () => {
  expect(run(scenario, { seconds: 120, maxEvents: 10 }).warnings?.join()).toMatch(
    /short after .* of 120 simulated seconds/,
  );
  const { error } = await murmuration('study', scenario, '--max-events', '10', ...small);
  expect(error).toContain('cut short 2 of 2 runs');
});

it('allows by default for every agent gossiping once a second', () => {
  expect(defaultEventLimit(500_000, 120)).toBeGreaterThan(3 * 500_000 * 120);
});

it('accepts design names that contain an equals sign', () => {
  expect(parseDesign('k=2: protocol.fanout=2')).toEqual({ 'k=2': { 'protocol.fanout': 2 } });
});

it('reads a data file with the kind, target and columns that are given', async () => {
  const rows = Array.from({ length: 12 }, (_, i) => `${i % 2},${i % 3},${i % 5}`);
  const data = file('numbers.csv', rows.join('\n'));
  expect((await murmuration('validate', data)).out).toContain('as a graph is a guess');
  const { out } = await murmuration('validate', data, '--kind', 'dataset', '--target', '1', '--columns', '3');
  expect(out).toContain('1 feature, 2 classes. Columns used: column 3. Target: "column 1".');
  expect(run({ file: data, target: '2' }, { seconds: 1 }).notices?.join()).toContain('3 classes');
});

it('validates lessons, and names the step that is wrong', async () => {
  const lesson = (agents: number) => ({
    format: 'murmuration-lesson',
    version: 1,
    title: 'Rumours',
    steps: [{ title: 'Watch', text: 'Press play.', playground: patched(gossip.scenario, { agents }) }],
  });
  const { out, error } = await murmuration(
    'validate',
    file('good.json', lesson(4)),
    file('bad.json', lesson(-1)),
  );
  expect(out).toContain('the lesson "Rumours" can be played, 1 step');
  expect(error).toMatch(/bad\.json: Step 1: playground: agents: -1/);
});

it('refuses an oversized file of one line by its size', async () => {
  const large = file('large.csv', 'a,'.repeat(100_000));
  truncateSync(large, 106e6);
  expect((await murmuration('validate', large)).error).toContain('106 MB; expected at most 100 MB');
});

it('reads a value by the type of its parameter', async () => {
  const crash = ['--set', 'faults.0.id=crash', '--set', 'faults.0.named=3'];
  expect(await murmuration('validate', scenario, ...crash)).toMatchObject({ code: 0, error: '' });
  const { definition } = defineStudy({
    scenario,
    set: { 'faults.0.id': 'crash' },
    vary: { 'faults.0.named': [1, 2], agents: [4] },
    designs: { first: { 'faults.0.named': 0 } },
  });
  expect(definition).toMatchObject({
    vary: { 'faults.0.named': ['1', '2'], agents: [4] },
    designs: { first: { 'faults.0.named': '0' } },
  });
});
