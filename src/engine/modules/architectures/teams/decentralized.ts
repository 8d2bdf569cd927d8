/**
 * Peers work in synchronous rounds. In each round they spread evenly over the ready steps, as far as the
 * budget and deadline allow, and then broadcast their results. The most common result of a step wins.
 * A step is finished when it passes its tests or has had its declared attempts, which form the debate.
 *
 * With one writer at a time, a round lasts as long as all its attempts together: self-organizing coding
 * agents were measured to be no faster than one agent (arXiv:2603.12229).
 *
 * One timer ends each phase of a round: first the work, then the broadcast. `run` has each agent's progress on the
 * task, with a step of -1 for none. All peers form one `group`, which has each step's progress and the budget.
 */
import { number, toggle, type ValuesOf } from '../../../contract/params.ts';
import { atOnce, isPauseDue, type Resumable } from '../../../contract/resumable.ts';
import { OPEN } from '../../../contract/work.ts';
import { castVote, clearVotes } from '../../remedies/shared/vote.ts';
import { incentiveParams } from './incentives/params.ts';
import { votingParams } from './shared/aggregationParams.ts';
import { LATER_BENCHMARKS_MISS } from './shared/caveat.ts';
import { catchUpCost } from './shared/catchUp.ts';
import { attemptTokens, turnsToSeconds, turnTokens } from './shared/context.ts';
import { planSubtasks } from './shared/coverage.ts';
import { defineTeam } from './shared/defineTeam.ts';
import { decentralizedDemo } from './shared/demos.ts';
import { findStageOwner, stageParams } from './shared/handoff.ts';
import { canAfford, canAffordExtra, passLimits } from './shared/limits.ts';
import { RESULT } from './shared/messages.ts';
import { passParams, sharingParams, teamParams } from './shared/params.ts';
import { listRules, RULES } from './shared/rules.ts';
import { hasAttemptsLeft, acceptStep, addGroup, type Group, resultIndex, type Team } from './shared/state.ts';
import {
  finishAttempt,
  logCommunication,
  readTask,
  reportTokens,
  scheduleTurnEnd,
  sendResults,
  startAttempt,
  TURN_TIMER,
  voteWeight,
} from './shared/turn.ts';
import { IGNORES_SKILLS, REPEATS_WORK } from './shared/weaknesses.ts';

const params = {
  ...teamParams,
  ...sharingParams,
  ...passParams,
  ...votingParams,
  ...stageParams,
  ...incentiveParams,
  yields: number({
    label: 'Conformity',
    words: 'sycophancy, groupthink',
    percent: true,
    help: 'Probability that an agent adopts another’s result in a debate round when there are no tests (measured: 10% to 70%).',
    default: 0.25,
    min: 0,
    max: 1,
    step: 0.05,
    live: true,
    when: { key: 'tests', is: [false] },
  }),
  inTurn: toggle({
    label: 'One writer at a time',
    words: 'shared files, merge conflict, lock contention',
    help: 'Agents share a workspace that only one can write to, so parallel steps take as long as sequential ones.',
    default: false,
    live: true,
  }),
};

type Values = ValuesOf<typeof params>;

/** The owner of the round timer. */
const WHOLE_TEAM = -1;
const MEMBERS_PER_YIELD = 32;
/** A round costs members × (members + steps) operations. Below this, it runs without yielding. */
const MIN_COST_TO_YIELD = 4000;

export const decentralized = defineTeam<typeof params>(
  {
    id: 'decentralized',
    label: 'Decentralized',
    words: 'debate, multi-agent debate, peer-to-peer, swarm, group chat, all-to-all, decentralised',
    summary:
      'Simulated LLM agents work in rounds with no orchestrator: each takes an open step, then shares its result with all others.',
    source: 'Decentralized multi-agent system of arXiv:2512.08296; debate as in Du et al. 2023.',
    profile: {
      caveat: LATER_BENCHMARKS_MISS,
      weaknesses: [REPEATS_WORK, IGNORES_SKILLS],
    },
    demo: decentralizedDemo,
    params,
  },
  {
    structure: () => ({ links: 'mesh', rule: 'vote' }),
    namesSteps: true,
    messages: [RESULT],
    rules: listRules('read', 'attempt', 'broadcast', 'conform', 'submit'),
    start(team, available) {
      const { host, values, run } = team;
      const { budget, deadline } = passLimits(team);
      // Only as many agents read the task as leaves enough tokens for one attempt.
      const minTokens = turnTokens(team, 0);
      const affordableReaders = Math.floor((budget - minTokens) / (values.readingTurns * minTokens));
      const members = available.slice(0, affordableReaders);
      const group = addGroup(team, members, budget, deadline);
      planSubtasks(team, group, members);
      let roundSeconds = 0;
      for (const agent of members) {
        const seconds = readTask(team, group, agent);
        run.endsAt[agent] = host.now + seconds;
        roundSeconds = Math.max(roundSeconds, seconds);
      }
      if (members.length > 0) scheduleTurnEnd(team, WHOLE_TEAM, roundSeconds);
    },
    onTurnEnd(team) {
      const [group] = team.run.groups;
      const size = group.members.length;
      const isSmall = size * (size + team.run.task.steps.length) < MIN_COST_TO_YIELD;
      return isSmall ? atOnce(finishPhase(team, group)) : finishPhase(team, group);
    },
    onCrash: shortenRound,
  },
);

