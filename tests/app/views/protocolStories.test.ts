/** The pictures with which the protocol examples open, against what their runs measure. */
import { describe, expect, it } from 'vitest';
import { examples } from '../../../src/content/examples/index.ts';
import { atOnce } from '../../../src/engine/contract/resumable.ts';
import type { PlotScene, Scene } from '../../../src/engine/contract/scene.ts';
import type { Scenario } from '../../../src/engine/contract/scenario.ts';
import { metricValues } from '../../../src/engine/kernel/outcome.ts';
import { Recorder } from '../../../src/engine/kernel/recording/recorder.ts';
import { partsOf } from '../../../src/engine/open.ts';
import { readGlyphs } from '../../../src/engine/session/glyphs.ts';
import { readScenes } from '../../../src/engine/session/scenes.ts';

/** An example's main run (0) or a pinned one (1, …) at a time. */
function look(id: string, time: number, run = 0, changes: Partial<Scenario> = {}) {
  const [{ document }] = examples.filter((example) => example.id === id);
  const { scenario, commands } = [document, ...document.pinned][run];
  const recorder = new Recorder(partsOf({ ...scenario, ...changes }), commands);
  atOnce(recorder.describe());
  const { world } = recorder;
  world.advance(time);
  const scenes = readScenes(world, 0);
  const ofKind = <K extends Scene['kind']>(kind: K) =>
    scenes.filter((scene): scene is Extract<Scene, { kind: K }> => scene.kind === kind);
  return { world, ofKind, metrics: metricValues(world) };
}

function readLanes(run: ReturnType<typeof look>) {
  const [{ lanes, bars }] = run.ofKind('schedule')[0].schedules;
  return lanes.map((_, index) => bars.filter(({ lane }) => lane === index));
}

describe('the timeline of servers', () => {
  it('has a bar for every ballot, and none wins if the timeout is too short', () => {
    const [short, long] = [0, 1].map((run) => look('paxos-duel', 2, run));
    const listBallots = (run: typeof short): string[] =>
      readLanes(run).flatMap((bars) =>
        bars.map(({ style }) => style.label).filter((label) => /ballot/.test(label)),
      );
    expect(listBallots(short)).toHaveLength(short.metrics['protocol.ballots']);
    expect(listBallots(short)).not.toContain('Winning ballot');
    expect(listBallots(long)).toEqual(['Winning ballot']);
  });

  it('points from the start of a higher ballot to the end of each that it cancels', () => {
    const [{ bars, flights = [] }] = look('paxos-duel', 2).ofKind('schedule')[0].schedules;
    const ballots = bars.filter(({ style }) => /ballot/.test(style.label));
    const outbids = flights.filter(({ text }) => text === 'outbids');
    expect(outbids.length).toBeGreaterThan(5);
    for (const { lane, toLane, from, to } of outbids) {
      expect(ballots).toContainEqual(expect.objectContaining({ lane, from }));
      expect(ballots).toContainEqual(expect.objectContaining({ lane: toLane, to }));
    }
  });

  it('shows commits during a partition only on the side of the Paxos majority', () => {
    const [paxos, twoPhase] = [0, 1].map((run) => readLanes(look('partition', 4, run)));
    const listCommitting = (lanes: typeof paxos): number[] =>
      lanes.flatMap((bars, agent) =>
        bars.some(({ style, to }) => style.label === 'Commit' && to > 1.1) ? agent : [],
      );
    expect(listCommitting(paxos)).toEqual([0, 1, 4]);
    expect(listCommitting(twoPhase)).toEqual([]);
    for (const lanes of [paxos, twoPhase])
      expect(lanes.map((bars) => bars.at(-1)?.style.isMissing ?? false)).toEqual([
        false,
        false,
        true,
        true,
        false,
      ]);
  });

  it('shows as many blocked participants as are counted, and frees the others by an abort', () => {
    const [coordinator, participant] = [0, 1].map((run) => look('two-phase-commit', 4.5, run));
    const count = (run: typeof coordinator, label: string): number =>
      readLanes(run).filter((bars) => bars.at(-1)?.style.label === label).length;
    for (const run of [coordinator, participant])
      expect(count(run, 'Blocked')).toBe(run.metrics['protocol.blocked']);
    expect([coordinator, participant].map((run) => count(run, 'Free after an abort'))).toEqual([0, 4]);
  });

  it('stays small under a heavy load', () => {
    const run = look('partition', 6, 0, { environment: { id: 'records', rate: 500 }, faults: [] });
    expect(run.metrics['protocol.committed']).toBeGreaterThan(2000);
    for (const bars of readLanes(run)) {
      expect(bars.length).toBeLessThan(200);
      expect(bars[0].from).toBe(2);
    }
  });
});

