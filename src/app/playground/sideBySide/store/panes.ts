/** Chooses which of the compared runs get a picture. Run 0 is the current one, and always has one. */
import { range } from 'd3';
import type { PlaygroundDocument } from '../../../../content/schema/document.ts';
import type { Catalog } from '../../../../document/parameters.ts';
import { chartOfRun, chartsOf, hasChart } from '../../../../document/presentation.ts';

export const MAX_PANES = 4;

export const listAllPanes = (runCount: number): number[] => range(Math.min(runCount, MAX_PANES));

/** The runs of another kind of system, which lack the page's measure. A titled page's own designs belong to it. */
export function listUnrelatedRuns(catalog: Catalog, document: PlaygroundDocument): number[] {
  const [chart] = chartsOf(catalog, document);
  const hasOwnDesigns = (document.example ?? document.scenario.title) !== undefined;
  return document.pinned.flatMap(({ scenario, linked }, i) =>
    (linked && hasOwnDesigns) || hasChart(catalog, scenario, chartOfRun(document, i + 1, chart)) ? [] : i + 1,
  );
}

/** Of more runs than panes, the one that was kept last takes the last design's place. `unrelated` runs get no pane. */
export function choosePanes(
  { pinned }: Pick<PlaygroundDocument, 'pinned'>,
  unrelated: readonly number[],
): number[] {
  const rivals = range(1, pinned.length + 1).filter((run) => !unrelated.includes(run));
  const shown = [0, ...rivals].slice(0, MAX_PANES);
  const kept = rivals.filter((run) => !pinned[run - 1].linked);
  const isMixed = kept.length > 0 && kept.length < rivals.length;
  return isMixed && rivals.length >= MAX_PANES ? [...shown.slice(0, -1), ...kept.slice(-1)] : shown;
}
