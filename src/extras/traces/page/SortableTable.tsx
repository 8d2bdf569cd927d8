import { type ReactNode, useState } from 'react';
import { formatInteger } from '../display.ts';
import { compareNames } from '../values.ts';

const PAGE_ROWS = 100;

export interface Column<T> {
  label: string;
  /** What the column sorts by. Unknown values sort last. */
  value(row: T): string | number | null;
  /** Default: the text, or the value as a whole number. */
  render?(row: T): ReactNode;
  isText?: boolean;
}

interface SortOrder {
  columnIndex: number;
  ascending: boolean;
}

function sortRows<T>(rows: readonly T[], column: Column<T>, ascending: boolean): T[] {
  const sign = ascending ? 1 : -1;
  return rows.toSorted((first, second) => {
    const a = column.value(first);
    const b = column.value(second);
    if (a === null || b === null) return Number(a === null) - Number(b === null);
    return sign * (column.isText ? compareNames(String(a), String(b)) : Number(a) - Number(b));
  });
}

function renderCell<T>(column: Column<T>, row: T): ReactNode {
  const value = column.value(row);
  if (column.isText && value === null) return '';
  return column.render?.(row) ?? (typeof value === 'string' ? value : formatInteger(value));
}

/** A table that sorts by the column whose heading is clicked, and shows its rows a page at a time. */
export function SortableTable<T>({
  name,
  columns,
  rows,
}: {
  name: string;
  columns: readonly Column<T>[];
  rows: readonly T[];
}): ReactNode {
  // Null keeps the rows in the given order.
  const [order, setOrder] = useState<SortOrder | null>(null);
  const [limit, setLimit] = useState(PAGE_ROWS);
  const sorted = order ? sortRows(rows, columns[order.columnIndex], order.ascending) : rows;
  const direction = order?.ascending ? 'ascending' : 'descending';

  /** The first click sorts texts in ascending order and numbers in descending order. Another click reverses it. */
  function sortBy(columnIndex: number): void {
    const { isText = false } = columns[columnIndex];
    setOrder({ columnIndex, ascending: columnIndex === order?.columnIndex ? !order.ascending : isText });
  }

  return (
    <div className="traces-table">
      <table className="table" aria-label={name}>
        <thead>
          <tr>
            {columns.map(({ label, isText }, columnIndex) => (
              <th
                key={label}
                scope="col"
                className={isText ? undefined : 'number'}
                aria-sort={columnIndex === order?.columnIndex ? direction : undefined}
              >
                <button type="button" title="Sort" onClick={() => sortBy(columnIndex)}>
                  {label}
                </button>
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {sorted.slice(0, limit).map((row, index) => (
            <tr key={index}>
              {columns.map((column) => (
                <td key={column.label} className={column.isText ? undefined : 'number'}>
                  {renderCell(column, row)}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      {rows.length > limit && (
        <button type="button" className="button" onClick={() => setLimit(limit + PAGE_ROWS)}>
          Show more ({formatInteger(rows.length - limit)} left)
        </button>
      )}
    </div>
  );
}
