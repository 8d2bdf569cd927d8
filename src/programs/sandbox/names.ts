import type { ProgramFamily } from '../../engine/contract/program.ts';
import { type ApiEntry, entriesFor } from '../api.ts';

const MAX_TYPOS = 2;

/** The Levenshtein distance. */
export function editDistance(a: string, b: string): number {
  let row = Array.from({ length: b.length + 1 }, (_, j) => j);
  for (let i = 0; i < a.length; i++) {
    const next = [i + 1];
    for (let j = 0; j < b.length; j++)
      next.push(Math.min(next[j] + 1, row[j + 1] + 1, row[j] + Number(a[i] !== b[j])));
    row = next;
  }
  return row[b.length];
}

/** Says that a name is not part of the API, and suggests a similar one or else gives `advice`. */
export function describeUnknownName(
  prefix: string,
  name: string,
  entries: readonly ApiEntry[],
  family: ProgramFamily,
  advice: string,
): string {
  const shown = name.slice(0, 40);
  const owner = entries.find((entry) => entry.name === name)?.families.join(' or ');
  if (owner) return `${prefix}${shown} is for the ${owner}, but this program runs as the ${family}.`;
  const [closest] = entriesFor(entries, family)
    .map((entry) => ({ ...entry, distance: editDistance(shown.toLowerCase(), entry.name.toLowerCase()) }))
    .filter(({ distance }) => distance <= Math.min(MAX_TYPOS, shown.length / 2))
    .sort((a, b) => a.distance - b.distance);
  return `${prefix}${shown} does not exist. ${closest ? `Did you mean ${prefix}${closest.name}?` : advice}`;
}
