import { describe, expect, it } from 'vitest';
import { fitAxis } from '../../../src/app/views/charts/draw/axis.ts';
import { barsTable, describeBars } from '../../../src/app/views/eachAgent/draw/describe.ts';
import { drawBars } from '../../../src/app/views/eachAgent/draw/draw.ts';
import {
  type AgentGroup,
  agentOf,
  barAt,
  findBar,
  layOutBars,
  moveBar,
  tipOf,
} from '../../../src/app/views/eachAgent/draw/layout.ts';
import { steadyLimits } from '../../../src/app/views/eachAgent/draw/limits.ts';
import { Ranking } from '../../../src/app/views/eachAgent/draw/ranking.ts';
import { capture, palette, size } from './helpers.ts';

const groupOf = (values: ArrayLike<number>, run = 0): AgentGroup => ({
  run,
  label: `Run ${run}`,
  colour: run,
  ranking: new Ranking(Float32Array.from(values)),
  nameAgent: (agent) => `Agent ${agent}`,
  isHub: () => false,
});

const layOut = (...groups: AgentGroup[]) =>
  layOutBars(groups, fitAxis({ label: 'Queue' }, [steadyLimits(groups)], 'y'), size);

function draw(layout: ReturnType<typeof layOut>, agent = -1) {
  const selected = findBar(layout, { run: 0, agent });
  return capture((surface) => drawBars(surface, palette, layout, { selected }));
}

describe('the bars of Each agent', () => {
  it('are sorted, with ties in the agents’ order, and without agents that have no value', () => {
    const group = groupOf([2, NaN, 5, 2, -1, Infinity]);
    const { ranking } = group;
    expect([0, 1, 2, 3].map((rank) => ranking.agentAt(rank))).toEqual([2, 0, 3, 4]);
    expect([0, 1, 2, 3, 4, 5, 6].map((agent) => ranking.rankOf(agent))).toEqual([1, -1, 0, 2, 3, -1, -1]);
    expect(barsTable([group], 'Queue', 'now')).toEqual({
      headers: ['Run', 'Rank', 'Agent', 'Queue (now)'],
      rows: [
        ['Run 0', 1, 'Agent 2', 5],
        ['Run 0', 2, 'Agent 0', 2],
        ['Run 0', 3, 'Agent 3', 2],
        ['Run 0', 4, 'Agent 4', -1],
      ],
      runs: [0, 0, 0, 0],
    });
  });

  it('name the extremes and the selected agent, and count agents that tie', () => {
    const layout = layOut(groupOf([1, 9, 4, 1, 6]));
    expect(draw(layout, 2).words).toEqual(['Agent 1: 9', 'Agent 2: 4', '2 agents: 1', '5 agents, sorted']);
    expect(describeBars(layout, 'now')).toContain('Highest: Agent 1, 9. Median: 4. Lowest: 2 agents, 1.');
  });

  it('name nobody if all read the same, and say so if none has a value', () => {
    expect(draw(layOut(groupOf([15.1, 15.2, 14.9]))).words).toEqual(['All 3: 15', '3 agents, sorted']);
    expect(draw(layOut(groupOf([NaN, NaN]))).words).toEqual(['No values']);
  });

  it('become an area in which one agent among 100,000 is seen and can be clicked', () => {
    const values = new Float32Array(100_000).fill(1);
    values[777] = 100;
    const layout = layOut(groupOf(values));
    const { paths, words } = draw(layout);
    expect(words).toContain('Agent 777: 100');
    const outline = paths.find(({ width }) => width === 2)?.d ?? '';
    expect(outline.startsWith(`M${layout.plot.x.toFixed(1).replace('.0', '')},${layout.plot.y}L`)).toBe(true);
    expect(outline.split('L').length).toBeLessThan(3 * size.width);
    expect(agentOf(barAt(layout, { x: layout.plot.x + 2, y: 0 })!)).toEqual({ run: 0, agent: 777 });
  });

  it('share one scale between runs, and are reached by pointer and keys', () => {
    const layout = layOut(groupOf([1, 4, 2]), groupOf([4, 8], 2));
    const [first, second] = [findBar(layout, { run: 0, agent: 1 })!, findBar(layout, { run: 2, agent: 0 })!];
    expect(tipOf(layout, first).y).toBe(tipOf(layout, second).y);
    expect(barAt(layout, tipOf(layout, second))).toEqual(second);
    const press = (...keys: string[]) =>
      agentOf(keys.reduce<typeof first | undefined>((bar, key) => moveBar(layout, bar, key), undefined)!);
    expect(press('ArrowRight')).toEqual({ run: 0, agent: 1 });
    expect(press('ArrowRight', 'ArrowRight')).toEqual({ run: 0, agent: 2 });
    expect(press('End', 'ArrowRight', 'ArrowDown')).toEqual({ run: 2, agent: 0 });
    expect(moveBar(layout, first, 'Tab')).toBeUndefined();
  });

  it('keep their scale until they outgrow it or are dwarfed by it, and during a drag', () => {
    const after = (highest: number, isHeld = false) => steadyLimits([groupOf([highest])], [0, 10], isHeld)[1];
    expect({
      fallen: after(5),
      idle: after(0),
      grown: after(12),
      dwarfed: after(2),
      held: after(2, true),
    }).toEqual({
      fallen: 10,
      idle: 10,
      grown: 12,
      dwarfed: 2,
      held: 10,
    });
  });
});
