import { range } from 'd3';
import { describe, expect, it } from 'vitest';
import type {
  BarsScene,
  GridScene,
  MatrixScene,
  PlotScene,
  QueuesScene,
  RowScene,
  Scene,
  SceneStyle,
  ScheduleScene,
} from '../../../src/engine/contract/scene.ts';
import { record } from '../../../src/engine/open.ts';
import { RunData } from '../../../src/app/session/runData.ts';
import type { Size } from '../../../src/app/views/drawing/draw/surface.ts';
import { textWidth } from '../../../src/app/views/drawing/draw/text.ts';
import { dropGenericTitle } from '../../../src/app/views/environment/draw/heading.ts';
import { drawPanels, overviewPanels } from '../../../src/app/views/environment/draw/layout.ts';
import { environmentPanels } from '../../../src/app/views/environment/draw/panels.ts';
import { SteadyLegend } from '../../../src/app/views/drawing/draw/steadyLegend.ts';
import { gossip } from '../session/helpers.ts';
import { capture, palette } from './helpers.ts';

const PANE = { width: 480, height: 220 };
const RIGHT: SceneStyle = { label: 'Right', colour: 'blue', pale: true, glyph: '✓' };
const WRONG: SceneStyle = { label: 'Wrong', colour: 'wrong', glyph: '×' };
const recording = record(gossip, [], 0);

const runWith = (scenes: Scene[]): RunData =>
  Object.assign(new RunData(recording), { scenesAt: () => scenes });

function draw(scenes: Scene[], otherRun: Scene[] = [], size: Size = PANE) {
  const data = runWith(scenes);
  const peers = [data, runWith(otherRun)];
  const context = { data, peers, palette, time: 0, until: 0, range: { from: 0, to: 1 }, agent: -1 };
  const panels = overviewPanels(environmentPanels(context), size);
  return { panels, ...capture((surface) => drawPanels(surface, palette, panels, size)) };
}

const votes = (agents: number): MatrixScene => ({
  kind: 'matrix',
  label: 'Votes',
  columns: ['1', '2'],
  rows: [
    ...range(agents).map((agent) => ({ label: `Agent ${agent}`, cells: [{ style: RIGHT }, null] })),
    { label: 'Majority', cells: [{ style: RIGHT }, { style: WRONG }], isSummary: true, note: '50%' },
  ],
});
it('voters have their own names in a run that stands alone, and one name beside another run', () => {
  const scene = { ...votes(3), isLabelled: true };
  scene.rows = scene.rows.map((row, agent) => (row.isSummary ? row : { ...row, agent }));
  const data = runWith([scene]);
  const context = { data, palette, time: 0, until: 0, range: { from: 0, to: 1 }, agent: -1 };
  const alone = capture((surface) => drawPanels(surface, palette, environmentPanels(context), PANE));
  const namesIn = ({ texts }: typeof alone) =>
    texts.map(({ text }) => text).filter((text) => text.startsWith('Agent'));
  expect(namesIn(alone)).toEqual(['Agent 0', 'Agent 1', 'Agent 2']);
  expect(namesIn(draw([scene], [scene]))).toEqual(['Agents']);
});

