import { describe, expect, it } from 'vitest';
import type { Command } from '../../../src/engine/contract/command.ts';
import { edgeCount } from '../../../src/engine/contract/graph.ts';
import { drawEdges } from '../../../src/app/views/network/draw/drawEdges.ts';
import { markSegment } from '../../../src/app/views/network/draw/frame.ts';
import { MarkSpacing } from '../../../src/app/views/network/draw/markSpacing.ts';
import { collectMarks } from '../../../src/app/views/network/draw/messageMarks.ts';
import { findLayoutSource } from '../../../src/app/views/network/draw/model.ts';
import { drawNetwork } from '../../../src/app/views/network/draw/painter.ts';
import { pick, selectByKey } from '../../../src/app/views/network/draw/pick.ts';
import { pointOnEdge } from '../../../src/app/views/network/draw/projection.ts';
import { gossip, raft } from '../session/helpers.ts';
import { capture } from './helpers.ts';
import { show } from './showNetwork.ts';

describe('network view', () => {
  it('draws each link of the topology once', () => {
    const { data, frame } = show(gossip, 1);
    const { paths } = capture((surface) => drawEdges(surface, frame));
    expect(paths.flatMap(({ d }) => d.match(/M/g))).toHaveLength(edgeCount(data.graph));
  });

  it('lays out a compared run by another’s links, unless it has its own of another topology', () => {
    const [grid, ring, secondRing, complete] = ['grid', 'ring', 'ring', 'complete'].map(
      (id) => show({ ...gossip, agents: 16, topology: { id } }, 0).data,
    );
    const peers = [grid, ring, secondRing, complete];
    const sources = peers.map((data) => peers.findIndex((one) => one === findLayoutSource(data, peers)));
    expect(sources).toEqual([0, 1, 1, 0]);
  });

  it('draws only the pairs that carry traffic on a complete graph', () => {
    expect(show(raft, 0).frame.traffic).toEqual([]);
    const { data, frame } = show(raft, 2);
    const { from, to } = data.recording.messages;
    const used = new Set(
      Array.from(from, (sender, row) => `${sender}>${to[row]}`).filter((_, row) => from[row] !== to[row]),
    );
    expect(new Set(frame.traffic.map((edge) => `${edge.from}>${edge.to}`))).toEqual(used);
  });

  it('explains crashes, drops and partitions in the picture, or in the legend where the nodes are small', () => {
    const faults = (agents: number): Command[] => [
      { time: 1, do: 'crash', agent: 0 },
      { time: 1, do: 'partition', groups: Array.from({ length: agents }, (_, agent) => agent % 2) },
    ];
    const { summary, data } = show(raft, 2, faults(5));
    const { lost, sentAt, endedAt } = data.recording.messages;
    const row = [...lost.keys()].findLast((one) => lost[one] && endedAt[one] < 2) ?? -1;
    const { frame } = show(raft, sentAt[row] + 0.9 * (endedAt[row] - sentAt[row]), faults(5));
    const { words } = capture((surface) => drawNetwork(surface, frame));
    expect(words).toEqual(expect.arrayContaining(['Agent 0 · crashed', 'dropped']));
    const crowded = show({ ...raft, agents: 40 }, 2, faults(40), { layout: 'grid' }).summary;
    const expected = ['Follower', 'Crashed', 'Dropped', 'Partition 2', 'RequestVote (a sample)'];
    expect(crowded.legend.map(({ label }) => label)).toEqual(expect.arrayContaining(expected));
    expect(summary.description).toContain('Crashed: 1 agent.');
  });

  it('slows a fast message during playback and shows it as arrived when stepping', () => {
    const { data, frame } = show({ ...gossip, network: { id: 'constant', meanSeconds: 0.001 } }, 30);
    const options = {
      time: data.recording.messages.sentAt[0] + 0.1,
      minDuration: 0.4,
      sampling: 1,
      onScreen: frame.projection.onScreen,
    };
    expect(collectMarks(data, { ...options, exact: false }).marks[0]).toEqual({
      row: 0,
      progress: expect.closeTo(0.25),
      state: 'moving',
    });
    expect(collectMarks(data, { ...options, exact: true }).marks[0]).toEqual({
      row: 0,
      progress: 1,
      state: 'arrived',
    });
  });

  it('samples heavy traffic and says so', () => {
    const protocol = { id: 'gossip', fanout: 8, periodSeconds: 0.2 };
    const { frame, summary } = show(
      { ...gossip, agents: 100, protocol, environment: { id: 'facts', meanSeconds: 0.5 } },
      4,
    );
    expect(frame.marks.length).toBeGreaterThan(100);
    expect(frame.marks.length).toBeLessThan(400);
    const entry = summary.legend.find(({ label }) => label.endsWith('(a sample)'));
    expect(entry?.help).toMatch(/^Showing 1 in \d+ messages/);
  });

  it('leaves out an arrow that would cover another on its link, and does not bring it back', () => {
    const { data, frame } = show(raft, 2);
    const { from, to, serial } = data.recording.messages;
    const rows = [...from.keys()].filter((row) => from[row] === from[0] && to[row] === to[0]);
    const marksAt = (...places: [row: number, progress: number][]) => ({
      ...frame,
      marks: places.map(([row, progress]) => ({ row: rows[row], progress, state: 'moving' as const })),
    });
    const shown = (marks: { row: number }[]) => marks.map(({ row }) => rows.indexOf(row));
    const spacing = new MarkSpacing();
    const crowded = marksAt([0, 0.95], [1, 0.94], [2, 0.1]);
    expect(shown(spacing.apply(crowded))).toEqual([0, 2]);
    expect(shown(spacing.apply(marksAt([1, 0.99], [2, 0.15])))).toEqual([2]);
    expect(shown(spacing.apply(crowded, serial[rows[1]]))).toEqual([0, 1, 2]);
  });

  it('counts crashed agents where there are too many agents to see them', () => {
    const crashes: Command[] = [3, 4].map((agent) => ({ time: 0.5, do: 'crash', agent }));
    expect(show({ ...gossip, agents: 1500 }, 1, crashes).summary.note).toContain('Crashed agents: 2.');
    expect(show(gossip, 1, crashes).summary.note).not.toContain('Crashed');
  });

  it('selects agents, links and messages by pointer and keyboard', () => {
    const { data, frame } = show(
      { ...gossip, agents: 6, topology: { id: 'ring' }, environment: { id: 'facts', meanSeconds: 0.2 } },
      5.1,
    );
    const { projection } = frame;
    const mark = { ...frame.marks[0], progress: 0.5 };
    const message = { kind: 'message', serial: data.recording.messages.serial[mark.row] };
    const edge = { kind: 'edge', from: 0, to: 1 };
    expect(pick(frame, { x: projection.x[3], y: projection.y[3] })).toEqual({ kind: 'agent', agent: 3 });
    expect(pick({ ...frame, marks: [] }, pointOnEdge(projection, 0, 1, 0.5))).toEqual(edge);
    expect(pick({ ...frame, marks: [mark] }, markSegment(frame, mark)[1])).toEqual(message);
    expect(pick(frame, { x: 0, y: 0 })).toBeNull();
    expect(selectByKey(frame, { kind: 'agent', agent: 0 }, 'ArrowLeft')).toEqual({ kind: 'agent', agent: 5 });
    expect(selectByKey(frame, { kind: 'agent', agent: 0 }, 'ArrowDown')).toEqual(edge);
    expect(selectByKey(frame, null, 'm')).toEqual(message);
  });
});
