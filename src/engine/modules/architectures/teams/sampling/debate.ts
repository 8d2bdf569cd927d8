/**
 * One round of debate, as recorded by DyLAN (Liu et al. 2023): it is held only on a disputed answer. An agent's result is
 * OPEN (no attempt), RIGHT, NO_ANSWER or the number of an error. `run.trail` records events for the task's replay.
 */
import { LISTENING, OPEN, RIGHT, WRONG } from '../../../../contract/work.ts';
import { castVote, clearVotes } from '../../../remedies/shared/vote.ts';
import { reportedResult } from '../shared/attempt.ts';
import { turnsToSeconds, turnTokens } from '../shared/context.ts';
import { recordMessage, RESULT } from '../shared/messages.ts';
import { chargeCall, NO_ANSWER } from '../shared/modelAttempts.ts';
import { RULES } from '../shared/rules.ts';
import { type Group, resultIndex, type Team } from '../shared/state.ts';
import { logActivity } from '../shared/turn.ts';
import type { Values } from './params.ts';

/** The first agent passes all answers on, and each agent writes a reply. Returns the seconds that it takes. */
export function startDebate(team: Team, group: Group, agents: readonly number[], step: number): number {
  const { host, values, run } = team;
  const { models, work: turns } = run.task.steps[step];
  // A reply takes as many turns as an attempt, with a summary of every answer in the context.
  const tokens = turns * turnTokens(team, agents.length * values.summarySize);
  const inputTokens = tokens - turns * values.outputTokens;
  const flightSeconds = values.messageTurns * values.turnSeconds;
  const [collector] = agents;
  let debateSeconds = 0;
  for (const agent of agents) {
    if (agent !== collector)
      recordMessage(team, {
        kind: RESULT,
        from: collector,
        to: agent,
        steps: [step],
        seconds: flightSeconds,
      });
    if (models) chargeCall(team, models, agent);
    const seconds = turnsToSeconds(team, agent, turns);
    group.spent += tokens;
    run.usage.inputTokens += inputTokens;
    logActivity(team, agent, LISTENING, step, host.now, host.now + seconds, tokens, OPEN);
    debateSeconds = Math.max(debateSeconds, seconds);
  }
  run.isDebating = true;
  run.trail?.debates.push({ step, from: host.now, to: host.now + debateSeconds });
  return debateSeconds;
}

/** Each agent adopts the answer of a random agent, itself included. Correct answers are likelier by `persuasion`. */
export function finishDebate(
  team: Team<Values>,
  { votes }: Group,
  agents: readonly number[],
  step: number,
): void {
  const { host, designValues, run, totals } = team;
  run.isDebating = false;
  const answers = agents.map((agent) => ({ agent, result: run.results[resultIndex(run, agent, step)] }));
  const correct = answers.filter(({ result }) => result === RIGHT);
  const wrong = answers.filter(({ result }) => result !== RIGHT && result !== OPEN && result !== NO_ANSWER);
  const correctWeight = designValues.persuasion * correct.length;
  const totalWeight = correctWeight + wrong.length;
  if (totalWeight === 0) return;
  clearVotes(votes, step);
  for (const { agent, result: previous } of answers) {
    // The module's random stream is used instead of the agents' own, so their first answers match a plain vote's.
    const adoptsCorrect = host.moduleRandom.uniform() * totalWeight < correctWeight;
    const side = adoptsCorrect ? correct : wrong;
    const source = side[host.moduleRandom.below(side.length)];
    // A dishonest agent may report something other than the answer that it adopts.
    const result = reportedResult(team, agent, step, source.result);
    run.results[resultIndex(run, agent, step)] = result;
    totals.lastResult[agent] = result === RIGHT ? RIGHT : WRONG;
    castVote(votes, step, result);
    if (result === previous) continue;
    host.log?.followed(agent, RULES.debate);
    run.trail?.attempts.push({
      agent,
      step,
      from: host.now,
      to: host.now,
      result,
      cause: result === source.result ? 'copied' : 'lie',
      source: source.agent,
      hasPassedTests: null,
    });
  }
}
