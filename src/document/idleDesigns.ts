import type { PinnedRun, PlaygroundDocument } from '../content/schema/document.ts';
import { finderOf } from '../engine/contract/description.ts';
import { profileOf } from '../engine/contract/profile.ts';
import type { Scenario } from '../engine/contract/scenario.ts';
import { designsOf } from './designs.ts';
import { scenarioDifferences } from './differences.ts';
import { exampleOf } from './links/exampleLink.ts';
import type { Catalog } from './parameters.ts';
import { chartsOf, hasChart } from './presentation.ts';

/** Whether a run has more agents than the page keeps when its protocol is chosen. */
function isOversized(catalog: Catalog, scenario: Scenario): boolean {
  const { maxAgents = Infinity, maxAgentsWhenChosen = maxAgents } = profileOf(
    finderOf(catalog),
    scenario,
    'protocol',
  );
  return scenario.agents > maxAgentsWhenChosen;
}

/**
 * Once a change of module has ended the example that was `opened`, drops those of its designs that no longer compare
 * with the current run: they lack its first chart, have the same settings or are too large for the new protocol.
 * The user's own runs stay, even if linked.
 */
export function withoutIdleDesigns(
  catalog: Catalog,
  opened: PlaygroundDocument,
  document: PlaygroundDocument,
): PlaygroundDocument {
  if (exampleOf(document)) return document;
  const [chart] = chartsOf(catalog, document);
  const others = designsOf(opened).slice(1);
  const isDesign = ({ linked, design }: PinnedRun): boolean =>
    linked === true && others.some((one) => one.design === design);
  const compares = ({ scenario, chartAliases }: PinnedRun): boolean =>
    (scenario.agents <= document.scenario.agents || !isOversized(catalog, scenario)) &&
    hasChart(catalog, scenario, chartAliases?.[chart] ?? chart) &&
    scenarioDifferences(catalog, scenario, document.scenario).length > 0;
  return { ...document, pinned: document.pinned.filter((run) => !isDesign(run) || compares(run)) };
}
