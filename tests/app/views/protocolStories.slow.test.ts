/** The pictures with which the protocol examples open, against what their runs measure. */
import { describe, expect, it } from 'vitest';
import { layOutGraph } from '../../../src/app/views/environment/draw/graph/panel.ts';
import { examples } from '../../../src/content/examples/index.ts';
import type { Command } from '../../../src/engine/contract/command.ts';
import { DEGREE_PICTURE } from '../../../src/engine/contract/degreePicture.ts';
import { atOnce } from '../../../src/engine/contract/resumable.ts';
import type { PlotScene, Scene } from '../../../src/engine/contract/scene.ts';
import type { Scenario } from '../../../src/engine/contract/scenario.ts';
import { metricValues } from '../../../src/engine/kernel/outcome.ts';
import { Recorder } from '../../../src/engine/kernel/recording/recorder.ts';
import { ALIVE, type SwimState } from '../../../src/engine/modules/protocols/membership/swim/state.ts';
import { partsOf } from '../../../src/engine/open.ts';
import { readGlyphs } from '../../../src/engine/session/glyphs.ts';
import { readScenes } from '../../../src/engine/session/scenes.ts';

/** An example's main run (0) or a pinned one (1, …) at a time. */
function look(id: string, time: number, run = 0, changes: Partial<Scenario> = {}, added: Command[] = []) {
  const [{ document }] = examples.filter((example) => example.id === id);
  const { scenario, commands } = [document, ...document.pinned][run];
  const recorder = new Recorder(partsOf({ ...scenario, ...changes }), [...commands, ...added]);
  atOnce(recorder.describe());
  const { world } = recorder;
  world.advance(time);
  const scenes: Scene[] = readScenes(world, 0).map((scene) =>
    scene.kind === 'graph' ? layOutGraph(scene, { width: 480, height: 320 }) : scene,
  );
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

const listAgents = ({ points }: PlotScene, pattern: RegExp) =>
  points.filter(({ name }) => pattern.test(name)).map(({ agent }) => agent);
const listRibbons = ({ lines }: PlotScene) => lines.filter((line) => line.look === 'ribbon');
const crash = (time: number, ...agents: number[]): Command[] =>
  agents.map((agent) => ({ time, do: 'crash', agent }));

describe('a Paxos ballot’s round trip', () => {
  it('lands after the cross of each short timeout', () => {
    const [scene] = look('paxos-duel', 1.4).ofKind('plot');
    const crosses = scene.points.filter(({ style }) => style.label === 'Timed out');
    expect(readTexts(scene)).toEqual(['reply at 200 ms, after the timeout']);
    expect(listRibbons(scene).map(({ positions }, i) => positions.at(-1)![0] > crosses[i].at[0])).toEqual([
      true,
      true,
      true,
    ]);
  });

  it('lands within a long timeout, with a tile per commit in the leader’s lane', () => {
    const { ofKind, metrics } = look('paxos-duel', 1.4, 1);
    const [scene] = ofKind('plot');
    expect(readTexts(scene)).toEqual(['reply at 200 ms, within the timeout']);
    expect(listRibbons(scene)).toHaveLength(1);
    expect(listAgents(scene, /^Agent 2: committed/)).toHaveLength(metrics['protocol.committed']);
  });

  it.each([
    [[2], 'no open ballot'],
    [[0, 1], 'no majority can reply'],
    [[1, 2], 'no majority can reply'],
  ])('is no longer shown winning once agents %j have crashed', (agents, text) => {
    const [scene] = look('paxos-duel', 1.41, 1, {}, crash(1.4, ...agents)).ofKind('plot');
    expect([readTexts(scene), listRibbons(scene)]).toEqual([[text], []]);
    expect(new Set(listAgents(scene, /crashed/))).toEqual(new Set(agents));
  });

  it('is not drawn before a reply has arrived', () => {
    const [scene] = look('paxos-duel', 0.3).ofKind('plot');
    expect([readTexts(scene), listRibbons(scene)]).toEqual([['waiting for replies'], []]);
  });
});

describe('Raft’s ring', () => {
  it('writes terms in the attached logs once there are several', () => {
    const [{ strips }] = look('raft-figure-8', 1).ofKind('matrix');
    expect(strips?.tiles.map((tiles) => tiles.map((tile) => tile?.glyph).join(''))).toEqual([
      '124',
      '12',
      '12',
      '1',
      '13',
    ]);
    expect(strips?.tiles[0].map((tile) => tile?.pale)).toEqual([false, true, true, undefined]);
  });

  it('attaches the same tiles for entries in a snapshot', () => {
    const [whole, compacted] = [0, 1].map(
      (snapshotEntries) =>
        look('raft', 0.365, 0, { protocol: { id: 'raft', snapshotEntries } }).ofKind('matrix')[0],
    );
    expect(compacted.rows[2].cells[0]?.style?.label).toBe('In a snapshot');
    expect(compacted.strips?.tiles[2]).toEqual(whole.strips?.tiles[2]);
  });

  it('has no arrow from the leader across a partition', () => {
    const { world } = look('raft', 0.51, 0, {}, [{ time: 0.5, do: 'partition', groups: [0, 0, 1, 1, 1] }]);
    const arrows = readGlyphs(world).find(({ label }) => label === 'From the leader');
    expect(new Set(arrows?.pairs)).toEqual(new Set([2, 3, 4]));
  });
});

it('two-phase commit draws a no vote with its arrow', () => {
  const protocol = { id: 'two-phase-commit', timeoutSeconds: 2.5, refusal: 0.5 };
  const [scene] = look('two-phase-commit', 0.9, 0, { protocol, agents: 9, faults: [] }).ofKind('plot');
  const refusers = scene.points.filter(({ agent, note }) => agent !== 0 && note === 'voted no').length;
  expect(refusers).toBeGreaterThan(0);
  expect(readTexts(scene)[0]).toBe(`${8 - refusers} of 8 vote yes`);
  expect(scene.lines.filter(({ style }) => style.colour === 'purple')).toHaveLength(refusers);
});

it('two-phase commit does not call a decision missing that left before the crash', () => {
  const [scene] = look('two-phase-commit', 1.4, 0, { faults: [] }, crash(1.3, 0)).ofKind('plot');
  expect(scene.points.filter(({ note }) => note === 'blocked')).toHaveLength(4);
  expect(readTexts(scene)[2]).toBe('decision: commit');
  expect(scene.lines.filter((line) => line.look === 'dashed')).toEqual([]);
});

it.each([
  [0, 0.3, ['0 of 4 vote yes', 'undecided'], { dashed: 0, decisions: 0 }],
  [0, 4.5, ['4 of 4 vote yes', 'no decision arrives'], { dashed: 4, decisions: 0 }],
  [0, 11.8, ['4 of 4 vote yes', 'decision: abort'], { dashed: 0, decisions: 4 }],
  [1, 2, ['3 of 4 vote yes', 'undecided'], { dashed: 1, decisions: 0 }],
  [1, 4.5, ['3 of 4 vote yes', 'decision: abort'], { dashed: 1, decisions: 3 }],
  [1, 7, ['3 of 4 vote yes', 'undecided (new transaction)'], { dashed: 1, decisions: 0 }],
])('two-phase commit’s run %i at %f s says %j, with a lock per blocked agent', (run, time, texts, arrows) => {
  const { ofKind, metrics } = look('two-phase-commit', time, run);
  const [scene] = ofKind('plot');
  expect(readTexts(scene).slice(0, 3).toSpliced(1, 1)).toEqual(texts);
  expect(scene.points.filter(({ icon }) => icon === 'lock')).toHaveLength(metrics['protocol.blocked']);
  expect(scene.lines.filter((line) => line.look === 'dashed')).toHaveLength(arrows.dashed);
  expect(scene.lines.filter(({ style }) => style.colour === 'green')).toHaveLength(arrows.decisions);
});

describe('the agents of a picture', () => {
  const crash = (agent: number, time: number): Command[] => [{ time, do: 'crash', agent }];
  const plot = (label: string, ...run: Parameters<typeof look>): PlotScene =>
    look(...run)
      .ofKind('plot')
      .find((scene) => scene.label === label) ?? expect.unreachable(label);
  const listSeats = ({ points }: PlotScene): string[] =>
    points.filter(({ agent }) => agent !== undefined).map(({ agent, at }) => `${agent} at ${at.join()}`);

  it.each([0, 4])('include the server and every client of a poisoned model at %i s', (time) => {
    expect(listSeats(plot('Pull of the poison', 'model-poisoning', time, 0, {}, crash(12, 1)))).toHaveLength(
      13,
    );
  });

  it('mostly stand still while an epidemic begins', () => {
    const [before, after] = [1, 2].map((time) => listSeats(plot('Population', 'sir-epidemic', time)));
    expect(after).not.toEqual(before);
    expect(after.filter((seat) => before.includes(seat)).length).toBeGreaterThan(0.75 * after.length);
  });

  it('show the merged value of a running replica', () => {
    const { points } = plot('Updates', 'crdts', 20, 0, {}, crash(0, 5));
    expect(points.filter(({ style }) => style.label === 'Update kept').length).toBeGreaterThan(10);
  });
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
    const blue = scene.points.filter(({ style }) => style.colour === 'blue');
    expect(new Set(blue.map(({ style }) => style.glyph))).toEqual(new Set([told[1]]));
    expect(readNotes(scene).slice(3).sort()).toEqual(['2 of 4 votes', '3 of 4 votes']);
  });

  it('lets the deceived replica wait, and then execute the version that it was not told', () => {
    const scenes = Array.from({ length: 16 }, (_, i) => look('pbft', 0.16 + 0.02 * i).ofKind('plot')[0]);
    expect(listAgents(scenes[0], /waits/)).toEqual([2]);
    expect(scenes.some(({ points }) => points.some(({ text }) => text?.includes('→')))).toBe(true);
  });

  it('moves on to later batches while a deceived replica lags', () => {
    expect(look('pbft', 0.26).ofKind('plot')[0].label).toBe('Batch 2');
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
  const [{ points, lines, landmarks = [] }] = ofKind('plot');
  const readSets = lines.filter(({ look }) => look === 'capsule');
  const outlined = readSets.map(({ positions: [[left, top], [right, bottom]] }) =>
    points.filter(({ at: [x, y] }) => x > left && x < right && y > bottom && y < top),
  );
  expect(outlined.map((read) => read.filter(({ style }) => style.colour === 'blue').length)).toEqual(
    overlaps,
  );
  expect(points.filter(({ style }) => style.glyph === '×')).toEqual(outlined[overlaps.indexOf(0)] ?? []);
  const countOf = (word: string): number =>
    landmarks.reduce((sum, { text }) => sum + (text.includes(word) ? parseInt(text, 10) : 0), 0);
  const reads = metrics['protocol.reads'];
  expect(countOf('fresh') + countOf('stale')).toBe(reads);
  expect((100 * countOf('stale')) / reads).toBeCloseTo(metrics['protocol.stale']);
});

it.each([10, 11, 16, 50])('SWIM’s tree has a line to each member that is aware at %f s', (time) => {
  const run = look('swim', time);
  const [{ lines, points }] = run.ofKind('plot');
  expect(points.filter(({ size }) => size === 'node')).toHaveLength(12);
  expect(lines.filter(({ look }) => look !== 'area')).toHaveLength(
    Math.round((11 * run.metrics['protocol.aware']) / 100),
  );
  expect(lines.filter(({ look }) => look === 'dashed').length).toBeGreaterThan(0);
});

it('SWIM’s tree leaves at least a member’s width for each arrow', () => {
  const [scene] = look('swim', 16).ofKind('plot');
  const lengths = scene.lines
    .filter((line) => line.look === 'ribbon')
    .map(({ positions }) =>
      Math.hypot(...positions[0].map((start, axis) => start - positions[positions.length - 1][axis])),
    );
  expect(lengths.length).toBeGreaterThan(0);
  expect(Math.min(...lengths)).toBeGreaterThan(2 * (scene.points[0].room?.[0] ?? NaN));
});

it('SWIM credits a failed ping only to members that had one, after two close crashes', () => {
  const crashes = [3, 7].map((agent, index): Command => ({ time: 20 + index / 10, do: 'crash', agent }));
  const { world } = look('swim', 20, 0, {}, crashes);
  const state = world.layer('protocol')?.state as SwimState;
  const { target, status } = state;
  const pingers = new Set<number>();
  for (let time = 20; time < 45; time += 0.05) {
    world.advance(time);
    for (const [agent, member] of target.entries())
      if (member === 7 && status[agent * 12 + 7] === ALIVE) pingers.add(agent);
  }
  const [scene] = readScenes(world, 0).filter((each) => each.kind === 'plot');
  const noticed = scene.points.filter(({ style }) => style.label === 'Its own ping failed');
  expect(noticed.length).toBeGreaterThan(0);
  for (const { agent } of noticed) expect(pingers).toContain(agent);
  expect(scene.lines.filter((line) => line.look === 'dashed')).toHaveLength(noticed.length);
  expect(scene.points.filter(({ name }) => name.includes('knew after'))).toHaveLength(9);
});

it('SWIM’s rings end with the last member, however soon it knows', () => {
  const changes = {
    network: { id: 'constant', meanSeconds: 0.002 },
    protocol: { id: 'swim', periodSeconds: 0.1, timeoutSeconds: 0.02 },
  };
  const [scene] = look('swim', 4, 0, changes).ofKind('plot');
  expect(Math.max(...scene.points.map(({ at }) => Math.hypot(...at)))).toBeCloseTo(1);
  expect(readTexts(scene).at(-2)).toMatch(/^0\.\d+–0\.\d\d s: until all suspect$/);
});

it('SWIM keeps the seats until a crash is noticed, and names each crash', () => {
  const [before, after, second] = [1, 3, 20.1].map(
    (time) => look('swim', time, 0, {}, crash(20, 0)).ofKind('plot')[0],
  );
  expect(after.points.slice(0, 11)).toEqual(before.points.slice(0, 11));
  expect(second.landmarks?.slice(1)).toMatchObject([
    { text: 'Agent 0, the latest' },
    { text: 'Agent 11', note: '10 aware' },
  ]);
});

it('SWIM names no way of spreading before a member was told', () => {
  const network = { id: 'constant', meanSeconds: 0.25 };
  const cutOff: Command = {
    time: 5,
    do: 'partition',
    groups: Array.from({ length: 12 }, (_, agent) => agent),
  };
  const [scene] = look('swim', 12, 0, { network }, [cutOff]).ofKind('plot');
  expect([listRibbons(scene), readTexts(scene)[1]]).toEqual([
    [],
    expect.stringMatching(/^From [\d.]+ s: suspected$/),
  ]);
});

it('SWIM’s tree says when each member learned of the crash, starting at the detection time', () => {
  const run = look('swim', 50);
  const [scene] = run.ofKind('plot');
  const outwards = scene.points.toSorted((a, b) => Math.hypot(...a.at) - Math.hypot(...b.at));
  const delays = outwards.flatMap(({ name }) => /after (.+) s/.exec(name)?.[1] ?? []).map(Number);
  expect(delays).toHaveLength(11);
  expect(delays).toEqual(delays.toSorted((a, b) => a - b));
  const [first, last] = [delays[0], delays[10]];
  expect(first).toBeCloseTo(run.metrics['protocol.detection'], 1);
  expect(readTexts(scene)).toEqual([
    `0–${Number(first.toFixed(1))} s: unnoticed`,
    `${Number(first.toFixed(1))}–${last.toFixed(1)} s: until all suspect`,
    'Agent 11',
  ]);
  // Declaring the member dead takes longer than suspecting it, so the status must say which it times.
  const declared = run.metrics['protocol.dissemination'];
  expect(declared).toBeGreaterThan(last);
  expect(run.world.notes.at(-1)?.text).toBe(
    `All running agents have declared agent 11 dead, ${declared.toFixed(1)} s after it crashed.`,
  );
  // The crash is at 2 s.
  const awareAfterNineSeconds = look('swim', 11).metrics['protocol.aware'];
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

it('flooding draws every link as used, and Plumtree a tree, also early in an update', () => {
  const countLinks = (run: number): number =>
    (readGlyphs(look('plumtree', 1.6, run).world).find(({ kind }) => kind === 'links')?.pairs?.length ?? 0) /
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

describe('agents by their links', () => {
  it('are 100% told only once no disc is grey', () => {
    const { world } = look('scale-free-gossip', 0, 0, { agents: 600 });
    const greyCounts = [];
    for (let time = 20; time < 300 && greyCounts.at(-1) !== 0; time++) {
      world.advance(time);
      const [scene] = readScenes(world, 0).filter((each) => each.kind === 'plot');
      const grey = scene.points.filter(({ style }) => style.colour === 'grey').length;
      expect(scene.landmarks?.every(({ text }) => text.includes('100%'))).toBe(grey === 0);
      greyCounts.push(grey);
    }
    expect(greyCounts).toContain(1);
  });

  it.each([50, 99])('have arrows, and no picture of a crowd, at %i agents', (agents) => {
    const plots = look('scale-free-gossip', 8, 0, { agents }).ofKind('plot');
    expect(plots).toHaveLength(1);
    expect(plots[0].lines.some(({ isArrow }) => isArrow)).toBe(true);
  });

  it('are infected in an epidemic', () => {
    const scene = look('scale-free-gossip', 3, 0, { protocol: { id: 'sir' } })
      .ofKind('plot')
      .find(({ label }) => label === DEGREE_PICTURE);
    expect(JSON.stringify(scene)).toContain('Ever infected');
    expect(JSON.stringify(scene)).not.toMatch(/told|informed/i);
  });
});
