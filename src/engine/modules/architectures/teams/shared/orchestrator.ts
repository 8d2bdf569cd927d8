/**
 * The orchestrator-worker loop of the Centralized, Hybrid and Hierarchical designs.
 *
 * The orchestrator plans and assigns ready steps; workers attempt them and report back. A step that fails its
 * tests or, without tests, its review is queued again while it has attempts left. If the orchestrator
 * crashes, no further steps of that task are assigned.
 */
import { LISTENING, OPEN, RIGHT } from '../../../../contract/work.ts';
import { clearVotes, mostCommon } from '../../../remedies/shared/vote.ts';
import { incentiveParams } from '../incentives/params.ts';
import {
  type Allocation,
  allocationParams,
  biddingTokens,
  chooseWorker,
  collectBids,
  findStageWorker,
  isAnyIdle,
} from './allocation.ts';
import { attemptTokens, turnsToSeconds, turnTokens } from './context.ts';
import { planSubtasks } from './coverage.ts';
import type { Design } from './design.ts';
import { canAfford, canAffordExtra, passLimits } from './limits.ts';
import { ASSIGNMENT, BID, recordMessage, recordRelay, REPORT, REVIEW } from './messages.ts';
import { passParams, teamParams, type TeamValues } from './params.ts';
import { listRules, RULES } from './rules.ts';
import { acceptStep, addGroup, dequeueAt, type Group, resultIndex, type Team } from './state.ts';
import {
  finishAttempt,
  logActivity,
  logCommunication,
  logVerdict,
  readingSeconds,
  readingTokens,
  readTask,
  REPORT_TIMER,
  reportTokens,
  scheduleTurnEnd,
  sendResults,
  startAttempt,
  startReview,
} from './turn.ts';
import { isRejected, reviewParams } from './verification.ts';

export const orchestratorParams = {
  ...teamParams,
  ...passParams,
  ...reviewParams,
  ...allocationParams,
  ...incentiveParams,
};

export type OrchestratorValues = TeamValues & {
  catches: number;
  falseAlarms: number;
  giving: Allocation;
  dividesChains: boolean;
  peerChecks?: number;
};

/** What distinguishes the orchestrated designs from each other. */
export interface Organization<V extends OrchestratorValues> {
  /** The agent that reviews a worker's result when there are no tests. Reviewers attempt no steps. */
  chooseReviewer(team: Team<V>, author: number): number;
  /** The managers between a worker and the orchestrator, nearest first. Managers attempt no steps. */
  managersOf?(team: Team<V>, worker: number): readonly number[];
  /** Rules that only this organization has. */
  rules?: readonly (keyof typeof RULES)[];
}

