import { range } from 'd3';
import { describe, expect, it } from 'vitest';
import { drawPixels } from '../../../src/app/views/drawing/draw/pixels.ts';
import { drawNetwork } from '../../../src/app/views/network/draw/painter.ts';
import { pick } from '../../../src/app/views/network/draw/pick.ts';
import {
  hiddenPictureScenario,
  hiddenPictureTopologies,
} from '../../../src/content/examples/hiddenPictureScenario.ts';
import type { Command } from '../../../src/engine/contract/command.ts';
import type { Scenario } from '../../../src/engine/contract/scenario.ts';
import { run } from '../../../src/node/package/index.ts';
import { capture, size } from './helpers.ts';
import { show } from './showNetwork.ts';

function toggle(id: string, time: number, value = true): Command {
  const [path] = (['faults', 'remedies'] as const).flatMap((family) =>
    (hiddenPictureScenario[family] ?? []).flatMap((choice, at) =>
      choice.id === id ? `${family}.${at}.enabled` : [],
    ),
  );
  return { time, do: 'set', path, value };
}

function draw(time: number, commands: Command[] = [], changes: Partial<Scenario> = {}, room = size) {
  const { frame, summary } = show(
    { ...hiddenPictureScenario, ...changes },
    time,
    commands,
    { layout: 'grid' },
    room,
  );
  return {
    frame,
    legend: summary.legend.map(({ label }) => label),
    ...capture((surface) => drawNetwork(surface, frame)),
  };
}

it('a pixel’s opacity follows its weight, and equal pixels join only within a row', () => {
  const weights = [-1, 1, 2, 1, 0.4, 0, Number.NaN, 0, 0];
  expect(capture((surface) => drawPixels(surface, weights, { x: 15, y: 15 }, 30, 'blue')).paths).toEqual([
    { fill: 'blue', opacity: 1, d: 'M10,0h20v10h-20ZM0,10h10v10h-10Z' },
    { fill: 'blue', opacity: 0.5, d: 'M10,10h10v10h-10Z' },
  ]);
});

describe('tiles', () => {
  it('are blue for exactly the agents that have the picture', () => {
    const times = [5.5, 19.5, 30.5];
    const blue = times.map((time) => {
      const { classes, styles } = draw(time).frame.colours;
      return classes.filter((index) => styles[index].fill === 'blue').length;
    });
    expect(blue).toEqual(
      times.map((seconds) => run(hiddenPictureScenario, { seconds }).measures['environment.have']),
    );
    expect(blue[2]).toBeGreaterThan(blue[0]);
  });

  it.each([1, 2, 3, 7, 48, 128])('of %i agents fit a phone without overlap, whoever is linked', (agents) => {
    const room = { width: 358, height: 320 };
    const [first, ...others] = Object.values(hiddenPictureTopologies).map(
      (topology) => draw(1, [], { agents, topology }, room).frame.projection,
    );
    expect(others).toEqual([first, first]);
    const { x, y, radius } = first;
    expect(radius).toBeGreaterThan(9);
    for (const a of range(agents)) {
      expect(Math.min(x[a], y[a], room.width - x[a], room.height - y[a])).toBeGreaterThan(radius);
      const distances = range(a).map((b) => Math.max(Math.abs(x[a] - x[b]), Math.abs(y[a] - y[b])));
      expect(Math.min(...distances)).toBeGreaterThan(2 * radius);
    }
  });

  it.each([
    ['slow', 'Straggler'],
    ['byzantine', 'What a liar sends'],
    ['garbled', 'Lost message'],
    ['crash', 'Crashed'],
  ])('show the fault %s while it lasts', (id, entry) => {
    const commands = [toggle(id, 2), toggle(id, 8, false)];
    expect([1.5, 4, 7.5, 30].map((time) => draw(time, commands).legend.includes(entry))).toEqual([
      false,
      true,
      true,
      false,
    ]);
  });

  it('label each liar, and show the links that repair crashes', () => {
    expect(draw(3, [toggle('byzantine', 1)]).words).toEqual(['Liar', 'Liar']);
    expect(draw(7, [toggle('crash', 1), toggle('heal', 2)]).legend).toContain('Repair link');
  });

  it('can be picked at their corners', () => {
    const { frame } = draw(1);
    const { x, y, radius } = frame.projection;
    expect(pick(frame, { x: x[9] + radius, y: y[9] + radius })).toEqual({ kind: 'agent', agent: 9 });
  });
});
