import { agentsIn } from '../../engine/contract/share.ts';
import { formatNumber } from '../../engine/contract/format.ts';
import { defineExamples } from './define.ts';
import type { Example } from './example.ts';
import { type CardFinding, type DesignResult, marked, named, say, type Wording } from './finding.ts';
import { doublingFactor, nameFactor, worsens } from './lines.ts';
import type { ReadSetting } from '../schema/setting.ts';
import { askFactor } from './question.ts';
import { count, numberOf } from './resultPhrases.ts';
import { commitScript, overwriteScript } from './figure8.ts';
import { conclude } from './verdict.ts';

const network = { id: 'uniform', meanSeconds: 0.015 };
const environment = { id: 'records', rate: 10 };

/** Crashes the agent given as `named`, once, at `atSeconds`. */
const crashAfterPrepare = { id: 'crash', who: 'named', law: 'once', lastsSeconds: 9 };

/** The shortest and the longest election timeout. A maximum below the minimum has no effect. */
function timeoutsOf(setting: ReadSetting): [number, number] {
  const shortest = Number(setting('protocol.timeoutMin'));
  return [shortest, Math.max(shortest, Number(setting('protocol.timeoutMax')))];
}

const roundTripOf = (setting: ReadSetting): number => 2 * Number(setting('network.meanSeconds'));
const timesOutEarly = (setting: ReadSetting): boolean => timeoutsOf(setting)[1] < roundTripOf(setting);

const BALLOTS = 'protocol.ballots';

function wordDuel({ designs, duration }: CardFinding): Wording {
  const [worst, best] = designs.toSorted((a, b) => a.now.mean - b.now.mean);
  const stalled = designs.filter(({ now }) => now.mean === 0);
  if (stalled.length > 0) {
    const ballots = worst.now.metric(BALLOTS);
    const isHasty = stalled.every(({ setting }) => timesOutEarly(setting));
    const outcome =
      stalled.length > 1
        ? `neither group decides anything in ${duration}`
        : say`${named(worst, 'one group')} decides nothing in ${count(ballots, 'ballot')}`;
    const facts = say`${isHasty && 'proposers time out before replies arrive, so '}${outcome}`;
    return conclude(worst, ballots > numberOf(worst, 'agents') && 'Yes', facts);
  }
  const stalling = designs.find(({ outcomes }) => outcomes.includes(0));
  if (stalling)
    return conclude(worst, 'Sometimes', say`some runs of “${named(stalling)}” decide nothing in ${duration}`);
  const countCommands = ({ now }: DesignResult): string => count(now.mean, 'command');
  return conclude(
    worst,
    'Not with these timeouts',
    say`“${named(best)}” decides ${countCommands(best)} in ${duration}, and “${named(worst)}” ${countCommands(worst)}`,
  );
}

function wordBlocking({
  designs: [coordinator, participant],
  hasOtherSettings,
  quote,
}: CardFinding): Wording {
  const { now, setting } = coordinator;
  // Without a crash, the wait is a round trip, give or take rounding.
  if (now.mean < 1.001 * roundTripOf(setting))
    return say`No vote is open at the crash, so nobody is blocked: participants wait ${quote(now)} for the decision.`;
  const outlastsCrash = !hasOtherSettings && now.mean >= numberOf(coordinator, 'faults.0.lastsSeconds');
  return say`Participants${outlastsCrash && ' block until it returns: they'} wait ${quote(now)}, or ${quote(participant.now)} if ${named(participant, 'one of them crashes')} instead.`;
}

function wordSplit({ designs: [paxos, twoPhase] }: CardFinding): Wording {
  if (paxos.now.mean + twoPhase.now.mean === 0) return say`Neither completes a command during the split.`;
  const [first, second] = [named(paxos, 'Multi-Paxos'), named(twoPhase, 'two-phase commit')];
  const rate = `${count(paxos.now.mean, 'command')} a second`;
  return twoPhase.now.mean === 0
    ? say`The majority side keeps working with ${first}, at ${rate}; ${second} stops.`
    : say`During the split, ${first} commits ${rate}, and ${second} ${formatNumber(twoPhase.now.mean, 2)}.`;
}

