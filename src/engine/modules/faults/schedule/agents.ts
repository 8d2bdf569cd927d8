import type { Entry } from '../../../contract/entry.ts';
import type { Fault } from '../../../contract/fault.ts';
import { type Host, NO_AGENT } from '../../../contract/host.ts';
import type { Metric } from '../../../contract/metric.ts';
import { integer, number, type Params, toggle, type ValuesOf } from '../../../contract/params.ts';
import { type TimeQueue, earliestTime, createTimeQueue, enqueue, dequeue } from '../../../math/timeQueue.ts';
import {
  sampleFirstDelay,
  hasScheduleEnded,
  sampleFaultDuration,
  sampleInterval,
  timingParams,
} from './timing.ts';
import { selectTargets, targetParams } from './targets.ts';

const INJECT_TIMER = 0;
const RECOVER_TIMER = 1;

const scheduleParams = {
  ...timingParams(20, 5, 'Time between faults across all agents (the mean, on a random schedule).'),
  ...targetParams,
  many: number({
    label: 'Agents per fault',
    shareLabel: 'Affected agents',
    help: 'Number of agents affected by each fault. A value below 1 is a fraction of all agents.',
    default: 1,
    min: 0,
    max: 1e6,
    live: true,
    when: { key: 'who', is: ['random', 'first', 'last', 'connected', 'region'] },
  }),
  each: toggle({
    label: 'Interval is per agent',
    help: 'Applies the interval to each agent separately, so the total fault rate grows with the number of agents.',
    words: 'churn, session length, mean time to failure, MTTF, MTBF',
    default: false,
  }),
  atMost: integer({
    label: 'Max concurrent faults',
    zeroLabel: 'No limit',
    help: 'Maximum number of agents affected at once. 0 means unlimited.',
    default: 0,
    min: 0,
    max: 1e6,
    live: true,
  }),
};

export interface ScheduleState {
  /**
   * Agents whose scheduled fault has not ended. Target selection uses only this set, and not which agents are
   * alive, so that every design gets the same faults.
   */
  scheduled: Set<number>;
  /** When each of those faults ends. */
  ends: TimeQueue;
  /** Agents that are currently affected. A restart can clear a fault before its scheduled end. */
  affected: Set<number>;
}

/** An agent fault's catalog entry and effect. Schedule and target parameters are added to its `params`. */
interface AgentFaultSpec<P extends Params> extends Entry<P> {
  metrics?: readonly Metric[];
  inject(host: Host, values: ValuesOf<P>, agent: number): void;
  /** Ends the fault at its scheduled time. */
  recover(host: Host, values: ValuesOf<P>, agent: number): void;
  /** Undoes any effect that would survive a restart, when an affected agent restarts. */
  onRestart?(host: Host, values: ValuesOf<P>, agent: number): void;
}

/** Defines a fault from its effect on one agent. The shared schedule decides when it occurs and where. */
export function defineAgentFault<P extends Params>({
  inject,
  recover,
  onRestart,
  params,
  ...entry
}: AgentFaultSpec<P>): Fault {
  const fault: Fault<typeof scheduleParams, ScheduleState> = {
    ...entry,
    params: { ...params, ...scheduleParams },
    timing: 'start-to-start',
    timers: ['strike', 'pass'],

    init: () => ({ scheduled: new Set(), ends: createTimeQueue(), affected: new Set() }),
    begin: (_state, host, values) =>
      host.after(NO_AGENT, INJECT_TIMER, sampleFirstDelay(host, values, rateMultiplier(host, values))),

    wake(state, host, values, agent, timer) {
      // `values` holds both the schedule's parameters and the fault's own.
      const faultValues = values as unknown as ValuesOf<P>;
      if (timer === RECOVER_TIMER) {
        recover(host, faultValues, agent);
        state.affected.delete(agent);
        return;
      }
      if (hasScheduleEnded(host, values)) return;
      const interval = sampleInterval(host, values, rateMultiplier(host, values));
      if (interval < Infinity) host.after(NO_AGENT, INJECT_TIMER, interval);
      startFaults(state, host, values, (target) => inject(host, faultValues, target));
    },

    /** Any restart clears the fault, whether the schedule, the user or another module caused it. */
    restart(state, host, values, agent) {
      if (!state.affected.delete(agent)) return;
      host.cancel(agent, RECOVER_TIMER);
      onRestart?.(host, values as unknown as ValuesOf<P>, agent);
    },
  };
  return fault as unknown as Fault;
}

const rateMultiplier = ({ n }: Host, { each: isPerAgent }: { each: boolean }): number => (isPerAgent ? n : 1);

/** Chooses the targets and the duration of one occurrence, and calls `inject` for each target that is running. */
function startFaults(
  state: ScheduleState,
  host: Host,
  values: ValuesOf<typeof scheduleParams>,
  inject: (target: number) => void,
): void {
  const targets = selectNewTargets(state, host, values);
  if (targets.length === 0) return;
  const seconds = sampleFaultDuration(host, values);
  for (const target of targets) {
    state.scheduled.add(target);
    enqueue(state.ends, host.now + seconds, target);
    if (!host.alive[target]) continue;
    state.affected.add(target);
    inject(target);
    // Set after `inject`, because a crash cancels the agent's timers.
    if (seconds < Infinity) host.after(target, RECOVER_TIMER, seconds);
  }
}

/** The next targets, without agents whose fault is still scheduled, up to the limit on concurrent faults. */
function selectNewTargets(
  { scheduled, ends }: ScheduleState,
  host: Host,
  values: ValuesOf<typeof scheduleParams>,
): number[] {
  const { many: agentsPerFault, atMost: maxConcurrent } = values;
  while (earliestTime(ends) <= host.now) scheduled.delete(dequeue(ends));
  const isShare = agentsPerFault < 1;
  const count = Math.min(host.n, Math.round(isShare ? agentsPerFault * host.n : agentsPerFault));
  const candidates = Array.from(selectTargets(host, values, count)).filter((agent) => !scheduled.has(agent));
  return maxConcurrent > 0 ? candidates.slice(0, Math.max(0, maxConcurrent - scheduled.size)) : candidates;
}
