import type { ReactNode } from 'react';
import type { MeasuredData } from '../../../content/schema/document.ts';
import { formatCount, formatQuantity } from '../../common/format.ts';
import { optionLabels } from './store/readingLabels.ts';
import './measured.css';

const PREVIEW_ROWS = 8;

/** The first rows as they were read, with the role of each column that is in use. */
export function MeasuredPreview({ data }: { data: MeasuredData }): ReactNode {
  const { rows, details, x, y, group = [] } = data;
  const columns = [...new Set([x, y, ...group, ...data.columns])];
  const roleOf = (name: string): string | undefined => {
    if (name === x) return optionLabels.x;
    if (name === y) return optionLabels.y;
    return group.includes(name) ? 'Curve' : undefined;
  };
  const classOf = (name: string): string | undefined => (roleOf(name) ? 'used' : undefined);
  const textOf = (row: (number | null)[], name: string): string => {
    const column = data.columns.indexOf(name);
    const value = row[column];
    if (value === null) return '–';
    const { categories, unit = '' } = details?.[column] ?? {};
    return categories?.[value] ?? formatQuantity(value, unit, 5);
  };
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- the keyboard must be able to scroll it
    <div className="measured-preview" role="region" aria-label="Preview of the measured data" tabIndex={0}>
      <table>
        <caption>
          {rows.length > PREVIEW_ROWS && `The first ${PREVIEW_ROWS} of `}
          {formatCount(rows.length, 'row')}, as read from {data.name}
        </caption>
        <thead>
          <tr>
            {columns.map((name) => (
              <th key={name} scope="col" className={classOf(name)}>
                <small>{roleOf(name)}</small> {name}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.slice(0, PREVIEW_ROWS).map((row, i) => (
            <tr key={i}>
              {columns.map((name) => (
                <td key={name} className={classOf(name)}>
                  {textOf(row, name)}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
