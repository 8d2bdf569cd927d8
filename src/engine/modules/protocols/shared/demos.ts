/** Environments, networks and faults for the protocols' demos. 'facts' is the workload that creates updates. */
import type { Choice } from '../../../contract/scenario.ts';

/** An idle environment, for a protocol with work of its own. */
export const noUpdates: Choice = { id: 'facts', updates: false };

/** Updates at regular intervals. Random arrivals would leave the picture empty for a while, and then overlap. */
export const updatesEvery = (meanSeconds: number): Choice => ({ id: 'facts', meanSeconds, regular: true });

/** Latencies vary, so that messages that were sent together can be told apart. */
export const latency = (meanSeconds: number): Choice => ({ id: 'uniform', meanSeconds });

/** A random agent crashes at `atSeconds`, and another every `betweenSeconds` after that. */
export const regularCrashes = (atSeconds: number, betweenSeconds: number, lastsSeconds: number): Choice => ({
  id: 'crash',
  law: 'regular',
  atSeconds,
  betweenSeconds,
  lastsSeconds,
});

/** The last agents are Byzantine. */
export const traitors = (liars: number, behaviour = 'equivocating'): Choice => ({
  id: 'byzantine',
  liars,
  behaviour,
  who: 'last',
});
