/**
 * A document may have started from an earlier version of its example. If that version simulated something else, the
 * present one's names, notes, headline and Try are not true of the document, so it keeps what its own version showed.
 */
import { isObject } from '../../../engine/contract/values.ts';
import type { PlaygroundDocument } from '../../../content/schema/document.ts';
import { originalOf, versionOf } from '../exampleLink.ts';
import { type ExampleVersion, exampleVersions } from '../exampleVersions.ts';
import { presetPaths } from '../../../content/schema/rows.ts';
import { readRows } from '../storedRows.ts';

/** Each value in an object as "path=value", such as "topology.id=ring". */
function listFacts(value: unknown, path: string): string[] {
  if (!isObject(value) && !Array.isArray(value))
    return value === undefined ? [] : [`${path}=${JSON.stringify(value)}`];
  return Object.entries(value).flatMap(([key, item]) => listFacts(item, path ? `${path}.${key}` : key));
}

/** The facts of each compared run. Those at the `ignored` paths are left out, as are runs that the user has kept. */
function factsByRun(document: PlaygroundDocument, ignored: readonly string[]): string[][] {
  return [document, ...document.pinned.filter(({ linked }) => linked)].map(({ label, scenario }) =>
    listFacts({ ...scenario, label }, '')
      .filter((fact) => !ignored.some((path) => fact.startsWith(`${path}=`)))
      .sort(),
  );
}

/** The earlier version that a document resembles more than the present one, if any. */
function guessOrigin(
  document: PlaygroundDocument,
  present: PlaygroundDocument,
  ignored: readonly string[],
): ExampleVersion | undefined {
  // The order of the runs does not count, because the user can swap them.
  const factsOf = (one: PlaygroundDocument): Set<string> =>
    new Set([
      ...factsByRun(one, ignored).flat(),
      ...listFacts({ view: one.view, display: document.display && one.display && readRows(one.display) }, ''),
    ]);
  const own = factsOf(document);
  function distanceTo(version: PlaygroundDocument): number {
    const facts = factsOf(version);
    return own.size + facts.size - 2 * [...facts].filter((fact) => own.has(fact)).length;
  }
  let origin: ExampleVersion | undefined;
  let least = distanceTo(present);
  for (const version of exampleVersions[present.example ?? '']?.toReversed() ?? []) {
    const distance = distanceTo(version.document);
    if (distance < least) [origin, least] = [version, distance];
  }
  return origin;
}

/**
 * Marks a document that started from a version of its example with other runs, and gives it that version's display.
 * `version` is absent in a lesson's step, and in a link or file from before release 0.15.
 */
export function withFormerExample(document: PlaygroundDocument, version?: string): PlaygroundDocument {
  const present = originalOf(document);
  if (!present || version === versionOf(present)) return document;
  // An example's texts hold for any seed, and wherever its controls stand.
  const ignored = ['seed', ...(present.view.controls ?? []), ...presetPaths(present.display)];
  const named = exampleVersions[present.example ?? '']?.findLast(
    (one) => versionOf(one.document) === version,
  );
  const origin = named ?? guessOrigin(document, present, ignored);
  const runsOf = (one: PlaygroundDocument): string => JSON.stringify(factsByRun(one, ignored));
  if (!origin || runsOf(origin.document) === runsOf(present)) return document;
  const { question, description } = origin;
  const display = document.display ?? readRows(origin.document.display ?? {});
  return { ...document, display: { ...display, formerExample: { question, description } } };
}
