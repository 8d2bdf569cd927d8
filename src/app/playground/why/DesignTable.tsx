import type { ReactNode } from 'react';
import { useRunStyle } from '../../views/drawing/useRunStyle.ts';
import type { CauseTable } from '../../views/export/draw/slide/slide.ts';
import './designTable.css';

interface DesignTableProps {
  table: CauseTable;
  /** What the figures are of. It stands in the corner, which saves a line. */
  measure?: string;
  isStale: boolean;
  /** Gives each row but the first, which is the present, a button. */
  onTry?: (row: number) => void;
}

/** Settings and their results, with a column for each design. Each row's winner is marked. */
export function DesignTable({ table, measure, isStale, onTry }: DesignTableProps): ReactNode {
  const { columns, rows } = table;
  const runStyle = useRunStyle();
  return (
    <table className="design-table" data-dimmed={isStale}>
      <thead>
        <tr>
          <th scope="col">{measure}</th>
          {columns.map(({ label, colourIndex, detail }) => (
            <th key={colourIndex} scope="col" style={runStyle(colourIndex)}>
              {label}
              {detail && <small> {detail}</small>}
            </th>
          ))}
          {onTry && (
            <th scope="col">
              <span className="visually-hidden">Apply</span>
            </th>
          )}
        </tr>
      </thead>
      <tbody>
        {rows.map(({ label, cells }, row) => (
          <tr key={label}>
            <th scope="row">{label}</th>
            {cells.map(({ value, detail, isFigure, isWinner }, i) => (
              <td
                key={columns[i].colourIndex}
                style={runStyle(columns[i].colourIndex)}
                data-words={!isFigure}
              >
                {isWinner ? (
                  <strong title="It wins with these settings">
                    {value}
                    <span className="visually-hidden"> (wins)</span>
                  </strong>
                ) : (
                  value
                )}
                {detail && <small> {detail}</small>}
              </td>
            ))}
            {onTry && (
              <td>
                {row > 0 && (
                  <button
                    type="button"
                    className="link"
                    aria-label={`Try: ${label}`}
                    onClick={() => onTry(row)}
                  >
                    Try
                  </button>
                )}
              </td>
            )}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
