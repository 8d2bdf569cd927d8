/**
 * Validates what a user's program passes to `agent`. It arrives from the sandbox as untrusted JSON, in which a marker
 * stands for each function:
 *
 *   {"name": "Echo", "init": "[function]", "onMessage": {"news": "[function]"},
 *    "params": {"fanout": {"default": 2, "min": 1, "max": 8}}}
 */
import { type NumberParam, number } from '../../engine/contract/params.ts';
import type { ProgramFamily } from '../../engine/contract/program.ts';
import { type JsonObject, show } from '../../engine/contract/values.ts';
import { agentFields, entriesFor } from '../api.ts';
import { LIMITS } from '../limits.ts';
import type { DeclaredNames, FunctionMarker } from './abi.ts';
import { describeUnknownName } from './names.ts';

export interface Declaration {
  label: string;
  names: DeclaredNames;
  params: Record<string, NumberParam>;
  /** The single handlers, such as "init" and "onUpdate". */
  handlers: ReadonlySet<string>;
}

/** `path` is the invalid field, such as ["params", "fanout", "min"]. */
export class DeclarationError extends RangeError {
  readonly path: readonly string[];

  constructor(path: readonly string[], message: string) {
    super(message);
    this.path = path;
  }
}

const FUNCTION: FunctionMarker = '[function]';
const MAX_NAME_LENGTH = 40;
const MAX_HELP_LENGTH = 300;
/** Every other field of a declaration is a single function. */
const DATA_FIELDS = ['name', 'onMessage', 'onTimer', 'params', 'colours', 'metrics'];
const PARAM_FIELDS = ['default', 'min', 'max', 'step', 'label', 'unit', 'help'];

function refuse(path: readonly string[], value: unknown, expected: string): never {
  const shown = value === FUNCTION ? 'a function' : show(value);
  const field = path.map((key) => key.slice(0, MAX_NAME_LENGTH)).join('.');
  throw new DeclarationError(path, `${field}: ${shown}; expected ${expected}.`);
}

function readObject(path: readonly string[], value: unknown, expected: string): JsonObject {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) refuse(path, value, expected);
  return value as JsonObject;
}

function readText(path: readonly string[], value: unknown, maxLength: number): string {
  if (typeof value === 'string' && value !== '' && value !== FUNCTION && value.length <= maxLength)
    return value;
  return refuse(path, value, `text of at most ${maxLength} characters`);
}

function checkCount(field: string, count: number): void {
  if (count > LIMITS.declarations) refuse([field], count, `at most ${LIMITS.declarations} entries`);
}

/** These names become parts of parameter paths and metric ids. */
function checkIdentifiers(field: string, names: readonly string[], reserved: readonly string[] = []): void {
  checkCount(field, names.length);
  for (const name of names) {
    if (!/^[A-Za-z]\w*$/.test(name) || name.length > MAX_NAME_LENGTH)
      refuse([field], name, `a name of at most ${MAX_NAME_LENGTH} letters, digits and underscores`);
    if (reserved.includes(name) || name in Object.prototype)
      refuse([field], name, 'another name, because this one is built in');
  }
}

function readHandlerNames(field: string, value: unknown, example: string): string[] {
  const handlers = readObject([field], value ?? {}, `handlers by name, such as { ${example} {} }`);
  checkIdentifiers(field, Object.keys(handlers));
  for (const [name, handler] of Object.entries(handlers))
    if (handler !== FUNCTION) refuse([field, name], handler, 'a function');
  return Object.keys(handlers);
}

function readNameList(field: string, value: unknown = []): string[] {
  if (!Array.isArray(value)) refuse([field], value, 'a list of names');
  checkCount(field, value.length);
  const names = value.map((name) => readText([field], name, MAX_NAME_LENGTH));
  if (new Set(names).size < names.length) refuse([field], names, 'distinct names');
  return names;
}

function readParam(key: string, value: unknown): NumberParam {
  const path = ['params', key];
  const fields = readObject(path, value, 'a slider such as { default: 1, min: 0, max: 10 }');
  for (const field of Object.keys(fields))
    if (!PARAM_FIELDS.includes(field)) refuse(path, field, `only the fields ${PARAM_FIELDS.join(', ')}`);
  const readNumber = (field: string): number => {
    const given = fields[field];
    return typeof given === 'number' && Math.abs(given) <= 1e15
      ? given
      : refuse([...path, field], given, 'a number from -1e15 to 1e15');
  };
  const [initial, min, max] = ['default', 'min', 'max'].map(readNumber);
  const step = fields.step === undefined ? undefined : readNumber('step');
  if (max <= min) refuse([...path, 'max'], max, `more than min, which is ${min}`);
  if (initial < min || initial > max) refuse([...path, 'default'], initial, `a number from ${min} to ${max}`);
  if (step !== undefined && step <= 0) refuse([...path, 'step'], step, 'a number above 0');
  return number({
    label: readText([...path, 'label'], fields.label ?? key, MAX_NAME_LENGTH),
    help: readText([...path, 'help'], fields.help ?? `The program’s me.params.${key}.`, MAX_HELP_LENGTH),
    default: initial,
    min,
    max,
    live: true,
    ...(step !== undefined && { step }),
    ...([initial, min, max, step].every(Number.isInteger) && { integer: true }),
    ...(fields.unit !== undefined && { unit: readText([...path, 'unit'], fields.unit, MAX_NAME_LENGTH) }),
  });
}

/** The names that the module around the program already uses. */
export interface ReservedNames {
  params: readonly string[];
  metrics: readonly string[];
}

export function readDeclaration(json: unknown, family: ProgramFamily, reserved: ReservedNames): Declaration {
  const fields = readObject(['agent'], json, 'an object with handlers');
  const known = entriesFor(agentFields, family).map(({ name }) => name);
  for (const [key, value] of Object.entries(fields)) {
    if (!known.includes(key)) {
      const problem = describeUnknownName('', key, agentFields, family, `Expected ${known.join(', ')}.`);
      throw new DeclarationError([key], `The field ${problem}`);
    }
    if (!DATA_FIELDS.includes(key) && value !== FUNCTION) refuse([key], value, 'a function');
  }
  if (family === 'learner' && !fields.act) refuse(['act'], undefined, 'a function that returns an action');
  if (family === 'architecture' && !fields.assign)
    refuse(['assign'], undefined, 'a function that returns a worker’s id');
  const params = readObject(['params'], fields.params ?? {}, 'sliders by name');
  // A scenario stores a module's id and the program's source beside its parameters.
  checkIdentifiers('params', Object.keys(params), ['id', 'source', ...reserved.params]);
  const metrics = readNameList('metrics', fields.metrics);
  checkIdentifiers('metrics', metrics, reserved.metrics);
  return {
    label: readText(['name'], fields.name ?? 'Your program', MAX_NAME_LENGTH),
    names: {
      onMessage: readHandlerNames('onMessage', fields.onMessage, 'news(body, from)'),
      onTimer: readHandlerNames('onTimer', fields.onTimer, 'retry()'),
      colours: readNameList('colours', fields.colours),
      metrics,
    },
    params: Object.fromEntries(Object.entries(params).map(([key, value]) => [key, readParam(key, value)])),
    handlers: new Set(Object.keys(fields).filter((key) => !DATA_FIELDS.includes(key))),
  };
}
