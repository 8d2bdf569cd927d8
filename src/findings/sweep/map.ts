/** A question's map, whose rows are the presets of one of its parameters. */
import { axisPhrase, formatTick, inSentence } from '../../analysis/studies/sweep/format.ts';
import { allDesigns, sweptValues } from '../../analysis/studies/sweep/sweep.ts';
import { roundNoise } from '../../document/quantity.ts';
import type { PointVerdict } from '../judge.ts';
import type { DesignMap, MapCell, MapRows } from '../map/map.ts';
import type { Column, SweepTable, Result } from './comparison.ts';

interface SweepMapOptions {
  /** The design of each run on screen, which has that run's colour. */
  runs: readonly (string | undefined)[];
  /** The id of the design whose values are shaded. A sole design always is. */
  shaded?: string;
}

/** `comparisons` has one for each row. */
export function mapComparisons(
  rows: MapRows,
  comparisons: readonly SweepTable[],
  { runs, shaded }: SweepMapOptions,
): DesignMap {
  const [{ sweep }] = comparisons;
  const { axis, metric } = sweep;
  const designs = allDesigns(sweep);
  const ids = designs.map(({ id }) => id);
  const colours = [...runs, ...ids.filter((id) => !runs.includes(id))];
  const lineOf = ({ design }: Result): number => ids.indexOf(design.id);
  function verdictOf({ verdict }: Column): PointVerdict | undefined {
    if (!verdict) return undefined;
    const { kind, leader, rival } = verdict;
    return kind === 'winner'
      ? { kind, line: lineOf(leader) }
      : { kind, lines: [lineOf(leader), lineOf(rival)] };
  }
  const cellOf = (column: Column): MapCell => ({
    isFinal: column.isComplete,
    results: ids.map((id) => {
      const result = column.results.find(({ design }) => design.id === id);
      return result && { ...result, seeds: result.sample.outcomes.length };
    }),
    verdict: verdictOf(column),
  });
  const values = sweptValues(axis);
  const shown = ids.findIndex((id) => id === shaded || ids.length === 1);
  return {
    measure: metric,
    designs: designs.map(({ id, label, unranked }) => ({
      label,
      unranked,
      colourIndex: colours.indexOf(id),
    })),
    shaded: shown < 0 ? undefined : shown,
    rows,
    columns: {
      direction: axis.increase ?? (axis.path === 'agents' ? `More ${inSentence(axis.label)}` : axis.label),
      heading: axis.label,
      ticks: values.map((at) => ({
        label: formatTick(axis, at),
        value: roundNoise(at * (axis.displayFactor ?? 1)),
        phrase: axisPhrase(axis, at),
      })),
    },
    cells: comparisons.map(({ columns }) => columns.filter(({ at }) => values.includes(at)).map(cellOf)),
  };
}
