import { CONTAMINATED, OVERLOOKED, STATE_LOST } from '../../../../contract/results.ts';
import { type Answer, inTime, type Judged } from '../../../../contract/task.ts';
import { OPEN, RIGHT } from '../../../../contract/work.ts';
import { mostCommon } from '../../../remedies/shared/vote.ts';
import { payRewards } from '../incentives/payout.ts';
import { combineVotes } from './aggregation.ts';
import { resultCode } from './attempt.ts';
import { overlookedByAll } from './coverage.ts';
import type { Design } from './design.ts';
import { traceFailure } from './failure.ts';
import type { TeamValues } from './params.ts';
import { createReplay } from './replay.ts';
import { recordResult } from './reputation.ts';
import { RULES } from './rules.ts';
import { BUDGET, DEADLINE, resultIndex, type Team } from './state.ts';
import { addUsage, busySeconds, type FailureCause } from './totals.ts';
import { trimLoggedTime } from './turn.ts';

function failureCause(code: number): FailureCause {
  if (code === OVERLOOKED) return 'overlooked';
  return code === STATE_LOST ? 'stateLost' : 'error';
}

/** The orchestrator, or else the first agent that was still on the task. -1 if there is none. */
const findSubmitter = ({ run }: Team): number =>
  run.orchestrator >= 0 ? run.orchestrator : (run.groups[0]?.members[0] ?? -1);

/** Builds the answer from the most common result of each step, and adds the task to the totals. */
export function submitAnswer<V extends TeamValues>(team: Team<V>, design: Design<V>): Answer {
  const { host, values, run, totals } = team;
  const { task, blockedBy } = run;
  const stepCount = task.steps.length;
  const votes = combineVotes(team);
  const overlooked = overlookedByAll(team);
  const results: number[] = [];
  const isWrong = (step: number): boolean => results[step] !== OPEN && results[step] !== RIGHT;
  const codeOf = (step: number): number =>
    overlooked.includes(step) ? OVERLOOKED : resultCode(team, step, results[step]);
  let done = 0;
  let correct = 0;
  let propagated = 0;
  let firstFailure: FailureCause | undefined;
  const limit = blockedBy === DEADLINE ? 'deadline' : blockedBy === BUDGET ? 'budget' : 'crash';
  for (let step = 0; step < stepCount; step++) {
    const result = mostCommon(votes, step);
    results.push(result);
    const code = codeOf(step);
    host.log?.handedIn(run.logOffset + step, code);
    if (code === STATE_LOST) totals.stateLost += 1 / stepCount;
    if (code === CONTAMINATED) totals.contaminated += 1 / stepCount;
    if (code !== RIGHT) firstFailure ??= code === OPEN ? limit : failureCause(code);
    if (result === OPEN) continue;
    done += 1;
    if (result === RIGHT) correct += 1;
    else if (task.steps[step].needs.some(isWrong)) propagated += 1;
  }
  const judged = updateReputations(team, results);
  payRewards(team, results);
  const seconds = host.now - run.startedAt;
  for (let agent = run.firstAgent; agent < run.firstAgent + run.agentCount; agent++)
    trimLoggedTime(team, agent);
  addUsage(totals, run.usage);
  totals.agentTurns += busySeconds(run.usage) / values.turnSeconds;
  if (!inTime(host.now, task.deadline)) firstFailure ??= 'deadline';
  if (firstFailure) totals.failures[firstFailure] += 1;
  if (run.trail) {
    const step = results.findIndex((result) => result !== RIGHT);
    const failure = { step, result: results[step], code: codeOf(step), limit } as const;
    const causes = firstFailure ? traceFailure(team, run.trail, failure) : [];
    const steps = results.map((result, i) => ({ skill: task.steps[i].skill, result, code: codeOf(i) }));
    host.log?.failed(run.logOffset, causes);
    host.log?.finished(createReplay(team, design, run.trail, { steps, causes }));
  }
  host.log?.followed(findSubmitter(team), RULES.submit);
  totals.submittedTasks += 1;
  totals.agentSeconds += seconds * run.agentCount;
  totals.stoppedByDeadline += blockedBy === DEADLINE ? 1 : 0;
  totals.stoppedByBudget += blockedBy === BUDGET ? 1 : 0;
  totals.propagated += propagated / stepCount;
  totals.overlooked += overlooked.length / stepCount;
  totals.stepsDone += done;
  const answer: Answer = {
    serial: task.serial,
    right: correct === stepCount,
    partial: correct / stepCount,
    turns: seconds / values.turnSeconds,
    tokens: run.groups.reduce((sum, { spent }) => sum + spent, 0),
  };
  if (done + overlooked.length < stepCount) answer.cut = limit;
  if (task.without) answer.judged = judged;
  if (run.modelAttempts) answer.attempts = run.modelAttempts;
  return answer;
}

/**
 * Submission reveals which results were correct. Steps with a wrong input are skipped, because they say
 * nothing about their author. Returns the verdicts if the task asks for them.
 */
function updateReputations({ run, reputation }: Team, submitted: readonly number[]): readonly Judged[] {
  const judged: Judged[] = [];
  run.task.steps.forEach(({ needs, skill }, step) => {
    if (needs.some((need) => submitted[need] !== RIGHT)) return;
    for (let agent = run.firstAgent; agent < run.firstAgent + run.agentCount; agent++) {
      const result = run.results[resultIndex(run, agent, step)];
      recordResult(reputation, skill, agent, result);
      if (run.task.without && result !== OPEN)
        judged.push({ agent, right: Number(result === RIGHT), wrong: Number(result !== RIGHT) });
    }
  });
  return judged;
}
