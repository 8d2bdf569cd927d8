import { describe, expect, it } from 'vitest';
import { demoScenario } from '../../../../src/engine/contract/demo.ts';
import { atOnce } from '../../../../src/engine/contract/resumable.ts';
import type { Scenario } from '../../../../src/engine/contract/scenario.ts';
import type { MatrixRow, MatrixScene, PlotScene, RowScene } from '../../../../src/engine/contract/scene.ts';
import { Recorder } from '../../../../src/engine/kernel/recording/recorder.ts';
import { DEFAULT_WORK_LIMIT, partsOf } from '../../../../src/engine/open.ts';
import { readScenes } from '../../../../src/engine/session/scenes.ts';
import { metricValues } from '../../../../src/engine/kernel/outcome.ts';
import { demoModules } from '../../../helpers/demos.ts';

/** Runs a module's demo until `time`. */
function runDemo(id: string, time: number, overrides: Partial<Scenario> = {}) {
  const { family, demo } = demoModules.find((module) => module.id === id) ?? {};
  if (!family || !demo) throw new Error(`No demo for ${id}`);
  const recorder = new Recorder(partsOf({ ...demoScenario(family, id, demo), ...overrides }), []);
  const recording = atOnce(recorder.record(time, DEFAULT_WORK_LIMIT));
  // Recording stops at the first verdict.
  recorder.world.advance(time);
  const scenes = readScenes(recorder.world, 0);
  const matrices = scenes.filter((scene): scene is MatrixScene => scene.kind === 'matrix');
  return { recording, scenes, matrices, rows: matrices.at(0)?.rows ?? [], world: recorder.world };
}

const textsOf = ({ cells }: MatrixRow): string[] =>
  cells.flatMap((cell) => cell?.text ?? cell?.style?.glyph ?? []);

const readMetric = ({ world }: ReturnType<typeof runDemo>, id: string): number =>
  metricValues(world)[`protocol.${id}`];

describe('HotStuff', () => {
  it('moves four chained blocks on by a stage in each view', () => {
    const { rows } = runDemo('hotstuff', 0.3, { faults: [] });
    expect(textsOf(rows[0])).toEqual(['Proposed', 'Certified', 'Locked', 'Executed']);
    expect(rows.slice(0, 6).flatMap(({ cells }) => cells.at(5)?.text ?? [])).toEqual([
      'Executed',
      'Locked',
      'Certified',
      'Proposed',
    ]);
  });

  it('shows the leader of each chained view, and the quorum that certified its block', () => {
    const agents = runDemo('hotstuff', 0.3).rows.slice(6);
    const findAgents = (view: number, text: RegExp) =>
      agents.filter(({ cells }) => text.test(cells[view - 1]?.text ?? '')).map(({ agent }) => agent);
    const views = [1, 2, 3, 4, 5];
    expect(views.map((view) => findAgents(view, /Led/))).toEqual([[0], [0], [0], [0], [1]]);
    expect(views.map((view) => findAgents(view, /voted/i).length)).toEqual([3, 3, 3, 3, 3]);
    expect(agents.filter(({ note }) => note === 'Byzantine')).toHaveLength(1);
  });

  it.each([
    ['basic-hotstuff', 0.75, [3, 3, 3, 3, 1]],
    ['hotstuff', 0.3, [1, 1, 1, 1, 1, 0]],
  ])('draws as many certificates on the chain of %s as it counts', (id, time, expected) => {
    const run = runDemo(id, time);
    const counts = (run.scenes[0] as RowScene).items.map(({ above }) =>
      Number(above?.glyph?.replace('✓', '1') ?? 0),
    );
    expect(counts).toEqual(expected);
    expect(readMetric(run, 'certificates')).toBe(counts.reduce((sum, count) => sum + count));
  });

  it('shows a certificate exactly where three votes are counted', () => {
    const { rows } = runDemo('basic-hotstuff', 0.75);
    const isCertified = [0, 1, 2].map((phase) => rows[4].cells[phase]?.style?.glyph === '✓');
    const votes = [0, 1, 2].map((phase) => rows.filter(({ cells }) => cells[phase]?.text === 'Voted').length);
    expect(isCertified).toEqual(votes.map((count) => count >= 3));
    expect(new Set(isCertified).size).toBe(2);
  });
});