const readNotes = ({ landmarks = [] }: PlotScene): string[] => landmarks.flatMap(({ note }) => note ?? []);
const readTexts = ({ landmarks = [] }: PlotScene): string[] => landmarks.map(({ text }) => text);

describe('a Paxos ballot’s round trip', () => {
  it('ends behind the timeout’s wall if that is short, and else wins, with a tile per commit', () => {
    const runs = [0, 1].map((run) => look('paxos-duel', 2, run));
    const [short, long] = runs.map((run) => run.ofKind('plot')[0]);
    const findWall = ({ lines }: PlotScene) => lines.find((line) => line.look === 'thick' && !line.isArrow);
    expect([short, long].map(({ points }) => points[2].text)).toEqual(['late', 'wins']);
    expect([short, long].map((scene) => readTexts(scene)[1])).toEqual(['reply at 200 ms', 'reply at 200 ms']);
    expect(findWall(short)?.positions[0][0]).toBeLessThan(short.points[2].at[0]);
    expect(findWall(long)).toBeUndefined();
    expect(
      [short, long].map(({ points }) => points.filter(({ style }) => style.glyph === '✓').length),
    ).toEqual(runs.map(({ metrics }) => metrics['protocol.committed']));
  });

  it('is not drawn before a reply has arrived', () => {
    expect(readTexts(look('paxos-duel', 0.3).ofKind('plot')[0])).toEqual([expect.stringMatching(/^timeout/)]);
  });
});

describe('Figure 8', () => {
  const pictureAt = (time: number, run: number): PlotScene =>
    look('raft-figure-8', time, run).ofKind('plot')[0];
  const listHolders = ({ points }: PlotScene, ending: string) =>
    points.filter(({ name }) => name.endsWith(ending)).map(({ agent }) => agent);
  const countWalls = ({ lines }: PlotScene) => lines.filter(({ style }) => style.colour === 'green').length;
  const listGrants = ({ lines }: PlotScene) =>
    lines.flatMap(({ isArrow, style }) => (isArrow ? !style.pale : []));

  it('erases the majority’s entry only if the newer one is on a minority', () => {
    const pictures = [0, 1].map((run) => pictureAt(1.6, run));
    expect(pictures.map(readTexts)).toEqual([
      ['A is overwritten', 'B is newer than A'],
      ['A is on 3 of 5', 'C is newer than B'],
    ]);
    expect(pictures.flatMap(readNotes)).toEqual(['rival wins 4 of 5 votes', 'rival gets 2 of 5 votes']);
    expect(pictures.map((one) => listHolders(one, 'term 2, overwritten'))).toEqual([[0, 1, 2], []]);
    expect(pictures.map((one) => listHolders(one, 'Rival entry, term 3'))).toEqual([[0, 1, 2, 3, 4], [4]]);
    expect(pictures.map((one) => listHolders(one, 'Newer entry, term 4'))).toEqual([[], [0, 1, 2]]);
    expect(pictures.map(listGrants)).toEqual([
      [true, true, true],
      [false, false, true],
    ]);
    expect(pictures.map(countWalls)).toEqual([0, 2]);
  });

  it.each([0.8, 1.1])('shows no arrow, winner or reason at %f s, before the votes', (time) => {
    expect(readTexts(pictureAt(time, 0))).toEqual(['A is on 3 of 5']);
    expect(listGrants(pictureAt(time, 0))).toEqual([]);
  });
});

