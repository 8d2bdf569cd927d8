/**
 * Each example's result in one sentence. A sentence reports what its runs measure and names no cause, so that it
 * is true for any parameter values. It gives a ratio or a time where the figures change faster than one reads.
 *
 * The tables at the end hold the statements: functions from one `Reading` per run to a sentence. These helpers make one:
 * - `valuesOf` gives its callback a metric's formatted values in two runs.
 * - `ratioOf` gives it a phrase such as "2.4 times as" or "about as", and `inverseRatioOf` swaps the runs first.
 * - `unlessShort` reports a shortage of samples in place of another statement.
 */
import { describeHiddenPicture } from './hiddenPictureResult.ts';
import {
  describeAttempts,
  describeChecker,
  describeDebate,
  describeFailingWorkflows,
  describeRateLimit,
  describeTeams,
  describeWorkflow,
  listAttempts,
} from './llmResults.ts';
import {
  bareCount,
  areFarApart,
  compare,
  count,
  describeShortage,
  inverseRatioOf,
  isWithinNoise,
  NOTABLE_FAILURES,
  range,
  ratioOf,
  type Reading,
  type ResultStatement,
  unlessShort,
  valuesOf,
} from './resultPhrases.ts';

const COVERAGE = 'environment.spread';
const TIME_TO_REACH_ALL = 'environment.allKnow';
const COMMITTED = 'protocol.committed';
const STEPS_CORRECT = 'environment.stepsRight';
const ACCURACY = 'learner.accuracy';
const MISSED = 'environment.missed';
const LATENCY = 'environment.sojourn';
const QUEUEING = 'environment.latency-queueing';
const ROUTE = 'environment.routeSteps';

/** Begins a title in the grid's picture, which goes on with the length of the first episode. */
const FIRST_TRIP = 'First trip: ';

/** A smaller error is rounding noise, and would need an exponent. */
const NEGLIGIBLE_ERROR = 1e-5;

/** To two significant digits, so that a bound stays true. */
function roundUp(value: number): number {
  const step = 10 ** (Math.floor(Math.log10(value)) - 1);
  return Number((Math.ceil(value / step) * step).toPrecision(2));
}

const isMissingRequests = (run: Reading): boolean => run.has(MISSED) && run.value(MISSED) >= NOTABLE_FAILURES;

function describeLatency(services: Reading, monolith: Reading): string | undefined {
  const queueing = !isWithinNoise(QUEUEING, services, monolith) && compare(QUEUEING, services, monolith);
  const queues = queueing ? `, and queue ${queueing} long` : '';
  return ratioOf(LATENCY, (timesAs) => `Requests take ${timesAs} long as in the monolith${queues}`)(
    services,
    monolith,
  );
}

/** Not read with `value`, which would count as quoting a figure from before a live change. */
const countAgentsUp = (run: Reading): number => run.bySeed('world.alive')[0];
const countAgentsDown = (run: Reading): number => Number(run.setting('agents')) - countAgentsUp(run);

function describeSharedLock(run: Reading, base: Reading): string | undefined {
  if (countAgentsUp(run) + countAgentsUp(base) === 0)
    return 'Every server is down, so throughput counts only earlier requests.';
  return ratioOf(
    'environment.throughput',
    (timesAs) => `With lock and updates, throughput is ${timesAs} high as with nothing shared`,
  )(run, base);
}

/** An operation that times out is never stale, so stale reads alone would hide what a crash does. */
function describeQuorums(...runs: Reading[]): string | undefined {
  const isBlocked = (run: Reading): boolean =>
    run.setting('protocol.ask') === 'quorum' &&
    countAgentsUp(run) < Number(run.setting('agents')) &&
    countAgentsUp(run) >=
      Math.max(Number(run.setting('protocol.write')), Number(run.setting('protocol.read')));
  if (runs.some(isBlocked))
    return 'Operations that ask a crashed replica time out. Set Ask to “All replicas”.';
  return unlessShort(
    'protocol.stale',
    'reads',
    valuesOf(
      'protocol.stale',
      ([two, three]) => `${two} of reads are stale with quorums of 2, and ${three} with quorums of 3`,
    ),
  )(...runs);
}

