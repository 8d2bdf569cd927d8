import type { PlaygroundDocument } from '../content/schema/document.ts';

/** A document for other people, whose table of measurements has only the columns that it draws or groups by. */
export function withUsedColumns(document: PlaygroundDocument): PlaygroundDocument {
  const { measured } = document.view;
  if (!measured) return document;
  const { x, y, group = [], measures = {}, breakdowns = [], columns, rows, details, forecast } = measured;
  const parts = breakdowns.flatMap((one) => [one.column, ...one.parts]);
  // A forecast is about the first two columns, and must not pass to others.
  const forecasted = forecast ? columns.slice(0, 2) : [];
  const used = new Set([x, y, ...forecasted, ...group, ...Object.values(measures), ...parts]);
  const pick = <T>(cells: T[]): T[] => cells.filter((_, column) => used.has(columns[column]));
  const table = { columns: pick(columns), rows: rows.map(pick), details: details && pick(details) };
  return { ...document, view: { ...document.view, measured: { ...measured, ...table } } };
}