it.each([
  [0, 0.3, ['0 of 4 vote yes', 'undecided'], { dashed: 0, decisions: 0 }],
  [0, 4.5, ['4 of 4 vote yes', 'no decision arrives'], { dashed: 4, decisions: 0 }],
  [0, 11.8, ['4 of 4 vote yes', 'decision: abort'], { dashed: 0, decisions: 4 }],
  [1, 2, ['3 of 4 vote yes', 'undecided'], { dashed: 1, decisions: 0 }],
  [1, 4.5, ['3 of 4 vote yes', 'decision: abort'], { dashed: 1, decisions: 3 }],
])('two-phase commit’s run %i at %f s says %j, with a lock per blocked agent', (run, time, texts, arrows) => {
  const { ofKind, metrics } = look('two-phase-commit', time, run);
  const [scene] = ofKind('plot');
  expect(readTexts(scene).toSpliced(1, 1)).toEqual(texts);
  expect(scene.points.filter(({ icon }) => icon === 'lock')).toHaveLength(metrics['protocol.blocked']);
  expect(scene.lines.filter((line) => line.look === 'dashed')).toHaveLength(arrows.dashed);
  expect(scene.lines.filter(({ style }) => style.colour === 'green')).toHaveLength(arrows.decisions);
});

describe('PBFT’s versions', () => {
  it('stops accusing the primary once its successor has led a batch', () => {
    const headings = [0.3, 1].map((time) => readTexts(look('pbft', time).ofKind('plot')[0])[0]);
    expect(headings).toEqual(['The primary lies', 'The liar was replaced']);
  });

  it.each([0.14, 0.19, 0.24, 0.3])('agrees at %f s on the version that two of three were told', (time) => {
    const [scene] = look('pbft', time).ofKind('plot');
    const told = scene.points.flatMap(({ name }) => /was told (.)$/.exec(name)?.[1] ?? []).sort();
    expect([told.length, new Set(told).size]).toEqual([3, 2]);
    expect(readTexts(scene).filter((text) => text.startsWith('✓'))).toEqual([`✓ ${told[1]} is agreed`]);
    expect(readNotes(scene).slice(2).sort()).toEqual(['2 of 4 votes', '3 of 4 votes']);
  });

  it('shows neither version agreed while both lack a quorum', () => {
    const run = look('pbft', 0.25, 0, { agents: 22 });
    expect(run.metrics['protocol.committed']).toBe(0);
    expect(readTexts(run.ofKind('plot')[0]).slice(-2)).toEqual(['A waits', 'B waits']);
  });
});

it.each([
  [0, [2, 1, 0]],
  [1, [3, 2, 1]],
])('quorums: run %i counts each read in one row, and as stale if nothing overlaps', (run, overlaps) => {
  const { ofKind, metrics } = look('quorums', 29.99, run);
  const [{ points, lines }] = ofKind('plot');
  const outlined = lines.map(({ positions: [[left, top], , [right, bottom]] }) =>
    points.filter(({ at: [x, y] }) => x > left && x < right && y > bottom && y < top),
  );
  expect(outlined.map((read) => read.filter(({ style }) => style.colour === 'blue').length)).toEqual(
    overlaps,
  );
  const countOf = (word: string): number =>
    points.reduce((sum, { text }) => sum + (text?.includes(word) ? parseInt(text, 10) : 0), 0);
  const reads = metrics['protocol.reads'];
  expect(countOf('fresh') + countOf('stale')).toBe(reads);
  expect((100 * countOf('stale')) / reads).toBeCloseTo(metrics['protocol.stale']);
});

it.each([8, 11, 16, 50])('SWIM’s tree has a line to each member that is aware at %f s', (time) => {
  const run = look('swim', time);
  const [{ lines, points }] = run.ofKind('plot');
  expect(points.filter(({ size }) => size === 'node')).toHaveLength(12);
  expect(lines.filter(({ look }) => look !== 'area')).toHaveLength(
    Math.round((11 * run.metrics['protocol.aware']) / 100),
  );
  expect(lines.filter(({ look }) => look === 'dashed').length).toBeGreaterThan(0);
});

