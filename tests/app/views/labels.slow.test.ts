import { describe, expect, it } from 'vitest';
import { drawChart } from '../../../src/app/views/charts/draw/draw.ts';
import { layOutChart } from '../../../src/app/views/charts/draw/layout.ts';
import { createLineTest } from '../../../src/app/views/charts/draw/lineTest.ts';
import type { ChartSpec } from '../../../src/app/views/charts/draw/types.ts';
import { fitLabel, guardLabels, listShorterForms } from '../../../src/app/views/drawing/draw/labels.ts';
import type { LegendItem } from '../../../src/app/views/drawing/draw/legend.ts';
import { shortName } from '../../../src/app/views/drawing/draw/names.ts';
import { splitLegend } from '../../../src/app/views/drawing/draw/slideLegend.ts';
import { textWidth } from '../../../src/app/views/drawing/draw/text.ts';
import { drawNetwork } from '../../../src/app/views/network/draw/painter.ts';
import { REQUEST_VOTE } from '../../../src/engine/modules/protocols/consensus/raft/messages.ts';
import { examples } from '../../../src/content/examples/index.ts';
import { raft } from '../session/helpers.ts';
import { capture, palette } from './helpers.ts';
import { show } from './showNetwork.ts';

describe('a label that is too wide', () => {
  const label = 'Shared reward: split equally (7 ways)';

  it('loses its clauses from the last', () => {
    expect(listShorterForms(label)).toEqual([label, 'Shared reward: split equally', 'Shared reward']);
    expect(listShorterForms('1,000 agents')).toEqual(['1,000 agents']);
  });

  it('is set smaller, then shortened, and only then cut', () => {
    expect(fitLabel(label, textWidth(label))).toEqual({ text: label, size: 13 });
    expect(fitLabel(label, textWidth(label, { size: 14 }), { size: 16 })).toEqual({ text: label, size: 14 });
    expect(fitLabel(label, textWidth('Shared reward'))).toEqual({ text: 'Shared reward', size: 13 });
    expect(fitLabel(label, 40).text).toMatch(/^S.*…$/);
  });
});

it('a guarded picture moves a label in from the side, and drops one that is cut or covers another', () => {
  const { texts } = capture((target) => {
    const surface = guardLabels(target, { width: 200, height: 100 });
    const style = { fill: 'black' };
    surface.text('First', -8, 20, style);
    surface.text('Covers the first', 10, 24, style);
    surface.text('Below the edge', 10, 99, style);
    surface.text('×', 10, 20, style);
  });
  expect(texts).toEqual([
    { text: 'First', x: 0, y: 20 },
    { text: '×', x: 10, y: 20 },
  ]);
});

it('a chart names its lines and markers where no line passes', () => {
  const x = Array.from({ length: 41 }, (_, i) => i);
  const spec: ChartSpec = {
    x: { label: 'Time', domain: [0, 40] },
    y: { label: 'Value' },
    labels: 'ends',
    markers: [{ x: 2, label: 'Agent 11 crashed' }],
    series: [
      {
        label: 'A name-too-long-for-the-margin',
        x,
        y: x.map((at) => Math.min(100, 12 * at)),
      },
      { label: 'Another', x, y: x.map((at) => at) },
    ],
  };
  const layout = layOutChart(spec, { width: 440, height: 170 });
  const { texts } = capture((surface) => drawChart(surface, palette, layout));
  const crossesLine = createLineTest(layout);
  expect(crossesLine(layout.plot)).toBe(true);
  const [marker] = texts.filter(({ text }) => text === 'Agent 11 crashed');
  expect(crossesLine({ x: marker.x, y: marker.y - 6, width: textWidth(marker.text), height: 12 })).toBe(
    false,
  );
  expect(texts.map(({ text }) => text)).toEqual(
    expect.arrayContaining(spec.series.map(({ label }) => label)),
  );
});