it.each(['ben-or', 'bracha-agreement'])('shows the coins of %s, and then one decision', (id) => {
  const run = runDemo(id, 20);
  const rounds = run.matrices[1].rows.filter(({ note }) => note !== 'Byzantine').map(textsOf);
  expect(rounds.flat().some((text) => text.startsWith('Coin'))).toBe(true);
  expect([...new Set(rounds.map((texts) => texts.at(-1)))]).toEqual([expect.stringMatching(/^Decide [01]$/)]);
  expect(readMetric(run, 'agreement')).toBe(100);
});

it.each([
  ['ben-or', 2.7],
  ['bracha-agreement', 4],
  ['bracha-agreement', 13],
])('charts the coins and the agreement in the table of %s at %f s', (id, time) => {
  const run = runDemo(id, time);
  const { rows } = run.matrices[1];
  const coins = rows.flatMap(textsOf).filter((text) => text.startsWith('Coin'));
  expect(readMetric(run, 'flips')).toBe(coins.length);
  const honest = rows.filter(({ note }) => note !== 'Byzantine');
  const ones = honest.filter((row) => textsOf(row).at(-1)?.endsWith('1')).length / honest.length;
  expect(readMetric(run, 'agreement')).toBeCloseTo(100 * Math.max(ones, 1 - ones), 9);
});

it('shows PBFT’s phases in order, or the versions once a traitor has been primary', () => {
  const environment = { id: 'records', rate: 100, outstanding: 1 };
  const rows = runDemo('pbft', 0.24, { environment }).rows.map((row) => textsOf(row).join(', '));
  expect(rows).toEqual(['✓, 2 of 3', '✓, 2 of 3', '✓, ✓, 1 of 3', '✓, ✓, 1 of 3']);
  const { scenes } = runDemo('pbft', 0.24, {
    environment,
    faults: [{ id: 'byzantine', liars: 1, behaviour: 'equivocating', who: 'first' }],
  });
  expect((scenes[0] as PlotScene).landmarks?.map(({ note }) => note)).toContain('a version needs 3 of 4');
});

it('shows lieutenants outvoting a commander who gave different orders', () => {
  const run = runDemo('oral-messages', 8);
  expect(run.rows.map((row) => textsOf(row).join(''))).toEqual(['ARAA', 'RAAA', 'AARA']);
  expect(readMetric(run, 'contradictions')).toBe(4);
  expect(readMetric(run, 'agreement')).toBe(100);
});

it('shows prepared participants as blocked while the coordinator is down', () => {
  const { rows } = runDemo('two-phase-commit', 8);
  expect(rows.map((row) => textsOf(row).at(-1))).toEqual(['Yes', 'Blocked', 'Blocked', 'Blocked']);
  expect(rows[0].note).toBe('crashed');
});

it('shows Paxos slots as accepted before they are chosen', () => {
  const logs = runDemo('multi-paxos', 0.425).rows.map((row) => textsOf(row).join(''));
  expect(logs).toHaveLength(5);
  for (const log of logs) expect(log).toMatch(/^✓+(b2)+$/);
});

it('marks the writes of a cut-off primary that its successor lacks', () => {
  const faults = [{ id: 'partition', how: 'named', named: '0', law: 'once', atSeconds: 2, lastsSeconds: 20 }];
  const { rows } = runDemo('primary-backup', 12, { faults });
  expect(rows.map((row) => textsOf(row).includes('×'))).toEqual([true, false, false, false]);
});

it('shows a timed-out peer only in the column of the crashed agent', () => {
  const { rows, world } = runDemo('heartbeat', 7.5);
  const columns = rows.flatMap(({ cells }) => cells.flatMap((cell, peer) => (cell?.style ? peer : [])));
  expect(columns).toEqual(Array(5).fill(world.alive.indexOf(0)));
});

it.each([3, 7.5, 13])('charts the longest silence in the table of heartbeats at %f s', (time) => {
  const run = runDemo('heartbeat', time);
  const silences = run.rows.flatMap(({ cells }) => cells.flatMap((cell) => cell?.value ?? []));
  expect(readMetric(run, 'silence')).toBe(Math.max(...silences));
});