const payoffs = (label: string, best: number): MatrixScene => ({
  kind: 'matrix',
  label,
  main: true,
  valueLabel: 'Payoff',
  columns: ['A', 'B'],
  rows: [{ label: 'A', cells: [{ value: best, mark: 'Chosen' }, { value: 0 }] }],
});
const row = (count: number): RowScene => ({
  kind: 'row',
  label: 'Order',
  aboveLabel: 'Signal',
  belowLabel: 'Forecast',
  isLinked: true,
  items: range(count).map((agent) => ({ name: `Analyst ${agent}`, above: RIGHT, below: WRONG })),
  spans: [{ from: 0, to: count - 1, label: 'Cascade' }],
  results: [{ label: 'Truth' }],
});
const queue = (at: number, size: number): QueuesScene => ({
  kind: 'queues',
  label: 'Payments',
  axis: { label: 'Age', unit: 's', max: Math.max(10, at) },
  size: { label: 'Amount', unit: '', max: Math.max(100, size) },
  limit: { at: 10, label: 'Settles' },
  queues: [{ name: 'Alerts', length: 1, items: [{ id: 1, name: 'Payment 1', at, size, style: WRONG }] }],
});
const schedule = (finish: number): ScheduleScene => ({
  kind: 'schedule',
  label: 'Schedule',
  horizon: 10,
  schedules: [
    {
      label: 'Plan',
      lanes: [{ name: 'Lathe' }],
      bars: [{ lane: 0, from: 0, to: finish, style: RIGHT }],
      finish,
    },
  ],
});
const bars = (value: number): BarsScene => ({
  kind: 'bars',
  label: 'Cost',
  bars: [{ label: 'Tokens', value, interval: [value / 2, value] }],
});

const plot: PlotScene = {
  kind: 'plot',
  label: 'Estimates',
  x: { label: 'Arm', range: [-0.5, 1.5], categories: ['A', 'B'] },
  y: { label: 'Reward', range: [0, 1] },
  lines: [
    {
      positions: [
        [0, 0],
        [1, 1],
      ],
      style: RIGHT,
    },
  ],
  points: [{ name: 'Arm B', at: [1, 7], style: WRONG, interval: [0.5, 9] }],
  intervalLabel: 'Bonus',
};

const corridor: GridScene = {
  kind: 'grid',
  label: 'Corridor',
  main: true,
  width: 8,
  height: 1,
  cells: new Uint8Array(8),
  cellKinds: ['floor'],
  places: new Int32Array(0),
  placeable: [],
  moves: [[1, 0]],
  policy: new Int32Array(8),
  routes: [range(8)],
  arrows: [{ from: 0, to: 1, style: WRONG }],
};

