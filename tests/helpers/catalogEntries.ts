import { catalog } from '../../src/engine/catalog.ts';
import type { Entry } from '../../src/engine/contract/entry.ts';
import type { Family } from '../../src/analysis/conformance/scenarios.ts';

/** Every catalog entry with its family. */
export const everyEntry: readonly { family: Family; entry: Entry; name: string }[] = (
  Object.keys(catalog) as Family[]
).flatMap((family) =>
  [...catalog[family].values()].map((entry) => ({ family, entry, name: `${family} ${entry.id}` })),
);
