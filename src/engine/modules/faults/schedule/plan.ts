// Decides which agents a fault is scheduled on, and until when. The plan does not depend on which agents are alive
// or on whether the fault is enabled, so that every design gets the same faults.
import type { Host } from '../../../contract/host.ts';
import { integer, number, toggle, type ValuesOf } from '../../../contract/params.ts';
import { agentsIn, agentsWithin } from '../../../contract/share.ts';
import { type TimeQueue, earliestTime, createTimeQueue, enqueue, dequeue } from '../../../math/timeQueue.ts';
import { isCounted, selectTargets, targetParams } from './targets.ts';
import { type Occurrence, sampleOccurrence, secondsLeft, timingParams } from './timing.ts';

export const scheduleParams = {
  ...timingParams(20, 5, 'Time between faults across all agents (the mean, on a random schedule).'),
  ...targetParams,
  many: number({
    label: 'Agents per fault',
    shareLabel: 'Affected agents',
    help: 'Number of agents affected by each fault. A value below 1, such as 10% (0.1), is a share of all agents.',
    default: 1,
    min: 0,
    max: 1e6,
    countsAgents: 'all',
    live: true,
    leads: true,
    when: { key: 'who', is: ['random', 'first', 'last', 'hubs', 'connected', 'region'] },
  }),
  each: toggle({
    label: 'Interval is per agent',
    help: 'Applies the interval to each agent separately, so the total fault rate grows with the number of agents.',
    words: 'churn, session length, mean time to failure, MTTF, MTBF',
    default: false,
  }),
  atMost: integer({
    label: 'Max concurrent faults',
    shareLabel: 'Max share affected',
    zeroLabel: 'No limit',
    help: 'Maximum number or share of agents affected at once. A share is rounded down, but allows at least one. 0 means unlimited.',
    default: 0,
    min: 0,
    max: 1e6,
    countsAgents: 'all',
    live: true,
  }),
};

export type ScheduleValues = ValuesOf<typeof scheduleParams>;

export interface Plan {
  /** The agents whose scheduled fault has not ended, oldest first. */
  scheduled: Map<number, Occurrence>;
  /** When each of those faults ends. */
  ends: TimeQueue;
  /** The latest occurrence, even if it found no target. Null if a live change finds it over. */
  latest: Occurrence | null;
}

export const createPlan = (): Plan => ({ scheduled: new Map(), ends: createTimeQueue(), latest: null });

/** Chooses the targets and the duration of an occurrence that starts now, and returns the targets. */
export function planOccurrence(plan: Plan, host: Host, values: ScheduleValues): number[] {
  removeEnded(plan, host);
  const targets = selectNewTargets(plan, host, values);
  if (targets.length === 0 && values.law === 'random') return targets;
  plan.latest = sampleOccurrence(host, values);
  for (const target of targets) {
    plan.scheduled.set(target, plan.latest);
    enqueue(plan.ends, host.now + secondsLeft(host, values, plan.latest), target);
  }
  return targets;
}

/** Applies a live change to the occurrences that are under way. */
export function revisePlan(plan: Plan, host: Host, values: ScheduleValues, before: ScheduleValues): void {
  removeEnded(plan, host);
  if (plan.latest && secondsLeft(host, before, plan.latest) === 0) plan.latest = null;
  if (values.lastsSeconds !== before.lastsSeconds) resampleDurations(plan, host, values);
  // A role, such as leader, may have passed to another agent while the fault was off.
  if (['named', 'leader'].includes(values.who) && values.enabled && !before.enabled) {
    for (const agent of latestTargets(plan)) plan.scheduled.delete(agent);
    resizeLatest(plan, host, values);
  }
  if (values.many !== before.many || values.atMost !== before.atMost) resizeLatest(plan, host, values);
  plan.ends = createTimeQueue();
  for (const [agent, occurrence] of plan.scheduled)
    enqueue(plan.ends, host.now + secondsLeft(host, values, occurrence), agent);
  removeEnded(plan, host);
}

function removeEnded({ scheduled, ends }: Plan, { now }: Host): void {
  while (earliestTime(ends) <= now) scheduled.delete(dequeue(ends));
}

/** The targets of one occurrence still recover together. */
function resampleDurations(plan: Plan, host: Host, values: ScheduleValues): void {
  const byStart = new Map<number, Occurrence>();
  const resample = ({ start }: Occurrence): Occurrence => {
    const occurrence = byStart.get(start) ?? sampleOccurrence(host, values, start);
    byStart.set(start, occurrence);
    return occurrence;
  };
  for (const [agent, occurrence] of plan.scheduled) plan.scheduled.set(agent, resample(occurrence));
  plan.latest &&= resample(plan.latest);
}

const latestTargets = ({ scheduled, latest }: Plan): number[] =>
  [...scheduled].filter(([, { start }]) => start === latest?.start).map(([agent]) => agent);

/** Gives the latest occurrence its number of targets, and ends the newest faults beyond the concurrent limit. */
function resizeLatest(plan: Plan, host: Host, values: ScheduleValues): void {
  const { scheduled, latest } = plan;
  // Another draw would add a second failure domain.
  if (latest && values.who !== 'domain') {
    const targets = [...latestTargets(plan), ...selectNewTargets(plan, host, values)];
    const count = isCounted(values) ? agentsIn(host.n, values.many) : targets.length;
    for (const agent of targets.slice(0, count)) scheduled.set(agent, latest);
    for (const agent of targets.slice(count)) scheduled.delete(agent);
  }
  for (const agent of [...scheduled.keys()].slice(concurrentLimit(host, values))) scheduled.delete(agent);
}

const concurrentLimit = ({ n }: Host, { atMost }: ScheduleValues): number =>
  atMost > 0 ? Math.max(1, agentsWithin(n, atMost)) : Infinity;

/** The next targets, without agents whose fault is still scheduled, up to the limit on concurrent faults. */
function selectNewTargets({ scheduled }: Plan, host: Host, values: ScheduleValues): number[] {
  const selected = selectTargets(host, values, agentsIn(host.n, values.many));
  const candidates = Array.from(selected).filter((agent) => !scheduled.has(agent));
  return candidates.slice(0, Math.max(0, concurrentLimit(host, values) - scheduled.size));
}
