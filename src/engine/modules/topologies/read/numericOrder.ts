import { EDGES_PER_YIELD } from '../build/edges.ts';
import type { ParsedGraph } from './parsedGraph.ts';
import { inChunks, isPauseDue, type Resumable } from '../../../contract/resumable.ts';

const NAMES_PER_YIELD = 4096;
const RADIX = 1024;
/** A double holds any integer of up to 15 digits exactly. */
const EXACT_INTEGER = /^\d{1,15}$/;

/** If all names are non-negative integers, renumbers the nodes in that order. Updates the edges in place. */
export function* sortNumericNames(graph: ParsedGraph): Resumable<ParsedGraph> {
  const n = graph.names.length;
  const numbers = new Float64Array(n);
  let order: Int32Array = new Int32Array(n);
  let largest = 0;
  for (let i = 0; i < n; i++) {
    if (!EXACT_INTEGER.test(graph.names[i])) return graph;
    numbers[i] = Number(graph.names[i]);
    largest = Math.max(largest, numbers[i]);
    order[i] = i;
    if (isPauseDue(i, NAMES_PER_YIELD)) yield;
  }
  // An LSD radix sort, because the built-in sort cannot yield.
  for (let unit = 1; unit <= largest; unit *= RADIX)
    order = yield* countingSort(order, (i) => Math.floor(numbers[i] / unit) % RADIX);
  return yield* renumberNodes(graph, order);
}

/** `order` lists the old node indices in their new order. */
function* renumberNodes(graph: ParsedGraph, order: Int32Array): Resumable<ParsedGraph> {
  const names: string[] = [];
  const newIndex = new Int32Array(order.length);
  yield* inChunks(order.length, NAMES_PER_YIELD, (from, to) => {
    for (let i = from; i < to; i++) {
      newIndex[order[i]] = i;
      names.push(graph.names[order[i]]);
    }
  });
  const { sources, targets, length } = graph.edges;
  yield* inChunks(length, EDGES_PER_YIELD, (from, to) => {
    for (const endpoints of [sources, targets])
      for (let e = from; e < to; e++) endpoints[e] = newIndex[endpoints[e]];
  });
  return { ...graph, names };
}

/** A stable sort by one digit. */
function* countingSort(order: Int32Array, getDigit: (agent: number) => number): Resumable<Int32Array> {
  // By digit: first the count of the digit before it, and then the position of its next node.
  const next = new Int32Array(RADIX + 1);
  yield* inChunks(order.length, NAMES_PER_YIELD, (from, to) => {
    for (let i = from; i < to; i++) next[getDigit(order[i]) + 1] += 1;
  });
  for (let digit = 0; digit < RADIX; digit++) next[digit + 1] += next[digit];
  const sorted = new Int32Array(order.length);
  yield* inChunks(order.length, NAMES_PER_YIELD, (from, to) => {
    for (let i = from; i < to; i++) sorted[next[getDigit(order[i])]++] = order[i];
  });
  return sorted;
}
