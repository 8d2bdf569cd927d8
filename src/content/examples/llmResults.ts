/** The result sentences of LLM teams, votes and workflows. */
import {
  areFarApart,
  compare,
  count,
  endWithTie,
  isWithinNoise,
  listOf,
  NOTABLE_FAILURES,
  range,
  type Reading,
  type ResultStatement,
  unlessShort,
} from './resultPhrases.ts';

/** The percentage of tasks solved: `TASK_SUCCESS` by a team, and `SUCCESS` by attempts at a benchmark. */
const TASK_SUCCESS = 'environment.allRight';
const SUCCESS = 'environment.success';
const LOST_AT_HANDOFF = 'architecture.failedByStateLost';
/** The percentage of tasks in which some attempt was right, but another answer was chosen. */
const NOT_CHOSEN = 'environment.notChosen';
const CORRECTED = 'architecture.votesCorrected';
const SPOILED = 'architecture.votesSpoiled';
const COST = 'environment.cost';

/** Completes "for …": "1.6 times the tokens", "about as many tokens" or "60% of the tokens". */
function compareTokens(team: Reading, single: Reading): string | undefined {
  const ratio = compare('environment.tokens', team, single);
  if (ratio === 'about as' || isWithinNoise('environment.tokens', team, single))
    return 'about as many tokens';
  // `compare` gives "60% as" or "1.6 times as", which become "60% of" and "1.6 times".
  return ratio && `${ratio.replace(/% as$/, '% of').replace(/ as$/, '')} the tokens`;
}

/** Whether one kind of failure, as a percentage of tasks, amounts to most of the points by which a run trails. */
const explainsGap = (run: Reading, failure: string, gap: number): boolean =>
  gap > 0 && run.has(failure) && run.value(failure) > gap / 2;

/** Scores that are far apart, yet within the noise, show too few tasks and no tie. */
const isUndecided = (score: string, a: Reading, b: Reading): boolean =>
  isWithinNoise(score, a, b) && areFarApart(a.value(score), b.value(score));

/** Any number of teams against one agent. */
export const describeTeams = unlessShort(TASK_SUCCESS, 'tasks', (...runs) => {
  const teams = runs.filter(({ architecture }) => architecture !== 'single');
  const single = runs.find(({ architecture }) => architecture === 'single');
  if (!single || teams.length === 0 || teams.length !== runs.length - 1) return undefined;
  const alone = single.text(TASK_SUCCESS);
  if (teams.length > 1) return `Teams solve ${range(TASK_SUCCESS, teams)} of tasks, and one agent ${alone}.`;
  const [team] = teams;
  const tokens = compareTokens(team, single);
  const cost = tokens ? `, for ${tokens}` : '';
  const together = team.text(TASK_SUCCESS);
  if (isUndecided(TASK_SUCCESS, team, single))
    return `The team solves ${together} and one agent ${alone}${endWithTie(TASK_SUCCESS, team, single)}`;
  if (isWithinNoise(TASK_SUCCESS, team, single))
    return `The team (${together}) ties with one agent (${alone}) within the noise${cost}.`;
  const shortfall = single.value(TASK_SUCCESS) - team.value(TASK_SUCCESS);
  const ending = explainsGap(team, LOST_AT_HANDOFF, shortfall)
    ? `, and loses ${team.text(LOST_AT_HANDOFF)} at handoffs`
    : cost;
  return `One agent solves ${alone} of tasks. The team solves ${together}${ending}.`;
});

export const describeChecker = unlessShort(SUCCESS, 'tasks', (checker, vote) => {
  const scores = `A checker solves ${checker.text(SUCCESS)} of tasks and a vote ${vote.text(SUCCESS)}`;
  const lead = checker.value(SUCCESS) - vote.value(SUCCESS);
  return !isWithinNoise(SUCCESS, checker, vote) && explainsGap(vote, NOT_CHOSEN, lead)
    ? `${scores}. In ${vote.text(NOT_CHOSEN)}, a right answer loses the vote.`
    : `${scores}${endWithTie(SUCCESS, checker, vote)}`;
});

const successAndCost = (run: Reading): string => `${run.text(SUCCESS)} for ${run.text(COST)}`;

/** What two ways to answer solve and cost. `first` begins the sentence. */
export const describeAttempts = (first: string, second: string): ResultStatement =>
  unlessShort(SUCCESS, 'tasks', (a, b) => {
    if (isUndecided(SUCCESS, a, b))
      return `${first} solves ${a.text(SUCCESS)} and ${second} ${b.text(SUCCESS)}${endWithTie(SUCCESS, a, b)}`;
    return isWithinNoise(SUCCESS, a, b)
      ? `${first} (${successAndCost(a)} a task) ties with ${second} (${successAndCost(b)}).`
      : `${first} solves ${successAndCost(a)} a task, and ${second} ${successAndCost(b)}.`;
  });

