import { expect, it } from 'vitest';
import { placeGaps } from '../../../src/app/views/charts/draw/annotations.ts';
import { layOutChart, wrapName } from '../../../src/app/views/charts/draw/layout.ts';
import { withoutRepeats } from '../../../src/app/views/network/draw/drawNames.ts';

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
