/**
 * Runs the Raft cases of cases.json, each of which gives a published or derived figure for the simulator to
 * reproduce. Message counts and crash tolerance are measured here, and elections and partitions in sibling files.
 */
import type { Command } from '../../../engine/contract/command.ts';
import { kindOf, layerOf } from '../../../engine/kernel/queue/events.ts';
import type { World } from '../../../engine/kernel/world.ts';
import {
  APPEND_ENTRIES,
  APPEND_ENTRIES_REPLY,
  REQUEST_VOTE,
  REQUEST_VOTE_REPLY,
} from '../../../engine/modules/protocols/consensus/raft/messages.ts';
import { openWorld } from '../../../engine/open.ts';
import { textOf } from '../summary.ts';
import type { Outcome, Translator } from '../types.ts';
import { clusterScenario, raftState } from './raftCluster.ts';
import { measureDowntime, measureElectionTimers } from './raftElections.ts';
import { partitionCases } from './raftPartition.ts';

/** A simulation is a stack of modules, and the protocol is the first. */
const PROTOCOL_LAYER = 0;

/** Chooses the measurement by the case's keys and the words of its metric. Returns null if it is not about Raft. */
export const raftCases: Translator = (testCase, effort) => {
  const { scenario: fields, metric } = testCase;
  if (fields.protocol === 'Raft election' || fields.paper_setup !== undefined)
    return measureDowntime(testCase, effort);
  if (fields.live_followers !== undefined) return measureElectionTimers(testCase, effort);
  if (textOf(fields.protocol).startsWith('Raft n=')) return partitionCases(testCase, effort);
  if (fields.protocol !== 'Raft') return null;
  const n = Number(fields.n);
  if (metric.includes('AppendEntries')) return countEntryMessages(n);
  if (metric.includes('RequestVote')) return countElectionMessages(n);
  return metric.includes('crashes') ? findCrashTolerance(n) : null;
};

/** Advances the simulation to `until`, counting protocol messages of the given kinds as they arrive. */
function countMessages(world: World, kinds: readonly number[], until: number): number {
  let count = 0;
  world.onArrival = ({ meta }) => {
    if (layerOf(meta) === PROTOCOL_LAYER && kinds.includes(kindOf(meta))) count += 1;
  };
  world.advance(until);
  world.onArrival = null;
  return count;
}

/** Counts the messages that commit one command, which is submitted at the leader just after a heartbeat. */
function countEntryMessages(n: number): Outcome {
  const scenario = clusterScenario(n, { leaderAtStart: 0 });
  // Heartbeats are AppendEntries messages too, so only the time between two of them is counted.
  const [countFrom, submitAt, countUntil] = [0.15, 0.16, 0.19];
  const world = openWorld(scenario, [{ time: submitAt, do: 'inject', agent: 0 }]);
  world.advance(countFrom);
  const value = countMessages(world, [APPEND_ENTRIES, APPEND_ENTRIES_REPLY], countUntil);
  if (raftState(world).committed !== 1) throw new Error('the command was not committed');
  return { value, reps: 1, scenario };
}

/** Counts the messages of one election. It uses the first seed whose election has a single candidate. */
function countElectionMessages(n: number): Outcome {
  // A wide range of timeouts makes a second candidate unlikely.
  const electionTimeoutMax = 1;
  const scenario = clusterScenario(n, { electionTimeoutMin: 0.15, electionTimeoutMax });
  for (let seed = 1; ; seed++) {
    const world = openWorld({ ...scenario, seed });
    const value = countMessages(world, [REQUEST_VOTE, REQUEST_VOTE_REPLY], electionTimeoutMax + 0.1);
    if (raftState(world).elections === 1) return { value, reps: 1, scenario: { ...scenario, seed } };
  }
}

/** Crashes more and more servers, starting with the leader, until a command is no longer committed. */
function findCrashTolerance(n: number): Outcome {
  const scenario = clusterScenario(n, { leaderAtStart: 0 });
  for (let crashes = 1; crashes <= n; crashes++) {
    const commands: Command[] = Array.from({ length: crashes }, (_, agent) => ({
      time: 0.2,
      do: 'crash',
      agent,
    }));
    // A survivor submits a command, long enough after the crashes for a new leader to be elected.
    if (crashes < n) commands.push({ time: 3, do: 'inject', agent: n - 1 });
    const world = openWorld(scenario, commands);
    world.advance(10);
    if (raftState(world).committed === 0) return { value: crashes - 1, reps: 1, scenario };
  }
  return { value: n, reps: 1, scenario };
}
