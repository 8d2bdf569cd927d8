import { expect, it } from 'vitest';
import { explainEmptyChart } from '../../../src/app/playground/charts/store/emptyChart.ts';
import { fitPercentages } from '../../../src/app/playground/scaling/draw/axisShape.ts';

it.each([
  { values: [62.6, 63.4], domain: [50, 75] },
  { values: [99.5, 100], domain: [90, 100] },
  { values: [62, 68], domain: [60, 70] },
])('percentages $values get the axis $domain', ({ values, domain }) => {
  expect(fitPercentages(values).domain).toEqual(domain);
});

it.each([
  { episodes: 0, alive: 1, note: 'No episode has ended yet' },
  { episodes: 2, alive: 0, note: 'No results: every agent is down' },
  { episodes: 2, alive: 1, note: 'Too few results to plot yet' },
])('an empty chart says "$note"', ({ episodes, alive, note }) => {
  const counter = { id: 'episodes', label: 'Episodes', unit: '', help: '', axis: 'episode' } as const;
  expect(explainEmptyChart([counter], (id) => (id === counter.id ? episodes : alive))).toBe(note);
});
