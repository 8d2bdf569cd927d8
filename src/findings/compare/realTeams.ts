/** Sets the results of real teams beside a list of simulated ones, where a study has measured the same task. */
import { findRealTeam } from '../../content/measuredTeams/tasks.ts';
import { settingsOf } from '../../document/givenLabels.ts';
import { variantId, worksAlone } from '../../document/options.ts';
import { realTeamOf } from '../curves/realTeams.ts';
import { ranksMisfitTeams } from '../curves/unranked.ts';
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

/** Says that the list names no winner. That holds after an edit too, although no real results are then shown. */
export function noteRealTeams(
  { scaling, choice }: RankingSetup,
  rows: readonly { real?: number }[],
): string | undefined {
  if (!ranksMisfitTeams(scaling, choice.path)) return undefined;
  return rows.some(({ real }) => real !== undefined)
    ? 'In the order of real LLM teams on this task. The model does not reproduce it, so it names no winner.'
    : 'The model does not reproduce the order of real teams, so it names no winner.';
}
