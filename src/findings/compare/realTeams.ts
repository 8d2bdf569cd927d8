/** Sets the results of real teams beside a list of simulated ones, where a study has measured the same task. */
import { findRealTeam } from '../../content/measuredTeams/tasks.ts';
import { settingsOf } from '../../document/givenLabels.ts';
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

/** A sentence if the simulation orders some two designs the other way round than the real teams did. */
export function noteRealTeams(rows: readonly { mean?: number; real?: number }[]): string | undefined {
  const known = rows.flatMap(({ mean, real }) =>
    mean === undefined || real === undefined ? [] : { mean, real },
  );
  const isReversed = known.some((a) => known.some((b) => a.mean > b.mean && a.real < b.real));
  return isReversed
    ? 'In the real teams’ order. The model does not reproduce it, so it names no winner.'
    : undefined;
}
