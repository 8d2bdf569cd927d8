/**
 * `Object.assign` that writes only what differs. Engines take a field that was never written again for a constant, and at the first write,
 * even of the same value, drop all code that they have compiled with it: a first rewind then waits for the whole kernel to be compiled anew.
 */
export function amend<T extends object>(target: T, fields: Partial<T>): void {
  for (const key in fields)
    if (!Object.is(target[key], fields[key])) target[key] = fields[key] as T[typeof key];
}
