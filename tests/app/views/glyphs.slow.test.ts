import { describe, expect, it } from 'vitest';
import type { Scenario } from '../../../src/engine/contract/scenario.ts';
import { examples } from '../../../src/content/examples/index.ts';
import { distanceLayout } from '../../../src/app/views/network/layout/layouts.ts';
import { BreadthFirst } from '../../../src/engine/math/graphs/breadthFirst.ts';
import { nodeChannels } from '../../../src/app/views/drawing/draw/channels.ts';
import { findStrips } from '../../../src/app/views/network/draw/drawStrips.ts';
import { ChannelScale, uniformColours } from '../../../src/app/views/drawing/draw/encoding.ts';
import { findGlyph, formatGlyphNumber, glyphReading } from '../../../src/app/views/network/draw/glyphs.ts';
import { textBox } from '../../../src/app/views/drawing/draw/labels.ts';
import { overlaps } from '../../../src/app/views/drawing/draw/surface.ts';
import { drawNodes } from '../../../src/app/views/network/draw/drawNodes.ts';
import { drawNetwork } from '../../../src/app/views/network/draw/painter.ts';
import { pointOnEdge } from '../../../src/app/views/network/draw/projection.ts';
import { drive, gossip, raft } from '../session/helpers.ts';
import { capture, palette } from './helpers.ts';
import { show } from './showNetwork.ts';

const exampleScenario = (id: string): Scenario =>
  examples.filter((example) => example.id === id)[0].document.scenario;

function readChannel(scenario: Scenario, id: string, time: number): number[] {
  const { data, seek } = drive(scenario);
  seek(time);
  const values = nodeChannels(data)
    .filter((channel) => channel.id === id)[0]
    .read(time);
  return Array.from(values).filter((_, agent) => data.aliveAt(time)[agent]);
}

