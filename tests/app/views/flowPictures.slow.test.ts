/** The flow pictures of the systems' cards, against what their runs measure. */
import { sum } from 'd3';
import { describe, expect, it } from 'vitest';
import { Marks } from '../../../src/app/views/drawing/draw/marks.ts';
import { blankSurface } from '../../../src/app/views/drawing/draw/surface.ts';
import { textWidth } from '../../../src/app/views/drawing/draw/text.ts';
import { hidesLinks } from '../../../src/app/views/environment/draw/availability.ts';
import { assignPlanks } from '../../../src/app/views/environment/draw/flow/bridge.ts';
import { flowPanel } from '../../../src/app/views/environment/draw/flow/panel.ts';
import type { FlowOf } from '../../../src/app/views/environment/draw/flow/shared.ts';
import { readDescent } from '../../../src/app/views/environment/draw/flow/slope.ts';
import { NetworkRunState } from '../../../src/app/views/network/draw/runState.ts';
import type { Value } from '../../../src/engine/contract/params.ts';
import type { Scenario } from '../../../src/engine/contract/scenario.ts';
import { applySettings } from '../../../src/document/presentation.ts';
import { findExample } from '../playground/tweaks.ts';
import { drive } from '../session/helpers.ts';
import { capture, palette } from './helpers.ts';

const CARDS = {
  star: 'training-stragglers',
  machines: 'hot-service',
  funnel: 'how-far',
  bridge: 'more-failures',
  pools: 'recommenders',
  notebooks: 'shared-notebook',
  team: 'design-a-team',
};
const CRASH_TIME = 0.5;

interface Setting {
  run?: number;
  set?: Record<string, Value>;
  changes?: Partial<Scenario>;
  crashed?: number[];
}

function look<L extends keyof typeof CARDS>(
  layout: L,
  time: number,
  { run = 0, set = {}, changes, crashed = [] }: Setting = {},
) {
  const { document } = findExample(CARDS[layout]);
  const scenario = applySettings({ ...[document, ...document.pinned][run].scenario, ...changes }, { set });
  const { data, seek } = drive(
    scenario,
    crashed.map((agent) => ({ do: 'crash', agent, time: CRASH_TIME })),
  );
  function sceneAt(at: number): FlowOf<L> {
    seek(at);
    return (
      data.scenesAt(at).find((one): one is FlowOf<L> => one.kind === 'flow' && one.layout === layout) ??
      expect.unreachable(layout)
    );
  }
  return { scene: sceneAt(time), sceneAt, data, metric: (id: string) => data.metricAt(id, time) };
}

const countIn = (items: readonly { state: string }[], wanted: string): number =>
  items.filter(({ state }) => state === wanted).length;

describe.each(['star', 'machines', 'funnel', 'bridge', 'pools', 'notebooks', 'team'] as const)(
  'the layout %s',
  (layout) => {
    const sizes = findExample(CARDS[layout]).document.display?.sliderStops?.agents ?? [];

    it.each([
      ['at the start', 0, sizes[0], []],
      ['at the largest size', 1.5, sizes[sizes.length - 1], [1]],
      ['with every agent down', 0.55, 3, [0, 1, 2]],
    ])('has every agent, a description and a table %s', (_, time, agents, crashed) => {
      const { scene, data } = look(layout, time, { set: { agents }, crashed });
      const playback = { rate: 1, isPlaying: true, isExact: false, sampler: new NetworkRunState(data) };
      const panel = flowPanel(
        { data, palette, time, until: time, range: { from: 0, to: time }, agent: -1, playback },
        scene,
      );
      for (const size of [
        { width: 630, height: 220 },
        { width: 300, height: 40 },
        { width: 1, height: 1 },
      ]) {
        const { areas, description } = capture((surface) =>
          panel.draw(surface, { x: 0, y: 0, ...size }),
        ).result;
        expect(new Set(areas.flatMap(({ agent }) => agent ?? [])).size).toBe(agents);
        expect(description).toContain(scene.note.text);
        expect(JSON.stringify([description, panel.table()])).not.toMatch(/NaN|null|undefined/);
      }
    });

    it('is the same after a rewind', () => {
      const { scene, sceneAt } = look(layout, 1.05);
      expect(sceneAt(3)).not.toEqual(scene);
      expect(sceneAt(1.05)).toEqual(scene);
    });
  },
);