describe('scenes', () => {
  it.each([votes(5), payoffs('True', 8), row(15), queue(5, 50), schedule(8), bars(3), plot])(
    'draws $label inside a pane and a phone, with a description and a table',
    (scene) => {
      for (const size of [PANE, { width: 170, height: 200 }]) {
        const { result, texts, panels } = draw([scene], [], size);
        expect(result.description.length).toBeGreaterThan(scene.label.length + 10);
        expect(texts.filter(({ x, y }) => x < 0 || x > size.width || y < 0 || y > size.height)).toEqual([]);
        const { headers, rows } = panels[0].table();
        expect(rows[0]).toHaveLength(headers.length);
      }
    },
  );

  it.each<Scene>([
    { kind: 'matrix', label: 'Empty', columns: [], rows: [] },
    { ...row(0), spans: [] },
    { ...plot, lines: [], points: [] },
    { ...queue(0, 0), queues: [] },
    { ...schedule(1), schedules: [] },
    { kind: 'bars', label: 'Empty', bars: [{ label: 'Unknown', value: NaN }] },
  ])('draws an empty $kind', (scene) => {
    expect(draw([scene]).words).toContain(scene.label);
  });

  it('keeps a summary row when other rows do not fit, and says so', () => {
    const { words, result } = draw([votes(500)]);
    expect(words).toEqual(expect.arrayContaining(['Majority', '50%', '×']));
    expect(result.note).toMatch(/^Showing \d+ of 501 rows/);
  });

  it('shows only main scenes, side by side in a wide view and stacked in a tall one', () => {
    const scenes = [votes(3), payoffs('True', 8), payoffs('Learned', 3)];
    const titleAt = (size: Size) => draw(scenes, [], size).texts.find(({ text }) => text === 'Learned');
    expect(draw(scenes).words).not.toContain('Votes');
    expect(titleAt(PANE)?.x).toBeGreaterThan(PANE.width / 2);
    expect(titleAt({ width: 300, height: 500 })?.x).toBe(0);
  });

  it('keeps a wide grid and the panel under it together, in the middle of the view', () => {
    const size = { width: 600, height: 500 };
    const { result, texts } = draw([corridor, { ...bars(3), main: true }], [], size);
    const [top, middle] = ['Corridor', 'Cost'].map(
      (title) => texts.find(({ text }) => text === title)?.y ?? NaN,
    );
    const [gridEnd, end] = [result.areas[0], result.areas[result.areas.length - 1]].map(
      ({ rect }) => rect.y + rect.height,
    );
    expect(middle - gridEnd).toBeLessThan(45);
    expect(Math.abs(top - (size.height - end))).toBeLessThan(15);
  });

  it('stacks two low matrices that would leave most of the view empty side by side', () => {
    const wide = (label: string): MatrixScene => ({
      ...payoffs(label, 8),
      columns: ['A', 'B', 'C', 'D'],
      rows: range(3).map(() => ({ label: 'A', cells: [] })),
    });
    const { texts } = draw([wide('True'), wide('Learned')], [], { width: 600, height: 560 });
    expect(texts.find(({ text }) => text === 'Learned')?.x).toBe(0);
  });

  it('writes all cells of a matrix in one size, clear of their edges', () => {
    const cells = [{ text: '−30, −30' }, { text: '7, 7' }];
    const scene = { ...payoffs('True', 8), rows: [{ label: 'A', cells }] };
    const { texts, result } = draw([scene], [], { width: 170, height: 200 });
    const [long, short] = cells.map((cell) => texts.find(({ text }) => text === cell.text));
    expect([long?.size, short?.size]).toEqual([14, 14]);
    expect(textWidth(cells[0].text, long)).toBeLessThan(result.areas[0].rect.width - 10);
  });

  it('draws a route under the arrows of its cells, and keys the arrows between cells', () => {
    const { paths, result } = draw([corridor]);
    const band = paths.findLastIndex(({ stroke, width = 0 }) => stroke === palette.series[0] && width > 4);
    expect(band).toBeGreaterThan(0);
    // The band stops at the edge of its last cell.
    expect(paths.slice(band).filter(({ stroke, fill }) => stroke === palette.paper && !fill)).toHaveLength(7);
    expect(result.legend).toContainEqual(expect.objectContaining({ label: 'Wrong', mark: 'arrow' }));
  });

  it('leaves out the panels that yield one by one, from the first', () => {
    const scenes = ['First', 'Second', 'Third'].map((label, i) => ({
      ...payoffs(label, 8),
      minWidth: 300,
      yields: i !== 1,
    }));
    const titles = (height: number) =>
      draw(scenes, [], { width: 300, height }).panels.map(({ title }) => title);
    expect([220, 150, 80].map(titles)).toEqual([
      ['First', 'Second', 'Third'],
      ['Second', 'Third'],
      ['Second'],
    ]);
  });

  it('shades the matrices of compared runs on one scale', () => {
    const { legend } = draw([payoffs('Learned', 3)], [payoffs('True', 8)]).result;
    expect(legend.map(({ label }) => label)).toEqual(['Chosen', 'Payoff: 0 to 8']);
  });

  it('names the finish of a schedule, unless a band leads to that of a compared one', () => {
    const { words, paths } = draw([schedule(8)], [schedule(6)]);
    expect(words).not.toContain('Finished at 8 s');
    expect(paths.some(({ fill, opacity }) => fill === 'orange' && opacity)).toBe(true);
    expect(draw([schedule(8)], [schedule(8)]).words).toContain('Finished at 8 s');
  });

  it('scales items, schedules and bars to the largest of the compared runs', () => {
    const itemOf = (other: Scene[]) => draw([queue(10, 100)], other).result.areas[1].rect;
    expect(itemOf([queue(10, 400)]).width).toBeCloseTo(itemOf([]).width / 2);
    expect(itemOf([queue(40, 100)]).x).toBeLessThan(itemOf([]).x / 2);
    const barOf = (other: Scene[]) => draw([schedule(10)], other).result.areas[0].rect;
    expect(barOf([schedule(20)]).width).toBeCloseTo(barOf([]).width / 2);
    const filled = (other: Scene[]) => draw([bars(10)], other).paths.find(({ fill }) => fill === 'blue')?.d;
    expect(filled([bars(5)])).toBe(filled([]));
    expect(filled([bars(20)])).not.toBe(filled([]));
  });
});

