import { median, range } from 'd3';
import { describe, expect, it } from 'vitest';
import type { LegendItem } from '../../../src/app/views/drawing/draw/legend.ts';
import { condenseItems } from '../../../src/app/views/drawing/draw/mergedLegend.ts';
import { ORANGE } from '../../../src/app/views/drawing/draw/palette.ts';
import { foldToOneLine, splitMinor } from '../../../src/app/views/drawing/draw/slideLegend.ts';
import type { Size } from '../../../src/app/views/drawing/draw/surface.ts';
import type { GetFigure } from '../../../src/app/views/export/draw/figure.ts';
import { stackUnderInset } from '../../../src/app/views/export/draw/inset.ts';
import { fitPanes } from '../../../src/app/views/export/draw/panes.ts';
import { drawEdges } from '../../../src/app/views/network/draw/drawEdges.ts';
import { drawNetwork } from '../../../src/app/views/network/draw/painter.ts';
import {
  findTypicalAgent,
  hasRoomForTiles,
  matchOf,
} from '../../../src/app/views/network/draw/tiles/loupe.ts';
import { hiddenPictureScenario } from '../../../src/content/examples/hiddenPictureScenario.ts';
import type { Command } from '../../../src/engine/contract/command.ts';
import { topologies } from '../../../src/engine/modules/topologies/index.ts';
import topologyIcons from '../../../src/worker/topologyIcons.ts';
import { gossip } from '../session/helpers.ts';
import { capture, palette } from './helpers.ts';
import { show } from './showNetwork.ts';

const pane = { width: 200, height: 400 };

function showDiscs(commands: Command[] = [], room = pane) {
  const scenario = { ...hiddenPictureScenario, topology: { id: 'ring' } };
  return show(scenario, 20, commands, { showsTopology: true, isBare: true }, room);
}

describe('discs above a loupe', () => {
  it('replace tiles only where those would be too small', () => {
    expect([8, 48].map((agents) => hasRoomForTiles(agents, pane))).toEqual([true, false]);
  });

  it.each([pane, { width: 85, height: 120 }, { width: 308, height: 240 }])(
    'stay apart and inside a pane of $width × $height',
    (room) => {
      const { x, y, radius, loupe } = showDiscs([], room).frame.projection;
      expect(Math.min(...x, ...y)).toBeGreaterThan(radius);
      expect(Math.max(...x) + radius).toBeLessThan(room.width);
      expect(Math.max(...y) + radius).toBeLessThan(loupe!.y);
      expect(loupe!.y + loupe!.height).toBeLessThan(room.height);
    },
  );

  it('enlarge a guess of median quality, and say so in words', () => {
    const { frame, summary } = showDiscs();
    const match = matchOf(frame, findTypicalAgent(frame)!);
    expect(match).toBeCloseTo(median(range(frame.data.n), (agent) => matchOf(frame, agent))!, 1);
    expect(capture((surface) => drawNetwork(surface, frame)).words).toEqual(['Typical guess: unclear']);
    expect(summary.description).toContain(`a match of ${Math.round(100 * match)}%, unclear.`);
  });

  it('tell liars from the agents whom they deceive, and never enlarge a liar', () => {
    const fault = hiddenPictureScenario.faults!.findIndex(({ id }) => id === 'byzantine');
    const { frame, summary } = showDiscs([
      { time: 0, do: 'set', path: `faults.${fault}.enabled`, value: true },
    ]);
    const orange = summary.legend.filter(
      ({ mark, colour }) => mark === 'symbol' && colour === palette.series[ORANGE],
    );
    expect(orange.map(({ label, symbol }) => [label, symbol])).toEqual([
      ['Wrong', undefined],
      ['Liar', 'triangle'],
    ]);
    expect(frame.byzantine[findTypicalAgent(frame)!]).toBe(0);
  });
});

it('a compared complete graph has all its links before any is used', () => {
  const scenario = { ...gossip, agents: 8, topology: { id: 'complete' } };
  const { frame } = show(scenario, 0, [], { showsTopology: true });
  const { paths } = capture((surface) => drawEdges(surface, frame));
  expect(paths.flatMap(({ d }) => d.match(/M/g))).toHaveLength(28);
});

it('every topology has an icon of its own', () => {
  const icons = [...topologies.keys()].map((id) => topologyIcons[id]!.links);
  expect(new Set(icons).size).toBe(topologies.size);
  expect(icons.join()).not.toContain('NaN');
  expect(topologyIcons.star!.links.match(/M50 50L/g)).toHaveLength(8);
});

describe('the legend of ticked networks', () => {
  const items: LegendItem[] = [
    { label: 'Follower', mark: 'symbol', colour: 'grey' },
    { label: 'Vote', mark: 'arrow', head: 'solid', colour: 'pink' },
    { label: 'Votes so far', mark: 'pips', colour: 'black' },
    { label: 'Backup', mark: 'symbol', colour: 'grey' },
    { label: 'Primary', mark: 'symbol', colour: 'black' },
    { label: 'Prepare', mark: 'comet', colour: 'pink' },
    { label: 'Lie', mark: 'comet', head: 'burst', colour: 'orange' },
  ];
  const split = (width: number) => {
    const { shown, rest } = splitMinor(foldToOneLine(condenseItems(items), width));
    return [shown, rest].map((entries) => entries.map(({ label }) => label));
  };

  it('merges what looks alike, and keeps the rest behind a button', () => {
    expect(split(630)).toEqual([
      ['Follower', 'Primary', 'Message', 'Lie'],
      ['Backup', 'Votes so far', 'Vote', 'Prepare'],
    ]);
  });

  it('keeps the agents’ states on a short line', () => {
    expect(split(240)[0]).toEqual(['Follower', 'Primary']);
  });
});

describe('an export', () => {
  const figureOf =
    (name: string): GetFigure =>
    (size: Size = pane) => ({
      title: name,
      caption: '',
      palette,
      legend: [],
      size,
      draw: (surface) => surface.text(`${name} ${size.width}×${size.height}`, 0, 0, { fill: 'black' }),
      tables: {},
    });

  it('has the network above the scene, in images and in a video', () => {
    const figure = stackUnderInset(figureOf('Network'), figureOf('Maze'), { width: 200, height: 500 });
    expect(capture((surface) => figure.draw(surface)).words).toEqual(['Network 200×200', 'Maze 200×300']);
    expect(capture((surface) => figure.drawFrame?.(surface)).words).toHaveLength(2);
  });

  it('says the measure once, and why a run has no figure', () => {
    const measure = { title: 'Time', basis: '', said: 'until all know' };
    const headers = [
      { run: 0, runName: 'Grid', header: { value: '14 s', measure: measure.said } },
      { run: 1, runName: 'Ring', header: { value: '–', measure: 'Over 53 s', absence: 'Over 53 s' } },
    ];
    const panes = { pictures: headers.map(({ runName }) => figureOf(runName)), headers, palette };
    const { block } = fitPanes(
      panes,
      { columns: 2, titles: 'centred', measure },
      { width: 600, height: 400 },
    );
    const { words } = capture((surface) => block.draw(surface, { x: 0, y: 0 }));
    expect(words.filter((word) => !word.includes('×'))).toEqual([
      'Time',
      'Grid',
      '14 s',
      'Ring',
      'Over 53 s',
    ]);
  });
});