describe('glyphs', () => {
  it('draws terms, roles and votes, and explains them in the legend and the description', () => {
    const { frame, summary } = show(raft, 1);
    const { words } = capture((surface) => drawNetwork(surface, frame));
    const [term] = frame.data.channelAt(1, 1);
    expect(words.filter((word) => word === `Term ${term}`)).toHaveLength(1);
    expect(words.filter((word) => /^Agent \d · leader$/.test(word))).toHaveLength(1);
    expect(words.filter((word) => /^Agent \d$/.test(word))).toHaveLength(4);
    expect(summary.legend.map(({ mark }) => mark)).toContain('arc');
    // Smaller nodes have room only for the number.
    expect(show({ ...raft, agents: 25 }, 1).summary.legend.map(({ label }) => label)).toContain('Term');
    const paxos = show({ ...raft, protocol: { id: 'multi-paxos' } }, 1);
    expect(paxos.summary.legend.map(({ mark }) => mark)).toContain('badge');
    expect(words).toContain('won 3 of 5 votes');
    expect(summary.description).toMatch(new RegExp(`Term: ${term}\\..*Votes: 3 of 5\\.`));
  });

  it('says that the leader timed out first only if it had no rival', () => {
    const [alone, contested] = [exampleScenario('raft'), raft].map((scenario) => show(scenario, 1).frame);
    expect([alone, contested].map(({ data }) => data.metricAt('protocol.elections', 1))).toEqual([1, 2]);
    expect(capture((surface) => drawNetwork(surface, alone)).words).toContain('timed out first');
    expect(capture((surface) => drawNetwork(surface, contested)).words).toContain('timed out');
  });

  it('attaches to each Raft server its numbered entries, solid for every one that it has committed', () => {
    const { frame } = show(exampleScenario('raft'), 0.365);
    const committed = readChannel(exampleScenario('raft'), 'commit', 0.365);
    expect(new Set(committed)).toEqual(new Set([2, 3]));
    expect(
      findStrips(frame)?.tiles.map((tiles) => tiles.filter((tile) => tile && !tile.pale).length),
    ).toEqual(committed);
    const { words } = capture((surface) => drawNetwork(surface, frame));
    expect(words.filter((word) => word === '2')).toHaveLength(committed.length);
    expect(findStrips(show({ ...raft, agents: 8 }, 0.365).frame)).toBeUndefined();
  });

  it.each([240, 320, 600])('explains Raft’s logs in words, and in a short legend at %i px', (width) => {
    const scenario = exampleScenario('raft');
    // The legend keeps every role that it has seen, so the election is played first.
    const { data, seek } = drive(scenario);
    const colourScale = new ChannelScale(nodeChannels(data).filter(({ id }) => id === 'role')[0]);
    const summaries = [0.1, 0.16, 0.18, 0.2, 0.365].map((time) => {
      seek(time);
      return show(scenario, time, [], { colourScale }, { width, height: 330 }).summary;
    });
    const summary = summaries[4];
    expect(summary.legend.some(({ label }) => label === 'Candidate')).toBe(width < 600);
    expect(summary.legend.length).toBeLessThanOrEqual(5);
    expect(summary.legend.map(({ label }) => label)).toContain('End of log (pale: uncommitted)');
    expect(summary.description).toContain(
      'Latest at Agent 0: 2 × committed entry of term 1, 1 × uncommitted entry of term 1.',
    );
  });

  it('replaces the votes by arrows from the leader once the election is over', () => {
    const [before, after] = [0.1, 1].map((time) => findGlyph(show(raft, time).frame.glyphs, 'links'));
    expect([before?.label, after?.label]).toEqual(['Vote received', 'From the leader']);
    expect(after?.pairs).toHaveLength(2 * 4);
  });

  it('empties the shortest arc exactly when the first election starts', () => {
    const { data, seek } = drive(raft);
    const arcs = [...(findGlyph(data.glyphs, 'arc')?.values ?? [])];
    seek(0.3);
    const { from, sentAt } = data.recording.messages;
    const first = sentAt.indexOf(Math.min(...sentAt));
    expect(from[first]).toBe(arcs.indexOf(Math.min(...arcs)));
    // A full circle is the longest timeout, 0.3 s.
    expect(sentAt[first]).toBeCloseTo(0.3 * Math.min(...arcs), 9);
  });

  it('leaves out the glyphs that have no room, and reads none in a large run', () => {
    const { frame } = show({ ...raft, agents: 200 }, 0, [], { layout: 'grid' });
    expect(frame.glyphs.map(({ kind }) => kind)).toContain('arc');
    const { summary } = show({ ...raft, agents: 200, protocol: { id: 'multi-paxos' } }, 0, [], {
      layout: 'grid',
    });
    expect(summary.legend.map(({ mark }) => mark)).not.toContain('badge');
    expect(drive({ ...gossip, agents: 401, protocol: { id: 'push-sum' } }).data.glyphs).toEqual([]);
  });

  it('splits the fragments needed into data, parity and missing', () => {
    const { frame, summary } = show(exampleScenario('erasure-coding'), 1.5);
    const pie = findGlyph(frame.glyphs, 'pie');
    const readings = Array.from({ length: 31 }, (_, agent) => glyphReading(pie, agent)).filter(
      (one) => one !== undefined,
    );
    expect(new Set(readings.map(([data, parity, missing]) => data + parity + missing))).toEqual(new Set([4]));
    expect(readings.some(([, parity, missing]) => parity > 0 && missing === 0)).toBe(true);
    expect(summary.legend.map(({ label }) => label)).toEqual(
      expect.arrayContaining(['Message', 'Parity fragment']),
    );
    expect(capture((surface) => drawNetwork(surface, frame)).paths.some(({ fill }) => fill === 'green')).toBe(
      true,
    );
  });

  it('greys the agents that have no fill level, where their colour would read as full', () => {
    const { frame } = show({ ...exampleScenario('incentives'), agents: 40 }, 100);
    const colours = uniformColours(40, palette);
    const { paths } = capture((surface) => drawNetwork(surface, { ...frame, colours }));
    const unpaid = findGlyph(frame.glyphs, 'fill')?.values.filter(Number.isNaN) ?? [];
    expect(unpaid.length).toBeGreaterThan(1);
    expect(paths.filter(({ fill }) => fill === palette.muted)).toHaveLength(unpaid.length);
  });

  it('leaves the ten classes of a pie to tooltips', () => {
    const { frame, summary } = show(exampleScenario('fedavg'), 1);
    expect(findGlyph(frame.glyphs, 'pie')?.parts).toHaveLength(10);
    expect(summary.legend.filter(({ mark }) => mark === 'box')).toEqual([]);
  });

  it('writes numbers in about four characters', () => {
    expect([7, 0.126, -48.26, 512.4, 123_456].map(formatGlyphNumber)).toEqual([
      '7',
      '0.13',
      '−48.3',
      '512',
      '120K',
    ]);
  });
});

