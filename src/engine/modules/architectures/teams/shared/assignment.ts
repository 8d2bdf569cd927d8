/**
 * How the orchestrator assigns ready steps to workers, within the budget and the deadline. `group` has the workers and
 * each step's progress, `team.run` what each agent is doing, and `organization` who reports to whom. A peer check is a
 * further attempt at a step, preferably by another worker, which is put to a vote with the earlier ones.
 */
import { LISTENING, OPEN } from '../../../../contract/work.ts';
import { biddingTokens, chooseWorker, collectBids, findStageWorker, isAnyIdle } from './allocation.ts';
import { catchUpCost } from './catchUp.ts';
import { attemptTokens, turnsToSeconds } from './context.ts';
import { canAfford, canAffordExtra } from './limits.ts';
import { ASSIGNMENT, recordMessage, recordRelay, REVIEW } from './messages.ts';
import {
  type OrchestratorValues,
  type Organization,
  pathToOrchestrator,
  reportSeconds,
  votesPerStep,
} from './organization.ts';
import { RULES } from './rules.ts';
import { acceptStep, dequeueAt, type Group, resultIndex, type Team } from './state.ts';
import {
  logActivity,
  readingSeconds,
  readingTokens,
  REPORT_TIMER,
  reportTokens,
  scheduleTurnEnd,
  startAttempt,
} from './turn.ts';

/** Goes through the ready steps in order, and starts each one that has an idle worker and is affordable. */
export function assignReadySteps<V extends OrchestratorValues>(
  organization: Organization<V>,
  team: Team<V>,
  group: Group,
): void {
  const { values, run } = team;
  const { readyQueue, attemptsStarted } = group;
  let candidates = group.members;
  // Assigning or accepting a step removes it from the queue, so `i` advances only past steps that wait.
  for (let i = 0; i < readyQueue.length && isAnyIdle(team, candidates);) {
    const step = readyQueue[i];
    const worker = chooseAssignee(team, group, candidates, step);
    if (worker < 0) break;
    if (run.busy[worker]) {
      // The step waits for this worker, which is therefore not offered any later step.
      candidates = candidates.filter((agent) => agent !== worker);
      i += 1;
    } else if (canAffordAttempt(organization, team, group, worker, step)) {
      dequeueAt(group, i);
      assignStep(organization, team, group, worker, step);
    } else if (attemptsStarted[step] > 0 && !values.hasTests) {
      // An untested result may well be right, so the steps that depend on it need not wait any longer.
      acceptStep(team, group, step);
    } else i += 1;
  }
  if (run.activeTurns > 0) return;
  // No retry is affordable, so failed results are accepted to unblock the steps that depend on them.
  const failed = readyQueue.filter((step) => attemptsStarted[step] > 0);
  for (const step of failed) acceptStep(team, group, step);
  if (failed.length > 0) assignReadySteps(organization, team, group);
}

function canAffordAttempt<V extends OrchestratorValues>(
  organization: Organization<V>,
  team: Team<V>,
  group: Group,
  worker: number,
  step: number,
): boolean {
  const workTokens = readingTokens(team, worker) + attemptTokens(team, worker, step);
  const extra = catchUpCost(team, worker, step);
  const tokens = workTokens + extra.tokens + biddingTokens(team, group);
  const seconds =
    extra.seconds +
    readingSeconds(team, worker) +
    turnsToSeconds(team, worker, team.run.task.steps[step].work) +
    reportSeconds(organization, team, worker);
  if (group.attemptsStarted[step] === 0) return canAfford(team, group, tokens, seconds);
  return canAffordExtra(team, group, step, tokens + reportTokens(team, 1), seconds, workTokens);
}

/** Sends the assignment down to the worker, and starts its attempt. */
function assignStep<V extends OrchestratorValues>(
  organization: Organization<V>,
  team: Team<V>,
  group: Group,
  worker: number,
  step: number,
): void {
  const { host, run } = team;
  const isPeerCheck = needsPeerCheck(team, group, step);
  const messageSeconds = reportSeconds(organization, team, worker);
  collectBids(team, group);
  if (isPeerCheck) requestPeerCheck(team, group, worker, step, messageSeconds);
  const path = pathToOrchestrator(organization, team, worker).reverse();
  for (let hop = 1; hop < path.length; hop++) host.reportDirectMessage(path[hop], path[hop - 1]);
  recordRelay(team, ASSIGNMENT, path, step, messageSeconds);
  const workSeconds = startAttempt(team, group, worker, step);
  host.log?.followed(run.orchestrator, RULES.assign);
  if (isPeerCheck) host.log?.followed(worker, RULES.peerCheck);
  // The report leaves when the work is done, and the worker stays busy until it has arrived.
  host.after(worker, REPORT_TIMER, workSeconds);
  scheduleTurnEnd(team, worker, workSeconds + messageSeconds);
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

/** The step's owner, which made the first attempt, sends its result directly to the peer that checks it. */
function requestPeerCheck(team: Team, group: Group, peer: number, step: number, seconds: number): void {
  const { host, values, run } = team;
  const author = run.owners[step];
  if (author === peer || !host.alive[author]) return;
  const tokens = reportTokens(team, 1);
  group.spent += tokens;
  run.usage.inputTokens += values.summarySize * values.contextTokens;
  logActivity(team, peer, LISTENING, step, host.now, host.now, tokens, OPEN);
  host.reportDirectMessage(peer, author);
  recordMessage(team, { kind: REVIEW, from: author, to: peer, steps: [step], seconds });
}
