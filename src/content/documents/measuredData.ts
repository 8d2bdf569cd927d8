/** Measurements of a real system, as the Scaling view stores them in a document. */
import { isObject } from '../../engine/contract/values.ts';
import { MAX_MEASUREMENT_ROWS, pairsOf } from '../../input/measurements/table.ts';
import type { MeasuredData, PlaygroundDocument } from './document.ts';
import type { FieldRule } from './fields.ts';
import { encodeLink } from './link.ts';

const kinds: readonly MeasuredData['kind'][] = ['rate', 'time', 'latency', 'cost', 'score'];

function isMeasuredData(value: unknown): boolean {
  if (!isObject(value)) return false;
  const {
    name,
    columns,
    rows,
    x,
    y,
    kind,
    breakdowns = [],
    group = [],
    details,
    curve = '',
    forecast = [],
    measures = {},
    work = 'total',
  } = value;
  if (!Array.isArray(columns) || !Array.isArray(rows) || !Array.isArray(breakdowns)) return false;
  const isTexts = (list: unknown): boolean =>
    Array.isArray(list) && list.every((text) => typeof text === 'string');
  const isKind = (one: unknown): boolean => kinds.some((known) => known === one);
  const isDetail = (one: unknown): boolean =>
    isObject(one) && isTexts([one.unit ?? '']) && isTexts(one.categories ?? []) && isKind(one.kind ?? kind);
  const hasValidDetails =
    details === undefined ||
    (Array.isArray(details) && details.length === columns.length && details.every(isDetail));
  const isRow = (row: unknown): boolean =>
    Array.isArray(row) &&
    row.length === columns.length &&
    row.every((cell) => cell === null || Number.isFinite(cell));
  const isBreakdown = (one: unknown): boolean =>
    isObject(one) &&
    typeof one.total === 'string' &&
    Array.isArray(one.parts) &&
    [one.column, ...one.parts].every((column) => columns.includes(column));
  const isForecast = (one: unknown): boolean =>
    isObject(one) && [one.n, one.value, one.low, one.high].every(Number.isFinite);
  return (
    isTexts([name, curve, ...columns]) &&
    Array.isArray(group) &&
    isObject(measures) &&
    (work === 'total' || work === 'each') &&
    [x, y, ...group, ...Object.values(measures)].every((column) => columns.includes(column)) &&
    breakdowns.every(isBreakdown) &&
    Array.isArray(forecast) &&
    forecast.length <= MAX_MEASUREMENT_ROWS &&
    forecast.every(isForecast) &&
    isKind(kind) &&
    hasValidDetails &&
    rows.length <= MAX_MEASUREMENT_ROWS &&
    rows.every(isRow)
  );
}

export const measuredDataRule: FieldRule = {
  accepts: isMeasuredData,
  expected: 'an object with name, columns, rows of numbers, x, y and kind',
};

/** A team to compare measurements with. It is hidden while the data is shown alone. */
const scenario: PlaygroundDocument['scenario'] = {
  version: 1,
  seed: 1,
  agents: 4,
  topology: { id: 'complete' },
  network: { id: 'constant' },
  protocol: { id: 'flooding' },
  environment: { id: 'tasks', arrivals: 'one' },
  architecture: { id: 'centralized' },
};

/** Logarithmic axes help only if the sizes span more than a factor of ten. */
function hasNarrowRange(data: MeasuredData): boolean {
  const sizes = pairsOf(data, data.x, data.y).map(([size]) => size);
  return Math.max(...sizes) <= 10 * Math.min(...sizes);
}

/** The URL fragment that opens measurements in the Scaling view. */
export const measuredDataLink = (measured: MeasuredData): string =>
  encodeLink({
    scenario: { ...scenario, title: measured.name },
    commands: [],
    pinned: [],
    view: { main: 'scaling', measured, ...(hasNarrowRange(measured) && { scaling: { axes: 'linear' } }) },
  });