it('a chart names a goal at the end of its line that the curves leave free', () => {
  const spec: ChartSpec = {
    x: { label: 'Time' },
    y: { label: 'Value', domain: [0, 100] },
    references: [{ y: 60, label: 'Goal' }],
    series: [{ label: 'Run', x: [0, 9, 9.5, 10], y: [0, 0, 100, 0] }],
  };
  const layout = layOutChart(spec, { width: 440, height: 170 });
  const { texts } = capture((surface) => drawChart(surface, palette, layout));
  expect(texts.find(({ text }) => text === 'Goal')?.x).toBeLessThan(layout.x.scale(1));
});

it('a chart wraps a long name into its margin, and lists lines that meet in the order that they had', () => {
  const x = [0, 1, 2];
  const spec: ChartSpec = {
    x: { label: 'Latency' },
    y: { label: 'Commands' },
    labels: 'ends',
    series: [
      { label: 'Timeout under a round trip', x, y: [20, 0, 0] },
      { label: 'Longer', x, y: [20, 10, 0] },
    ],
  };
  const layout = layOutChart(spec, { width: 440, height: 170 });
  const { texts } = capture((surface) => drawChart(surface, palette, layout));
  const rows = texts.toSorted((a, b) => a.y - b.y);
  expect(rows.map(({ text }) => text)).toEqual(['Longer', 'Timeout under', 'a round trip', 'Latency']);
  for (const { x: left } of rows.slice(1)) expect(left).toBeGreaterThan(layout.plot.x + layout.plot.width);
});

it('a short name does not read as a number', () => {
  expect(['Instance 5', 'Operator 0', 'Worker 5'].map(shortName)).toEqual(['#5', '#0', 'W5']);
});

it('a long legend folds its minor entries, and a chart’s keeps them all', () => {
  const items = Array.from(
    { length: 10 },
    (_, i): LegendItem => ({ label: `${i}`, mark: 'box', colour: 'blue' }),
  );
  expect(splitLegend(items).rest).toEqual([]);
  const marked = items.map((item, i) => ({ ...item, minor: i >= 3 }));
  expect(splitLegend(marked)).toEqual({ shown: marked.slice(0, 3), rest: marked.slice(3) });
  expect(splitLegend(items.map((item, i) => ({ ...item, minor: i === 0 }))).rest).toEqual([]);
});

it('a small network names its types of message in the picture, and a large one under it', () => {
  const labelsOf = (agents: number): string[] =>
    splitLegend(show({ ...raft, agents }, 2).summary.legend).shown.map(({ label }) => label);
  expect(labelsOf(5).toSorted()).toEqual([
    'End of log (pale: uncommitted)',
    'From the leader',
    'Message (a sample)',
    'Time to timeout',
  ]);
  expect(labelsOf(40)).toEqual(
    expect.arrayContaining(['RequestVote (a sample)', 'AppendEntries', 'Hollow: reply']),
  );
  const { sentAt, kind } = show(raft, 2).data.recording.messages;
  const { frame } = show(raft, sentAt[kind.indexOf(REQUEST_VOTE)] + 0.002);
  expect(capture((surface) => drawNetwork(surface, frame)).words).toContain('RequestVote');
});

it('a compared run without links of its own puts each agent in the same place', () => {
  const [{ document }] = examples.filter(({ id }) => id === 'small-world-gossip');
  const grid = { ...document.scenario, topology: { id: 'grid' } };
  const complete = { ...document.scenario, topology: { id: 'complete' } };
  const lead = show(grid, 1, [], { layout: 'topology' });
  const follow = (peers?: (typeof lead.data)[]) =>
    show(complete, 1, [], { layout: 'topology', peers }).frame.projection;
  expect(follow([lead.data]).x).toEqual(lead.frame.projection.x);
  expect(follow([lead.data]).y).toEqual(lead.frame.projection.y);
  expect(follow().x).not.toEqual(lead.frame.projection.x);
});