/** If a stalled agent crashes, the round ends after one normal turn, or when the other agents finish. */
function shortenRound({ host, values, run }: Team<Values>, agent: number, step: number): void {
  const { endsAt } = run;
  const remaining = endsAt[agent] - host.now;
  endsAt[agent] = Math.min(endsAt[agent], host.now);
  // An agent without a step is taken to be reading the task.
  const turns = step < 0 ? values.readingTurns : run.task.steps[step].work;
  const othersRemaining = endsAt.reduce((latest, time) => Math.max(latest, time)) - host.now;
  const seconds = Math.max(turns * values.turnSeconds, othersRemaining);
  // The timer is moved only if that ends the round sooner, by more than a rounding error.
  if (run.activeTurns > 0 && remaining > seconds * (1 + 1e-9)) host.after(WHOLE_TEAM, TURN_TIMER, seconds);
}

/** After a work phase, finishes the attempts and broadcasts the results. Otherwise starts the next round. */
function* finishPhase(team: Team<Values>, group: Group): Resumable {
  const { host, values, run } = team;
  const members = group.members.filter((agent) => host.alive[agent]);
  const attempted: number[] = [];
  for (const agent of members) attempted.push(run.currentStep[agent]);
  // `attempted[i]` is the step of `members[i]`. It is saved because finishing an attempt clears the current step.
  for (let i = 0; i < members.length; i++) {
    const step = attempted[i];
    if (step >= 0) {
      const hasPassedTests = finishAttempt(team, group, members[i]);
      if (hasPassedTests || isDebateOver(team, group, step)) acceptStep(team, group, step);
    }
    if (isPauseDue(i, MEMBERS_PER_YIELD)) yield;
  }
  const seconds = values.messageTurns * values.turnSeconds;
  const hasNothingToBroadcast = attempted.every((step) => step < 0);
  if (hasNothingToBroadcast || !canAfford(team, group, 0, seconds)) return startRound(team, group);
  for (let i = 0; i < members.length; i++) {
    if (attempted[i] >= 0) {
      sendResults(team, group, members[i], members, [attempted[i]], seconds);
      host.log?.followed(members[i], RULES.broadcast);
    }
    if (isPauseDue(i, MEMBERS_PER_YIELD)) yield;
  }
  for (const agent of members) logCommunication(team, agent, host.now, host.now + seconds);
  if (!values.hasTests) applyConformity(team, group, members);
  scheduleTurnEnd(team, WHOLE_TEAM, seconds);
}

/**
 * A team that repeats until its budget is spent, without tests, accepts each step after one round and
 * revisits all of them later.
 */
const isDebateOver = (team: Team, group: Group, step: number): boolean =>
  !hasAttemptsLeft(team, group, step) || (team.values.spendsBudget && !team.values.hasTests);

/** Each agent may adopt the result of a random other author of the same step, whether right or wrong. */
function applyConformity(team: Team<Values>, { votes }: Group, members: readonly number[]): void {
  const { host, run } = team;
  const { yields: conformity } = team.designValues;
  for (let step = 0; step < run.task.steps.length; step++) {
    const authors = members.filter((agent) => run.results[resultIndex(run, agent, step)] !== OPEN);
    if (authors.length < 2) continue;
    const previous = authors.map((agent) => run.results[resultIndex(run, agent, step)]);
    clearVotes(votes, step);
    authors.forEach((agent, i) => {
      const random = host.chance.at(agent);
      // The offset from i is 1 to length - 1, so a conforming agent never picks itself.
      const source =
        random.uniform() < conformity ? (i + 1 + random.below(authors.length - 1)) % authors.length : i;
      run.results[resultIndex(run, agent, step)] = previous[source];
      castVote(votes, step, previous[source], voteWeight(team, agent, step));
      if (previous[source] !== previous[i]) logCopiedResult(team, agent, step, authors[source]);
    });
  }
}

