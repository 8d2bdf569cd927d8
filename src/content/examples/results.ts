/**
 * Each example's result in one sentence. A sentence reports what its runs measure and names no cause, so that it
 * is true for any parameter values. It gives a ratio or a time where the figures change faster than one reads.
 */

/** One run at one moment. A sentence that reads a metric without a value is not shown. */
export interface Reading {
  label: string;
  /** The moment, with its unit. */
  time: string;
  has(metric: string): boolean;
  isCharted(metric: string): boolean;
  /** The value that the metric's chart shows. */
  value(metric: string): number;
  /** The value, rounded and with its unit. */
  text(metric: string): string;
}

/** Takes the current run and then each pinned run. */
export type ResultStatement = (...runs: Reading[]) => string | undefined;

/** Values within this factor of each other are called about equal. */
export const TIE_FACTOR = 1.1;

/** Completes "… often as": "2.4 times as", "about as" or "60% as". Undefined unless both values are positive. */
function compare(metric: string, run: Reading, base: Reading): string | undefined {
  const ratio = run.value(metric) / base.value(metric);
  if (!(ratio >= 0.01 && ratio < 1000)) return undefined;
  if (ratio >= TIE_FACTOR) return `${ratio.toFixed(ratio < 10 ? 1 : 0)} times as`;
  return ratio > 1 / TIE_FACTOR ? 'about as' : `${Math.round(100 * ratio)}% as`;
}

/** A sentence on the ratio of the first run to the second. */
const ratioOf =
  (metric: string, write: (ratio: string) => string): ResultStatement =>
  (run, base) => {
    const ratio = compare(metric, run, base);
    return ratio && write(ratio);
  };

/** A sentence on the ratio of the second run to the first. */
const inverseRatioOf =
  (metric: string, write: (ratio: string) => string): ResultStatement =>
  (run, base) =>
    ratioOf(metric, write)(base, run);

/** A sentence on one metric's value in each run. */
const valuesOf =
  (metric: string, write: (values: string[], time: string) => string): ResultStatement =>
  (...runs) =>
    write(
      runs.map((run) => run.text(metric)),
      runs[0].time,
    );

function count(run: Reading, metric: string, one: string, many = `${one}s`): string {
  const value = run.value(metric);
  return `${value === 0 ? 'no' : run.text(metric)} ${value === 1 ? one : many}`;
}

/** The lowest and the highest value among some runs: "51% to 79%". */
function range(metric: string, runs: readonly Reading[]): string {
  const texts = runs.toSorted((a, b) => a.value(metric) - b.value(metric)).map((run) => run.text(metric));
  return [...new Set([texts[0], texts.at(-1)])].join(' to ');
}

const COVERAGE = 'environment.spread';
const FULL_COVERAGE = 'environment.allKnow';
const COMMITTED = 'protocol.committed';
const TASK_SUCCESS = 'environment.allRight';
const STEPS_CORRECT = 'environment.stepsRight';
const ACCURACY = 'learner.accuracy';
const MISSED = 'environment.missed';
const SUCCESS = 'environment.success';

const successAndCost = (run: Reading): string => `${run.text(SUCCESS)} for ${run.text('environment.cost')}`;

const RUN_TIME = 'environment.seconds';
const RUN_COST = 'environment.dollars';
const FORMULA_TIME = 'environment.expected';

const timeAndFormula = (run: Reading): string =>
  run.text(RUN_TIME) + (run.has(FORMULA_TIME) ? ` (formula: ${run.text(FORMULA_TIME)})` : '');

/** What a workflow's time is spent on besides its first calls, by metric. */
const workflowDelays: Readonly<Record<string, string>> = {
  'environment.time-slowest': 'waiting for the slowest copy',
  'environment.time-queueing': 'waiting at the limit',
  'environment.time-retries': 'on retries',
  'environment.time-repeats': 'on repeats',
};

/** A failed run ends early, so from this percentage on, a time alone would mislead. */
const NOTABLE_FAILURES = 5;
const FAILED_RUNS = 'environment.failed';

