/**
 * Measurements of a real system, as the Scaling view stores them in a document. The smallest form is
 * `{ name: 'API', columns: ['Workers', 'Requests/s'], rows: [[1, 90], [2, 170]], x: 'Workers', y: 'Requests/s',
 * kind: 'rate' }`. `MeasuredData` documents the optional fields.
 */
import { isListOf, isObject, type JsonObject } from '../../engine/contract/values.ts';
import { MAX_MEASUREMENT_ROWS, pairsOf } from '../../input/measurements/table.ts';
import { plainScenario } from '../../engine/contract/demo.ts';
import type { MeasuredData, PlaygroundDocument } from '../../content/schema/document.ts';
import type { FieldRule } from './fields.ts';

const kinds: readonly MeasuredData['kind'][] = ['rate', 'time', 'latency', 'cost', 'score'];

const isText = (value: unknown): boolean => typeof value === 'string';
const isKind = (value: unknown): boolean => kinds.some((kind) => kind === value);

/** What is known about one column. Every field is optional. */
const isColumnDetail = (detail: unknown): boolean =>
  isObject(detail) &&
  isText(detail.unit ?? '') &&
  isListOf(detail.categories ?? [], isText) &&
  (detail.kind == null || isKind(detail.kind));

const isForecastPoint = (point: unknown): boolean =>
  isObject(point) && [point.n, point.value ?? 0, point.low, point.high].every(Number.isFinite);

/** Whether the rows, and the details if there are any, have one entry per column. */
function isTable({ rows, details }: JsonObject, columnCount: number): boolean {
  const isCell = (cell: unknown): boolean => cell === null || Number.isFinite(cell);
  const isRow = (row: unknown): boolean => isListOf(row, isCell) && row.length === columnCount;
  if (!isListOf(rows, isRow, MAX_MEASUREMENT_ROWS)) return false;
  return details === undefined || (isListOf(details, isColumnDetail) && details.length === columnCount);
}

/** Whether every field that refers to columns names ones that exist. */
function namesKnownColumns(data: JsonObject, columns: readonly unknown[]): boolean {
  const { x, y, group = [], measures = {}, breakdowns = [] } = data;
  const isColumn = (name: unknown): boolean => columns.includes(name);
  const isBreakdown = (one: unknown): boolean =>
    isObject(one) && isText(one.total) && isColumn(one.column) && isListOf(one.parts, isColumn);
  if (!isObject(measures)) return false;
  return (
    [x, y, ...Object.values(measures)].every(isColumn) &&
    isListOf(group, isColumn) &&
    isListOf(breakdowns, isBreakdown)
  );
}

function isMeasuredData(data: unknown): boolean {
  if (!isObject(data)) return false;
  const { name, columns, kind, curve = '', forecast = [], work = 'total' } = data;
  if (!isText(name) || !isText(curve) || !isKind(kind)) return false;
  if (work !== 'total' && work !== 'each') return false;
  if (!isListOf(forecast, isForecastPoint, MAX_MEASUREMENT_ROWS)) return false;
  return isListOf(columns, isText) && isTable(data, columns.length) && namesKnownColumns(data, columns);
}

export const measuredDataRule: FieldRule = {
  accepts: isMeasuredData,
  expected: 'an object with name, columns, rows of numbers, x, y and kind',
};

/** A team to compare measurements with. It is hidden while the data is shown alone. */
const scenario: PlaygroundDocument['scenario'] = {
  ...plainScenario,
  agents: 4,
  environment: { id: 'tasks', arrivals: 'one' },
  architecture: { id: 'centralized' },
};

/** Logarithmic axes help only if the sizes span more than a factor of ten. */
function hasNarrowRange(data: MeasuredData): boolean {
  const sizes = pairsOf(data, data.x, data.y).map(([size]) => size);
  return Math.max(...sizes) <= 10 * Math.min(...sizes);
}

/** A document that shows measurements in the Scaling view. */
export const measuredDocument = (measured: MeasuredData): PlaygroundDocument => ({
  scenario: { ...scenario, title: measured.name },
  commands: [],
  pinned: [],
  view: { main: 'scaling', measured, ...(hasNarrowRange(measured) && { scaling: { axes: 'linear' } }) },
});

/** Whether a document was made only to show its table, whatever has become of the team that goes with it. */
export const isTableDocument = ({ scenario: { title }, view }: PlaygroundDocument): boolean =>
  view.measured !== undefined && title === view.measured.name;
