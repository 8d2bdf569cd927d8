import { lab } from 'd3';
import { expect, it } from 'vitest';
import { overlaps } from '../../../../src/app/views/drawing/draw/surface.ts';
import { centreOf, layOutMap } from '../../../../src/app/views/sweep/draw/layout.ts';
import { drawMap } from '../../../../src/app/views/sweep/draw/map.ts';
import { judgePoint } from '../../../../src/findings/judge.ts';
import type { DesignMap, MapCell } from '../../../../src/findings/map/map.ts';
import { capture, palette, size } from '../helpers.ts';

const SEEDS = 12;

/** One row of a map: each design's percentage with 2, 4, 8, … agents, or null where its runs do not finish. */
type Row = Record<string, (number | null)[]>;

function cellOf(means: (number | null)[]): MapCell {
  const results = means.map((mean) => ({ outcomes: mean === null ? [] : Array<number>(SEEDS).fill(mean) }));
  return {
    isFinal: true,
    results: means.map((mean) => ({
      mean: mean ?? NaN,
      half: 0,
      seeds: SEEDS,
      unfinished: mean === null ? SEEDS : 0,
    })),
    verdict: means.length > 1 ? judgePoint(results, { better: 'more', isPercent: true }) : undefined,
  };
}

function mapOf(...rows: Row[]): DesignMap {
  const designs = Object.keys(rows[0]).map((label, colourIndex) => ({ label, colourIndex }));
  const sizes = rows[0].A.map((_, column) => 2 ** (column + 1));
  return {
    measure: { label: 'Score', unit: '%', better: 'more' },
    designs,
    shaded: designs.length === 1 ? 0 : undefined,
    rows: {
      label: 'Load',
      heading: 'Load',
      ticks: rows.map((_, value) => ({ label: `Row ${value}`, value })),
    },
    columns: {
      direction: 'More agents',
      heading: 'Agents',
      ticks: sizes.map((value) => ({ label: String(value), value, phrase: `${value} agents` })),
    },
    cells: rows.map((row) =>
      sizes.map((_, column) => cellOf(Object.values(row).map((means) => means[column]))),
    ),
  };
}

function draw(map: DesignMap, room = size, dot = { row: 0, column: 0 }) {
  const layout = layOutMap(map, palette, room, dot);
  return { layout, ...capture((surface) => drawMap(surface, layout, { dot, hint: 'Drag the dot' })) };
}

it('shades a larger lead more deeply, and hatches no lead', () => {
  const [cells] = draw(mapOf({ A: [55, 55, 70, 95, 50], B: [50, 50, 50, 50, 50] })).layout.look.cells;
  const [first, ...others] = cells.map(({ fill }) => lab(fill).l);
  expect(others[0]).toBe(first);
  expect(others[1]).toBeLessThan(first);
  expect(others[2]).toBeLessThan(others[1]);
  expect(cells[4]).toMatchObject({ fill: palette.paper, isHatched: true });
});

it('labels each region with its winner and largest lead, or with why it has none', () => {
  const { words } = draw(mapOf({ A: [80, 60, 99], B: [50, 50, 99] }, { A: [1, 30, null], B: [1, 50, null] }));
  expect(words).toEqual(
    expect.arrayContaining([
      'A',
      'up to 30 points better',
      'B',
      'up to 20 points better',
      'Both succeed',
      'No result',
    ]),
  );
  expect(words).toContain('Both fail');
});

it('keeps a label clear of the dot', () => {
  const dot = { row: 0, column: 1 };
  const { layout } = draw(mapOf({ A: [80, 80, 80, 20], B: [50, 50, 50, 50] }), size, dot);
  const spot = { ...centreOf(layout.findRect(dot)), width: 1, height: 1 };
  expect(layout.labels.map(({ title }) => title)).toEqual(['A', 'B']);
  expect(layout.labels.filter(({ box }) => overlaps(box, spot))).toEqual([]);
});

it('names a winner in a key if its region has no room for that', () => {
  const table = { A: [80, 80, 80, 80, 20], Monolith: [50, 50, 50, 50, 50] };
  const { words } = draw(mapOf(table), { width: 260, height: 120 });
  expect(words).toContain('Monolith');
  expect(words).not.toContain('Drag the dot');
});

it('prints a single design’s values in wide cells, or else those of the dot’s column, and parts them at 50%', () => {
  const map = mapOf({ A: [10, 40, 70, 90] }, { A: [20, 60, 80, null] });
  const wide = draw(map);
  expect(wide.words).toEqual(expect.arrayContaining(['10%', '40%', '70%', '90%', '20%', '60%', '80%', '–']));
  expect(wide.layout.look.cells[0].map(({ region }) => region)).toEqual(['low', 'low', 'high', 'high']);
  const narrow = draw(map, { width: 220, height: 160 }, { row: 0, column: 1 });
  expect(narrow.words.filter((word) => word.endsWith('%'))).toEqual(['40%', '60%']);
});

it('gives a tie no fill, since the design that has the text’s colour is grey', () => {
  const map = mapOf({ A: [80, 10, 10, 50], B: [10, 80, 10, 50], C: [10, 10, 80, 50] });
  const [cells] = draw(map).layout.look.cells;
  expect(cells.map(({ fill }) => fill === palette.paper)).toEqual([false, false, false, true]);
  expect(cells.map(({ isHatched = false }) => isHatched)).toEqual([false, false, false, true]);
});