describe('training', () => {
  it('has the others wait for slow workers only if it is synchronous', () => {
    const [together, free] = [0, 1].map((run) => look('star', 8.2, { run }));
    expect(countIn(together.scene.workers, 'slow')).toBe(3);
    expect(countIn(together.scene.workers, 'waiting')).toBe((16 * together.metric('learner.idle')) / 100);
    expect(together.scene.workers.filter(({ isBuffered }) => isBuffered)).toHaveLength(13);
    expect(together.scene.drawback).toMatchObject({ text: 'All wait for the slowest', isBad: true });
    expect(free.scene.note.detail).toBe(
      `updates are ${Math.round(free.metric('learner.staleness'))} steps stale`,
    );
  });

  it('marks each synchronous step, down to the present error', () => {
    const { data, scene, metric } = look('star', 8.2);
    const { steps, errors } = readDescent(data, scene, 8.2);
    expect(new Set(errors).size).toBe(steps + 1);
    expect(errors.at(-1)).toBe(metric('learner.off-optimum'));
  });

  it('names the timeout after Try, and no longer blames the waiting', () => {
    const { set } = findExample(CARDS.star).action ?? {};
    const [together, free] = [0, 1].map((run) => look('star', 8.2, { run, set }).scene);
    expect(together.drawback).toMatchObject({ text: 'All wait at most 650 ms', isBad: false });
    expect(free.drawback?.text).toBe('Updates are stale');
  });

  it('blames a crashed server', () => {
    const { scene } = look('star', 1, { crashed: [0] });
    expect(scene.note.text).toBe('The server is down');
  });
});

