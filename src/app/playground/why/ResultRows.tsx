import type { ReactNode } from 'react';
import './resultRows.css';

export interface ResultRow {
  label: string;
  /** The bar's ends, as shares of its column. A row without a bar has words for a value. */
  bar?: readonly [from: number, to: number];
  value: string;
  /** A second line, such as a price. */
  detail?: string;
  /** "reference" is what the others are compared with, and "line" has a line of its own on the curve. */
  tone?: 'reference' | 'worse' | 'better' | 'line';
}

interface ResultRowsProps {
  rows: readonly ResultRow[];
  /** The rows belong to earlier settings, so they are dimmed and cannot be tried. */
  isStale: boolean;
  /** Makes each row a button. */
  onTry?: (index: number) => void;
}

/** In a table, the label and the value are cells. A button has no parts. */
function Cells({ label, bar, value, isInTable }: ResultRow & { isInTable?: boolean }): ReactNode {
  const [from, to] = bar ?? [0, 0];
  return (
    <>
      <span className="result-label" title={label} role={isInTable ? 'rowheader' : undefined}>
        {label}
      </span>{' '}
      {bar && <i aria-hidden style={{ marginLeft: `${100 * from}%`, width: `${100 * (to - from)}%` }} />}
      <b data-words={!bar} role={isInTable ? 'cell' : undefined}>
        {value}
      </b>{' '}
    </>
  );
}

function TableRow({ row }: { row: ResultRow }): ReactNode {
  return (
    <div role="row">
      <Cells {...row} isInTable />
      {row.detail && (
        <small className="result-detail" role="cell">
          {' '}
          {row.detail}
        </small>
      )}
    </div>
  );
}

/** Settings and their results, each with a bar. They are a table, or a list of buttons if they can be tried. */
export function ResultRows({ rows, isStale, onTry }: ResultRowsProps): ReactNode {
  return (
    <div className="result-rows" role={onTry ? 'list' : 'table'} data-dimmed={isStale}>
      {rows.map((row, index) => (
        // The rows are places, so that the one that was pressed keeps the focus.
        <div key={index} role={onTry ? 'listitem' : 'none'} data-tone={row.tone}>
          {onTry ? (
            <button type="button" aria-disabled={isStale} onClick={() => isStale || onTry(index)}>
              <Cells {...row} />
              <u>Try</u>
              {row.detail && <small className="result-detail"> {row.detail}</small>}
            </button>
          ) : (
            <TableRow row={row} />
          )}
        </div>
      ))}
    </div>
  );
}
