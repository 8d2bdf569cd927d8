import { sum } from 'd3';
import { expect, it } from 'vitest';
import { wilson } from '../../../src/analysis/statistics/interval.ts';
import { measureColumn } from '../../../src/app/playground/sideBySide/draw/measures.ts';
import {
  describeRows,
  drawRows,
  roundParts,
  rowsTable,
} from '../../../src/app/playground/sideBySide/draw/rows.ts';
import { recentTraffic } from '../../../src/app/views/network/draw/traffic.ts';
import { teamScenario } from '../../helpers/teams.ts';
import { drive } from '../session/helpers.ts';
import { capture, palette, size } from './helpers.ts';

const END = 400;
const charts = ['environment.allRight', 'architecture.failedByError', 'environment.tokens'];
const sources = ['centralized', 'single'].map((label) => {
  const { data, seek } = drive(teamScenario(label, { environment: { limit: 0 } }));
  seek(END);
  return { label, data, edges: recentTraffic(data, END, 100) };
});
const runs = [...sources, { label: 'unopened', data: undefined, edges: [] }];

const measureAt = (until: number) =>
  charts.flatMap(
    (chart) =>
      measureColumn(
        runs.map(({ data }) => data?.recording),
        chart,
        { horizon: END, until, window: 0 },
      ) ?? [],
  );

it('rows show each run’s metrics at the playhead, with an interval and parts that add up', () => {
  const time = END / 2;
  const [success, failures, tokens] = measureAt(time);
  expect(failures.title).toBe('Why tasks fail');
  sources.forEach(({ data }, row) => {
    const read = (id: string) =>
      sum([data.series(id)].map((one) => one?.values[one.times.findLastIndex((at) => at <= time)]));
    const { value, interval } = success.measurements[row];
    const { low, high } = wilson(value / 100, read('environment.answered-tasks'));
    expect(value).toBe(read('environment.allRight'));
    expect(interval).toEqual([100 * low, 100 * high]);
    expect(failures.measurements[row].value).toBeCloseTo(100 - value);
    expect(sum(tokens.measurements[row].parts)).toBeCloseTo(read('environment.tokens'));
  });
});

it.each([0, END])('rows are drawn, described and tabulated at %d s, wide and narrow', (time) => {
  const comparison = { runs, columns: measureAt(time) };
  const draw = (width: number) =>
    capture((surface) => drawRows(surface, palette, comparison, { ...size, width }));
  expect(draw(960).words).toEqual(expect.arrayContaining(['centralized', 'Orchestrator', 'Starting…']));
  expect(draw(360).words).toEqual(expect.arrayContaining(['single', '5 agents']));
  expect(describeRows(comparison)).toMatch(
    time ? /^centralized, 5 agents: Task success rate \d+% \(/ : /rate –/,
  );
  const { headers, rows } = rowsTable(comparison);
  expect(new Set(rows.map(({ length }) => length))).toEqual(new Set([headers.length]));
});

it('rounded parts sum to the rounded total', () => {
  expect(roundParts([30.6, 32.7])).toEqual([30, 33]);
  expect(roundParts([0, 10.4, 20.3, 5.2])).toEqual([0, 11, 20, 5]);
});