describe('the memory of machines', () => {
  // A copy of the monolith needs 6.5 GB, and a machine has four workers.
  it.each([
    [16, [], 16, 'Only 16 copies fit'],
    [19.5, [], 24, 'Only 24 copies fit'],
    [32, [], 32, 'Only 32 copies can run'],
    [32, [3, 5], 24, '2 machines are down'],
  ])('of %d GB, with %j down, holds %d copies', (memory, crashed, copies, text) => {
    const set = {
      'architecture.machineMemory': memory,
      'architecture.autoscale': false,
      'environment.rate': 100,
    };
    const { machines, note } = look('machines', 4, { run: 1, set, crashed }).scene;
    expect({ copies: sum(machines, (one) => one.copies), text: note.text }).toEqual({ copies, text });
  });

  it('names a service that is down, and loses its requests from the river’s source', () => {
    const set = { 'architecture.autoscale': false };
    const { machines, missed: usual } = look('machines', 1, { set }).scene;
    const crashed = machines.filter(({ service }) => service === 'Inventory').map(({ agent }) => agent);
    const { note, missed } = look('machines', 12, { set, crashed }).scene;
    expect(note).toEqual({ text: 'Inventory is down', isBad: true });
    expect(missed).toMatchObject({ share: 1, isOutage: true });
    expect(usual.isOutage).toBe(false);
  });

  it.each([
    ['Inventory is down', 0, [6]],
    ['Inventory is down', 0, [0, 6]],
    ['A machine is down', 1, [6]],
  ])('has “%s” under the crashed machine in run %d, with %j down', (text, run, crashed) => {
    const { scene, data } = look('machines', 1, { run, set: { 'architecture.autoscale': false }, crashed });
    const playback = { rate: 1, isPlaying: false, isExact: true, sampler: new NetworkRunState(data) };
    const panel = flowPanel(
      { data, palette, time: 1, until: 1, range: { from: 0, to: 1 }, agent: -1, playback },
      scene,
    );
    const { texts, result } = capture((surface) =>
      panel.draw(surface, { x: 0, y: 0, width: 630, height: 220 }),
    );
    const { rect } = result.areas.find(({ agent }) => agent === 6) ?? expect.unreachable();
    const { x, size } = texts.find((one) => one.text === text) ?? expect.unreachable();
    const middle = x + textWidth(text, { size, bold: true }) / 2;
    expect(middle).toBeGreaterThan(rect.x);
    expect(middle).toBeLessThan(rect.x + rect.width);
  });

  it('is not blamed while the machines cope', () => {
    const set = { 'architecture.autoscale': false };
    expect(look('machines', 4, { run: 1, set }).scene.note).toEqual({
      text: '16 copies of the whole program',
    });
  });

  it('is not blamed while machines stand empty', () => {
    const set = { agents: 12, 'environment.spikeFactor': 8, 'architecture.checkSeconds': 30 };
    const { machines, note, missed } = look('machines', 13, { run: 1, set }).scene;
    expect(missed.share).toBeGreaterThan(0.2);
    expect(machines.at(-1)?.runs).toBe('nothing');
    expect(note.isBad).toBeUndefined();
  });

  it('lets the monolith miss fewer requests after Try', () => {
    const { set } = findExample(CARDS.machines).action ?? {};
    const [split, whole] = [0, 1].map((run) => look('machines', 30, { run, set }).scene.missed);
    expect(whole.count).toBeLessThan(0.8 * split.count);
  });

  it('counts a request as missed from its deadline on, while it still waits', () => {
    // One request arrives each second, and none is answered.
    const environment = {
      id: 'requests',
      rate: 1,
      arrivals: 'regular',
      distribution: 'deterministic',
      services: [[60, 60, 60]],
      deadlineSeconds: 3,
    };
    const { sceneAt } = look('machines', 2.5, { run: 1, changes: { environment } });
    expect([2.5, 4.5, 7.5].map((time) => sceneAt(time).missed.count)).toEqual([0, 1, 4]);
  });

  it('gets new copies after the spike, and then only the monolith spills', () => {
    const split = look('machines', 12.5);
    expect(countIn(split.scene.machines, 'starting')).toBeGreaterThan(0);
    expect(split.sceneAt(30).missed.share).toBeLessThan(0.05);
    expect(look('machines', 30, { run: 1 }).scene.missed.share).toBeGreaterThan(0.2);
  });
});

describe('a lock', () => {
  it('has one holder, who updates the others if the design says so', () => {
    const [updating, unshared, locked] = [0, 1, 2].map((run) => look('funnel', 5, { run }).scene);
    expect(countIn(updating.workers, 'holding')).toBe(1);
    expect(updating.note).toEqual({
      text: `${countIn(updating.workers, 'waiting')} of 16 waiting`,
      isBad: true,
    });
    expect([updating, locked].map(({ workers }) => sum(workers, ({ updates }) => updates.length))).toEqual([
      15, 0,
    ]);
    expect(countIn(unshared.workers, 'working')).toBe(16);
    expect(unshared).toMatchObject({ rule: undefined, capacity: 160 });
  });

  it('names several locks and bundled updates, and a crash moves nobody', () => {
    const set = { 'architecture.locks': 4, 'architecture.peers': 2 };
    const { workers, rule } = look('funnel', 1, { set, crashed: [3] }).scene;
    expect(rule?.text).toBe('4 holders update 2 of the others');
    expect(workers.map(({ agent }) => agent)).toEqual([...workers.keys()]);
    expect(workers[3].state).toBe('down');
  });
});

