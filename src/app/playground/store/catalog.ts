/**
 * A Playground's catalog. A visit's first example is drawn before all of it has arrived. Programs are described on
 * demand, and join it so that controls and charts treat them like any module.
 */
import type { PlaygroundDocument, RunSpec } from '../../../content/schema/document.ts';
import { findDescription } from '../../../engine/contract/description.ts';
import { PROGRAM_ID, type Program, programsOf } from '../../../engine/contract/program.ts';
import { describeCatalog, describeProgram, describeRuns, preloadCatalog } from '../../session/client.ts';
import type { Catalog } from '../../../document/parameters.ts';

/** Rejects with a message that names the line if the program is invalid. */
export async function addProgram(catalog: Catalog, { family, source }: Program): Promise<Catalog> {
  const section = catalog.find((one) => one.family === family);
  if (!section || findDescription(section, { id: PROGRAM_ID, source })) return catalog;
  const programs = new Map(section.programs).set(source, await describeProgram({ family, source }));
  return catalog.map((one) => (one === section ? { ...section, programs } : one));
}

export const isWhole = (catalog: Catalog): boolean => catalog.length > 0 && !catalog[0].isPartial;

/** The whole catalog, with the programs of these runs. */
export async function completeCatalog(known: Catalog, runs: readonly RunSpec[]): Promise<Catalog> {
  let catalog = isWhole(known) ? known : await describeCatalog();
  for (const program of runs.flatMap(({ scenario }) => programsOf(scenario)))
    catalog = await addProgram(catalog, program);
  return catalog;
}

let ahead: { example: PlaygroundDocument; catalog: Promise<Catalog | undefined> } | undefined;

/** Lets an example open with the descriptions of its own modules. The others follow once the network is free. */
export function describeAhead(example: PlaygroundDocument): void {
  // Opening the example reports a failure.
  ahead = { example, catalog: describeRuns([example, ...example.pinned]).catch(() => undefined) };
  void ahead.catalog.then(preloadCatalog);
}

/** The catalog with which a document can be shown soonest. */
export async function catalogToOpen(known: Catalog, document: PlaygroundDocument): Promise<Catalog> {
  const own = known.length === 0 && ahead?.example === document ? await ahead.catalog : undefined;
  return own ?? completeCatalog(known, [document, ...document.pinned]);
}
