import type { PlaygroundDocument } from '../../content/schema/document.ts';
import type { Scenario } from '../../engine/contract/scenario.ts';
import { normalizeScenario } from '../../input/scenario.ts';

function withUsedColumns<Run extends { scenario: Scenario }>(run: Run): Run {
  const { scenario, reports } = normalizeScenario(run.scenario);
  const targetColumn = reports.find(({ report }) => report.target !== undefined)?.report.target;
  if (targetColumn === undefined) return run;
  // Naming the columns keeps the receiver's import from choosing among them again.
  const environment = { ...scenario.environment, targetColumn, featureColumns: '*' };
  return { ...run, scenario: { ...run.scenario, environment } };
}

/** A document for other people, whose datasets have only their features and target. A pasted one may have more. */
export function withUsedRecords(document: PlaygroundDocument): PlaygroundDocument {
  const { pinned, aside, start } = document;
  return {
    ...withUsedColumns(document),
    pinned: pinned.map(withUsedColumns),
    aside: aside?.map(withUsedColumns),
    start: start && withUsedColumns(start),
  };
}
