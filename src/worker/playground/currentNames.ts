import type { LoadedDocument, RunSpec } from '../../content/schema/document.ts';
import { catalog } from '../../engine/catalog.ts';
import { type Choice, several, single } from '../../engine/contract/scenario.ts';
import type { Family } from '../../document/family.ts';

/** A module choice with its current id and parameter keys. A module or parameter declares its former one as `was`. */
function renameChoice(family: Family, { id, ...values }: Choice): Choice {
  const entry = catalog[family].get(id) ?? [...catalog[family].values()].find(({ was }) => was === id);
  const successors = new Map(Object.entries(entry?.params ?? {}).map(([key, { was }]) => [was, key]));
  const renamed = Object.entries(values).map(([key, value]) => [successors.get(key) ?? key, value]);
  return { id: entry?.id ?? id, ...Object.fromEntries(renamed) };
}

function renameRun<Run extends RunSpec>(run: Run): Run {
  const scenario = { ...run.scenario };
  for (const family of single) {
    const choice = scenario[family];
    if (choice) scenario[family] = renameChoice(family, choice);
  }
  for (const family of several)
    scenario[family] &&= scenario[family].map((choice) => renameChoice(family, choice));
  return { ...run, scenario };
}

/** The engine accepts former module and parameter ids, but the controls look values up by the current ones. */
export function withCurrentNames(loaded: LoadedDocument): LoadedDocument {
  const { document } = loaded;
  const start = document.start && { start: renameRun(document.start) };
  return {
    ...loaded,
    document: { ...renameRun(document), pinned: document.pinned.map(renameRun), ...start },
  };
}
