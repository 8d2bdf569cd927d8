/**
 * Measures a trial, which is one run of a user's program under random faults: what happened in it, how hard it is
 * for a person to follow, and how much computing it took.
 */
import type { Command } from '../../engine/contract/command.ts';
import type { Tally } from '../check.ts';
import type { ProtocolState } from '../sandbox/module/reports.ts';
import type { TrialResult } from './judge.ts';
import type { CheckPlan } from './plan.ts';

/** In events: the cost of starting a trial, and the characters of message bodies that cost as much as one event. */
const START_WORK = 200;
const BYTES_PER_EVENT = 40;
/** A reader follows this many messages as easily as one fault. */
const MESSAGES_PER_STEP = 5;

/** Counts commands up to a time. Faults at a steady rate and the workload are counted over the whole run. */
export function tallyOf(
  { workload }: CheckPlan,
  { world, commands, trial }: TrialResult,
  time: number,
): Tally {
  const count = (name: Command['do']): number =>
    commands.filter((one) => one.do === name && one.time <= time).length;
  const state = world.layers[0].state as ProtocolState;
  return {
    updates: workload === 'updates' ? state.newestUpdate : 0,
    requests: workload === 'requests' ? state.requests.length : 0,
    crashes: count('crash'),
    partitions: count('partition'),
    lost: trial.rates.loss ? world.transport.dropped : count('drop'),
    delayed: count('delay'),
    duplicated: trial.rates.duplication ? world.transport.duplicated : count('duplicate'),
  };
}

/** How hard a trial is to follow, in faults. Of two counterexamples, the one with the lower value is simpler. */
export function complexityOf({ world: { transport }, trial }: TrialResult): number {
  const { loss, duplication } = trial.rates;
  const steadyFaults = (loss ? transport.dropped : 0) + (duplication ? transport.duplicated : 0);
  return trial.steps.length + steadyFaults + transport.sent / MESSAGES_PER_STEP;
}

/** The computing that a trial took, in events. Unlike elapsed time, it is the same on every machine. */
export const workOf = ({ world }: TrialResult): number =>
  START_WORK + world.handled + world.transport.bytes / BYTES_PER_EVENT;
