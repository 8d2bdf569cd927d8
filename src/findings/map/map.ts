/** The map of “When?”: the results of every design over a grid of two settings. */
import { max, min } from 'd3';
import type { SweepMetric } from '../../analysis/studies/sweep/sweep.ts';
import { formatPlotted } from '../../document/format.ts';
import type { PointVerdict } from '../judge.ts';
import { fallsShort, isLowerBound, markBound, type Served } from '../../analysis/statistics/leftOut.ts';
import type { Compared } from '../../analysis/studies/scaling/experiment.ts';

export interface MapTick {
  label: string;
  /** As a table has it, in the unit of its axis's `heading`. */
  value: number | string;
  /** It varies the row above it, as a remedy does. */
  isVariation?: boolean;
}

export interface MapRows {
  label: string;
  heading: string;
  /** From the top down. */
  ticks: readonly MapTick[];
  /** The rows are named cases, and have no order. */
  isList?: boolean;
}

export interface MapColumns {
  /** What happens to the right: "More agents". */
  direction: string;
  heading: string;
  /** A `phrase` follows "with": "8 agents". */
  ticks: readonly (MapTick & { phrase: string })[];
}

export interface MapDesign {
  label: string;
  colourIndex: number;
}

/** One design in one cell. `half` is the half-width of the mean's interval. Both are NaN if there is no result. */
export interface MapResult extends Served {
  mean: number;
  half: number;
  seeds: number;
  unfinished: number;
  /** The mean is a time that only says how long the runs were. */
  isRunLength?: boolean;
  /** Its number of agents, if its topology has rounded the one that was asked for. */
  ranWith?: number;
}

export interface MapCell {
  /** Until then the results are those of a first seed, if any, and there is no verdict. */
  isFinal: boolean;
  /** By design. */
  results: readonly (MapResult | undefined)[];
  verdict?: PointVerdict;
}

export interface CellPlace {
  row: number;
  column: number;
}

export interface DesignMap {
  measure: Pick<SweepMetric, 'label' | 'unit' | 'better' | 'isNeutral'>;
  /** Default: a result. */
  compared?: Compared;
  designs: readonly MapDesign[];
  /** The design whose values are shaded. Absent: each cell has its winner's colour. */
  shaded?: number;
  /** The designs promise different things, so a lead in the measure does not make one better. */
  mixesGuarantees?: boolean;
  /** For a scenario: the paths of the settings that the rows and the columns vary. */
  varied?: readonly string[];
  rows: MapRows;
  columns: MapColumns;
  /** By row, and then by column. */
  cells: readonly (readonly MapCell[])[];
}

export const meanIn = ({ results }: MapCell, design: number): number => results[design]?.mean ?? NaN;

/** The cells in which a design serves so much less than elsewhere on the map that its mean does not compare. */
export function listFailing({ cells }: DesignMap, design: number): MapCell[] {
  const measured = cells.flat().filter((cell) => !Number.isNaN(meanIn(cell, design)));
  const results = measured.map((cell) => cell.results[design] ?? {});
  return measured.filter((_, i) => fallsShort(results[i], results));
}

/** A design's mean as a reader is told it, in one unit with the results `among` which it stands. */
export function formatMeanIn(
  { measure }: DesignMap,
  cell: MapCell,
  design: number,
  among?: MapCell['results'],
): string {
  const figures = among?.flatMap((result) => (result && !result.isRunLength ? result.mean : []));
  return cell.results[design]?.isRunLength
    ? 'whole run'
    : markBound(formatPlotted(meanIn(cell, design), measure.unit, figures), cell.results[design] ?? {});
}

export const winnerOf = ({ verdict }: MapCell): number | undefined =>
  verdict?.kind === 'winner' ? verdict.line : undefined;

/** A winner's mean and the runner-up's. */
export interface Lead {
  own: number;
  rival: number;
  /** False for a percentage, and unless both means are positive. */
  isRatio: boolean;
  /** The difference, or the logarithm of the ratio. */
  size: number;
  /** One of the two means is only a lower bound, so the lead may be larger. */
  isAtLeast?: true;
}

/** Undefined without a winner, and where no rival has a result. */
export function leadIn({ measure, designs }: DesignMap, cell: MapCell): Lead | undefined {
  const winner = winnerOf(cell);
  if (winner === undefined) return undefined;
  const others = designs.map((_, i) => (i === winner ? NaN : meanIn(cell, i)));
  const rival = measure.better === 'more' ? max(others) : min(others);
  if (rival === undefined) return undefined;
  const own = meanIn(cell, winner);
  const isRatio = measure.unit !== '%' && Math.min(own, rival) > 0;
  const size = Math.abs(isRatio ? Math.log(own / rival) : own - rival);
  const isAtLeast = [winner, others.indexOf(rival)].some((design) =>
    isLowerBound(cell.results[design] ?? {}),
  );
  return { own, rival, isRatio, size, ...(isAtLeast && { isAtLeast }) };
}

/** The designs that win somewhere. */
export const listWinners = ({ cells }: DesignMap): number[] => [
  ...new Set(cells.flat().flatMap((cell) => winnerOf(cell) ?? [])),
];

export const isComplete = ({ cells }: DesignMap): boolean => cells.flat().every(({ isFinal }) => isFinal);

/** Whether all runs are done, and no cell has a result. */
export const isEmpty = (map: DesignMap): boolean =>
  isComplete(map) &&
  map.cells.flat().every(({ results }) => results.every((one) => Number.isNaN(one?.mean ?? NaN)));
