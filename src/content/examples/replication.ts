import { defineExamples } from './define.ts';
import type { Example } from './example.ts';
import { type CardFinding, type DesignResult, named, say, type Wording } from './finding.ts';
import { askRange } from './question.ts';
import { count, numberOf } from './resultPhrases.ts';
import { conclude } from './verdict.ts';

const quorum = { id: 'partial-quorum', periodSeconds: 0.5 };
const counter = { id: 'crdt', periodSeconds: 0.25 };

/** "2 and 3", or "2" if writes and reads go to equally many replicas. */
function nameQuorums(design: DesignResult): Wording {
  const sizes = new Set([numberOf(design, 'protocol.write'), numberOf(design, 'protocol.read')]);
  return named(design, [...sizes].join(' and '));
}

function wordStaleReads({ designs: [first, second], quote }: CardFinding): Wording {
  return conclude(
    first,
    first.now.mean + second.now.mean > 0 ? 'When they share no replica' : 'Never here',
    say`${quote(first.now)} of reads miss with quorums of ${nameQuorums(first)} out of ${numberOf(first, 'agents')}, and ${quote(second.now)} with ${nameQuorums(second)}`,
  );
}

export const replicationExamples: Example[] = defineExamples([
  {
    id: 'quorums',
    listing: { chapter: 'communication', more: 12, lesson: 'consensus' },
    title: 'Read and write quorums',
    question: 'When does a read miss the latest write?',
    description:
      'Each write and each read goes to a set number of replicas. A read finds the write only if they have one in common.',
    summary:
      'A read finds the latest write only if their quorums share a replica, which is certain when W + R exceeds the replicas.',
    answer: {
      reads: 'dots',
      word: wordStaleReads,
      ask: ({ current: { now, setting } }) =>
        askRange(
          `If writes go to ${Number(setting('protocol.write'))} replicas and reads to ${Number(setting('protocol.read'))}, how many reads miss the latest write?`,
          Math.round(now.mean),
          [1, 15, 40],
          '%',
        ),
    },
    suggestion: 'raise Agents to 9.',
    action: { set: { agents: 9 }, effect: '3 + 3 is too few as well' },
    sliderRanges: {
      agents: [5, 15],
      'protocol.write': [1, 5],
      'protocol.read': [1, 5],
      'network.loss': [0, 0.5],
    },
    nameRun: (setting) =>
      `Write to ${Number(setting('protocol.write'))}, read from ${Number(setting('protocol.read'))}`,
    hasRealAlternatives: true,
    keywords:
      'Dynamo, Cassandra, tunable consistency, stale reads, R + W > N, quorum intersection, replication, database outdated old data copies replicas value saved',
    scenario: {
      agents: 5,
      network: { id: 'constant', meanSeconds: 0.1 },
      protocol: { ...quorum, write: 2, read: 2 },
      environment: { id: 'facts', updates: false },
    },
    label: 'Write to 2, read from 2',
    pinned: {
      'Write to 3, read from 3': {
        own: ['protocol.write', 'protocol.read'],
        protocol: { ...quorum, write: 3, read: 3 },
      },
    },
    winner: 'Write to 3, read from 3',
    summaryView: { opens: true },
    view: {
      main: 'network',
      panel: 'Quorums',
      charts: ['protocol.stale'],
      controls: ['agents', 'protocol.write', 'protocol.read', 'network.loss', 'protocol.ask'],
      pace: 0.7,
      duration: 60,
      start: 20,
      window: 0,
    },
  },
  {
    id: 'crdts',
    listing: { chapter: 'communication', more: 13, lesson: 'consensus' },
    title: 'A CRDT counter in a partition',
    question: 'Can both sides of a partition keep counting?',
    description: 'A G-Counter merges one count per replica. Last writer wins keeps only the newest total.',
    summary:
      'Both sides keep counting. A G-Counter merges one count per replica and loses nothing, while last writer wins discards one side’s work.',
    answer: {
      reads: 'dots',
      word: ({ designs: [merged, overwritten] }) =>
        conclude(
          merged,
          merged.now.mean === 0 && 'Yes',
          say`a ${named(merged, 'G-Counter')} loses ${count(merged.now.mean, 'update')}, while ${named(overwritten, 'a single total')} loses ${count(overwritten.now.mean, 'update')}`,
        ),
    },
    suggestion: 'shorten the partition to 1 s.',
    action: { set: { 'faults.0.lastsSeconds': 1 } },
    sliderRanges: {
      agents: [3, 16],
      'faults.0.lastsSeconds': [0.5, 20],
      'protocol.periodSeconds': [0.05, 3],
    },
    stillAt: 11,
    slidersReplayFrom: 0,
    slidersResumeAt: 1.8,
    replayAt: 14,
    keywords:
      'conflict-free replicated data types, G-Counter, eventual consistency, lost update, LWW, version vector, merge, offline sync collaborative editing conflict overwrite undo same document',
    scenario: {
      agents: 4,
      network: { id: 'constant', meanSeconds: 0.1 },
      protocol: { ...counter, kind: 'g-counter' },
      environment: { id: 'facts', meanSeconds: 0.4, limit: 25, memory: 32 },
      faults: [{ id: 'partition', how: 'named', named: '2,3', law: 'once', atSeconds: 2, lastsSeconds: 8 }],
    },
    runNotes: {
      'G-Counter: one count per replica': 'A merge keeps each replica’s highest count',
      'One total: last writer wins': 'Totals overwrite each other, even within a side',
    },
    label: 'G-Counter: one count per replica',
    pinned: {
      'One total: last writer wins': {
        own: ['protocol.kind'],
        protocol: { ...counter, kind: 'lww-counter' },
      },
    },
    view: {
      main: 'environment',
      panel: 'Updates',
      charts: ['protocol.lost', 'protocol.divergence'],
      scaling: {
        measure: 'protocol.lost',
        against: 'faults.0.lastsSeconds',
        from: 0.5,
        to: 20,
        steps: 7,
        spacing: 'log',
        seeds: 24,
      },
      events: ['heal'],
      controls: ['agents', 'faults.0.lastsSeconds', 'protocol.periodSeconds', 'protocol.kind'],
      pace: 0.7,
      fastForward: [2, 10],
      duration: 24,
    },
  },
]);
