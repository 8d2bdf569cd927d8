import { expect, it } from 'vitest';
import { encodeFile } from '../../../src/document/links/savedFile.ts';
import { parseAssignment } from '../../../src/node/cli/arguments.ts';
import { runMessages, summarizeRun } from '../../../src/node/cli/text/runSummary.ts';
import { summarizeStudy } from '../../../src/node/cli/text/summary.ts';
import { describe } from '../../../src/node/package/describe.ts';
import { runWithReport } from '../../../src/node/package/run.ts';
import { loadSource } from '../../../src/node/package/source.ts';
import { studyWithLabels } from '../../../src/node/package/study.ts';
import { createTempFolder } from '../../helpers/folder.ts';
import { smallScenario } from '../../helpers/layers.ts';

const file = createTempFolder();
const small = { set: { agents: 8 }, seconds: 1 };

it('names the design that ran, and how to run the others', () => {
  const text = summarizeRun(runWithReport('gossip', small));
  expect(text).toMatch(/Design: Broadcast\n[^]*"gossip\?side=gossip"[^]*agents=8, .*protocol\.id=broadcast/);
  expect(text).toMatch(/world\.seconds +1 .*\(s\)/);
  expect(summarizeRun(runWithReport('gossip?side=gossip', small))).toContain('protocol.id=gossip');
});

it('defines the main metrics', () => {
  expect(summarizeRun(runWithReport('gossip', small))).toContain(
    'Metric environment.spread: Percentage of all agents, including crashed ones, that have the latest update.',
  );
});

it('warns when an override contradicts a label', () => {
  expect(runWithReport('gossip', small).outcome.warnings).toBeUndefined();
  const { outcome } = runWithReport('gossip', { set: { agents: 8, 'protocol.id': 'flooding' } });
  expect(outcome.warnings?.join()).toContain('changes the design "Broadcast"');
});

it('calls the compared runs by the names that the user typed', () => {
  const { document } = loadSource('playground?example=gossip');
  const renamed = { ...document, name: 'Mine', pinned: [{ ...document.pinned[0], name: 'Theirs' }] };
  const { runs } = runWithReport(file('renamed.json', encodeFile(renamed)), small);
  expect(runs.map(({ label }) => label)).toEqual(['Mine', 'Theirs']);
});

it('lets each compared run keep what defines it', () => {
  const { outcome, runs } = runWithReport('playground?example=gossip', {
    set: { agents: 8, 'protocol.id': 'flooding' },
    seconds: 1,
  });
  const [before] = loadSource('playground?example=gossip').document.pinned;
  expect(runs.map(({ label, scenario }) => [label, scenario.agents, scenario.protocol.id])).toEqual([
    [undefined, 8, 'flooding'],
    [before.label, 8, before.scenario.protocol.id],
  ]);
  expect(outcome.notices).toEqual([`"${before.label}" keeps its own protocol.id.`]);
});

it.each([
  [{ 'protocol.fanout': 5 }, { id: 'gossip', fanout: 4 }],
  [{ 'protocol.id': 'flooding' }, { id: 'gossip', fanout: 4 }],
  [{ 'protocol.mode': 'pull' }, { id: 'gossip', fanout: 4, mode: 'pull' }],
])('with %j, a kept run with its own fanout has %j', (set, protocol) => {
  const withFanout = (fanout: number) => ({ ...smallScenario, protocol: { id: 'gossip', fanout } });
  const saved = { scenario: withFanout(2), pinned: [{ scenario: withFanout(4) }] };
  const { runs } = runWithReport(saved, { set, seconds: 1 });
  expect(runs[1].scenario.protocol).toMatchObject(protocol);
});

it('sets a parameter only in the runs that have its module', () => {
  const { outcome, runs } = runWithReport('self-healing', {
    set: { 'remedies.0.searchHops': 3 },
    seconds: 1,
  });
  expect(runs.map(({ scenario }) => scenario.remedies?.[0]?.searchHops)).toEqual([3, undefined]);
  expect(outcome.warnings).toBeUndefined();
  expect(() => runWithReport('trust', { set: { 'remedies.1.below': 0.05 } })).toThrow('remedies.1.id');
});

it('reports an import and its warnings once for all pinned runs', () => {
  const set = parseAssignment(`topology.graph=@${file('graph.csv', 'src,dst,note\na,b,x\nb,c,y\n')}`);
  const { notices, warnings } = runMessages(runWithReport('large-gossip', { set, seconds: 1 }));
  expect(notices).toEqual([expect.stringContaining('3 nodes, 2 edges')]);
  expect(warnings.filter((warning) => warning.includes('"note"'))).toHaveLength(1);
});

it('explains the ids in a study, and says when it resumes', async () => {
  const notices: string[] = [];
  const onNotice = (notice: string): void => void notices.push(notice);
  const options = { ...small, scenario: 'gossip', seeds: 1, threads: 0, out: file('runs.csv'), onNotice };
  await studyWithLabels(options);
  const { table, labels } = await studyWithLabels(options);
  expect(notices).toEqual([expect.stringContaining('already has 3 runs')]);
  expect(summarizeStudy(table.header.study, table.rows, labels)).toMatch(
    /Design tell: Broadcast\n[^]*Metric environment\.allKnow: .*\(s\)/,
  );
});

it.each([
  ['pandas.csv', ',0,1,2\n0,0,1,0.5\n1,1,2,1.5\n2,2,3,2.5\n3,3,4,3.5\n', '5 nodes, 4 edges'],
  ['tasks.json', '[{"steps": [{"id": "a"}, {"needs": ["a"]}]}]', '1 task, 2 steps'],
])('recognizes %s', (name, text, counts) => {
  expect(loadSource(file(name, text)).notices.join()).toContain(counts);
});

it('names the cause of common mistakes', () => {
  expect(() => parseAssignment('topology.graph=office.csv')).toThrow('topology.graph=@FILE');
  expect(() => describe('gossip')).toThrow('protocol.gossip');
  expect(() => loadSource(file('typo.json', { tasks: [{ step: [] }] }))).toThrow('keys found: "step"');
  expect(() => loadSource(file('list.json', '[{"id": "a"}]'))).toThrow('JSON task list');
  expect(() => loadSource(file('cut.csv', ',0,1,2\n0,0,2,0\n1,2,0,3\n2,0,3,0\n3,1,0,1\n'))).toThrow(
    'adjacency matrix',
  );
});
