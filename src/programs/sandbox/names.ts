import { distance as editDistance } from 'fastest-levenshtein';
import type { ProgramFamily } from '../../engine/contract/program.ts';
import { type ApiEntry, entriesFor } from '../api.ts';

const MAX_TYPOS = 2;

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
