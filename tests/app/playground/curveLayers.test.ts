import { expect, it } from 'vitest';
import { curveChart } from '../../../src/app/playground/scaling/draw/curveChart.ts';
import { layOutChart } from '../../../src/app/views/charts/draw/layout.ts';
import type { CurveLayer } from '../../../src/findings/answer.ts';

const line = { label: 'Team', colour: { run: 0 }, x: [1, 2, 4], y: [1, 2, 3] };

const layOut = (...layers: CurveLayer[]) =>
  layOutChart(
    curveChart({ x: { label: 'Agents' }, y: { label: 'Output' }, lines: [line], dots: [], layers }),
    { width: 400, height: 300 },
  );

it('draws measurements after the lines, unjoined, with a whisker only where one is given', () => {
  const points = [
    { x: 1, y: 1 },
    { x: 4, y: 5, low: 3, high: 7 },
  ];
  const { series } = layOut({ kind: 'measured', label: 'Real', symbol: 'diamond', points });
  expect(series).toMatchObject([line, { mark: 'points', symbol: 'diamond', high: [NaN, 7] }]);
});

it('widens both axes for a forecast’s range', () => {
  const { x, y } = layOut({ kind: 'forecast', from: { x: 4, y: 3 }, to: { x: 8, y: 6, low: 4, high: 9 } });
  expect(x.domain[1]).toBeGreaterThanOrEqual(8);
  expect(y.domain[1]).toBeGreaterThanOrEqual(9);
});

it('marks unfinished sizes beyond a line’s end, with one note', () => {
  const sizes = [8, 16].map((x) => ({ x, colour: line.colour }));
  const { x, spec } = layOut({ kind: 'unfinished', sizes, note: 'Runs stall.' });
  expect(x.domain[1]).toBeGreaterThanOrEqual(16);
  expect(spec).toMatchObject({ gaps: sizes, note: '× Runs stall.' });
});

it('keeps a band around its line between the points that have an interval', () => {
  const undrawn = { low: [11, NaN, 1, NaN], high: [13, NaN, 7, NaN] };
  const bent = { ...line, x: [1, 2, 3, 4], y: [12, 6, 4, 3], undrawn };
  const axes = { x: { label: 'Agents' }, y: { label: 'Time' } };
  const { series } = curveChart({ ...axes, lines: [bent], dots: [], layers: [], showsNoise: true });
  expect(series).toMatchObject([{ low: [11, 4, 1, NaN], high: [13, 8, 7, NaN], undrawn }]);
});
