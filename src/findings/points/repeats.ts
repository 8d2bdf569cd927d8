/** A kept run that differs from another only in its place on the axis is one more dot on that run's line. */
import type { PlaygroundDocument } from '../../content/schema/document.ts';
import type { AxisPlan } from '../../analysis/studies/scaling/experiment.ts';
import { isKeptRun } from '../../document/designs.ts';
import { scenarioDifferences } from '../../document/differences.ts';
import { type Catalog, isSameValue, modulesOf } from '../../document/parameters.ts';
import type { Variant } from './variants.ts';

interface Planned extends Variant {
  index: number;
  /** Its scenario is at the start of the axis, wherever the run itself is. */
  along: AxisPlan;
}

/** A run without a line of its own. `line` is the design on whose line it lies. */
export type Repeat<Run> = Run & { line: string };

/** Divides the runs into those that have a line and those that repeat an earlier one's. */
export function separateRepeats<Run extends Planned>(
  catalog: Catalog,
  document: PlaygroundDocument,
  runs: readonly Run[],
): { variants: Run[]; repeats: Repeat<Run>[] } {
  const hasSameLine = ({ along: a }: Run, { along: b }: Run): boolean =>
    isSameValue(a.fixed, b.fixed) &&
    modulesOf(catalog, a.scenario).length === modulesOf(catalog, b.scenario).length &&
    scenarioDifferences(catalog, a.scenario, b.scenario).every(({ path }) => path === 'seed');
  const variants: Run[] = [];
  const repeats: Repeat<Run>[] = [];
  for (const run of runs) {
    const isKept = isKeptRun(document, run.index);
    const line = isKept ? variants.find((other) => hasSameLine(run, other)) : undefined;
    if (line) repeats.push({ ...run, line: line.design });
    else variants.push(run);
  }
  return { variants, repeats };
}