/** A tie is explained by what the debates changed. */
export const describeDebate = unlessShort(SUCCESS, 'tasks', (debate, vote) => {
  const [saved, spoiled] = [CORRECTED, SPOILED].map((id) =>
    debate.has(id) ? Math.round(debate.value(id)) : 0,
  );
  const isExplainedTie =
    isWithinNoise(SUCCESS, debate, vote) && !isUndecided(SUCCESS, debate, vote) && saved > 0 && spoiled > 0;
  return isExplainedTie
    ? `Debate (${debate.text(SUCCESS)}) ties with the vote (${vote.text(SUCCESS)}): it saves ${saved}% of tasks, and spoils ${spoiled}%.`
    : describeAttempts('Debate', 'the vote')(debate, vote);
});

/** For compared attempts that are not an example's, where naming the best would hide what it costs. */
export const listAttempts = unlessShort(SUCCESS, 'tasks', (...runs) => {
  if (runs.length > 3) return undefined;
  const end = runs.length === 2 ? endWithTie(SUCCESS, runs[0], runs[1]) : '.';
  return `In order, the runs solve ${listOf(runs.map(successAndCost))} a task${end}`;
});

const RUN_TIME = 'environment.seconds';
const RUN_COST = 'environment.dollars';
const FAILED_RUNS = 'environment.failed';
const FINISHED_RUNS = 'environment.runs';

/** Fewer runs may not have taken every branch. */
const ENOUGH_RUNS = 20;

/** What a workflow's time is spent on besides its first calls, by metric. */
const workflowDelays: Readonly<Record<string, string>> = {
  'environment.time-slowest': 'waiting for the slowest copy',
  'environment.time-queueing': 'waiting at the limit',
  'environment.time-retries': 'on retries',
  'environment.time-repeats': 'on repeats',
};

const hasNoRuns = (run: Reading): boolean => run.value(FINISHED_RUNS) === 0;
const isFailing = (run: Reading): boolean => !hasNoRuns(run) && run.value(FAILED_RUNS) >= NOTABLE_FAILURES;

function describeFailures(run: Reading): string {
  if (run.value(FAILED_RUNS) === 100) return 'every run has failed';
  return `${run.text(FAILED_RUNS)} of the runs have failed`;
}

export function describeWorkflow(run: Reading): string {
  if (hasNoRuns(run)) return 'No run has finished yet.';
  if (isFailing(run))
    return `So far, ${describeFailures(run)}. Counting failures, runs end after ${run.text(RUN_TIME)} on average.`;
  if (run.value(FINISHED_RUNS) < ENOUGH_RUNS)
    return `After only ${count(run, FINISHED_RUNS, 'run')}, the mean time is ${run.text(RUN_TIME)}.`;
  const [largest] = Object.keys(workflowDelays).sort((a, b) => run.value(b) - run.value(a));
  const share =
    run.value(largest) > 0 ? `${run.text(largest)} of it ${workflowDelays[largest]}` : 'all of it in calls';
  // Prices may be mere defaults, so the cost is stated only beside its chart.
  const cost = run.isCharted(RUN_COST) ? `, and cost ${run.text(RUN_COST)} each` : '';
  return `Runs average ${run.text(RUN_TIME)}, ${share}${cost}.`;
}

/** For compared workflows, whose times say nothing while some of their runs fail. */
export function describeFailingWorkflows(...runs: Reading[]): string | undefined {
  const failing = runs.filter(isFailing).map((run) => `in “${run.label}”, ${describeFailures(run)}`);
  return failing.length > 0 ? `So far, ${failing.slice(0, 2).join('; ')}.` : undefined;
}

export function describeRateLimit(queue: Reading, reject: Reading): string {
  if ([queue, reject].some((run) => hasNoRuns(run) || isFailing(run))) {
    const describe = (run: Reading): string => {
      if (hasNoRuns(run)) return 'no run has finished yet';
      return isFailing(run) ? describeFailures(run) : `runs average ${run.text(RUN_TIME)}`;
    };
    return `With rejection, ${describe(reject)}. With a queue, ${describe(queue)}.`;
  }
  return `Runs average ${queue.text(RUN_TIME)} with a queue, and ${reject.text(RUN_TIME)} with rejection${endWithTie(RUN_TIME, queue, reject)}`;
}
