import { expect, it } from 'vitest';
import { filesUnder, listImports } from '../../helpers/source.ts';

/** The shortest import cycle through a file, or null if it has none with fewer than `limit` files. */
function findCycleThrough(
  start: string,
  imports: ReadonlyMap<string, readonly string[]>,
  limit: number,
): string[] | null {
  const importerOf = new Map<string, string>();
  let frontier = [start];
  for (let length = 1; length < limit && frontier.length > 0; length++) {
    const next: string[] = [];
    for (const file of frontier)
      for (const to of imports.get(file) ?? []) {
        if (to === start) {
          const cycle = [file];
          while (cycle[0] !== start) cycle.unshift(importerOf.get(cycle[0]) as string);
          return cycle;
        }
        if (importerOf.has(to)) continue;
        importerOf.set(to, file);
        next.push(to);
      }
    frontier = next;
  }
  return null;
}

/** The files that lead to a cycle: what remains when those that import nothing are removed, again and again. */
function listSuspects(imports: ReadonlyMap<string, readonly string[]>): Set<string> {
  const suspects = new Set(imports.keys());
  for (let before = Infinity; suspects.size < before;) {
    before = suspects.size;
    for (const file of suspects)
      if (!imports.get(file)?.some((to) => suspects.has(to))) suspects.delete(file);
  }
  return suspects;
}

function findShortestCycle(imports: ReadonlyMap<string, readonly string[]>): string[] {
  let shortest: string[] = [];
  for (const file of listSuspects(imports))
    shortest = findCycleThrough(file, imports, shortest.length || Infinity) ?? shortest;
  return shortest;
}

it('finds the shortest of several cycles', () => {
  const files = { a: ['b'], b: ['c', 'd'], c: ['a', 'd'], d: ['e'], e: ['d'], f: ['a'] };
  expect(findShortestCycle(new Map(Object.entries(files)))).toEqual(['d', 'e']);
  expect(findShortestCycle(new Map([['a', ['a']]]))).toEqual(['a']);
  expect(findShortestCycle(new Map(Object.entries({ a: ['b', 'c'], b: ['c'], c: [] })))).toEqual([]);
});

it('src has no import cycle, including type imports', () => {
  const sources = filesUnder('src');
  const imports = new Map(sources.map((file) => [file, listImports(file).map(({ to }) => to)]));
  expect(findShortestCycle(imports).join(' → ')).toBe('');
});
