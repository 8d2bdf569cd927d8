/** Keeps a ticked run out of the contest where its list in Compare does not rank it either. */
import { explainUnranked } from '../../document/compareNotes.ts';
import { offersStudies, originalOf } from '../../document/links/exampleLink.ts';
import { worksAlone } from '../../document/options.ts';
import { withLiveValues } from '../../document/parameters.ts';
import type { PlannedVariant, ScalingSetup } from '../points/setup.ts';

/** Whether a list sets simulated teams against each other on a task whose real teams the model does not put in order. */
export const ranksMisfitTeams = ({ document, measure }: ScalingSetup, path: string): boolean =>
  path === 'architecture' && measure.id === 'success' && offersStudies(originalOf(document) ?? document);

/** Why a run is not ranked against the current one, as a text without a full stop. Undefined if it is ranked. */
export function explainUnrankedRun(setup: ScalingSetup, variant: PlannedVariant): string | undefined {
  const { catalog, document, measure } = setup;
  const path = document.comparison?.path;
  if (!path || variant.index === 0 || !document.pinned.at(variant.index - 1)?.option) return undefined;
  const [scenario, present] = [variant, document].map((run) => withLiveValues(run.scenario, run.commands));
  if (ranksMisfitTeams(setup, path) && ![scenario, present].some((one) => worksAlone(catalog, one)))
    return 'The model does not reproduce the order of real teams';
  const [reason, ofPresent] = [scenario, present].map((one) =>
    explainUnranked(catalog, { path, scenario: one, measure: measure.id }, present),
  );
  // A stored link to a list that ranks nothing keeps the headline that it had.
  return reason === ofPresent ? undefined : reason;
}
