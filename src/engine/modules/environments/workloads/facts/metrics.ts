/**
 * The metrics of how updates spread. `host.items` holds the updates in numbered slots, and `newestSlot` is
 * that of the latest one, or -1 before the first.
 */
import type { Host } from '../../../../contract/host.ts';
import type { Metric } from '../../../../contract/metric.ts';
import { log } from '../../../../math/index.ts';
import { patienceSeconds, unservedPercent } from '../../../../math/openWork.ts';
import { ratio } from '../../../../math/ratio.ts';
import type { FactsState } from './state.ts';

/**
 * The time that the newest update took to reach half of the agents, or has taken so far, divided by the
 * number of doublings in it.
 */
function doublingSeconds({ newestSlot, halfSeconds }: FactsState, { items, now, n }: Host): number {
  if (newestSlot < 0) return Number.NaN;
  // Before the first doubling, the time so far is a lower bound.
  const informed = Math.max(2, Math.min(items.reached[newestSlot], Math.ceil(n / 2)));
  const hasReachedHalf = halfSeconds >= 0;
  const seconds = hasReachedHalf ? halfSeconds : now - items.bornAt[newestSlot];
  return (seconds * log(2)) / log(informed);
}

interface Values {
  own: number;
  limit: number;
  witnesses: number;
}

/** The agents that have an update from the outset: its source, and any further initial carriers. */
export const countCarriers = ({ witnesses }: Values, n: number): number =>
  Math.min(n, Math.max(1, Math.round(witnesses * n)));

/** How long an update may spread. Until the first delivery, one hop of the protocol stands for it. */
function spreadPatience({ delayCount, delaySum, lastCompletionSeconds }: FactsState, host: Host): number {
  if (delayCount === 0) return patienceSeconds(host.sharePauseSeconds + host.expectedLatencySeconds, 1);
  // The last agent waits about twice as long as the average one.
  return patienceSeconds(Math.max(lastCompletionSeconds, 2 * ratio(delaySum, delayCount)), delayCount);
}

/** An agent that lacks an update counts once that update is far older than deliveries take, or has left the buffer. */
function unreachedPercent(state: FactsState, host: Host, values: Values): number {
  const { items, now, n } = host;
  const { created, delayCount } = state;
  const patience = spreadPatience(state, host);
  let missing = created * (n - countCarriers(values, n)) - delayCount;
  for (let slot = 0; slot < items.capacity; slot++)
    if (items.live[slot] && now - items.bornAt[slot] <= patience) missing -= n - items.reached[slot];
  // An agent with a wiped disk can receive an update twice.
  return unservedPercent({ served: delayCount, overdue: Math.max(0, missing) });
}

const leavesOut = { metric: 'unserved', clause: 'of agents are never reached' };

export const metrics: readonly Metric<FactsState, Values>[] = [
  {
    id: 'spread',
    label: 'Coverage',
    unit: '%',
    help: 'Percentage of all agents, including crashed ones, that have the latest update.',
    better: 'more',
    shareOfWork: 'served',
    primary: true,
    read: ({ newestSlot }, { items, n }) => (newestSlot < 0 ? 0 : (100 * items.reached[newestSlot]) / n),
  },
  {
    id: 'informed',
    label: 'Informed agents',
    unit: '',
    help: 'Number of agents that have the latest update.',
    better: 'more',
    read: ({ newestSlot }, { items }) => (newestSlot < 0 ? 0 : items.reached[newestSlot]),
  },
  {
    id: 'doubling',
    label: 'Informed agents double every',
    short: 'Doubling time',
    unit: 's',
    help: 'Mean time in which the number of agents with the latest update doubled, until half of all had it.',
    better: 'less',
    read: doublingSeconds,
  },
  {
    id: 'facts',
    label: 'Updates',
    unit: '',
    help: 'Total updates created.',
    read: ({ created }) => created,
  },
  {
    id: 'complete',
    label: 'Fully spread updates',
    unit: '',
    help: 'Updates that have reached every agent.',
    better: 'more',
    read: ({ completed }) => completed,
  },
  {
    id: 'delay',
    label: 'Mean delivery time',
    unit: 's',
    better: 'less',
    help: 'Mean time from an update’s creation until an agent receives it.',
    leavesOut,
    count: ({ delayCount }) => delayCount,
    read: ({ delayCount, delaySum }) => ratio(delaySum, delayCount),
  },
  {
    id: 'unserved',
    label: 'Never reached',
    unit: '%',
    help: 'Percentage of agents that an update fails to reach, over all updates. Those that may still be spreading do not count against it.',
    better: 'less',
    sinceStartOnly: true,
    read: unreachedPercent,
  },
  {
    id: 'allKnow',
    label: 'Time to full coverage',
    unit: 's',
    help: 'Time that the most recently completed update took to reach every agent.',
    leavesOut,
    better: 'less',
    read: ({ completed, lastCompletionSeconds }) => (completed === 0 ? Number.NaN : lastCompletionSeconds),
  },
  {
    id: 'elapsed',
    label: 'Time spent spreading',
    unit: 's',
    help: 'Age of the latest update, which stops counting once every agent has it.',
    better: 'less',
    // Without a last update, the run has no end to wait for.
    isTimeToFinish: ({ own: sourceFraction, limit }) => sourceFraction > 0 || limit > 0,
    read({ newestSlot, fullSeconds }, { items, now }) {
      if (newestSlot < 0) return Number.NaN;
      return fullSeconds >= 0 ? fullSeconds : now - items.bornAt[newestSlot];
    },
  },
];
