import { isPauseDue, type Resumable } from '../../../../contract/resumable.ts';

const SWAPS_PER_YIELD = 4096;

/**
 * The k-th smallest number, counting from 0 (Hoare, Algorithm 65: Find, 1961). It reorders `numbers`. Unlike
 * the built-in sort, it can yield.
 */
export function* quickselect(numbers: Float64Array, k: number): Resumable<number> {
  let [low, high] = [0, numbers.length - 1];
  while (low < high) {
    const pivot = numbers[k];
    let [left, right] = [low, high];
    for (let swaps = 0; left <= right; swaps++) {
      while (numbers[left] < pivot) left += 1;
      while (numbers[right] > pivot) right -= 1;
      if (left > right) break;
      const swapped = numbers[left];
      numbers[left++] = numbers[right];
      numbers[right--] = swapped;
      if (isPauseDue(swaps, SWAPS_PER_YIELD)) yield;
    }
    // Numbers up to `right` are now at most the pivot, and those from `left` on at least. Continue in the part that
    // contains k. If k lies between the two, both bounds move and the search ends.
    if (right < k) low = left;
    if (left > k) high = right;
    yield;
  }
  return numbers[k];
}
