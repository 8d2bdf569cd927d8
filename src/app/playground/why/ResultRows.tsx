import type { ReactNode } from 'react';
import './resultRows.css';

export interface ResultRow {
  label: string;
  /** Follows the label in small type, such as "alone". */
  qualifier?: string;
  /** The bar's ends, as shares of its column. A row without a bar has words for a value. */
  bar?: readonly [from: number, to: number];
  value: string;
  /** A second line, such as a price. */
  detail?: string;
  /** "reference" is what the others are compared with, and "line" has a line of its own on the curve. */
  tone?: 'reference' | 'worse' | 'better' | 'line';
  /** The row is the present setting. */
  isPresent?: boolean;
}

interface ResultRowsProps {
  rows: readonly ResultRow[];
  /** The rows belong to earlier settings, so they are dimmed and cannot be tried. */
  isStale: boolean;
  /** Makes each row a button. */
  onTry?: (index: number) => void;
}

function Cells({ label, qualifier, bar, value }: ResultRow): ReactNode {
  const [from, to] = bar ?? [0, 0];
  return (
    <>
      <span className="result-label" title={label}>
        {label}
        {qualifier && <small> {qualifier}</small>}
      </span>{' '}
      {bar && <i style={{ marginLeft: `${100 * from}%`, width: `${100 * (to - from)}%` }} />}
      <b data-words={!bar}>{value}</b>{' '}
    </>
  );
}

/** Settings and their results, each with a bar. */
export function ResultRows({ rows, isStale, onTry }: ResultRowsProps): ReactNode {
  return (
    <ul className="result-rows" data-dimmed={isStale}>
      {rows.map((row, index) => {
        const detail = row.detail && <small className="result-detail"> {row.detail}</small>;
        return (
          // The rows are places, so that the one that was pressed keeps the focus.
          <li key={index} data-tone={row.tone} data-present={row.isPresent}>
            {onTry ? (
              <button type="button" aria-disabled={isStale} onClick={() => isStale || onTry(index)}>
                <Cells {...row} />
                <u>Try</u>
                {detail}
              </button>
            ) : (
              <div>
                <Cells {...row} />
                {row.isPresent && row.bar && <em>now</em>}
                {detail}
              </div>
            )}
          </li>
        );
      })}
    </ul>
  );
}
