import { expect, it } from 'vitest';
import type { LegendItem } from '../../../src/app/views/drawing/draw/legend.ts';
import { choosePanels, dropFillers } from '../../../src/app/views/environment/draw/layout.ts';
import type { Panel } from '../../../src/app/views/environment/draw/panel.ts';
import { SteadyLegend } from '../../../src/app/views/drawing/draw/steadyLegend.ts';

const panels = [{ title: 'Map', main: true }, { title: 'Payoffs', main: true }, { title: 'Log' }] as Panel[];
const map = { kind: 'grid', label: 'Map' } as const;
const payoffs = { kind: 'matrix', label: 'Payoffs' } as const;

it.each([
  { chosen: 'Log', edited: undefined, shown: ['Log'] },
  { chosen: 'Unknown', edited: undefined, shown: ['Map', 'Payoffs'] },
  { chosen: 'Overview', edited: map, shown: ['Map'] },
  { chosen: 'Overview', edited: payoffs, shown: ['Map', 'Payoffs'] },
  { chosen: 'Log', edited: payoffs, shown: ['Payoffs'] },
])('shows $shown for the choice $chosen while editing $edited.label', ({ chosen, edited, shown }) => {
  const room = { width: 800, height: 600 };
  expect(choosePanels(panels, room, chosen, edited).map(({ title }) => title)).toEqual(shown);
});

it('leaves out the panels that only fill room when runs are compared', () => {
  expect(dropFillers(panels, 1)).toEqual(panels);
  expect(dropFillers(panels, 2)).toEqual(panels.slice(0, 2));
  expect(dropFillers(panels.slice(2), 3)).toEqual(panels.slice(2));
});

it('leaves out the panels that yield when runs are compared, but never all', () => {
  const yielding = panels.map((panel) => ({ ...panel, yields: true }));
  expect(dropFillers([yielding[0], panels[1]], 2)).toEqual([panels[1]]);
  expect(dropFillers(yielding, 2)).toEqual([yielding[0]]);
});

it('keeps one legend entry for a ramp whose range changes', () => {
  const ramp = (label: string): LegendItem => ({ label, quantity: 'Value', mark: 'ramp', colour: 'blue' });
  const legend = new SteadyLegend();
  legend.update([ramp('0 to 1')], 0, true);
  expect(legend.update([ramp('0 to 5')], 1, true)).toEqual([ramp('0 to 5')]);
});
