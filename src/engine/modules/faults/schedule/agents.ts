import type { Entry } from '../../../contract/entry.ts';
import type { Fault } from '../../../contract/fault.ts';
import { type Host, NO_AGENT } from '../../../contract/host.ts';
import type { Metric } from '../../../contract/metric.ts';
import type { Params, ValuesOf } from '../../../contract/params.ts';
import {
  createPlan,
  type Plan,
  planOccurrence,
  revisePlan,
  scheduleParams,
  type ScheduleValues,
} from './plan.ts';
import { awaitRole, isVacant } from './roles.ts';
import { targetRoles, warnOfNoTarget } from './targets.ts';
import {
  hasScheduleEnded,
  movesNextFault,
  resampleInterval,
  sampleFirstDelay,
  sampleInterval,
  secondsLeft,
  setTimer,
} from './timing.ts';

const INJECT_TIMER = 0;
const RECOVER_TIMER = 1;
const AWAIT_ROLE_TIMER = 2;

export interface ScheduleState extends Plan {
  /** Agents that are currently affected. A crash or restart can clear a fault before its scheduled end. */
  affected: Set<number>;
  lastStart: number | null;
  /** True once the end time has prevented a fault. */
  isStopped: boolean;
}

/** An agent fault's catalog entry and effect. Schedule and target parameters are added to its `params`. */
interface AgentFaultSpec<P extends Params> extends Entry<P> {
  metrics?: readonly Metric[];
  /** The default of the parameter `many`, if it is not one agent. */
  many?: number;
  inject(host: Host, values: ValuesOf<P>, agent: number): void;
  /** Ends the fault, at its scheduled time or after a live change. */
  recover(host: Host, values: ValuesOf<P>, agent: number): void;
  /** True if the fault keeps the agent down. Any restart then ends it, also one by the user. */
  isOutage?: boolean;
  /** Undoes a fault that ends when its agent crashes. Without it, the fault outlasts crashes and restarts. */
  onCrash?(host: Host, values: ValuesOf<P>, agent: number): void;
}

/** Defines a fault from its effect on one agent. The shared schedule decides when it occurs and where. */
export function defineAgentFault<P extends Params>(spec: AgentFaultSpec<P>): Fault {
  const { inject, recover, onCrash, isOutage = false, many = 1, params, ...entry } = spec;
  // `values` holds both the schedule's parameters and the fault's own.
  const ownValues = (values: ScheduleValues): ValuesOf<P> => values as unknown as ValuesOf<P>;

  /** An outage can prolong another one or a user's crash, but does not take over an agent that a module took down. */
  const canAffect = (host: Host, agent: number): boolean =>
    host.alive[agent] === 1 || (isOutage ? host.isKeptDown(agent) : !onCrash);

  function startFault(state: ScheduleState, host: Host, values: ScheduleValues, agent: number): void {
    if (!values.enabled || !canAffect(host, agent)) return;
    if (!state.affected.has(agent)) inject(host, ownValues(values), agent);
    state.affected.add(agent);
    scheduleRecovery(state, host, values, agent);
  }

  function endFault(state: ScheduleState, host: Host, values: ScheduleValues, agent: number): void {
    if (release(state, host, agent)) recover(host, ownValues(values), agent);
  }

  /** Starts an occurrence. If its target is a vacant role, it starts once an agent has taken that role. */
  function strike(state: ScheduleState, host: Host, values: ScheduleValues, waitedSeconds: number): void {
    if (hasScheduleEnded(host, values)) return;
    if (isVacant(host, targetRoles(values))) return awaitRole(host, AWAIT_ROLE_TIMER, waitedSeconds);
    host.cancel(NO_AGENT, AWAIT_ROLE_TIMER);
    for (const target of planOccurrence(state, host, values)) startFault(state, host, values, target);
  }

  const fault: Fault<typeof scheduleParams, ScheduleState> = {
    ...entry,
    params: { ...params, ...scheduleParams, many: { ...scheduleParams.many, default: many } },
    timing: 'start-to-start',
    timers: ['strike', 'pass', 'await role'],
    physicalTimers: ['pass'],
    warnings: ({ n }, values, _scenario, modules) => warnOfNoTarget(n, values, values.many, modules),

    init: () => ({ ...createPlan(), affected: new Set(), lastStart: null, isStopped: false }),
    begin: (_state, host, values) =>
      host.after(NO_AGENT, INJECT_TIMER, sampleFirstDelay(host, values, rateMultiplier(host, values))),

    onTimer(state, host, values, agent, timer, waitedSeconds) {
      if (timer === RECOVER_TIMER) return endFault(state, host, values, agent);
      if (timer === AWAIT_ROLE_TIMER) return strike(state, host, values, waitedSeconds);
      state.isStopped = hasScheduleEnded(host, values);
      if (state.isStopped) return;
      state.lastStart = host.now;
      setTimer(host, NO_AGENT, INJECT_TIMER, sampleInterval(host, values, rateMultiplier(host, values)));
      strike(state, host, values, 0);
    },

    changed(state, host, values, key, previous) {
      const before = { ...values, [key]: previous };
      // An agent that the user has recovered stays so, until the fault is enabled anew.
      const started = new Set(before.enabled ? state.scheduled.keys() : []);
      revisePlan(state, host, values, before);
      for (const agent of state.affected)
        if (values.enabled && state.scheduled.has(agent)) scheduleRecovery(state, host, values, agent);
        else endFault(state, host, values, agent);
      for (const agent of state.scheduled.keys())
        if (!started.has(agent)) startFault(state, host, values, agent);
      // The fault was switched on during an occurrence, but the role has no holder for it to hit.
      if (values.enabled && !before.enabled && state.latest && isVacant(host, targetRoles(values)))
        awaitRole(host, AWAIT_ROLE_TIMER, 0);
      if (!movesNextFault(values, key, state.isStopped)) return;
      state.isStopped = false;
      const seconds = resampleInterval(host, values, state.lastStart, rateMultiplier(host, values));
      setTimer(host, NO_AGENT, INJECT_TIMER, seconds);
    },

    crash(state, host, values, agent) {
      if (!state.affected.has(agent)) return;
      // The crash has cancelled the agent's timers.
      if (!onCrash) return scheduleRecovery(state, host, values, agent);
      release(state, host, agent);
      onCrash(host, ownValues(values), agent);
    },
    restart(state, host, _values, agent) {
      if (isOutage) release(state, host, agent);
    },
    keepsDown: ({ affected }, agent) => isOutage && affected.has(agent),
  };
  return fault as unknown as Fault;
}

const rateMultiplier = ({ n }: Host, { each: isPerAgent }: { each: boolean }): number => (isPerAgent ? n : 1);

function scheduleRecovery({ scheduled }: Plan, host: Host, values: ScheduleValues, agent: number): void {
  const occurrence = scheduled.get(agent);
  setTimer(host, agent, RECOVER_TIMER, occurrence ? secondsLeft(host, values, occurrence) : 0);
}

/** Returns whether the agent was affected. */
function release({ affected }: ScheduleState, host: Host, agent: number): boolean {
  host.cancel(agent, RECOVER_TIMER);
  return affected.delete(agent);
}