describe('the bridge', () => {
  const changes = { faults: [] };

  it('has a gap for a crashed agent only if all are needed', () => {
    const [all, majority] = [0, 1].map((run) => look('bridge', 8, { run, changes, crashed: [4] }).scene);
    const countAnswered = ({ requests }: typeof all): number =>
      requests.filter(({ arrivedAt, outcome }) => arrivedAt > CRASH_TIME && outcome === 'in time').length;
    expect(assignPlanks(all)).toEqual([0, 1, 2, 3, undefined, 5, 6, 7, 8]);
    expect(assignPlanks(majority)).toEqual([0, 2, 3, 5, 6]);
    expect(countAnswered(all)).toBe(0);
    expect(all.late).toBeGreaterThan(10);
    expect(countAnswered(majority)).toBeGreaterThan(10);
  });

  it('of a majority has a gap until a new leader is chosen', () => {
    const { scene, sceneAt } = look('bridge', CRASH_TIME + 0.01, { run: 1, changes, crashed: [0] });
    expect(scene.note.text).toBe('Needs a new leader');
    expect(assignPlanks(scene)).toContain(undefined);
    expect(assignPlanks(sceneAt(4))).not.toContain(undefined);
  });
});

it('recommenders have one pool only if each hears all others', () => {
  const [sharing, alone] = [0, 1].map((run) => look('pools', 3.98, { run }).scene);
  const own = alone.learners[0].tries ?? NaN;
  expect(alone).toMatchObject({
    pooled: undefined,
    note: { text: `Each learns from only its own ${own} tries` },
  });
  expect(sharing.pooled).toBe(16 * own);
  expect(new Set(sharing.learners.map(({ guess }) => sharing.options[guess]))).toEqual(new Set(['Comedy']));
  const ring = look('pools', 3.98, { changes: { topology: { id: 'ring' } } }).scene;
  expect(ring.pooled).toBeUndefined();
  expect(ring.note.text).toMatch(/^Each learns from about/);
});

it.each([
  ['complete', false],
  ['ring', true],
])('recommenders on the topology %s need the network view: %s', (id, expected) => {
  const { data, scene } = look('pools', 1, { changes: { topology: { id } }, crashed: [2] });
  expect(hidesLinks(data, scene.label)).toBe(expected);
});

it('a square of a pile stands for more once the pile is full', () => {
  const marks = new Marks(blankSurface, palette, { width: 630, height: 135 });
  const room = { x: 0, y: 0, width: 90, height: 40 };
  const scales = [10, 35].map((count) => marks.planPile(room, count, count).perPiece);
  expect(scales).toEqual([1, 4]);
});

function drawFlow(layout: 'funnel' | 'machines', time: number, width: number, setting?: Setting) {
  const { scene, data } = look(layout, time, setting);
  const panel = flowPanel(
    { data, palette, time, until: time, range: { from: 0, to: time }, agent: -1 },
    scene,
  );
  return capture((surface) => panel.draw(surface, { x: 0, y: 0, width, height: 200 }));
}

it('the lock’s label is whole in a narrow pane, and left out where it has no room', () => {
  const run = [0, 1, 2].find((one) => look('funnel', 1, { run: one }).scene.rule?.text === 'One at a time');
  expect(drawFlow('funnel', 1, 308, { run }).words).toContain('One at a time');
  expect(drawFlow('funnel', 1, 120, { run }).words.filter((word) => /^One|…$/.test(word))).toEqual([]);
});

it('a copy that does not fit is drawn only once the run has begun', () => {
  const listLabels = (time: number): string[] => {
    const { scene, data } = look('machines', time, { run: 1 });
    const context = { data, palette, time, until: time, range: { from: 0, to: time }, agent: -1 };
    const { legend } = flowPanel(context, scene).draw(blankSurface, { x: 0, y: 0, width: 632, height: 200 });
    return legend.map(({ label }) => label);
  };
  expect(listLabels(0)).not.toContain('Copy that does not fit');
  expect(listLabels(1)).toContain('Copy that does not fit');
});

it('the count of copies makes way for the name of the other services', () => {
  // Both keep up with their traffic, or else the note would name what limits them.
  const [few, many] = [
    [4, 1],
    [12, 4],
  ].map(([agents, factor]) => {
    const { texts } = drawFlow('machines', 30, 632, { set: { agents, 'environment.spikeFactor': factor } });
    return texts.find(({ text }) => text.includes('busy service'))?.x ?? NaN;
  });
  expect(few).toBeLessThan(many);
});