function describeElections(run: Reading): string {
  if (run.value('protocol.elections') === 0) return 'No agent has called an election yet.';
  const elections = count(run, 'protocol.elections', 'election');
  if (run.value(COMMITTED) === 0) return `After ${elections}, no command has been committed yet.`;
  const commands = count(run, COMMITTED, 'command');
  // A failed pre-vote is a timeout without an election, and an initial leader commits without one.
  const startsLeaderless = run.setting('protocol.leaderAtStart') === -1;
  const isPlainRaft = run.setting('protocol.preVote') === false && startsLeaderless;
  return isPlainRaft && run.value('protocol.elections') === 1
    ? `The first agent to time out won the election, and has committed ${commands}.`
    : `Finding a leader took ${elections} and ${run.text('protocol.leaderless')}; the agents have committed ${commands}.`;
}

function describeHubs(run: Reading): string {
  if (run.has(TIME_TO_REACH_ALL)) return `The rumour reached everyone in ${run.text(TIME_TO_REACH_ALL)}.`;
  const bars = run.scenes.flatMap((scene) => (scene.kind === 'bars' ? scene.bars : []));
  const hubs = bars.find(({ label }) => label.startsWith('Hubs'));
  return hubs
    ? `The rumour has reached ${hubs.value}% of the hubs, and ${run.text(COVERAGE)} of all agents.`
    : `After ${run.time}, the rumour had reached ${count(run, 'environment.informed', 'agent')}.`;
}

/** Fragments take longer to send, so until both spreads end, the run without parity can be ahead. */
function describeParity(...runs: Reading[]): string | undefined {
  const spreading = runs.filter((run) => run.value(COVERAGE) < 100 && run.value('world.in-flight') > 0);
  if (spreading.length > 0) return `After ${runs[0].time}, the update was still spreading.`;
  const statement = valuesOf(
    COVERAGE,
    ([coded, plain], time) =>
      `After ${time}, the update had reached ${coded} with parity, and ${plain} without`,
  );
  return statement(...runs);
}

/** Until the first repair, equal figures do not mean that healing is useless. */
function describeHealing(healing: Reading, plain: Reading): string | undefined {
  const connected = 'faults.0.connected';
  if ([healing, plain].every((run) => countAgentsDown(run) === 0 && run.value(connected) === 100))
    return 'Every agent is running, and both networks are in one piece.';
  const isUnrepaired = healing.value(connected) < 100 && healing.value('remedies.0.joined') === 0;
  if (isUnrepaired && healing.text(connected) === plain.text(connected))
    return `${healing.text(connected)} of the survivors are connected, and no link has been repaired yet.`;
  const statement = valuesOf(
    connected,
    ([healed, unhealed]) => `${healed} of the survivors are connected with healing, and ${unhealed} without`,
  );
  return statement(healing, plain);
}

/** The length of the first trip is in the picture of a live run, and in no metric. */
function describeRoute(run: Reading): string {
  if (!run.has(ROUTE)) return 'The agent’s best moves do not lead to the goal yet.';
  const titles = run.scenes.flatMap((scene) => (scene.kind === 'grid' ? (scene.titles ?? []) : []));
  const firstTrip = titles.find(({ text }) => text.startsWith(FIRST_TRIP))?.text.slice(FIRST_TRIP.length);
  return firstTrip && run.value('environment.episodes') > 0
    ? `The agent’s first trip took ${firstTrip}. It has since learned a route of ${run.text(ROUTE)}.`
    : `The agent has learned a route of ${run.text(ROUTE)}.`;
}

function describeGroupSizes(...runs: Reading[]): string | undefined {
  const bySize = runs.toSorted((a, b) => Number(a.setting('agents')) - Number(b.setting('agents')));
  const [small, large] = [bySize[0], bySize[bySize.length - 1]];
  const ratio =
    large.has(TIME_TO_REACH_ALL) && small.has(TIME_TO_REACH_ALL) && compare(TIME_TO_REACH_ALL, large, small);
  if (ratio) return `Reaching ${large.label} took ${ratio} long as reaching ${small.label}.`;
  // Growth is exponential only until about half of the agents know.
  return large.has('environment.doubling') && large.value(COVERAGE) < 50
    ? `In the largest group, the number who know doubles about every ${large.text('environment.doubling')}.`
    : `After ${large.time}, the rumour had reached ${large.text(COVERAGE)} of the largest group.`;
}

/** "from 18 to 3.3 min". A unit that both values share is written once. */
function describeChange(metric: string, before: Reading, after: Reading): string {
  const [number, unit] = before.text(metric).split(/\s/);
  const to = after.text(metric);
  const [, unitAfter] = to.split(/\s/);
  return `from ${unitAfter === unit ? number : before.text(metric)} to ${to}`;
}