it('SWIM’s tree says when each member learned of the crash, starting at the detection time', () => {
  const run = look('swim', 50);
  const [{ points, lines, landmarks }] = run.ofKind('plot');
  const delays = points.flatMap(({ at: [delay], size }) => (size === 'node' && delay > 0 ? delay : []));
  expect(delays).toHaveLength(11);
  expect(Math.min(...delays)).toBeCloseTo(run.metrics['protocol.detection'], 1);
  const [first, last] = [Math.min(...delays), Math.max(...delays)];
  expect(lines.slice(0, 2).map(({ positions }) => positions.at(-1)?.[0])).toEqual([first, last]);
  expect(landmarks?.slice(0, 2).map(({ text }) => text)).toEqual([
    `Unnoticed: ${first.toFixed(1)} s`,
    `Gossip: ${(last - first).toFixed(1)} s`,
  ]);
  // The crash is at 1 s.
  const awareAfterNineSeconds = look('swim', 10).metrics['protocol.aware'];
  expect((100 * delays.filter((delay) => delay < 9).length) / 11).toBeCloseTo(awareAfterNineSeconds);
});

it.each(['small-world-gossip', 'scale-free-gossip'])('%s links each informed agent to its informer', (id) => {
  const { world, metrics } = look(id, 10);
  const pairs = readGlyphs(world).find(({ kind }) => kind === 'links')?.pairs ?? [];
  const informed = metrics['environment.informed'];
  expect(informed).toBeGreaterThan(10);
  // The links form a tree over the informed agents.
  expect([pairs.length / 2, new Set(pairs).size]).toEqual([informed - 1, informed]);
});

it('flooding draws every link as used, and Plumtree a tree', () => {
  const countLinks = (run: number): number =>
    (readGlyphs(look('plumtree', 2.69, run).world).find(({ kind }) => kind === 'links')?.pairs?.length ?? 0) /
    2;
  expect([0, 1].map(countLinks)).toEqual([27, 81]);
});

it('a crowd has a ring for each tenfold growth, until all know', () => {
  const run = look('large-gossip', 30, 1);
  const milestones = run.ofKind('plot')[0].crowd?.milestones ?? [];
  expect(milestones.map(({ informed }) => informed)).toEqual([10, 100, 1000]);
  expect(milestones[2].seconds).toBeCloseTo(run.metrics['environment.allKnow']);
  const { seconds } = milestones[1];
  const informedAfter = (delay: number) =>
    look('large-gossip', run.world.items.bornAt[0] + delay, 1).metrics['environment.informed'];
  expect(informedAfter(seconds - 1e-6)).toBeLessThan(100);
  expect(informedAfter(seconds + 1e-6)).toBeGreaterThanOrEqual(100);
});

it('a crowd is one tree, which is the same if messages are received in bulk', () => {
  const { scenario } = look('large-gossip', 0, 2).world;
  const [single, bulk] = [true, false].map((agentHistory) => {
    const parts = partsOf({ ...scenario, agents: 6000, network: { id: 'constant', meanSeconds: 0.6 } });
    const recorder = new Recorder(parts, [], Infinity, { agentHistory, maxMessagesInFlight: 1 });
    atOnce(recorder.describe());
    recorder.world.advance(30);
    return (readScenes(recorder.world, 0)[0] as PlotScene).crowd;
  });
  expect(bulk).toEqual(single);
  const { parents, seconds, turns } = single!;
  expect(parents.length).toBeGreaterThan(2000);
  expect(parents.length).toBeLessThan(6000);
  expect(parents.lastIndexOf(-1)).toBe(0);
  expect(parents.every((parent, node) => node === 0 || seconds[node] - seconds[parent] > 0.599)).toBe(true);
  expect(turns.every((turn) => turn > 0 && turn < 1)).toBe(true);
});

it('push-sum’s lines end within the measured error, and its example moves towards the neighbour', () => {
  const run = look('push-sum', 10);
  const [{ lines, points }] = run.ofKind('plot');
  const ends = lines.map(({ positions }) => positions[positions.length - 1][1]);
  const mean = ends[24];
  expect(points.flatMap(({ at: [time, estimate] }) => (time === 10 ? estimate : []))).toEqual(
    ends.slice(0, 24),
  );
  expect(Math.max(...ends.slice(0, 24).map((end) => Math.abs(end - mean)))).toBeCloseTo(
    run.metrics['protocol.error'],
    9,
  );
  const [own, neighbour, result] = points.slice(-3).map(({ at }) => at[1]);
  expect((result - own) * (neighbour - result)).toBeGreaterThan(0);
});
