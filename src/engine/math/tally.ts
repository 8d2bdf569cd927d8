/**
 * Adds 1 to `counts[indices[i]]` for each i below `count`. The first loop is the second one unrolled: reading four
 * indices before any write avoids memory stalls.
 */
export function incrementAll(counts: Uint32Array, indices: Int32Array, count: number): void {
  let i = 0;
  for (const last = (count - 4) | 0; i < last; i += 4) {
    const a = indices[i];
    const b = indices[i + 1];
    const c = indices[i + 2];
    const d = indices[i + 3];
    counts[a] += 1;
    counts[b] += 1;
    counts[c] += 1;
    counts[d] += 1;
  }
  for (; i < count; i++) counts[indices[i]] += 1;
}