export function createOrchestratedDesign<V extends OrchestratorValues>(
  organization: Organization<V>,
): Design<V> {
  const managersOf = (team: Team<V>, worker: number) => organization.managersOf?.(team, worker) ?? [];

  const pathToOrchestrator = (team: Team<V>, worker: number): number[] =>
    organization.managersOf
      ? [worker, ...organization.managersOf(team, worker), team.run.orchestrator]
      : [worker, team.run.orchestrator];

  /** The time for a report to reach the orchestrator. Bidding adds the time of one more message. */
  const reportSeconds = (team: Team<V>, worker: number): number => {
    const hops = managersOf(team, worker).length + (team.designValues.giving === 'bids' ? 2 : 1);
    return turnsToSeconds(team, worker, hops * team.values.messageTurns);
  };

  /** Finishes a worker's attempt, then accepts the step, queues it for a retry or queues it for review. */
  const receiveReport = (team: Team<V>, group: Group, worker: number): void => {
    const { host, values, run } = team;
    const step = run.currentStep[worker];
    // The redo of a result that a reviewer rejected replaces it.
    if (!values.hasTests && group.attemptsStarted[step] > votesPerStep(team)) clearVotes(group.votes, step);
    const hasPassed = finishAttempt(team, group, worker, true);
    const sentAt = run.endsAt[worker];
    const path = pathToOrchestrator(team, worker);
    for (let i = 1; i < path.length; i++) sendResults(team, group, path[i - 1], [path[i]], [step]);
    for (const agent of path) logCommunication(team, agent, agent === worker ? sentAt : host.now, host.now);
    for (let i = 1; i < path.length - 1; i++) host.log?.followed(path[i], RULES.relay);
    host.log?.followed(run.orchestrator, RULES.check);
    // All the results of a vote together count as one attempt.
    const attemptsUsed = group.attemptsStarted[step] - votesPerStep(team) + 1;
    if (group.attemptsStarted[step] < votesPerStep(team)) group.readyQueue.push(step);
    else if (hasPassed || attemptsUsed >= values.maxAttempts) acceptStep(team, group, step);
    else if (values.hasTests) group.readyQueue.push(step);
    // An entry packs the author and the step as author × steps + step.
    else run.reviewQueue.push(worker * run.task.steps.length + step);
  };

  /** Reviews results in order of arrival. A result whose review cannot be afforded is accepted as it is. */
  const startReviews = (team: Team<V>, group: Group): void => {
    const { values, run } = team;
    const stepCount = run.task.steps.length;
    for (let i = 0; i < run.reviewQueue.length; ) {
      const step = run.reviewQueue[i] % stepCount;
      const author = (run.reviewQueue[i] - step) / stepCount;
      const reviewer = organization.chooseReviewer(team, author);
      if (run.busy[reviewer]) {
        i += 1;
        continue;
      }
      run.reviewQueue.splice(i, 1);
      const reviewTokens = values.messageTurns * values.outputTokens;
      const seconds = turnsToSeconds(team, reviewer, values.messageTurns);
      // A review is useful only if the redo that it may request is affordable too.
      const redoTokens = attemptTokens(team, author, step);
      const redoSeconds = turnsToSeconds(team, author, 1) + reportSeconds(team, author);
      const tokens = reviewTokens + redoTokens + reportTokens(team, 1);
      if (canAffordExtra(team, group, step, tokens, seconds + redoSeconds, redoTokens)) {
        startReview(team, group, reviewer, step, reviewTokens, seconds);
        scheduleTurnEnd(team, reviewer, seconds);
      } else acceptStep(team, group, step);
    }
  };

  const canAffordAttempt = (team: Team<V>, group: Group, worker: number, step: number): boolean => {
    const workTokens = readingTokens(team, worker) + attemptTokens(team, worker, step);
    const tokens = workTokens + biddingTokens(team, group);
    const seconds =
      readingSeconds(team, worker) +
      turnsToSeconds(team, worker, team.run.task.steps[step].work) +
      reportSeconds(team, worker);
    return group.attemptsStarted[step] === 0
      ? canAfford(team, group, tokens, seconds)
      : canAffordExtra(team, group, step, tokens + reportTokens(team, 1), seconds, workTokens);
  };

  /** Sends the assignment down to the worker, and starts its attempt. */
  const assignStep = (team: Team<V>, group: Group, worker: number, step: number): void => {
    const { host, run } = team;
    const isPeerCheck = needsPeerCheck(team, group, step);
    const messageSeconds = reportSeconds(team, worker);
    collectBids(team, group);
    if (isPeerCheck) requestPeerCheck(team, group, worker, step, messageSeconds);
    const path = pathToOrchestrator(team, worker).reverse();
    for (let hop = 1; hop < path.length; hop++) host.hears(path[hop], path[hop - 1]);
    recordRelay(team, ASSIGNMENT, path, step, messageSeconds);
    const workSeconds = startAttempt(team, group, worker, step);
    host.log?.followed(run.orchestrator, RULES.assign);
    if (isPeerCheck) host.log?.followed(worker, RULES.peerCheck);
    host.after(worker, REPORT_TIMER, workSeconds);
    scheduleTurnEnd(team, worker, workSeconds + messageSeconds);
  };

  const assignReadySteps = (team: Team<V>, group: Group): void => {
    const { values, run } = team;
    const { readyQueue, attemptsStarted } = group;
    let candidates = group.members;
    // Assigning or accepting a step removes it from the queue, so `i` advances only past steps that wait.
    for (let i = 0; i < readyQueue.length && isAnyIdle(team, candidates); ) {
      const step = readyQueue[i];
      const worker = chooseAssignee(team, group, candidates, step);
      if (worker < 0) break;
      if (run.busy[worker]) {
        // The step waits for this worker, which is therefore not offered any later step.
        candidates = candidates.filter((agent) => agent !== worker);
        i += 1;
      } else if (canAffordAttempt(team, group, worker, step)) {
        dequeueAt(group, i);
        assignStep(team, group, worker, step);
      } else if (attemptsStarted[step] > 0 && !values.hasTests) {
        // An untested result may well be right, so the steps that depend on it need not wait any longer.
        acceptStep(team, group, step);
      } else i += 1;
    }
    if (run.activeTurns > 0) return;
    // No retry is affordable, so failed results are accepted to unblock the steps that depend on them.
    const failed = readyQueue.filter((step) => attemptsStarted[step] > 0);
    for (const step of failed) acceptStep(team, group, step);
    if (failed.length > 0) assignReadySteps(team, group);
  };

  return {
    structure: () => ({ links: 'tree' }),
    namesSteps: true,
    messages: [ASSIGNMENT, REPORT, REVIEW, BID],
    rules: listRules('read', 'assign', 'attempt', ...(organization.rules ?? []), 'check', 'submit'),
    start(team, [orchestrator, ...others]) {
      const { host, values, run } = team;
      const { budget, deadline } = passLimits(team);
      run.orchestrator = orchestrator;
      const managers = new Set<number>();
      for (const agent of others) for (const manager of managersOf(team, agent)) managers.add(manager);
      const workers = others.filter((agent) => !managers.has(agent));
      const group = addGroup(team, workers, budget, deadline);
      host.log?.leads(orchestrator);
      // Planning starts only if one worker could then read the task and attempt one step.
      const minTurns = 1 + 2 * values.readingTurns;
      const minTokens = (minTurns + managers.size * values.readingTurns) * turnTokens(team, 0);
      const minSeconds = turnsToSeconds(team, orchestrator, minTurns + values.messageTurns);
      if (!canAfford(team, group, minTokens, minSeconds)) return;
      // Only workers that get a subtask read the task and can point out what the plan lacks.
      const subtasks = run.roles.filter((role) => role === 'parallel').length;
      planSubtasks(team, group, [orchestrator, ...managers, ...workers.slice(0, subtasks)]);
      let planningSeconds = readTask(team, group, orchestrator);
      for (const manager of managers)
        planningSeconds = Math.max(planningSeconds, readTask(team, group, manager));
      scheduleTurnEnd(team, orchestrator, planningSeconds);
    },
    onTurnEnd(team, agent) {
      const { host, run } = team;
      const [group] = run.groups;
      if (run.reviewing[agent] >= 0) finishReview(team, group, agent);
      else if (run.currentStep[agent] >= 0) receiveReport(team, group, agent);
      if (!host.alive[run.orchestrator]) return;
      startReviews(team, group);
      assignReadySteps(team, group);
    },
    onReportDue(team, agent) {
      const step = team.run.currentStep[agent];
      recordRelay(team, REPORT, pathToOrchestrator(team, agent), step, reportSeconds(team, agent));
    },
    onCrash(team, agent, step) {
      const [group] = team.run.groups;
      if (step >= 0) group.readyQueue.push(step);
      const reviewedStep = team.run.reviewing[agent];
      if (reviewedStep >= 0) acceptStep(team, group, reviewedStep);
      team.run.reviewing[agent] = -1;
    },
    agentName(agent) {
      if (agent === 0) return 'Orchestrator';
      return organization.managersOf ? undefined : `Worker ${agent}`;
    },
  };
}

