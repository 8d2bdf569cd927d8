import type { Channel } from '../../../contract/channel.ts';
import type { Glyph } from '../../../contract/explanation.ts';
import { type Host, NO_AGENT } from '../../../contract/host.ts';
import type { Metric } from '../../../contract/metric.ts';
import { MAX_NUMBERED_AGENTS } from '../shared/copyCounts.ts';
import { roundSeconds, schedulePoissonTick, type TimingValues } from '../shared/gossipTiming.ts';
import { inspectUpdates } from '../shared/inspectUpdates.ts';
import {
  type BitArray,
  clearAgent,
  clearSlot,
  createSeenSet,
  hasSeen,
  informedChannel,
  informedStates,
  markSeen,
  type SeenSet,
} from '../shared/seenSet.ts';

/** The state common to gossip and anti-entropy, in which agents contact random peers indefinitely. */
export interface ExchangeState {
  seen: SeenSet;
  /**
   * The updates received in the current round, in the layout of `seen.bits`. Replies leave them out, so that
   * an update travels one hop per round. Unused with asynchronous timing.
   */
  newThisRound: BitArray;
  contacts: number;
  failedContacts: number;
  rounds: number;
}

const CLOCK_TIMER = 0;

export function createExchangeState(host: Host): ExchangeState {
  const seen = createSeenSet(host);
  return { seen, newThisRound: seen.bits.slice(), contacts: 0, failedContacts: 0, rounds: 0 };
}

export const failedContactsMetric: Metric<ExchangeState> = {
  id: 'failed',
  label: 'Failed contacts',
  unit: '',
  help: 'Contacts that failed before any message was sent.',
  better: 'less',
  read: ({ failedContacts }) => failedContacts,
};

export const roundsMetric: Metric<ExchangeState> = {
  id: 'rounds',
  label: 'Rounds',
  unit: '',
  help: 'Synchronous rounds started so far. Stays 0 with asynchronous timing.',
  axis: 'round',
  read: ({ rounds }) => rounds,
};

const roleChannel: Channel<ExchangeState> = {
  ...informedStates,
  read: ({ seen }, host) => informedChannel(seen, host),
};

/** The slots of the updates being spread. Items with contents, such as shared experience, are not counted. */
export const listUpdates = ({ items }: Host): number[] =>
  [...items.live.keys()].filter((slot) => items.live[slot] === 1 && items.bodies[slot] === null);

export const missingGlyph: Glyph<ExchangeState> = {
  kind: 'number',
  label: 'Updates missing',
  // With a single update, the colour says the same.
  applies: (_state, host) => host.n <= MAX_NUMBERED_AGENTS && listUpdates(host).length > 1,
  read: ({ seen }, host, _values, agent) =>
    listUpdates(host).filter((slot) => !hasSeen(seen, agent, slot)).length,
};

/** The hooks common to gossip and anti-entropy. `contact` runs on each tick of an agent's Poisson clock. */
export const createExchangeHooks = <S extends ExchangeState, V extends TimingValues>(
  contact: (state: S, host: Host, values: V, agent: number) => void,
) => ({
  timers: ['clock'],
  timerSeconds: (values: TimingValues) => ({ clock: values.periodSeconds }),
  channels: [roleChannel],
  glyphs: [missingGlyph],
  inspect: ({ seen }: S, host: Host, values: V, agent: number) => inspectUpdates(seen, host, values, agent),
  paceSeconds: (values: V) => values.periodSeconds,
  roundSeconds,

  start: (_state: S, host: Host, values: V, agent: number) =>
    schedulePoissonTick(host, values, agent, CLOCK_TIMER),

  restart({ seen }: S, host: Host, values: V, agent: number, wiped: boolean) {
    if (wiped) clearAgent(seen, host, agent);
    schedulePoissonTick(host, values, agent, CLOCK_TIMER);
  },

  // A new update appears at `agent`. It is identified by its slot in `host.items`.
  share({ seen, newThisRound }: S, host: Host, values: V, agent: number, slot: number) {
    if (hasSeen(seen, agent, slot)) return;
    markSeen(seen, agent, slot);
    if (values.timing === 'rounds') markSeen({ words: seen.words, bits: newThisRound }, agent, slot);
    host.learned(agent, slot, NO_AGENT);
  },

  onTimer(state: S, host: Host, values: V, agent: number) {
    contact(state, host, values, agent);
    schedulePoissonTick(host, values, agent, CLOCK_TIMER);
  },

  // The update was discarded, and its slot will be reused for another.
  retired({ seen, newThisRound }: S, _host: Host, _values: V, slot: number) {
    clearSlot(seen, slot);
    clearSlot({ words: seen.words, bits: newThisRound }, slot);
  },
});
