import type { ReactNode } from 'react';
import type { Column, Comparison } from '../../../analysis/studies/sweep/comparison.ts';
import { axisPhrase, formatTick } from '../../../analysis/studies/sweep/format.ts';
import { describeColumn } from '../../../analysis/studies/sweep/summary.ts';
import type { Scale } from '../drawing/draw/surface.ts';
import { type CellContent, type CellScheme, winnerCells } from './draw/cells.ts';
import { lineColour } from './draw/curve.ts';
import { usePalette } from '../drawing/usePalette.ts';

/** In CSS pixels. */
const HEADER_WIDTH = 32;
/** How far the last column extends past its tick. */
const LAST_OVERHANG = 16;

/** The edges of the columns: halfway between the ticks of the chart above. */
function columnEdges(ticks: readonly number[]): number[] {
  const inner = ticks.slice(1).map((tick, i) => (ticks[i] + tick) / 2);
  // The first column is centred on its tick, unless the row's header needs the room.
  const first = Math.max(HEADER_WIDTH, 2 * ticks[0] - (inner.at(0) ?? ticks[0]));
  return [first, ...inner, ticks[ticks.length - 1] + LAST_OVERHANG];
}

/** A cell that covers `span` columns, from the axis value `at`. */
type MergedCell = CellContent & { at: number; span: number };

function mergeEqualCells(columns: readonly Column[], scheme: CellScheme): MergedCell[] {
  const cells: MergedCell[] = [];
  for (const column of columns) {
    const content = scheme.content(column);
    const last = cells.at(-1);
    // A tie keeps its detail, the tied designs. A winner's detail is its lead, which would prevent merging.
    const detail = column.verdict?.kind === 'tie' ? content.detail : undefined;
    if (last?.title === content.title && last.detail === detail) last.span += 1;
    else cells.push({ ...content, detail, at: column.at, span: 1 });
  }
  return cells;
}

interface WinnerRowProps {
  comparison: Comparison;
  /** The chart's x-scale. */
  x: Scale;
  /** The selected axis value. */
  at?: number;
  onSelect(at: number): void;
}

/** The best design at each axis value. Equal neighbours share a cell. */
export function WinnerRow({ comparison: { sweep, columns }, x, at, onSelect }: WinnerRowProps): ReactNode {
  const scheme = winnerCells(sweep, usePalette(), undefined, lineColour);
  const shownColumns = columns.filter((column) => column.at !== sweep.axis.baselineAt);
  const cells = mergeEqualCells(shownColumns, scheme);
  const hasRoomForDetail = ({ span }: MergedCell): boolean => span > shownColumns.length / 3;
  const edges = columnEdges(shownColumns.map((column) => x(column.at)));
  return (
    <table className="sweep-winners" aria-label="Best design" style={{ width: edges.at(-1) }}>
      <colgroup>
        {edges.map((edge, i) => (
          <col key={i} style={{ width: Math.max(0, edge - (edges[i - 1] ?? 0)) }} />
        ))}
      </colgroup>
      <tbody>
        <tr>
          <td aria-label={sweep.axis.label} />
          {shownColumns.map((column) => (
            <th key={column.at} scope="col">
              <button
                type="button"
                aria-label={axisPhrase(sweep.axis, column.at)}
                aria-pressed={column.at === at}
                title={describeColumn(sweep, column)}
                onClick={() => onSelect(column.at)}
              >
                {formatTick(sweep.axis, column.at)}
              </button>
            </th>
          ))}
        </tr>
        <tr>
          <th scope="row">Best</th>
          {cells.map((cell) => (
            <td
              key={cell.at}
              colSpan={cell.span}
              title={cell.detail ?? cell.title}
              style={{ background: cell.fill }}
            >
              {cell.title}
              {cell.detail && hasRoomForDetail(cell) && `: ${cell.detail}`}
            </td>
          ))}
        </tr>
      </tbody>
    </table>
  );
}
