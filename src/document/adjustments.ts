/** The sentences of the notice that names what the choice of a module has changed besides that module. */
import { listOf } from '../content/examples/resultPhrases.ts';
import type { PlaygroundDocument } from '../content/schema/document.ts';
import { finderOf } from '../engine/contract/description.ts';
import type { Scenario } from '../engine/contract/scenario.ts';
import { runsOf } from './designs.ts';
import { scenarioDifferences } from './differences.ts';
import { runLabels } from './lineup.ts';
import { type Catalog, type Family, isListFamily } from './parameters.ts';
import { learnersShare } from './sharedSettings.ts';

/** The other modules and the values that have changed, including those that the `chosen` family's module could not keep. */
export function describeAdjustments(
  catalog: Catalog,
  before: Scenario,
  after: Scenario,
  chosen: Family,
): string[] {
  // A topology or an environment is a whole, whose values would only lengthen the notice.
  const bringsOwnValues = isListFamily(chosen) || chosen === 'topology' || chosen === 'environment';
  const changes = scenarioDifferences(catalog, after, before)
    .filter(({ path }) => (bringsOwnValues ? !path.startsWith(chosen) : path !== chosen))
    .map(({ path, text }) => {
      const section = catalog.find(({ family }) => family === path && !isListFamily(family));
      return section ? `${section.label}: ${after[section.family] ? text : 'none'}` : text;
    });
  const find = finderOf(catalog);
  const sharingParam = after.learner && find('learner', after.learner.id)?.params.shares;
  const stopsSharing = sharingParam && learnersShare(find, before) && !learnersShare(find, after);
  return [
    ...(changes.length > 0 ? [`Adjusted to fit your choice. ${changes.join('; ')}.`] : []),
    ...(stopsSharing ? ['This learner cannot share, so each agent now learns alone.'] : []),
  ];
}

/** The compared runs that a change has removed, if there are any. */
export function describeLostRuns(
  catalog: Catalog,
  before: PlaygroundDocument,
  after: PlaygroundDocument,
): string[] {
  if (after.pinned.length >= before.pinned.length) return [];
  const remaining = [...runsOf(after), ...(after.aside ?? [])].map(({ design }) => design);
  const labels = runLabels(catalog, before).slice(1);
  const lost = before.pinned.flatMap(({ design }, index) =>
    remaining.includes(design) ? [] : `“${labels[index]}”`,
  );
  return lost.length > 0 ? [`${listOf(lost)} can no longer be compared with this run. Undo goes back.`] : [];
}