it('accounts for the suspicions of the monitors that the plot of φ leaves out', () => {
  const run = runDemo('phi-accrual', 10);
  expect(run.scenes[0].caption).toBe('it and 4 others suspect agent 5');
  expect(readMetric(run, 'suspecting')).toBe(5);
});

it('draws a neighbour as suspected only above the threshold of φ', () => {
  const [{ points }] = runDemo('phi-accrual', 10).scenes as PlotScene[];
  const suspected = points.filter(({ style }) => style.label.startsWith('Suspected'));
  expect(suspected).toHaveLength(1);
  expect(points.filter(({ at }) => at[1] >= 8)).toEqual(suspected);
});

it('tells SWIM’s own suspicions from piggybacked ones, and names the relays', () => {
  const { rows } = runDemo('swim', 16);
  const beliefs = rows.flatMap(({ cells }) => cells.at(2) ?? []);
  expect(new Set(beliefs.map(({ style }) => style?.pale))).toEqual(new Set([true, undefined]));
  expect(rows.flatMap(({ cells }) => cells.at(1)?.text ?? [])[0]).toMatch(/^\d, \d, \d$/);
});

it('counts the empty cells of the digests as gaps', () => {
  const run = runDemo('anti-entropy', 9.5);
  const gaps = run.rows.flatMap(({ cells }) => cells.filter((cell) => cell === null));
  expect(gaps.length).toBeGreaterThan(0);
  expect(readMetric(run, 'gaps')).toBe(gaps.length);
});

it('shows each pairwise exchange ending in the mean', () => {
  const { rows } = runDemo('pairwise-averaging', 20);
  expect(rows).toHaveLength(5);
  for (const { cells } of rows) {
    const [a, b, ...after] = cells.map((cell) => cell?.value ?? NaN);
    for (const value of after) expect(value).toBeCloseTo((a + b) / 2, 9);
  }
});

it('counts every infection of SIS after an agent’s first as a reinfection', () => {
  const run = runDemo('sis', 9);
  const infections = readMetric(run, 'infections');
  const repeats = infections - run.world.items.reached[0];
  expect(repeats).toBeGreaterThan(0);
  expect(readMetric(run, 'reinfections')).toBeCloseTo((100 * repeats) / infections, 9);
  expect(run.recording.notes[0].text).toBe('The infection appears at 6 agents.');
});

it('shows the same commands at every replica, and the last write as each key’s value', () => {
  const [, { rows }] = runDemo('records', 3, { environment: { id: 'records', keys: 1, limit: 10 } }).matrices;
  const commands = rows.slice(0, -1).map((row) => [...new Set(textsOf(row))]);
  expect(commands.map(({ length }) => length)).toEqual(Array(6).fill(1));
  const value = Number(commands[5][0].split(' ').at(-1));
  expect(rows[6].cells.map((cell) => cell?.value)).toEqual(Array(5).fill(value));
});

it('marks the commands that replicas have applied but whose clients still wait', () => {
  const { matrices, world } = runDemo('records', 1.3, {
    faults: [{ id: 'crash', law: 'once', atSeconds: 1, who: 'last' }],
  });
  const completed = metricValues(world)['environment.answered'];
  const rows = matrices[1].rows.slice(0, 6);
  const applied = Number(rows.at(-1)?.label?.replace(/\D/g, ''));
  expect(applied).toBeGreaterThan(completed);
  expect(rows.filter(({ label }) => label?.endsWith('pending'))).toHaveLength(applied - completed);
});

it('leaves the picture to the learner that a protocol serves', () => {
  const { scenes } = runDemo('q-learning', 1, { agents: 4, protocol: { id: 'hyparview' } });
  expect(scenes.at(-1)).toMatchObject({ label: 'Active and passive views', main: false });
});

it('draws every protocol with one agent, with many, and with only traitors', () => {
  const traitors = [{ id: 'byzantine', liars: 4 }];
  const cases = [{ agents: 1, faults: [] }, { agents: 60 }, { agents: 4, faults: traitors }];
  for (const { id } of demoModules.filter(({ family }) => family === 'protocol'))
    for (const overrides of cases) {
      const { matrices } = runDemo(id, 0.05, { topology: { id: 'complete' }, ...overrides });
      for (const { rows } of matrices) expect(rows.length, id).toBeLessThanOrEqual(51);
    }
});