/** Without tests, the number of results that are put to a vote before the step is reviewed. */
function votesPerStep({ values, designValues }: Team<OrchestratorValues>): number {
  if (values.hasTests) return 1;
  return values.spendsBudget ? Infinity : 1 + (designValues.peerChecks ?? 0);
}

/** Whether the step's next attempt is a peer's check of an earlier result. */
function needsPeerCheck(team: Team<OrchestratorValues>, { attemptsStarted }: Group, step: number): boolean {
  return attemptsStarted[step] > 0 && attemptsStarted[step] < votesPerStep(team) && !team.values.spendsBudget;
}

/** The worker for a step's next attempt, which may be busy. -1 if there is none. */
function chooseAssignee(
  team: Team<OrchestratorValues>,
  group: Group,
  candidates: readonly number[],
  step: number,
): number {
  if (needsPeerCheck(team, group, step)) return chooseWorker(team, preferPeers(team, candidates, step), step);
  const stageWorker = findStageWorker(team, group, step);
  return stageWorker >= 0 ? stageWorker : chooseWorker(team, candidates, step);
}

/** The candidates that have not attempted the step, or all of them if there is none. */
function preferPeers({ host, run }: Team, candidates: readonly number[], step: number): readonly number[] {
  const peers = candidates.filter(
    (agent) => host.alive[agent] && run.results[resultIndex(run, agent, step)] === OPEN,
  );
  return peers.length > 0 ? peers : candidates;
}

/** The step's owner sends its result directly to the peer that checks it. */
function requestPeerCheck(team: Team, group: Group, peer: number, step: number, seconds: number): void {
  const { host, values, run } = team;
  const author = run.owners[step];
  if (author === peer || !host.alive[author]) return;
  const tokens = reportTokens(team, 1);
  group.spent += tokens;
  run.usage.inputTokens += values.summarySize * values.contextTokens;
  logActivity(team, peer, LISTENING, step, host.now, host.now, tokens, OPEN);
  host.hears(peer, author);
  recordMessage(team, { kind: REVIEW, from: author, to: peer, steps: [step], seconds });
}

function finishReview(team: Team<OrchestratorValues>, group: Group, reviewer: number): void {
  const { host, designValues, run } = team;
  const step = run.reviewing[reviewer];
  run.reviewing[reviewer] = -1;
  const isCorrect = mostCommon(group.votes, step) === RIGHT;
  const rejects = isRejected(
    host.chance.at(reviewer),
    isCorrect,
    designValues.catches,
    designValues.falseAlarms,
  );
  host.log?.followed(reviewer, RULES.check);
  logVerdict(team, group, reviewer, step, { isRejected: rejects });
  if (rejects) group.readyQueue.push(step);
  else acceptStep(team, group, step);
}
