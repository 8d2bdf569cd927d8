/** Chooses the earlier curve that stays in sight: that from before the latest control was first moved. */
import { type Difference, scenarioDifferences } from '../../document/differences.ts';
import { isSameValue, withLiveValues } from '../../document/parameters.ts';
import { nameEarlier } from '../../document/shortNames.ts';
import { plotOf, type ScalingSetup } from '../points/setup.ts';

/** What `earlier` had instead, apart from the settings that only choose a point or a line. */
export function listGhostChanges(earlier: ScalingSetup, present: ScalingSetup): Difference[] {
  const { catalog, axis, document, variants } = present;
  const [before, now] = [earlier.document, document].map((run) => withLiveValues(run.scenario, run.commands));
  const choosesLine = (path: string): boolean => variants.some(({ choice = {} }) => path in choice);
  return scenarioDifferences(catalog, before, now).filter(
    ({ path }) => path !== axis.path && !choosesLine(path),
  );
}

/** Whether each line stands for the same thing in both. Editing a pinned run swaps it with the current one. */
const hasSameLines = (a: ScalingSetup, b: ScalingSetup): boolean =>
  plotOf(a) === plotOf(b) &&
  a.variants.length === b.variants.length &&
  !b.document.pinned.some((run, i) => {
    const wasThere = isSameValue(run.scenario, a.document.pinned.at(i)?.scenario);
    return !wasThere && isSameValue(run.scenario, a.document.scenario);
  });

/** Whether the earlier design is one of the present one's other options, and so has a line already. */
const isOtherOption = (earlier: ScalingSetup, { catalog, otherOptions }: ScalingSetup): boolean =>
  otherOptions.some(
    ({ scenario }) => scenarioDifferences(catalog, scenario, earlier.document.scenario).length === 0,
  );

/** The ghost after a change from `previous` to `next`. A curve that was never finished does not become one. */
export function followGhost(
  ghost: ScalingSetup | undefined,
  [previous, next]: readonly [ScalingSetup, ScalingSetup],
  isFinished: (setup: ScalingSetup) => boolean,
): ScalingSetup | undefined {
  if (!hasSameLines(previous, next) || isOtherOption(previous, next)) return undefined;
  const pathsOf = (a: ScalingSetup, b: ScalingSetup): string =>
    String(listGhostChanges(a, b).map(({ path }) => path));
  const moved = pathsOf(previous, next);
  const isSameControl = ghost !== undefined && pathsOf(ghost, previous) === moved;
  return moved === '' || isSameControl || !isFinished(previous) ? ghost : previous;
}

/** "Before: 2 liars". Undefined if the settings are the same again, or a kept run is the user's own “before”. */
export function describeGhost(ghost: ScalingSetup, present: ScalingSetup): string | undefined {
  const { display, pinned } = present.document;
  if (pinned.some(({ linked }) => !linked)) return undefined;
  const settings = withLiveValues(ghost.document.scenario, ghost.document.commands);
  return nameEarlier(present.catalog, display, settings, listGhostChanges(ghost, present));
}