describe('pictures of a mechanism', () => {
  it('colours SWIM members by what they know of a crash', () => {
    const swim = exampleScenario('swim');
    expect(new Set(readChannel(swim, 'belief', 2.1))).toEqual(new Set([0]));
    expect(readChannel(swim, 'belief', 10)).toContain(1);
    expect(new Set(readChannel(swim, 'belief', 40))).toEqual(new Set([2]));
  });

  it('shows an attacked graph as shattered until it is repaired', () => {
    const healing = exampleScenario('self-healing');
    const shattered = readChannel({ ...healing, remedies: [] }, 'component', 10);
    expect(shattered.filter((isMember) => !isMember).length).toBeGreaterThan(20);
    expect(readChannel(healing, 'component', 5.5)).toEqual(shattered);
    expect(new Set(readChannel(healing, 'component', 10))).toEqual(new Set([1]));
  });

  it('places agents further out the more hops they are from the source', () => {
    const { graph } = drive(gossip).data;
    const positions = distanceLayout(graph, 7);
    const { distance } = new BreadthFirst(graph).from(7);
    const radius = (agent: number): number => Math.hypot(positions[2 * agent], positions[2 * agent + 1]);
    const hops = [...distance.keys()].sort((a, b) => radius(a) - radius(b)).map((agent) => distance[agent]);
    expect(hops).toEqual([...distance].sort((a, b) => a - b));
  });

  it('bends only the links of a torus that wrap around', () => {
    const { projection } = show({ ...gossip, agents: 25, topology: { id: 'torus' } }, 0, [], {
      layout: 'topology',
    }).frame;
    const bulge = (a: number, b: number): number =>
      Math.abs(pointOnEdge(projection, a, b, 0.5).y - projection.y[a]);
    expect(bulge(0, 1)).toBeCloseTo(0);
    expect(bulge(0, 4)).toBeGreaterThan(projection.radius);
  });

  it('draws and describes a callout', () => {
    const { frame, summary } = show(raft, 0, [], { callout: { agent: 0, text: 'Times out first' } });
    expect(capture((surface) => drawNetwork(surface, frame)).words).toContain('Times out first');
    expect(summary.description).toContain('Times out first');
  });

  it.each([0, 1, 2, 3, 4])('keeps a callout at agent %d off the logs, nodes and labels', (agent) => {
    const callout = { agent, text: `Agent ${agent} is elected leader for term 2.` };
    function draw(room: { width: number; height: number }) {
      const { frame } = show(exampleScenario('raft'), 0.5, [], { callout }, room);
      const taken = capture((surface) => drawNodes(surface, frame)).result;
      const { length } = capture((surface) => drawNetwork(surface, { ...frame, callout: undefined })).texts;
      const lines = capture((surface) => drawNetwork(surface, frame)).texts.slice(length);
      const boxes = lines.map(({ text, x, y, size }) => textBox(text, x, y, { size, bold: true, fill: '' }));
      return {
        text: lines.map(({ text }) => text).join(' '),
        covered: taken.filter((area) => boxes.some((box) => overlaps(area, box))),
      };
    }
    expect(draw({ width: 640, height: 440 })).toEqual({ text: callout.text, covered: [] });
    expect(draw({ width: 358, height: 170 }).covered).toEqual([]);
  });

  it('gives equal values equal colours within a group of scales', () => {
    const group = {};
    const [first, second] = [0, 1].map(
      () => new ChannelScale({ id: 'x', label: 'X', read: () => [] }, group),
    );
    const wide = first.colours([0, 5, 10], palette);
    expect(second.colours([5, 6], palette).classes[0]).toBe(wide.classes[1]);
  });
});

it('the legend has a triangle for Byzantine agents, also where the nodes are round', () => {
  const scale = new ChannelScale({
    id: 'x',
    label: 'X',
    categories: ['waiting', 'Byzantine'],
    read: () => [],
  });
  expect(scale.colours([0, 1], palette, true).legend.map(({ symbol }) => symbol)).toEqual([
    'circle',
    'triangle',
  ]);
});
