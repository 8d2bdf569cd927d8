import type { ReactNode } from 'react';
import type { TablePreview as Preview } from '../../input/tables/cells.ts';
import './tablePreview.css';

interface TablePreviewProps {
  preview: Preview;
  /** What each column that is used stands for, by its name. */
  roles?: ReadonlyMap<string, string>;
}

/** The first rows of a file as they were read, with the columns that are used first. */
export function TablePreview({ preview: { names, rows }, roles }: TablePreviewProps): ReactNode {
  const isUnused = (column: number): number => Number(!roles?.has(names[column]));
  const columns = [...names.keys()].sort((a, b) => isUnused(a) - isUnused(b));
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- it scrolls, so the keyboard must reach it
    <div className="table-preview" role="group" aria-label="First rows" tabIndex={0}>
      <table>
        <thead>
          <tr>
            {columns.map((column) => (
              <th key={column} scope="col">
                {names[column] || `Column ${column + 1}`}
                {roles?.has(names[column]) && <span className="muted"> · {roles.get(names[column])}</span>}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((cells, row) => (
            <tr key={row}>
              {columns.map((column) => (
                <td key={column}>{cells[column]}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
