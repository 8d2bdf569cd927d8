import { createContext } from 'react';
import type { SettingColumn } from '../../../document/differingSettings.ts';
import type { DataTable } from './draw/figure.ts';

export type ListSettingColumns = (varied: readonly string[]) => Promise<SettingColumn[]>;

/** Gives the settings in which the compared runs differ. Null outside the Playground. */
export const SettingColumnsContext = createContext<ListSettingColumns | null>(null);

/** A table of compared runs with one more column for each setting in which they differ. */
export async function withSettingColumns(
  table: DataTable,
  list: ListSettingColumns | null,
): Promise<DataTable> {
  const { headers, rows, runs, varied = [] } = table;
  if (!runs || !list) return table;
  const columns = await list(varied);
  return {
    headers: [...headers, ...columns.map(({ heading }) => heading)],
    rows: rows.map((row, i) => [...row, ...columns.map(({ cells }) => cells[runs[i] ?? -1] ?? '')]),
  };
}