/** Fewer runs may not have taken every branch. */
const ENOUGH_RUNS = 20;

function describeWorkflow(run: Reading): string {
  if (run.value('environment.runs') < ENOUGH_RUNS)
    return `After only ${count(run, 'environment.runs', 'run')}, the mean time is ${run.text(RUN_TIME)}.`;
  if (run.value(FAILED_RUNS) >= NOTABLE_FAILURES)
    return `Runs average ${run.text(RUN_TIME)}, and ${run.text(FAILED_RUNS)} of them fail.`;
  const [largest] = Object.keys(workflowDelays).sort((a, b) => run.value(b) - run.value(a));
  const share =
    run.value(largest) > 0 ? `${run.text(largest)} of it ${workflowDelays[largest]}` : 'all of it in calls';
  // Prices may be mere defaults, so the cost is stated only beside its chart.
  const cost = run.isCharted(RUN_COST) ? `, and cost ${run.text(RUN_COST)} each` : '';
  return `Runs average ${timeAndFormula(run)}, ${share}${cost}.`;
}

function describeRateLimit(queue: Reading, reject: Reading): string {
  return reject.value(FAILED_RUNS) >= NOTABLE_FAILURES
    ? `With a queue, runs average ${queue.text(RUN_TIME)}. With rejection, ${reject.text(FAILED_RUNS)} of the runs fail.`
    : `Runs average ${timeAndFormula(queue)} with a queue, and ${reject.text(RUN_TIME)} with rejection.`;
}

/** For a single run that is no example, by the id of its environment. */
export const environmentStatements: Readonly<Record<string, ResultStatement | undefined>> = {
  workflow: describeWorkflow,
};

