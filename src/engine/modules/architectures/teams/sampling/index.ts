/**
 * Agents attempt the same step separately, and a strategy chooses one answer. The steps of a longer task are
 * decided one after another. The first running agent collects the answers. All agents form one `group`, which holds
 * the votes. A turn is an attempt, a debate or the wait for the last answer, and `proceed` runs when none is left.
 */
import { LISTENING, OPEN, RIGHT, WRONG } from '../../../../contract/work.ts';
import { clearVotes, mostCommon, mostVoted, topCounts } from '../../../remedies/shared/vote.ts';
import { defineTeam } from '../shared/defineTeam.ts';
import { samplingDemo } from '../shared/demos.ts';
import { recordMessage, RESULT } from '../shared/messages.ts';
import { oddsOf } from '../shared/modelAttempts.ts';
import { listRules, RULES } from '../shared/rules.ts';
import { acceptStep, addGroup, type Group, resultIndex, type Team } from '../shared/state.ts';
import { finishAttempt, logActivity, scheduleTurnEnd, startAttempt } from '../shared/turn.ts';
import { finishDebate, startDebate } from './debate.ts';
import { countOverruled, countSharedMistake, metrics } from './metrics.ts';
import { assumptions, params, toTeamValues, type Values } from './params.ts';

/** The owner of the timer for messages and debates. */
const WHOLE_TEAM = -1;

export const sampling = defineTeam<typeof params>(
  {
    id: 'sampling',
    label: 'Repeated attempts',
    words:
      'repeated sampling, self-consistency, majority vote, best of n, verifier, cascade, multi-agent debate',
    summary:
      'Simulated LLM agents answer the same question separately. A vote, a checker, a stronger model or a debate decides.',
    source:
      'Votes as in Wang et al., Self-consistency, 2022; cascades as in Yue et al., arXiv:2310.03094; debate as in Liu et al., DyLAN, arXiv:2310.02170.',
    profile: {
      assumptions,
      weaknesses: [
        {
          clause: 'its attempts tend to fail on the same tasks, where a vote cannot help',
          test: { words: 'With independent errors', path: 'environment.correlationScale', value: 0 },
          when: [{ key: 'strategy', is: ['vote', 'lead', 'debate'] }],
        },
      ],
    },
    demo: samplingDemo,
    params,
  },
  {
    structure: ({ strategy, lead }) => ({ rule: strategy === 'checker' ? 'check' : strategy, lead }),
    metrics,
    messages: [RESULT],
    rules: listRules('attempt', 'askAnother', 'escalate', 'debate', 'submit'),
    toTeamValues,
    start(team, members) {
      if (team.designValues.strategy === 'cascade') team.run.strongAgent = team.host.n - 1;
      const [budget, deadline] = [Infinity, Infinity];
      proceed(team, addGroup(team, members, budget, deadline));
    },
    onTurnEnd(team, timerOwner) {
      const [group] = team.run.groups;
      if (timerOwner === WHOLE_TEAM) proceed(team, group);
      else handIn(team, group, timerOwner);
    },
    onCrash(team) {
      if (team.run.activeTurns === 0) proceed(team, team.run.groups[0]);
    },
  },
);

/** The strong model's answer replaces all earlier votes. */
function finishStrongAttempt(team: Team, group: Group, step: number): void {
  const voted = mostVoted(group.votes, step);
  clearVotes(group.votes, step);
  finishAttempt(team, group, team.run.strongAgent);
  countOverruled(team, voted, mostCommon(group.votes, step));
}

/** A check that has a cost is an activity of its own, whose result is its verdict. It takes no time. */
function finishCheckedAttempt(team: Team<Values>, group: Group, agent: number, step: number): void {
  const { host, run } = team;
  const { checkCost } = team.designValues;
  // The pending tokens cover every execution that a mitigation may make, but only one answer is checked.
  const tokens = (checkCost * run.pendingTokens[agent]) / host.maxAttempts;
  const hasPassed = finishAttempt(team, group, agent);
  if (checkCost === 0) return;
  group.spent += tokens;
  run.usage.inputTokens += tokens;
  const { models } = run.task.steps[step];
  if (models && run.modelAttempts) run.modelAttempts.cost += checkCost * oddsOf(team, models, agent).price;
  logActivity(team, agent, LISTENING, step, host.now, host.now, tokens, hasPassed ? RIGHT : WRONG);
}

