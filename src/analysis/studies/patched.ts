import { catalog } from '../../engine/catalog.ts';
import { checkValue, type JsonObject, show } from '../../engine/contract/values.ts';
import type { ByPath } from './study.ts';
import { PROGRAM_ID, programFamilies, type ProgramFamily } from '../../engine/contract/program.ts';

const isObject = (value: unknown): value is JsonObject => typeof value === 'object' && value !== null;

/** A shallow copy. Only objects on a changed path are copied. */
const copyOf = (json: JsonObject): JsonObject =>
  Array.isArray(json) ? (json.slice() as unknown as JsonObject) : { ...json };

/**
 * Returns a scenario's JSON with values set by path, without validating it. A replaced module keeps the
 * parameters that its replacement also accepts, so that designs share prices and budgets.
 */
export function patched(scenario: unknown, given: ByPath): JsonObject {
  if (!isObject(scenario)) throw new RangeError(`scenario: ${show(scenario)}; expected an object`);
  const copy = copyOf(scenario);
  const values = { ...impliedProgramIds(scenario, given), ...given };
  // Set module ids first, so that parameters apply to the new modules.
  const paths = Object.keys(values).sort((a, b) => Number(b.endsWith('.id')) - Number(a.endsWith('.id')));
  for (const path of paths) {
    const keys = path.split('.');
    const lastKey = keys.pop() ?? '';
    const parent = copyAlongPath(copy, keys);
    const replacesModule = lastKey === 'id' && parent.id !== values[path];
    if (replacesModule) dropUnsupportedParameters(parent, keys[0], values[path]);
    parent[lastKey] = values[path];
  }
  return copy;
}

/**
 * Replaces each object along a path by a copy, and returns the last one, which can then be changed. Missing
 * objects are created, and missing lists too, as for "faults.0".
 */
function copyAlongPath(root: JsonObject, keys: readonly string[]): JsonObject {
  let parent = root;
  for (const [i, key] of keys.entries()) {
    const child = Object.hasOwn(parent, key) ? parent[key] : undefined;
    const isNextAnIndex = /^\d+$/.test(keys[i + 1]);
    if (isObject(child)) parent[key] = copyOf(child);
    else parent[key] = isNextAnIndex ? [] : {};
    parent = parent[key] as JsonObject;
  }
  return parent;
}

/** Setting a path such as "protocol.source" selects a program, unless the module has such a parameter. */
function impliedProgramIds(scenario: JsonObject, values: ByPath): ByPath {
  const hasSourceParameter = (family: ProgramFamily): boolean => {
    const id = String(valueAt(scenario, `${family}.id`));
    return catalog[family].get(id)?.params.source !== undefined;
  };
  const families = programFamilies.filter(
    (family) => `${family}.source` in values && !hasSourceParameter(family),
  );
  return Object.fromEntries(families.map((family) => [`${family}.id`, PROGRAM_ID]));
}

function dropUnsupportedParameters(choice: JsonObject, family: string, id: unknown): void {
  if (!Object.hasOwn(catalog, family)) return;
  const params = catalog[family as keyof typeof catalog].get(String(id))?.params ?? {};
  for (const [key, value] of Object.entries(choice))
    if (!Object.hasOwn(params, key) || checkValue(params[key], value, key) !== null) delete choice[key];
}

/** The value at a path of a scenario, or undefined. */
export function valueAt(scenario: unknown, path: string): unknown {
  let at = scenario;
  for (const key of path.split('.')) at = isObject(at) && Object.hasOwn(at, key) ? at[key] : undefined;
  return at;
}