describe('the heading of a compared run', () => {
  const captioned: Scene = { ...votes(3), main: true, caption: 'the most common answer wins' };
  function drawCompared(scenes: Scene[]) {
    const panels = dropGenericTitle(draw(scenes).panels);
    return capture((surface) => drawPanels(surface, palette, panels, PANE));
  }

  it('is the caption of its only scene, whose title stays in the description', () => {
    const { words, result } = drawCompared([captioned]);
    expect(words).toContain('The most common answer wins');
    expect(words).not.toContain('Votes');
    expect(result.description).toMatch(/^Votes\./);
  });

  it('keeps a title that has several words, no caption or another scene beside it', () => {
    expect(drawCompared([{ ...captioned, label: 'Latest votes' }]).words).toContain('Latest votes');
    expect(drawCompared([votes(3)]).words).toContain('Votes');
    expect(drawCompared([captioned, payoffs('True', 8)]).words).toContain('Votes');
  });
});

describe('a review line', () => {
  const line = (sizes: number[]): QueuesScene => ({
    kind: 'queues',
    label: 'Posts',
    size: { label: 'Views', unit: '', max: 100 },
    queues: [
      {
        name: 'Posts',
        length: sizes.length,
        serving: [null],
        items: sizes.map((size, at) => ({ id: at, name: `Post ${at}`, at, size, style: WRONG })),
      },
    ],
  });
  const boxesOf = (sizes: number[], other: Scene[] = []) =>
    draw([line(sizes)], other).result.areas.map(({ rect }) => rect);

  it('has its front on the right, and areas on the scale of the compared runs', () => {
    const [front, back] = boxesOf([25, 100]);
    expect(front.x).toBeGreaterThan(back.x);
    expect(front.width).toBeCloseTo(back.width / 2);
    expect(boxesOf([25, 100], [line([400])])[1].width).toBeCloseTo(back.width / 2);
  });

  it('keeps a crowd of small discs clear of a large one', () => {
    const boxes = boxesOf(range(100).map((at) => (at === 50 ? 100 : 0)));
    const [large] = boxes.splice(50, 1);
    expect(boxes).toHaveLength(99);
    for (const { x, y, width } of boxes) {
      const shift = (width - large.width) / 2;
      expect(Math.hypot(x - large.x + shift, y - large.y + shift)).toBeGreaterThan((width + large.width) / 2);
    }
  });
});

describe('the legend of scenes', () => {
  /** Each picture is a string with a letter per entry, and so is the result. */
  function play(pictures: string[], isPlaying: boolean, times = range(pictures.length)): string | undefined {
    const legend = new SteadyLegend();
    const shown = pictures.map((picture, i) => {
      const items = Array.from(picture, (label) => ({ label, mark: 'box', colour: 'blue' }) as const);
      return legend.update(items, times[i], isPlaying).map(({ label }) => label);
    });
    return shown.at(-1)?.join('');
  }

  it('puts a new entry in its place among the others', () => {
    expect(play(['ac', 'abc'], true)).toBe('abc');
  });

  it('drops an entry whose marks have gone, at once if paused and otherwise after a while', () => {
    expect(play(['ab', 'a'], false)).toBe('a');
    expect(play(['ab', 'a'], true)).toBe('ab');
    expect(play(['ab', ...range(20).map(() => 'a')], true)).toBe('a');
  });

  it('keeps an entry whose marks come and go, but not one that a rewind brought back', () => {
    expect(play(['ab', 'a', 'ab', ...range(20).map(() => 'a')], true)).toBe('ab');
    expect(play(['ab', 'a', 'ab', 'a'], false, [0, 5, 0, 5])).toBe('a');
  });
});