/** Finishes an agent's attempt and sends its answer to the collector. */
function handIn(team: Team<Values>, group: Group, agent: number): void {
  const { host, values, run } = team;
  const step = run.currentStep[agent];
  if (agent === run.strongAgent) finishStrongAttempt(team, group, step);
  else if (values.hasTests) finishCheckedAttempt(team, group, agent, step);
  else finishAttempt(team, group, agent);
  const collector = group.members.find((member) => host.alive[member]) ?? agent;
  const seconds = values.messageTurns * values.turnSeconds;
  if (agent !== collector)
    recordMessage(team, { kind: RESULT, from: agent, to: collector, steps: [step], seconds });
  // After the last attempt, the team waits for its answer to arrive.
  if (run.activeTurns === 0) scheduleTurnEnd(team, WHOLE_TEAM, seconds);
}

/** -1 if all steps are decided. */
const firstUndecided = ({ accepted }: Group): number => accepted.indexOf(0);

/** Continues with the first undecided step, until some turn is in progress or the task is done. */
function proceed(team: Team<Values>, group: Group): void {
  const agents = group.members.filter((agent) => team.host.alive[agent]);
  for (let step = firstUndecided(group); step >= 0; step = firstUndecided(group)) {
    const voted = mostVoted(group.votes, step);
    if (team.run.isDebating) finishDebate(team, group, agents, step);
    else if (startTurns(team, group, agents, step)) return;
    countOverruled(team, voted, mostCommon(group.votes, step));
    countSharedMistake(team, group.votes, step);
    acceptStep(team, group, step);
  }
}

/** Starts further attempts or a debate. Returns false if the step is decided. */
function startTurns(team: Team<Values>, group: Group, agents: readonly number[], step: number): boolean {
  const asked = chooseAgents(team, group, agents, step);
  for (const agent of asked) scheduleTurnEnd(team, agent, startAttempt(team, group, agent, step));
  if (asked.length > 0) return true;
  const [leadingVotes] = topCounts(group.votes, step);
  // A step is disputed if at most two thirds of its answers agree.
  const isDisputed = agents.length > 1 && 3 * leadingVotes <= 2 * group.attemptsStarted[step];
  if (team.designValues.strategy !== 'debate' || !isDisputed) return false;
  scheduleTurnEnd(team, WHOLE_TEAM, startDebate(team, group, agents, step));
  return true;
}

/** The agents that attempt the step next. Empty if the strategy needs no further attempt. */
function chooseAgents(team: Team<Values>, group: Group, agents: readonly number[], step: number): number[] {
  const { designValues, run } = team;
  const unasked = agents.filter((agent) => run.results[resultIndex(run, agent, step)] === OPEN);
  if (designValues.strategy === 'lead') return askUntilLead(team, group, unasked, step);
  // All but a cascade's strong agent attempt the step at once.
  const cheap = unasked.filter((agent) => agent !== run.strongAgent);
  if (group.attemptsStarted[step] === 0 && cheap.length > 0) return cheap;
  // Outside a cascade, `strongAgent` is -1, so the first round of attempts is the only one.
  return unasked.includes(run.strongAgent) ? escalateIfDisputed(team, group, step) : [];
}

/** Asks one more agent, unless the most common answer is far enough ahead. */
function askUntilLead(team: Team<Values>, group: Group, unasked: readonly number[], step: number): number[] {
  const [most, second] = topCounts(group.votes, step);
  if (most - second >= team.designValues.lead || unasked.length === 0) return [];
  if (group.attemptsStarted[step] > 0) team.host.log?.followed(unasked[0], RULES.askAnother);
  return [unasked[0]];
}

/** Asks the agent with the strong model, unless all cheap answers agree. */
function escalateIfDisputed({ host, run }: Team, group: Group, step: number): number[] {
  const answers = group.attemptsStarted[step];
  const [most] = topCounts(group.votes, step);
  if (answers > 0 && most === answers) return [];
  host.log?.followed(run.strongAgent, RULES.escalate);
  return [run.strongAgent];
}