/** Records for the views that an agent has replaced its result with that of `source`. */
function logCopiedResult({ host, values, run }: Team, agent: number, step: number, source: number): void {
  host.log?.followed(agent, RULES.conform);
  run.trail?.attempts.push({
    agent,
    step,
    from: host.now,
    to: host.now + values.messageTurns * values.turnSeconds,
    result: run.results[resultIndex(run, agent, step)],
    cause: 'copied',
    source,
    hasPassedTests: null,
  });
}

/** Gives each member a ready step. The pass ends if no attempt is affordable. */
function startRound(team: Team<Values>, group: Group): void {
  const { host, values, run } = team;
  const { inTurn: hasOneWriter } = team.designValues;
  let roundSeconds = 0;
  // For the broadcasts of the attempts that have started in this round.
  let reservedTokens = 0;
  // Without tests no step is known to need a retry, so all are revisited equally.
  if (values.spendsBudget && !values.hasTests && group.readyQueue.length === 0)
    group.readyQueue = leastAttemptedSteps(group);
  const broadcastTokens = reportTokens(team, group.members.length - 1);
  const { members } = group;
  const first = firstToChoose(team, group);
  for (let i = 0; i < members.length; i++) {
    const agent = members[(first + i) % members.length];
    if (!host.alive[agent]) continue;
    const step = leastStaffedStep(team, group);
    if (step < 0) break;
    const delay = hasOneWriter ? roundSeconds : 0;
    const seconds = delay + turnsToSeconds(team, agent, run.task.steps[step].work);
    if (!canAffordAttempt(team, group, agent, step, seconds, broadcastTokens, reservedTokens)) continue;
    reservedTokens += broadcastTokens;
    roundSeconds = Math.max(roundSeconds, delay + startAttempt(team, group, agent, step));
    run.startsAt[agent] += delay;
    run.endsAt[agent] += delay;
  }
  if (roundSeconds > 0) return scheduleTurnEnd(team, WHOLE_TEAM, roundSeconds);
  // No retry is affordable, so failed results are accepted to unblock the steps that depend on them.
  const failed = group.readyQueue.filter(
    (step) => group.attemptsStarted[step] > 0 && group.accepted[step] === 0,
  );
  for (const step of failed) acceptStep(team, group, step);
  if (failed.length > 0) startRound(team, group);
}

/**
 * A first attempt need only fit by itself. A further one must also leave room to broadcast the round's
 * results.
 */
function canAffordAttempt(
  team: Team,
  group: Group,
  agent: number,
  step: number,
  seconds: number,
  broadcastTokens: number,
  reservedTokens: number,
): boolean {
  const tokens = attemptTokens(team, agent, step);
  const extra = catchUpCost(team, agent, step);
  if (group.attemptsStarted[step] === 0)
    return canAfford(team, group, tokens + extra.tokens, seconds + extra.seconds);
  const totalTokens = tokens + extra.tokens + broadcastTokens + reservedTokens;
  const totalSeconds = seconds + extra.seconds + turnsToSeconds(team, agent, team.values.messageTurns);
  return canAffordExtra(team, group, step, totalTokens, totalSeconds, tokens);
}

/**
 * The position in `members` of the agent that picks its step first in a round. If sequential steps are
 * divided into stages, it is the owner of the next step's stage.
 */
function firstToChoose(team: Team<Values>, { readyQueue, members }: Group): number {
  if (!team.designValues.dividesChains || readyQueue.length === 0) return 0;
  return Math.max(0, findStageOwner(team, members, readyQueue[0]));
}

/** The ready step with the fewest running attempts, then the fewest so far; -1 if none has attempts left. */
function leastStaffedStep({ values }: Team, group: Group): number {
  const { readyQueue, attemptsRunning: running, attemptsStarted: started } = group;
  let best = -1;
  for (const step of readyQueue) {
    if (started[step] >= values.maxAttempts) continue;
    if (best < 0 || running[step] < running[best]) best = step;
    else if (running[step] === running[best] && started[step] < started[best]) best = step;
  }
  return best;
}

/** Leaves out the `overlooked` steps, which are missing from the team's plan. */
function leastAttemptedSteps({ attemptsStarted, overlooked }: Group): number[] {
  const planned = [...attemptsStarted.keys()].filter((step) => !overlooked.includes(step));
  const fewest = planned.reduce((least, step) => Math.min(least, attemptsStarted[step]), Infinity);
  return planned.filter((step) => attemptsStarted[step] === fewest);
}
