// Attempts at a step with `models`. Such a step states the success probability of a cheap and a strong LLM, so
// the agent's skill and the step's difficulty are not used.
import type { AttemptOdds, StepModels } from '../../../../contract/task.ts';
import { RIGHT, WRONG } from '../../../../contract/work.ts';
import { errorDiversity } from '../../../tasks/attemptCurves.ts';
import type { ModelAttempts, Team } from './state.ts';

/** The result of an attempt that failed without giving an answer. It casts no vote. */
export const NO_ANSWER = WRONG;

/**
 * The probabilities and the price of the model that an agent uses. In a mixed team, odd agents have the
 * strong one.
 */
export function oddsOf({ run }: Team, models: StepModels, agent: number): AttemptOdds {
  if (run.strongAgent >= 0) return agent === run.strongAgent ? models.strong : models.cheap;
  if (models.use === 'mixed') return agent % 2 === 1 ? models.strong : models.cheap;
  return models[models.use];
}

/** Charges one call of the agent's model to the task, and returns the task's tally of calls. */
export function chargeCall(team: Team, models: StepModels, agent: number): ModelAttempts {
  team.run.modelAttempts ??= { calls: 0, cost: 0, isFound: false, count: 0, correct: 0, wrongAnswers: [] };
  const tally = team.run.modelAttempts;
  tally.calls += 1;
  tally.cost += oddsOf(team, models, agent).price;
  return tally;
}

/** Draws the result of one attempt. `createError` numbers a wrong answer that nobody has given yet. */
export function drawModelResult(
  team: Team,
  models: StepModels,
  agent: number,
  createError: (team: Team) => number,
): number {
  const { success, noAnswer, sameError } = oddsOf(team, models, agent);
  const tally = chargeCall(team, models, agent);
  const random = team.host.chance.at(agent);
  tally.count += 1;
  if (random.uniform() < success) {
    tally.correct += 1;
    tally.isFound = true;
    return RIGHT;
  }
  if (random.uniform() < noAnswer) return NO_ANSWER;
  const { wrongAnswers } = tally;
  // A Chinese restaurant process: each earlier wrong answer has weight 1, and a new one `errorDiversity`.
  const position = Math.floor(random.uniform() * (wrongAnswers.length + errorDiversity(sameError)));
  const answer = position < wrongAnswers.length ? wrongAnswers[position] : createError(team);
  wrongAnswers.push(answer);
  return answer;
}