/** Compares the waits at two levels of urgency, unless a run has seen too few patients of one to have a mean. */
function describeTriage(byUrgency: Reading, inOrder: Reading): string | undefined {
  const levels = { emergent: 'environment.wait-2', 'less urgent': 'environment.wait-4' };
  const shortages = Object.entries(levels).flatMap(
    ([level, metric]) => describeShortage(metric, `${level} cases`, [byUrgency, inOrder]) ?? [],
  );
  if (shortages.length > 0) return shortages[0].replace('completed', 'been seen');
  const [emergent, mild] = Object.values(levels).map((metric) =>
    isWithinNoise(metric, byUrgency, inOrder) ? undefined : describeChange(metric, inOrder, byUrgency),
  );
  if (emergent && mild) return `Triage takes emergent waits ${emergent}, and less urgent ones ${mild}.`;
  const statement = valuesOf(
    levels.emergent,
    ([triaged, plain]) => `Emergent cases wait ${triaged} with triage, and ${plain} without`,
  );
  return statement(byUrgency, inOrder);
}

function describeMicroservices(services: Reading, monolith: Reading): string | undefined {
  const statement = [services, monolith].some(isMissingRequests)
    ? valuesOf(
        MISSED,
        ([own, other]) => `${own} of requests fail or are late, against ${other} in the monolith`,
      )
    : unlessShort(LATENCY, 'requests', describeLatency);
  return statement(services, monolith);
}

function describeShortcuts(shortcuts: Reading, ring: Reading): string | undefined {
  if (ring.has(TIME_TO_REACH_ALL) && shortcuts.has(TIME_TO_REACH_ALL))
    return `The rumour took ${shortcuts.text(TIME_TO_REACH_ALL)} with shortcuts, and ${ring.text(TIME_TO_REACH_ALL)} without.`;
  const statement = ratioOf(
    COVERAGE,
    (timesAs) => `With shortcuts, the rumour has reached ${timesAs} many agents`,
  );
  return statement(shortcuts, ring);
}

/** Compares the retries while both runs fail alike, and otherwise the failures. */
function describeRetryStorm(unlimited: Reading, limited: Reading): string | undefined {
  const [withoutBudget, withBudget] = [unlimited.value(MISSED), limited.value(MISSED)];
  if (withoutBudget === 0 && withBudget === 0) return 'Both systems answer their requests in time.';
  const areBothFailing = Math.min(withoutBudget, withBudget) > 50 && !areFarApart(withoutBudget, withBudget);
  const retries = areBothFailing && compare('rate:architecture.retried', unlimited, limited);
  if (retries)
    return `Most requests fail or are late in both. Without a budget, retries are ${retries} frequent.`;
  const statement = valuesOf(
    MISSED,
    ([without, within]) =>
      `${without} of requests fail or are late without a retry budget, and ${within} with one`,
  );
  return statement(unlimited, limited);
}

function describeJobShop(local: Reading, central: Reading): string | undefined {
  const percentDone = 'environment.operations';
  const haveBothFinished = local.value(percentDone) === 100 && central.value(percentDone) === 100;
  const finish = 'environment.earliest-finish';
  if (!haveBothFinished)
    return `The local rule needs at least ${local.text(finish)} in all, and the plan at least ${central.text(finish)}.`;
  const statement = ratioOf(
    finish,
    (timesAs) => `In this shop, the local rule took ${timesAs} long as the central plan`,
  );
  return statement(local, central);
}

/** For a single run that is no example, by the id of its environment. */
export const environmentStatements: Readonly<Partial<Record<string, ResultStatement>>> = {
  workflow: describeWorkflow,
};

/** For compared runs that are not an example's, by the id of their environment. */
export const comparisonStatements: Readonly<Partial<Record<string, ResultStatement>>> = {
  attempts: listAttempts,
  workflow: describeFailingWorkflows,
};

/** By example. These find their runs by their settings, so they hold under any names and in any order. */
export const unorderedStatements: Readonly<Partial<Record<string, ResultStatement>>> = {
  'team-designs': describeTeams,
  'sequential-task': describeTeams,
  'large-gossip': describeGroupSizes,
};

