/** Measurements, evaluations and tables of records are the user's data. Only Share puts them into a link. */
import type { PlaygroundDocument } from '../content/schema/document.ts';
import { type Catalog, modulesOf } from './parameters.ts';

/** The labels of the parameters that hold the user's records in any run, even if its settings leave them unused. */
export function listRecords(catalog: Catalog, document: PlaygroundDocument): string[] {
  const { pinned, aside = [], start = [] } = document;
  const labels = [document, pinned, aside, start]
    .flat()
    .flatMap(({ scenario }) => modulesOf(catalog, scenario))
    .flatMap(({ choice, description }) =>
      Object.entries(description.params).flatMap(([key, param]) =>
        param.kind === 'text' && param.holdsRecords && choice[key] && choice[key] !== param.default
          ? [param.label]
          : [],
      ),
    );
  return [...new Set(labels)];
}

export const holdsData = (catalog: Catalog, document: PlaygroundDocument): boolean =>
  document.view.measured !== undefined || listRecords(catalog, document).length > 0;
