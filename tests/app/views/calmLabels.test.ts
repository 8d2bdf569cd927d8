import { expect, it } from 'vitest';
import { placeGaps } from '../../../src/app/views/charts/draw/annotations.ts';
import { layOutChart, wrapName } from '../../../src/app/views/charts/draw/layout.ts';
import type { LegendItem } from '../../../src/app/views/drawing/draw/legend.ts';
import { fitLegend } from '../../../src/app/views/drawing/draw/slideLegend.ts';
import { withoutRepeats } from '../../../src/app/views/network/draw/drawNames.ts';
import { drawNodes } from '../../../src/app/views/network/draw/drawNodes.ts';
import { glyphsThatFit } from '../../../src/app/views/network/draw/glyphs.ts';
import { partial } from '../../helpers/partial.ts';
import { examples } from '../../../src/content/examples/index.ts';
import type { Scenario } from '../../../src/engine/contract/scenario.ts';
import { capture } from './helpers.ts';
import { show } from './showNetwork.ts';

it('lines that lack the same point share one cross', () => {
  const gaps = [1, 1, 2].map((x, run) => ({ x, colour: { run } }));
  const spec = { x: { label: 'Agents' }, y: { label: 'Match' }, series: [], gaps };
  const crosses = placeGaps(layOutChart(spec, { width: 300, height: 200 }));
  expect(crosses.map(({ colour }) => colour)).toEqual(['soft', { run: 2 }]);
});

it('a name breaks neither in a bracket nor before a unit', () => {
  expect(wrapName('Graph G(n, many links)')).toEqual(['Graph', 'G(n, many links)']);
  expect(wrapName('1,500 ms wait')).toEqual(['1,500 ms', 'wait']);
});

it('a caption that many agents share is written once', () => {
  const shown = (captions: string[]) => captions.map((_, agent) => withoutRepeats(captions, agent));
  const few = ['leads', 'waits', 'waits', 'waits', 'waits'];
  expect(shown(few)).toEqual(few);
  expect(shown([...few, 'waits'])).toEqual(['leads', 'waits (5 agents)', '', '', '', '']);
});

it('types of message add no row to a legend, and states are never folded for them', () => {
  const list = (mark: LegendItem['mark'], length: number): LegendItem[] =>
    Array.from({ length }, (_, i) => ({ label: `Entry no ${i}`, mark, colour: 'blue' }));
  const messages = list('comet', 4);
  expect(fitLegend([...messages, ...list('symbol', 4)]).rest).toEqual(messages.slice(2));
  expect(fitLegend([...messages, ...list('symbol', 8)]).rest).toEqual([]);
  expect(fitLegend(list('line', 12)).rest).toEqual([]);
});

it.each([
  [4, true],
  [10, false],
])('with %i agents, a shared state is written beside each: %s', (agents, isWritten) => {
  const scenario = { ...(examples.find(({ id }) => id === 'raft')?.document.scenario as Scenario), agents };
  const { frame } = show({ ...scenario, protocol: { id: 'multi-paxos' } }, 1);
  const { words } = capture((surface) => drawNodes(surface, frame));
  expect(words.some((text) => text.endsWith('· leader'))).toBe(true);
  expect(words.some((text) => text.endsWith('· acceptor'))).toBe(isWritten);
});

it('crosses that would touch are one, which keeps the colour of a single line', () => {
  const gaps = [
    [90, 0],
    [31, 0],
    [32, 1],
    [91, 0],
  ].map(([x, run]) => ({ x, colour: { run } }));
  const x = { label: 'Agents', domain: [0, 100] } as const;
  const layout = layOutChart({ x, y: { label: 'Match' }, series: [], gaps }, { width: 300, height: 200 });
  expect(placeGaps(layout).map(({ colour }) => colour)).toEqual(['soft', { run: 0 }]);
});

it('a crowded legend keeps its states and folds all messages', () => {
  const list = (mark: LegendItem['mark']): LegendItem[] =>
    Array.from({ length: 8 }, (_, i) => ({ label: `Entry ${i}`, mark, colour: 'blue' }));
  const [states, messages] = [list('symbol'), [...list('comet'), ...list('arrow')]];
  expect(fitLegend([...states, ...messages])).toEqual({ shown: states, rest: messages });
});

it.each([
  [180, true],
  [600, false],
])('in a star %i px high, the hub’s caption moves to the corner: %s', (height, isInCorner) => {
  const fedavg = examples.find(({ id }) => id === 'fedavg')?.document.scenario as Scenario;
  const scenario = { ...fedavg, agents: 18, faults: [{ id: 'byzantine' }] };
  const { frame } = show(scenario, 12, [], {}, { width: 630, height });
  const { texts } = capture((surface) => drawNodes(surface, frame));
  const captions = texts.filter(({ text }) => text.includes('pulled'));
  expect(captions.map(({ x }) => x < 10)).toEqual([isInCorner]);
});

it.each([
  { radius: 12, kinds: ['pie', 'number'], shown: ['pie'] },
  { radius: 12, kinds: ['number'], shown: ['number'] },
  { radius: 20, kinds: ['pie', 'number'], shown: ['pie', 'number'] },
] as const)('of $kinds, a node of radius $radius shows $shown', ({ radius, kinds, shown }) => {
  const glyphs = glyphsThatFit(
    kinds.map((kind) => partial({ kind })),
    radius,
  );
  expect(glyphs.map(({ kind }) => kind)).toEqual(shown);
});
