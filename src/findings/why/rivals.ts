import type { PlaygroundDocument, RunSpec } from '../../content/schema/document.ts';
import type { Scenario } from '../../engine/contract/scenario.ts';
import { followRestart } from '../../document/linkedRuns.ts';
import { type Catalog, withLiveValues } from '../../document/parameters.ts';

const fromStart = <Run extends RunSpec>(run: Run): Run => ({
  ...run,
  scenario: withLiveValues(run.scenario, run.commands),
  commands: [],
});

/** What a linked run becomes if the current run is given `scenario`. Run 1 is the first pinned one. */
export function followTrial(
  catalog: Catalog,
  document: PlaygroundDocument,
  run: number,
  scenario: Scenario,
): Scenario {
  const settled = { ...fromStart(document), pinned: document.pinned.map(fromStart) };
  return followRestart(catalog, settled, scenario)[run - 1].scenario;
}
