/** Where a vote levels off. It needs the engine's formula, so the page loads it apart from the other sentences. */
import { defaultsOf } from '../../engine/contract/params.ts';
import type { Scenario } from '../../engine/contract/scenario.ts';
import { params } from '../../engine/modules/environments/workloads/attempts/params.ts';
import { attemptScaling } from '../../engine/modules/environments/workloads/attempts/scaling.ts';
import type { ResultStatement } from './resultPhrases.ts';

const SUCCESS = 'environment.success';

/** For the first run, with the limit that its scaling curve marks. Undefined unless the formula for a vote holds. */
export function describeLevelling(scenario: Scenario): ResultStatement | undefined {
  const { agents, environment, architecture } = scenario;
  if (environment.id !== 'attempts' || architecture?.id !== 'sampling') return undefined;
  if ((architecture.strategy ?? 'vote') !== 'vote') return undefined;
  const vote = { ...scenario, architecture: { ...architecture, strategy: 'vote' } };
  const formula = attemptScaling({ ...defaultsOf(params), ...environment }, vote).formulas?.success;
  if (!formula) return undefined;
  const limit = formula.plateau?.()?.y;
  const levelling = limit === undefined ? '' : `Votes level off at ${Math.round(limit)}%. `;
  const single = Math.round(formula.at(1));
  return (run) =>
    agents === 1
      ? `${levelling}One sample has solved ${run.text(SUCCESS)}.`
      : `${levelling}One sample solves ${single}%, and a vote of ${agents} has solved ${run.text(SUCCESS)}.`;
}