/** By example. These take the runs in the example's order, and are used only while each has its original label. */
export const resultStatements: Readonly<Partial<Record<string, ResultStatement>>> = {
  'votes-level-off': describeAttempts('The vote', 'stopping at a lead'),
  'finding-and-choosing': describeChecker,
  'cheap-or-strong': describeAttempts('The vote', 'the strong model'),
  'debate-or-vote': describeDebate,
  'llm-relay': valuesOf(
    'architecture.intact',
    ([reviewed, unchecked]) =>
      `With reviews, ${reviewed} of the content stays intact, and without them ${unchecked}`,
  ),
  'workflow-patterns': describeWorkflow,
  'rate-limit': describeRateLimit,
  microservices: describeMicroservices,
  'how-far': describeSharedLock,
  'scale-free-gossip': describeHubs,
  'small-world-gossip': describeShortcuts,
  'sir-epidemic': valuesOf(
    'protocol.peak',
    ([full, half]) => `With half the contacts, the peak so far is ${half} instead of ${full}`,
  ),
  plumtree: valuesOf(
    'world.redundant',
    ([tree, flood]) => `So far, ${tree} of messages were redundant with Plumtree, and ${flood} with flooding`,
  ),
  'push-sum'(run) {
    if (!run.has('protocol.error')) return undefined;
    return run.value('protocol.error') < NEGLIGIBLE_ERROR
      ? `After ${run.time}, every estimate was within 0.00001 of the average.`
      : `After ${run.time}, every estimate was within ${roundUp(run.value('protocol.error'))} of the average.`;
  },
  swim(run) {
    if (!run.has('protocol.aware')) return undefined;
    const down = countAgentsDown(run);
    // The metric follows only the member that crashed last.
    const crash = down > 1 ? `the latest of ${down} crashes` : 'the crash';
    if (run.value('protocol.aware') === 0 && run.value('protocol.false-suspicions') === 0)
      return down === 0 ? 'Every member is running.' : `News of ${crash} has not spread yet.`;
    if (
      run.value('protocol.aware') === 100 &&
      run.value('protocol.false-suspicions') === 0 &&
      run.has('protocol.detection')
    )
      return `Noticing a crash took ${run.text('protocol.detection')}, and the news has since reached every member.`;
    const aware = `${run.text('protocol.aware')} of the members now suspect or know of ${crash}`;
    return run.value('protocol.false-suspicions') > 0
      ? `${aware}, with ${count(run, 'protocol.false-suspicions', 'false alarm')}.`
      : `${aware}.`;
  },
  raft: describeElections,
  'raft-figure-8'(cutOff, replicated) {
    const lost = 'protocol.overwritten';
    if (cutOff.value(lost) === 1 && replicated.value(lost) === 0)
      return 'A majority held 1 entry and still lost it. With a newer entry on top, it lost none.';
    const logs = cutOff.scenes.find((scene) => scene.kind === 'matrix');
    const hasOverwrite = logs?.rows.some(({ cells }) =>
      cells.some((cell) => cell?.style?.colour === 'wrong'),
    );
    // Without a legend, the caption only stands in for it.
    if (
      cutOff.value(lost) + replicated.value(lost) === 0 &&
      logs?.caption &&
      !logs.hidesLegend &&
      !hasOverwrite
    )
      return `In the first run, ${logs.caption.toLowerCase()}.`;
    return cutOff.value(lost) + replicated.value(lost) === 0
      ? 'No entry that reached a majority has been overwritten so far.'
      : `Entries lost from a majority: ${cutOff.value(lost)} if the leader is cut off, and ${replicated.value(lost)} if not.`;
  },
  'paxos-duel': (short, long) =>
    short.value(COMMITTED) + long.value(COMMITTED) === 0
      ? `After ${short.time}, no command had been committed with either timeout.`
      : `After ${short.time}, short timeouts had committed ${count(short, COMMITTED, 'command')}, and longer ones ${bareCount(long, COMMITTED)}.`,
  pbft(run) {
    const liars = Number(run.setting('faults.0.liars'));
    if (3 * liars >= Number(run.setting('agents')))
      return 'A third or more of the replicas lie, so PBFT no longer guarantees agreement.';
    if (run.value(COMMITTED) === 0) return `After ${run.time}, the replicas had not yet agreed on a command.`;
    const agreed = `have agreed on ${count(run, COMMITTED, 'command')}`;
    return liars === 0
      ? `The replicas ${agreed}.`
      : `Despite ${liars === 1 ? 'the liar' : `${liars} liars`}, the honest replicas ${agreed}.`;
  },
  'two-phase-commit': (coordinator, participant) =>
    coordinator.value('protocol.blocked') + participant.value('protocol.blocked') === 0
      ? 'No agent is blocked now.'
      : `The coordinator’s crash now blocks ${count(coordinator, 'protocol.blocked', 'agent')}, and a participant’s blocks ${bareCount(participant, 'protocol.blocked')}.`,
  partition: (paxos, twoPhase) =>
    `After ${paxos.time}, Multi-Paxos had committed ${count(paxos, COMMITTED, 'command')}, and two-phase commit ${bareCount(twoPhase, COMMITTED)}.`,
  quorums: describeQuorums,
  crdts: (counter, lastWriter) =>
    `The G-Counter has lost ${count(counter, 'protocol.lost', 'update')}, and the single total has lost ${bareCount(lastWriter, 'protocol.lost')}.`,
  'hidden-picture': describeHiddenPicture,
  'shared-learning': ratioOf(
    'environment.optimal',
    (timesAs) => `Agents that share are right ${timesAs} often`,
  ),
  'q-learning': describeRoute,
  'shared-q-learning': ratioOf(
    'environment.episodes',
    (timesAs) => `Agents that share have reached the goal ${timesAs} often`,
  ),
  'value-factorization'(...runs) {
    const [qmix, vdn, iql] = runs.map((run) => run.text('environment.optimalPairs'));
    return `${qmix} of the pairs find the best move with QMIX, ${vdn} with VDN and ${iql} with IQL.`;
  },
  fedavg: (uneven, even) =>
    uneven.value('learner.rounds') === 0
      ? 'No round of training has finished yet.'
      : `After ${count(uneven, 'learner.rounds', 'round')}, accuracy was ${uneven.text(ACCURACY)} with uneven data and ${even.text(ACCURACY)} with even data.`,
  'model-poisoning': ratioOf(
    ACCURACY,
    (timesAs) => `With the median, the model is right ${timesAs} often as with the mean`,
  ),
  cliff: valuesOf(
    'environment.fallRate',
    ([sarsa, qLearning]) =>
      `SARSA falls off the cliff in ${sarsa} of episodes, and Q-learning in ${qLearning}`,
  ),
  'bandit-strategies': (epsilon, greedy, ...others) =>
    `Greedy agents pull the best arm ${greedy.text('environment.optimal')} of the time, and exploring agents ${range('environment.optimal', [epsilon, ...others])}.`,
  'prisoners-dilemma': valuesOf(
    'learner.cooperation',
    ([long, single]) =>
      `Agents cooperate in ${long} of moves in long matches, and ${single} in single rounds`,
  ),
  'predator-prey': unlessShort(
    'environment.meanSteps',
    'hunts',
    inverseRatioOf(
      'environment.meanSteps',
      (timesAs) => `Without communication, a hunt takes ${timesAs} long`,
    ),
  ),
  'training-stragglers': inverseRatioOf(
    'learner.throughput',
    (timesAs) => `Asynchronous training applies ${timesAs} many updates per second`,
  ),
  specialists: valuesOf(
    'environment.allRight',
    ([specialists, generalists]) =>
      `Specialists solve ${specialists} of the tasks, and generalists ${generalists}`,
  ),
  incentives: inverseRatioOf(
    'architecture.effort',
    (timesAs) => `Workers who keep their own gain try ${timesAs} hard`,
  ),
  trust: valuesOf(
    'environment.allRight',
    ([guarded, open]) => `${guarded} of tasks succeed with quarantine, ${open} without`,
  ),
  'majority-vote': valuesOf(
    STEPS_CORRECT,
    ([independent, correlated]) =>
      `${independent} of votes are right if mistakes differ, and ${correlated} if all err together`,
  ),
  'erasure-coding': describeParity,
  'self-healing': describeHealing,
  'retry-storm': describeRetryStorm,
  healthcare: describeTriage,
  finance: inverseRatioOf(
    'environment.losses',
    (timesAs) => `Checking the oldest first has lost ${timesAs} much to fraud`,
  ),
  herding: unlessShort(
    'environment.right',
    'forecasts',
    valuesOf(
      'environment.right',
      ([hearing, alone]) =>
        `The group is right ${hearing} of the time if analysts listen, and ${alone} if not`,
    ),
  ),
  manufacturing: describeJobShop,
  entertainment: valuesOf(
    'environment.bad-views',
    ([worstFirst, oldestFirst]) =>
      `Harmful posts get ${worstFirst} of the views, or ${oldestFirst} if the oldest are reviewed first`,
  ),
};
