import type { ChoiceParam, Param, Params, TextParam, Value } from './params.ts';
import { atOnce, type Resumable, resultOf } from './resumable.ts';

/** What a choice accepts, as a message or the manual lists it. */
export const listChoiceValues = ({ options, namePrefix }: ChoiceParam): string[] =>
  options.map(({ value }) => value).concat(namePrefix ? `${namePrefix}NAME` : []);

/** Validates a parameter value. Returns null, or a message with the path, the value and what was expected. */
export function checkValue(param: Param, value: unknown, path: string): string | null {
  switch (param.kind) {
    case 'number': {
      const expected = `expected ${param.integer ? 'a whole number' : 'a number'} from ${param.min} to ${param.max}${param.integer && param.shareLabel ? ', or a share below 1' : ''}`;
      if (typeof value !== 'number' || !Number.isFinite(value)) return `${path}: ${show(value)}; ${expected}`;
      if (value < param.min || value > param.max) return `${path}: ${value}; ${expected}`;
      const isShare = param.shareLabel !== undefined && value < 1;
      if (param.integer && !isShare && !Number.isInteger(value)) return `${path}: ${value}; ${expected}`;
      return null;
    }
    case 'choice': {
      const { options, namePrefix } = param;
      const isName = namePrefix !== undefined && typeof value === 'string' && value.startsWith(namePrefix);
      return isName || options.some((option) => option.value === value)
        ? null
        : `${path}: ${show(value)}; expected one of ${listChoiceValues(param).join(', ')}`;
    }
    case 'toggle':
      return typeof value === 'boolean' ? null : `${path}: ${show(value)}; expected true or false`;
    case 'text':
      return atOnce(checkText(param, value, path));
    case 'table':
      return checkTable(param, value, path);
  }
}

/** The resumable form for text parameters, which can be megabytes long. */
export function* checkText(param: TextParam, value: unknown, path: string): Resumable<string | null> {
  if (typeof value !== 'string') return `${path}: ${show(value)}; expected text`;
  if (value.length > param.maxLength)
    return `${path}: ${value.length} characters; expected at most ${param.maxLength}`;
  const problem = yield* resultOf(param.check?.(value) ?? null);
  return problem === null ? null : `${path}: ${problem}`;
}

function checkTable(param: Extract<Param, { kind: 'table' }>, value: unknown, path: string): string | null {
  if (!Array.isArray(value) || value.length < 1 || value.length > param.maxRows)
    return `${path}: ${show(value)}; expected 1 to ${param.maxRows} rows of numbers`;
  for (let row = 0; row < value.length; row++) {
    const cells = value[row];
    if (!Array.isArray(cells) || cells.length < 1 || cells.length > param.maxColumns)
      return `${path}[${row}]: ${show(cells)}; expected 1 to ${param.maxColumns} numbers`;
    if (cells.length !== value[0].length)
      return `${path}[${row}]: ${cells.length} numbers; expected ${value[0].length} as in the first row`;
    for (let column = 0; column < cells.length; column++) {
      const cell = cells[column];
      if (typeof cell !== 'number' || !Number.isFinite(cell) || cell < param.min || cell > param.max)
        return `${path}[${row}][${column}]: ${show(cell)}; expected a number from ${param.min} to ${param.max}`;
    }
  }
  return null;
}

/** Characters of a value that an error message shows. */
const MAX_SHOWN_LENGTH = 40;

/** Formats any value briefly for an error message. */
export function show(value: unknown): string {
  if (value === undefined) return 'nothing';
  if (typeof value === 'string')
    return `"${value.length > MAX_SHOWN_LENGTH ? `${value.slice(0, MAX_SHOWN_LENGTH)}…` : value}"`;
  if (typeof value !== 'object' || value === null) return String(value);
  const text = JSON.stringify(value);
  return text.length <= MAX_SHOWN_LENGTH ? text : `${text.slice(0, MAX_SHOWN_LENGTH)}…`;
}

/** The message of anything that was thrown. */
export const errorText = (error: unknown): string => (error instanceof Error ? error.message : String(error));

export type JsonObject = Record<string, unknown>;

export const isObject = (value: unknown): value is JsonObject =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

export const isListOf = (
  list: unknown,
  accepts: (item: unknown) => boolean,
  maxLength = Infinity,
): list is unknown[] => Array.isArray(list) && list.length <= maxLength && list.every(accepts);

/** The given parameter values, with defaults for the rest. */
export function fill(params: Params, given: Readonly<Record<string, unknown>>): Record<string, Value> {
  const values: Record<string, Value> = {};
  for (const [key, param] of Object.entries(params))
    values[key] = Object.hasOwn(given, key) ? (given[key] as Value) : param.default;
  return values;
}

export function rejectValue(path: string, value: unknown, expected: string): never {
  throw new RangeError(`${path}: ${show(value)}; expected ${expected}`);
}
