import type { Param } from '../../engine/contract/params.ts';
import { checkValue, type JsonObject } from '../../engine/contract/values.ts';
import type { ByPath } from './study.ts';

/** The parameters of a module, which are none for an unknown one. Undefined if there is no such family. */
export type FindParams = (family: string, id: string) => Readonly<Record<string, Param>> | undefined;

export const isContainer = (value: unknown): value is JsonObject =>
  typeof value === 'object' && value !== null;

/** A shallow copy. Only objects on a changed path are copied. */
const copyOf = (json: object): JsonObject =>
  Array.isArray(json) ? (json.slice() as unknown as JsonObject) : { ...json };

/**
 * Returns a scenario's JSON with values set by path, without validating it. A replaced module keeps the
 * parameters that its replacement also accepts, so that designs share prices and budgets.
 */
export function patchScenario(scenario: object, values: ByPath, findParams: FindParams): JsonObject {
  const copy = copyOf(scenario);
  // Set module ids first, so that parameters apply to the new modules.
  const paths = Object.keys(values).sort((a, b) => Number(b.endsWith('.id')) - Number(a.endsWith('.id')));
  for (const path of paths) {
    const keys = path.split('.');
    const lastKey = keys.pop() ?? '';
    const parent = copyAlongPath(copy, keys);
    const replacesModule = lastKey === 'id' && parent.id !== values[path];
    const params = replacesModule && findParams(keys[0], String(values[path]));
    if (params) dropUnsupportedParameters(parent, params);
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
    if (isContainer(child)) parent[key] = copyOf(child);
    else parent[key] = isNextAnIndex ? [] : {};
    parent = parent[key] as JsonObject;
  }
  return parent;
}

function dropUnsupportedParameters(choice: JsonObject, params: Readonly<Record<string, Param>>): void {
  for (const [key, value] of Object.entries(choice))
    if (!Object.hasOwn(params, key) || checkValue(params[key], value, key) !== null) delete choice[key];
}
