import { catalog } from '../../engine/catalog.ts';
import { checkValue, show } from '../../engine/contract/values.ts';
import type { ByPath } from './study.ts';

type Json = Record<string, unknown>;

const isObject = (value: unknown): value is Json => typeof value === 'object' && value !== null;

/** Only what lies on the way to a change is copied: beside it there may be megabytes of text. */
const copyOf = (json: Json): Json => (Array.isArray(json) ? (json.slice() as unknown as Json) : { ...json });

/**
 * A copy of a scenario's JSON with values at their paths. An entry that takes another's place keeps the parameters that both have, so that
 * rivals share prices and budgets. Whether the result can run is for the parser to say.
 */
export function patched(scenario: unknown, values: ByPath): Json {
  if (!isObject(scenario)) throw new RangeError(`scenario: ${show(scenario)}; expected an object`);
  const copy = copyOf(scenario);
  // Entries first: their parameters are set on the new ones.
  const paths = Object.keys(values).sort((a, b) => Number(b.endsWith('.id')) - Number(a.endsWith('.id')));
  for (const path of paths) {
    const keys = path.split('.');
    const last = keys.pop() ?? '';
    let at = copy;
    for (const [i, key] of keys.entries()) {
      // A place in a list that is not there yet: "faults.0.id".
      const there = Object.hasOwn(at, key) ? at[key] : undefined;
      at[key] = isObject(there) ? copyOf(there) : /^\d+$/.test(keys[i + 1]) ? [] : {};
      at = at[key] as Json;
    }
    if (last === 'id' && at.id !== values[path]) dropForeign(at, keys[0], values[path]);
    at[last] = values[path];
  }
  return copy;
}

function dropForeign(choice: Json, family: string, id: unknown): void {
  if (!Object.hasOwn(catalog, family)) return;
  const params = catalog[family as keyof typeof catalog].get(String(id))?.params ?? {};
  for (const [key, value] of Object.entries(choice))
    if (!Object.hasOwn(params, key) || checkValue(params[key], value, key) !== null) delete choice[key];
}

/** What stands at a path of a scenario; undefined if nothing does. */
export function valueAt(scenario: unknown, path: string): unknown {
  let at = scenario;
  for (const key of path.split('.')) at = isObject(at) && Object.hasOwn(at, key) ? at[key] : undefined;
  return at;
}
