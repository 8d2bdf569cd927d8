/**
 * Runs the cases of cases.json on Raft under a network partition. A case is a reference figure, with its experiment
 * described in the source's own terms.
 */
import { sum } from 'd3';
import type { Command } from '../../../engine/contract/command.ts';
import { entryAt, lastLogIndex } from '../../../engine/modules/protocols/consensus/raft/log.ts';
import { LEADER, type State } from '../../../engine/modules/protocols/consensus/raft/state.ts';
import { openWorld } from '../../../engine/open.ts';
import { meanOf, numberIn, textOf } from '../summary.ts';
import type { Case, Effort, Outcome } from '../types.ts';
import { defaultScenario } from '../simulation.ts';
import { raftState } from './raftCluster.ts';

const PARTITION_AT = 2;
/** The partition and the recovery each last this many maximum election timeouts. */
const TIMEOUTS_PER_PHASE = 30;
const TIMEOUT_SECONDS = 0.3;
const HEAL_AT = PARTITION_AT + TIMEOUTS_PER_PHASE * TIMEOUT_SECONDS;
const END_AT = HEAL_AT + TIMEOUTS_PER_PHASE * TIMEOUT_SECONDS;
const MAX_RUNS = 400;

/**
 * Partitions the leader and a minority from the other servers, while clients submit commands on both sides.
 */
export function partitionCases({ scenario: fields, metric }: Case, { reps, seed }: Effort): Outcome | null {
  const asksForProgress = metric.startsWith('majority');
  if (!asksForProgress && !metric.startsWith('commits by the minority')) return null;
  const n = numberIn(textOf(fields.protocol), 'n');
  const runs = Array.from({ length: Math.min(reps, MAX_RUNS) }, (_, r) => runPartition(n, seed + r));
  const example = raftScenario(n, seed);
  if (asksForProgress)
    return { ...meanOf(runs.map((run) => Number(run.majorityProgresses))), scenario: example };
  return {
    value: [sum(runs, (run) => run.minorityCommits), sum(runs, (run) => run.divergent)],
    reps: runs.length,
    scenario: example,
    reading:
      'Counts only commands submitted after the partition. Entries already stored by a majority may still be acknowledged.',
  };
}

const raftScenario = (agents: number, seed: number) => ({
  ...defaultScenario,
  agents,
  network: { id: 'exponential', meanSeconds: 0.0075 },
  protocol: { id: 'raft', leaderAtStart: 0, electionTimeoutMax: TIMEOUT_SECONDS, snapshotEntries: 0 },
  environment: { id: 'records', rate: 20, timeoutSeconds: 0.5 },
  seed,
});

interface PartitionRun {
  /** New entries that the minority committed while it was cut off. */
  minorityCommits: number;
  /** Whether the majority elected a leader and committed new entries meanwhile. */
  majorityProgresses: boolean;
  /** Conflicting commits at the end, plus one if an invariant was violated. */
  divergent: number;
}

function runPartition(n: number, seed: number): PartitionRun {
  // The lowest-numbered servers form the minority, so it includes the first leader.
  const minoritySize = Math.floor((n - 1) / 2);
  const groups = Array.from({ length: n }, (_, agent) => Number(agent >= minoritySize));
  const commands: Command[] = [
    { time: PARTITION_AT, do: 'partition', groups },
    { time: HEAL_AT, do: 'heal' },
  ];
  const world = openWorld(raftScenario(n, seed), commands);
  const { servers } = raftState(world);
  const minority = () => servers.slice(0, minoritySize);
  const majority = () => servers.slice(minoritySize);

  world.advance(PARTITION_AT);
  const minorityLastIndex = Math.max(...minority().map(({ log }) => lastLogIndex(log)));
  const majorityCommitIndex = highestCommitIndex(majority());

  world.advance(HEAL_AT - 1e-6);
  const minorityCommits = Math.max(0, highestCommitIndex(minority()) - minorityLastIndex);
  const hasElected = majority().some(({ role }) => role === LEADER);
  const majorityProgresses = hasElected && highestCommitIndex(majority()) > majorityCommitIndex;

  world.advance(END_AT);
  const divergent = countDivergentEntries(servers) + Number(world.verdict !== null);
  return { minorityCommits, majorityProgresses, divergent };
}

const highestCommitIndex = (servers: State['servers']): number =>
  Math.max(...servers.map(({ commitIndex }) => commitIndex));

/** The number of indices at which two servers have committed different entries. */
function countDivergentEntries(servers: State['servers']): number {
  let count = 0;
  for (let index = 1; index <= highestCommitIndex(servers); index++) {
    const distinctEntries = new Set<string>();
    for (const { log, commitIndex } of servers) {
      const entry = index <= commitIndex ? entryAt(log, index) : undefined;
      if (entry) distinctEntries.add(`${entry.term} ${entry.client} ${entry.sequence}`);
    }
    if (distinctEntries.size > 1) count += 1;
  }
  return count;
}