function wordAgreement({ current, at, general, hasOtherSettings }: CardFinding): Wording {
  const liars = agentsIn(at, Number(current.setting('faults.0.liars')) || 0);
  if (3 * liars >= at)
    return say`A third or more of the replicas lie, so PBFT no longer guarantees agreement.`;
  if (hasOtherSettings) return general;
  const growth =
    worsens(current) && ` Twice the replicas need about ${nameFactor(doublingFactor(current))} as many.`;
  return say`With ${count(liars, 'liar')} among ${marked(at)}, the replicas agree, at ${count(current.now.mean, 'message')} per command.${growth}`;
}

export const consensusExamples: Example[] = defineExamples([
  {
    id: 'raft-figure-8',
    listing: { chapter: 'communication', more: 11, lesson: 'consensus' },
    title: 'Raft’s Figure 8: a majority is not enough',
    question: 'Is an entry safe once a majority has it?',
    description:
      'A term is a numbered period with one leader. Entries carry their term, and nobody votes for a log older than its own.',
    summary:
      'An entry from an old term can be overwritten even on a majority, until an entry of the leader’s own term commits it.',
    answer: {
      isScripted: true,
      state(...runs) {
        const [isLostAlone, isLostUnderNewer] = runs.map((run) => run.value('protocol.overwritten') > 0);
        if (isLostUnderNewer) return 'An entry on a majority is lost, as no newer entry commits it in time.';
        if (isLostAlone)
          return 'An entry that a majority holds is overwritten, unless a newer entry also reaches a majority.';
        return runs[0].setting('protocol.noOp')
          ? 'With a no-op after each election, no entry that a majority holds is lost.'
          : 'The script takes another course, and no entry that a majority holds is lost.';
      },
    },
    suggestion: 'switch on No-op on election.',
    action: { set: { 'protocol.noOp': true } },
    sliderRanges: { 'network.meanSeconds': [0.001, 0.02], 'network.loss': [0, 0.3] },
    stillAt: 1.35,
    // The old leader is still down, so its log shows how far the newer entry got.
    replayAt: 1.39,
    slidersReplayFrom: 0,
    keywords: 'commit rule, leader completeness, election restriction, overwritten log entry, no-op, safety',
    scenario: {
      agents: 5,
      network: { id: 'constant', meanSeconds: 0.01 },
      // The timeouts are longer than the script, so that only its own elections happen.
      protocol: { id: 'raft', leaderAtStart: 2, noOp: false, electionTimeoutMin: 1.5, electionTimeoutMax: 2 },
      environment: { ...environment, limit: 1, timeoutSeconds: 10 },
    },
    commands: overwriteScript,
    label: 'Newer entry cut off',
    pinned: { 'Newer entry replicated': { own: [], commands: commitScript } },
    winner: 'Newer entry replicated',
    summaryView: { panel: 'Logs by term', opens: true },
    view: {
      main: 'network',
      charts: ['protocol.overwritten', 'protocol.committed'],
      scaling: {
        sizeless:
          'This example follows a script for exactly five servers, so it has no size to vary. The example “Raft leader election” shows how Raft scales.',
      },
      controls: ['network.meanSeconds', 'network.loss', 'protocol.noOp'],
      pace: 0.01,
      // The leader has crashed, and the rival is about to stand for election.
      start: 1.12,
      fastForward: [0, 1.26],
      duration: 1.7,
    },
  },
  {
    id: 'paxos-duel',
    listing: { chapter: 'communication', more: 10, lesson: 'consensus' },
    title: 'Duelling proposers in Paxos',
    question: 'Can Paxos keep voting and never decide?',
    description: 'A proposer that times out starts a new ballot, which cancels the last one.',
    asksAbout: 'protocol',
    summary:
      'If timeouts are shorter than a round trip, each new ballot cancels the last. Longer, random timeouts let one finish.',
    answer: { reads: 'dots', metrics: [BALLOTS], word: wordDuel },
    suggestion: 'raise Latency to 300 ms.',
    action: { set: { 'network.meanSeconds': 0.3 } },
    menu: 'protocol',
    sliderRanges: {
      agents: [3, 15],
      'protocol.timeoutMin': [0.05, 2],
      'protocol.timeoutMax': [0.15, 2],
      'network.meanSeconds': [0.01, 0.5],
    },
    // A name depends on the timeouts alone, so that it holds at every latency of the curve.
    nameRun(setting, others) {
      const [shortest, longest] = timeoutsOf(setting);
      const longestOfOthers = others.map((other) => timeoutsOf(other)[1]);
      if (others.length > 0 && longest < Math.min(...longestOfOthers)) return 'Shorter timeout';
      if (others.length > 0 && longest > Math.max(shortest, ...longestOfOthers))
        return 'Longer, random timeout';
      return `Timeout of ${[...new Set([shortest, longest])].join('–')} s`;
    },
    stillAt: 3.7,
    hasRealAlternatives: true,
    keywords: 'livelock, dueling proposers, FLP, liveness, randomized backoff, ballot, pre-emption',
    scenario: {
      agents: 3,
      network: { id: 'constant', meanSeconds: 0.1 },
      protocol: { id: 'multi-paxos', timeoutMin: 0.15, timeoutMax: 0.18 },
      environment: { ...environment, rate: 4 },
    },
    label: 'Timeout under a round trip',
    pinned: {
      'Longer, random timeout': {
        own: ['protocol.timeoutMax'],
        protocol: { id: 'multi-paxos', timeoutMin: 0.15, timeoutMax: 1 },
      },
    },
    winner: 'Longer, random timeout',
    summaryView: { panel: 'Timeline', opens: true },
    view: {
      main: 'network',
      panel: 'Round trip and timeout',
      charts: ['protocol.committed', 'protocol.ballots'],
      scaling: {
        measure: 'protocol.committed',
        against: 'network.meanSeconds',
        from: 0.02,
        to: 0.16,
        steps: 8,
        spacing: 'linear',
      },
      controls: ['agents', 'protocol.timeoutMin', 'protocol.timeoutMax', 'network.meanSeconds'],
      pace: 0.25,
      duration: 6,
    },
  },
  {
    id: 'pbft',
    listing: { chapter: 'communication', more: 7, lesson: 'consensus' },
    title: 'PBFT and Byzantine replicas',
    question: 'Can servers agree when some lie, and at what cost?',
    description:
      'Replicas vote on each command in three phases. Any Byzantine replica sends conflicting messages.',
    summary: 'Four replicas agree in three phases although the primary sends conflicting messages.',
    answer: {
      word: wordAgreement,
      ask: ({ current }) =>
        askFactor(
          'Twice the replicas need how many times the messages per command?',
          doublingFactor(current),
          [1, 2, 4, 8],
        ),
    },
    suggestion: 'crash two honest replicas.',
    action: { crash: [1, 2], effect: 'no quorum is left' },
    menu: 'protocol',
    sliderRanges: {
      agents: [4, 22],
      'faults.0.liars': [0, 3],
      'network.meanSeconds': [0.002, 0.1],
      'network.loss': [0, 0.5],
    },
    stillAt: 0.3,
    keywords: 'Byzantine fault tolerance, BFT, consensus, equivocation, 3f+1',
    scenario: {
      agents: 4,
      network,
      protocol: { id: 'pbft' },
      environment: { ...environment, rate: 25 },
      faults: [{ id: 'byzantine', liars: 1, behaviour: 'equivocating', who: 'first' }],
    },
    summaryView: { opens: true },
    view: {
      main: 'network',
      charts: ['protocol.committed'],
      events: ['new view'],
      controls: ['agents', 'faults.0.liars', 'network.meanSeconds', 'network.loss'],
      pace: 0.024,
      duration: 3,
      start: 0.1,
    },
  },
  {
    id: 'two-phase-commit',
    listing: { chapter: 'communication', more: 9, lesson: 'consensus' },
    title: 'Two-phase commit blocks',
    question: 'What happens when the coordinator crashes?',
    description:
      'Participants vote on a transaction, and the coordinator decides. One agent crashes during the vote, and returns later.',
    summary:
      'A participant that has voted yes may neither commit nor abort alone, so a crashed coordinator blocks everyone until it returns.',
    answer: { reads: 'dots', word: wordBlocking },
    suggestion: 'restart the crashed agent after 1 s.',
    action: { set: { 'faults.0.lastsSeconds': 1 } },
    menu: 'protocol',
    sliderRanges: {
      agents: [3, 25],
      'faults.0.atSeconds': [0, 3],
      'faults.0.lastsSeconds': [0.5, 14],
      'protocol.timeoutSeconds': [0.5, 10],
    },
    stillAt: 4.5,
    slidersReplayFrom: 0.4,
    // The picture is held just before the coordinator returns, while its participants are still blocked.
    replayAt: 9.8,
    keywords: '2PC, atomic commit, blocking, in doubt, coordinator failure, distributed transaction, locks',
    scenario: {
      agents: 5,
      network: { id: 'constant', meanSeconds: 0.5 },
      protocol: { id: 'two-phase-commit', timeoutSeconds: 2.5 },
      environment: { id: 'records', rate: 100, limit: 1, originSkew: 3, timeoutSeconds: 12 },
      faults: [{ ...crashAfterPrepare, named: '0', atSeconds: 0.9 }],
    },
    label: 'The coordinator crashes',
    pinned: {
      'A participant crashes': {
        own: ['faults.crash.atSeconds', 'faults.crash.named'],
        faults: [{ ...crashAfterPrepare, named: '2', atSeconds: 0.4 }],
      },
    },
    winner: 'A participant crashes',
    view: {
      main: 'environment',
      panel: 'Votes and decision',
      charts: ['protocol.blocked', 'protocol.aborted'],
      controls: ['agents', 'faults.0.atSeconds', 'faults.0.lastsSeconds', 'protocol.timeoutSeconds'],
      pace: 0.3,
      fastForward: [4.2, 9.6],
      duration: 15,
    },
  },
  {
    id: 'partition',
    listing: { chapter: 'communication', more: 8, lesson: 'consensus' },
    title: 'Paxos and two-phase commit in a partition',
    question: 'Who keeps working when the network splits?',
    description:
      'Both groups of servers must agree on every command. Some of their servers are cut off for a while.',
    summary:
      'When a minority is cut off, Multi-Paxos keeps committing, while two-phase commit has to wait for everyone.',
    answer: { reads: 'dots', word: wordSplit },
    suggestion: 'crash three servers.',
    action: { crash: [0, 1, 2], effect: 'no majority is left' },
    menu: 'protocol',
    sliderRanges: {
      agents: [5, 25],
      'faults.0.lastsSeconds': [0.5, 6],
      'network.meanSeconds': [0.002, 0.2],
      'network.loss': [0, 0.5],
    },
    labels: { 'partition-commits': 'Commits while split' },
    stillAt: 3,
    slidersReplayFrom: 5,
    hasRealAlternatives: true,
    keywords: 'network partition, CAP theorem, 2PC, availability, consensus, split brain',
    scenario: {
      agents: 5,
      network,
      protocol: { id: 'multi-paxos', leaderAtStart: 0 },
      environment,
      faults: [{ id: 'partition', how: 'named', named: '2,3', law: 'once', atSeconds: 1, lastsSeconds: 4 }],
    },
    pinned: { 'Two-phase commit': { own: ['protocol'], protocol: { id: 'two-phase-commit' } } },
    summaryView: { opens: true },
    view: {
      main: 'network',
      panel: 'Timeline',
      charts: ['protocol.committed'],
      events: ['partition', 'heal'],
      scaling: { measure: 'partition-commits', from: 5, to: 41 },
      controls: ['agents', 'faults.0.lastsSeconds', 'network.meanSeconds', 'network.loss'],
      pace: 0.32,
      duration: 7,
    },
  },
]);
