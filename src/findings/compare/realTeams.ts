/** Sets the results of real teams beside a list of simulated ones, where a study has measured the same task. */
import { findRealTeam } from '../../content/measuredTeams/tasks.ts';
import { settingsOf } from '../../document/givenLabels.ts';
import { offersStudies, originalOf } from '../../document/links/exampleLink.ts';
import { variantId, worksAlone } from '../../document/options.ts';
import { realTeamOf } from '../curves/realTeams.ts';
import type { ListedOption, RankingSetup } from './setup.ts';

/** The percentage of tasks that real agents of this design solved. */
export function findRealResult(
  { scaling, choice }: RankingSetup,
  { id, scenario }: ListedOption,
): number | undefined {
  const { catalog, document, measure } = scaling;
  const study = choice.path === 'architecture' && measure.id === 'success' && realTeamOf(catalog, document);
  if (!study) return undefined;
  if (!worksAlone(catalog, scenario))
    return findRealTeam(settingsOf(catalog, { scenario, commands: [] }))?.team;
  return id === variantId(scenario.architecture?.id ?? '') ? undefined : study.single;
}

/**
 * Says that the list names no winner, if the simulation orders two designs the other way round than the real teams.
 * After an edit that the study did not measure, the model is no more to be trusted than before.
 */
export function noteRealTeams(
  { scaling: { document, measure }, choice }: RankingSetup,
  rows: readonly { mean?: number; real?: number }[],
): string | undefined {
  if (choice.path !== 'architecture' || measure.id !== 'success') return undefined;
  const known = rows.flatMap(({ mean, real }) =>
    mean === undefined || real === undefined ? [] : { mean, real },
  );
  if (known.length === 0)
    return offersStudies(originalOf(document) ?? document)
      ? 'The model does not reproduce the order of real teams, so it names no winner.'
      : undefined;
  const isReversed = known.some((a) => known.some((b) => a.mean > b.mean && a.real < b.real));
  return isReversed
    ? 'In the order of real LLM teams. The model does not reproduce it, so it names no winner.'
    : undefined;
}
