/** A set of strings, as a frozen sorted array without duplicates. */
export type SortedSet = readonly string[];

export const EMPTY_SET: SortedSet = Object.freeze([]);

/** If one set contains the other, it is returned itself, so callers can detect a change by identity. */
export function union(a: SortedSet, b: SortedSet): SortedSet {
  const merged: string[] = [];
  let i = 0;
  let j = 0;
  while (i < a.length && j < b.length) {
    const smaller = a[i] <= b[j] ? a[i] : b[j];
    merged.push(smaller);
    if (a[i] === smaller) i += 1;
    if (b[j] === smaller) j += 1;
  }
  while (i < a.length) merged.push(a[i++]);
  while (j < b.length) merged.push(b[j++]);
  if (merged.length === a.length) return a;
  return merged.length === b.length ? b : Object.freeze(merged);
}

/** Uses binary search. */
export function contains(set: SortedSet, element: string): boolean {
  let low = 0;
  let high = set.length - 1;
  while (low <= high) {
    const middle = (low + high) >> 1;
    if (set[middle] === element) return true;
    if (set[middle] < element) low = middle + 1;
    else high = middle - 1;
  }
  return false;
}
