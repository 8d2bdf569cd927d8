import { isObject } from '../../engine/contract/values.ts';

/**
 * JSON that does not depend on the order of keys. Result files store hashes of it, so its form must not change: keys
 * that are whole numbers come first, in numeric order, as in any object.
 */
export const sortedJson = (value: unknown): string =>
  JSON.stringify(value, (_, field: unknown) =>
    isObject(field)
      ? Object.fromEntries(Object.entries(field).toSorted(([a], [b]) => (a < b ? -1 : 1)))
      : field,
  );