export const resultStatements: Readonly<Record<string, ResultStatement>> = {
  'team-designs': (centralized, single, ...others) =>
    `Teams solve ${range(TASK_SUCCESS, [centralized, ...others])} of the tasks, and a single agent ${single.text(TASK_SUCCESS)}.`,
  'sequential-task': inverseRatioOf(TASK_SUCCESS, (as) => `A single agent succeeds ${as} often as the team.`),
  'votes-level-off': (vote, lead) =>
    `The vote solves ${successAndCost(vote)} a task, and stopping at a lead ${successAndCost(lead)}.`,
  'finding-and-choosing': valuesOf(
    SUCCESS,
    ([checker, vote]) => `The checker solves ${checker} of the tasks, and the vote ${vote}.`,
  ),
  'cheap-or-strong': (cheap, strong) =>
    `The cheap vote solves ${successAndCost(cheap)}, and the strong model ${successAndCost(strong)}.`,
  'debate-or-vote': (debate, vote) =>
    `Debate solves ${successAndCost(debate)} a task, and the vote ${successAndCost(vote)}.`,
  'workflow-patterns': describeWorkflow,
  'rate-limit': describeRateLimit,
  microservices: ratioOf('environment.sojourn', (as) => `Requests take ${as} long as in the monolith.`),
  'how-far': ratioOf(
    'environment.throughput',
    (as) => `With lock and updates, throughput is ${as} high as with nothing shared.`,
  ),
  'scale-free-gossip': (run) =>
    run.has(FULL_COVERAGE)
      ? `The rumour reached everyone in ${run.text(FULL_COVERAGE)}.`
      : `After ${run.time}, the rumour had reached ${count(run, 'environment.informed', 'agent')}.`,
  'small-world-gossip': (shortcuts, ring) =>
    ring.has(FULL_COVERAGE) && shortcuts.has(FULL_COVERAGE)
      ? `The rumour took ${shortcuts.text(FULL_COVERAGE)} with shortcuts, and ${ring.text(FULL_COVERAGE)} without.`
      : ratioOf(COVERAGE, (as) => `With shortcuts, the rumour has reached ${as} many agents.`)(
          shortcuts,
          ring,
        ),
  'large-gossip': (large, _, small) =>
    large.has(FULL_COVERAGE) && small.has(FULL_COVERAGE)
      ? `Reaching ${large.text('environment.informed')} agents took ${compare(FULL_COVERAGE, large, small)} long as reaching ${small.text('environment.informed')}.`
      : `In the largest group, the number who know doubles about every ${large.text('environment.doubling')}.`,
  'sir-epidemic': inverseRatioOf(
    'protocol.peak',
    (as) => `With half the contacts, the peak so far is ${as} high.`,
  ),
  plumtree: ratioOf('world.bytes', (as) => `So far, Plumtree has sent ${as} much data as flooding.`),
  'push-sum': (run) => `After ${run.time}, the worst estimate was off by ${run.text('protocol.error')}.`,
  swim: (run) =>
    run.value('protocol.false-suspicions') > 0
      ? `After ${run.time}, ${run.text('protocol.aware')} suspected the crash, with ${count(run, 'protocol.false-suspicions', 'false alarm')}.`
      : `After ${run.time}, ${run.text('protocol.aware')} of the members suspected or knew of the crash.`,
  raft: (run) =>
    run.value('protocol.elections') === 0
      ? 'No server has called an election yet.'
      : `After ${count(run, 'protocol.elections', 'election')}, the servers have committed ${count(run, COMMITTED, 'command')}.`,
  'raft-figure-8': (cutOff, replicated) =>
    cutOff.value('protocol.overwritten') + replicated.value('protocol.overwritten') === 0
      ? 'No entry that reached a majority has been overwritten so far.'
      : `A majority lost ${count(cutOff, 'protocol.overwritten', 'entry', 'entries')} with term 4 cut off, and ${count(replicated, 'protocol.overwritten', 'entry', 'entries')} with it replicated.`,
  'paxos-duel': (short, long) =>
    short.value(COMMITTED) + long.value(COMMITTED) === 0
      ? `After ${short.time}, no command had been committed with either timeout.`
      : `After ${short.time}, short timeouts had committed ${count(short, COMMITTED, 'command')}, and longer ones ${long.text(COMMITTED)}.`,
  pbft: (run) => `After ${run.time}, the replicas had agreed on ${count(run, COMMITTED, 'command')}.`,
  'two-phase-commit': (coordinator, participant) =>
    `Blocked at ${coordinator.time}: ${coordinator.text('protocol.blocked')} if the coordinator crashes, ${participant.text('protocol.blocked')} if a participant does.`,
  partition: (paxos, twoPhase) =>
    `After ${paxos.time}, Multi-Paxos had committed ${count(paxos, COMMITTED, 'command')}, and two-phase commit ${twoPhase.text(COMMITTED)}.`,
  quorums: valuesOf(
    'protocol.stale',
    ([two, three]) => `${two} of reads are stale with quorums of 2, and ${three} with quorums of 3.`,
  ),
  crdts: (counter, lastWriter) =>
    `The G-Counter has lost ${count(counter, 'protocol.lost', 'update')}, and last writer wins ${count(lastWriter, 'protocol.lost', 'update')}.`,
  'shared-learning': ratioOf('environment.optimal', (as) => `Agents that share are right ${as} often.`),
  'q-learning': (run) =>
    run.value('environment.episodes') > 0
      ? `After ${count(run, 'environment.episodes', 'attempt')}, the way to the goal took ${run.text('environment.steps')}.`
      : undefined,
  'shared-q-learning': ratioOf(
    'environment.episodes',
    (as) => `Agents that share have reached the goal ${as} often.`,
  ),
  'value-factorization': valuesOf(
    'environment.greedy',
    ([qmix, vdn, iql]) => `The learned moves earn ${qmix} with QMIX, ${vdn} with VDN and ${iql} with IQL.`,
  ),
  fedavg: (uneven, even) =>
    `After ${count(uneven, 'learner.rounds', 'round')}, accuracy was ${uneven.text(ACCURACY)} with uneven data and ${even.text(ACCURACY)} with even data.`,
  'model-poisoning': ratioOf(
    ACCURACY,
    (as) => `With the median, the model is right ${as} often as with the mean.`,
  ),
  cliff: inverseRatioOf(
    'environment.falls',
    (as) => `Q-learning has fallen off the cliff ${as} often as SARSA.`,
  ),
  'bandit-strategies': (epsilon, greedy, ...others) =>
    `Greedy agents pull the best arm ${greedy.text('environment.optimal')} of the time, and the others ${range('environment.optimal', [epsilon, ...others])}.`,
  'prisoners-dilemma': valuesOf(
    'learner.cooperation',
    ([long, single]) =>
      `Agents cooperate in ${long} of moves in long matches, and ${single} in single rounds.`,
  ),
  'predator-prey': inverseRatioOf(
    'environment.meanSteps',
    (as) => `Without communication, a hunt takes ${as} long.`,
  ),
  'training-stragglers': inverseRatioOf(
    'learner.throughput',
    (as) => `Asynchronous training applies ${as} many updates per second.`,
  ),
  specialists: ratioOf(STEPS_CORRECT, (as) => `Specialists get a step right ${as} often as generalists.`),
  incentives: inverseRatioOf(
    'architecture.effort',
    (as) => `Workers who keep their own gain try ${as} hard.`,
  ),
  trust: (run) =>
    `Honest agents have a trust score of ${run.text('remedies.0.trust-honest')}, and dishonest ones of ${run.text('remedies.0.trust-untrustworthy')}.`,
  'majority-vote': valuesOf(
    STEPS_CORRECT,
    ([independent, correlated]) =>
      `${independent} of votes are right if mistakes differ, and ${correlated} if all err together.`,
  ),
  'erasure-coding': valuesOf(
    COVERAGE,
    ([coded, plain], time) =>
      `After ${time}, the update had reached ${coded} with parity, and ${plain} without.`,
  ),
  'self-healing': valuesOf(
    'faults.0.connected',
    ([healing, plain]) => `${healing} of the survivors are connected with healing, and ${plain} without.`,
  ),
  'retry-storm': (unlimited, limited) => {
    const areBothFailing = Math.min(unlimited.value(MISSED), limited.value(MISSED)) > 50;
    const retries = areBothFailing && compare('rate:architecture.retried', unlimited, limited);
    return retries
      ? `Both are overloaded. Without a budget, calls are retried ${retries} often.`
      : `${unlimited.text(MISSED)} of requests fail or are late without a retry budget, and ${limited.text(MISSED)} with one.`;
  },
  healthcare(byUrgency, inOrder) {
    const [urgent, mild] = [2, 4].map((level) => compare(`environment.wait-${level}`, byUrgency, inOrder));
    return urgent && mild && `With triage, urgent cases wait ${urgent} long, and mild ones ${mild} long.`;
  },
  finance: inverseRatioOf(
    'environment.losses',
    (as) => `Checking the oldest first loses ${as} much to fraud.`,
  ),
  herding: valuesOf(
    'environment.right',
    ([hearing, alone]) =>
      `The group is right ${hearing} of the time if analysts listen, and ${alone} if not.`,
  ),
  manufacturing: (local, central) =>
    local.value('environment.operations') + central.value('environment.operations') === 200
      ? ratioOf('environment.earliest-finish', (as) => `The local rule took ${as} long as the central plan.`)(
          local,
          central,
        )
      : `After ${local.time}, the local rule had done ${local.text('environment.operations')} of the work, and the plan ${central.text('environment.operations')}.`,
  entertainment: inverseRatioOf(
    'environment.bad-views',
    (as) => `If the oldest go first, harmful posts get ${as} many views.`,
  ),
};

/** By environment, for compared runs that are not an example's, where naming the best would hide what it costs. */
export const comparisonStatements: Readonly<Partial<Record<string, ResultStatement>>> = {
  attempts: (...runs) =>
    runs.length <= 3
      ? `In order, the runs solve ${new Intl.ListFormat('en-GB').format(runs.map(successAndCost))} a task.`
      : undefined,
};