it('a legend keeps no entry of a picture that another has replaced', () => {
  const legend = new SteadyLegend();
  const show = (time: number, ...labels: string[]) =>
    legend
      .update(
        labels.map((label) => ({ label, mark: 'box', colour: 'blue' })),
        time,
        true,
      )
      .map(({ label }) => label);
  show(1, 'Committed', 'Awaits commit');
  expect(show(2, 'Committed')).toEqual(['Committed', 'Awaits commit']);
  expect(show(3, 'On a majority', 'Conflicting')).toEqual(['On a majority', 'Conflicting']);
});

it('a plot adds a head to an arrow, even one without length, and an icon to a point', () => {
  const countAdded = (changes: Partial<PlotScene>): number =>
    draw([{ ...plot, ...changes }]).paths.length - draw([plot]).paths.length;
  const [start, end] = plot.lines[0].positions;
  for (const tip of [start, end])
    expect(countAdded({ lines: [{ positions: [start, tip], style: RIGHT, isArrow: true }] })).toBe(1);
  for (const icon of ['cross', 'lock'] as const)
    expect(countAdded({ points: [{ ...plot.points[0], icon }] })).toBeGreaterThan(0);
});

describe('a schedule’s texts stay readable', () => {
  it.each([
    [4, true],
    [8, false],
  ])('the band from %i s lies under the total: %s', (rival, isBehind) => {
    const total = { lane: 0, from: 0, to: 9, style: RIGHT, text: 'works 9 s' };
    const plan = { label: 'Plan', lanes: [{ name: 'Last job', isSummary: true }], bars: [total], finish: 9 };
    const { paths } = draw([{ ...schedule(9), schedules: [plan] }], [schedule(rival)]);
    const filled = paths.filter(({ fill }) => fill);
    expect(filled.length).toBeGreaterThan(1);
    expect(filled.at(isBehind ? 0 : -1)?.opacity).toBe(0.45);
  });

  it.each([
    [2, ['Job 1', 'Job 2']],
    [9, ['Job 2']],
  ])('with %i lanes, a wait for the first job leaves %j', (count, names) => {
    const plan = {
      label: 'Plan',
      lanes: range(count).map((lane) => ({ name: `Lathe ${lane}` })),
      bars: [0, 1].map((i) => ({ lane: 0, from: 5 * i, to: 5 * i + 5, style: RIGHT, text: `Job ${i + 1}` })),
      route: [{ lane: 0, from: 1, to: 5, text: 'waits' }],
    };
    const { words } = draw([{ ...schedule(10), schedules: [plan] }]);
    expect(words.filter((text) => text.startsWith('Job'))).toEqual(names);
  });
});

it('the columns of a small group are lower than those of a large one', () => {
  const heightFor = (agents: number): number => {
    const stacks = [{ label: 'Arm 1', groups: [{ style: RIGHT, count: agents }] }];
    return draw([{ ...plot, y: { range: [0, agents] }, stacks }]).panels[0].maxHeight;
  };
  expect(heightFor(2)).toBeLessThan(heightFor(30) / 2);
});

it('compared schedules put one time at one place, whatever their lanes are called', () => {
  const withLane = (name: string): ScheduleScene => ({
    ...schedule(8),
    schedules: [{ ...schedule(8).schedules[0], lanes: [{ name }] }],
  });
  const [short, long] = [withLane('A'), withLane('Coordinator')];
  const findFinish = (own: Scene, other: Scene) =>
    draw([own], [other]).texts.find(({ text }) => text.startsWith('Finished'))?.x;
  expect(findFinish(short, long)).toBeGreaterThan(0);
  expect(findFinish(short, long)).toBe(findFinish(long, short));
});
