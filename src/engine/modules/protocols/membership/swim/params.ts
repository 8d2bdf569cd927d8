import { choice, integer, number, toggle, type ValuesOf } from '../../../../contract/params.ts';
import { log } from '../../../../math/index.ts';

export const params = {
  periodSeconds: number({
    label: 'Protocol period',
    help: 'Time T′ between a member’s probes. It should be at least three round trips.',
    default: 4,
    min: 0.05,
    max: 600,
    scale: 'log',
    unit: 's',
    live: true,
  }),
  timeoutSeconds: number({
    label: 'Ping timeout',
    help: 'Wait for an Ack before probing indirectly. It should exceed one round trip.',
    default: 1.2,
    min: 0.01,
    max: 300,
    scale: 'log',
    unit: 's',
    live: true,
  }),
  selection: choice({
    label: 'Probe order',
    isDesign: true,
    help: 'How the next target is chosen. Round-robin bounds the worst-case detection time.',
    default: 'round-robin',
    options: [
      { value: 'round-robin', label: 'Shuffled round-robin' },
      { value: 'random', label: 'Random' },
    ],
    live: true,
  }),
  phases: choice({
    label: 'Probe timing',
    help: 'Whether members start their periods at random offsets or together.',
    default: 'random',
    options: [
      { value: 'random', label: 'Staggered' },
      { value: 'together', label: 'Synchronized' },
    ],
  }),
  indirect: integer({
    label: 'Indirect probes k',
    help: 'Number of members asked to ping an unresponsive target.',
    default: 3,
    min: 0,
    max: 20,
    live: true,
  }),
  suspicion: toggle({
    label: 'Suspicion',
    help: 'An unresponsive member is first suspected and can refute it. When off, it is declared dead immediately.',
    default: true,
    live: true,
  }),
  suspicionMultiplier: number({
    label: 'Suspicion multiplier',
    help: 'A suspect is declared dead after this × max(1, log₁₀ n) periods.',
    default: 4,
    min: 1,
    max: 1000,
    scale: 'log',
    when: { key: 'suspicion', is: [true] },
    live: true,
  }),
  retransmit: number({
    label: 'Retransmit multiplier λ',
    help: 'Each member piggybacks an update at most λ ln n times.',
    default: 3,
    min: 0.5,
    max: 20,
    step: 0.5,
    live: true,
  }),
  piggyback: integer({
    label: 'Updates per message',
    help: 'Maximum membership updates piggybacked on a message. The least-sent go first.',
    default: 6,
    min: 1,
    max: 64,
    live: true,
  }),
  health: toggle({
    label: 'Lifeguard: local health',
    help: 'A member that misses Acks treats itself as degraded and probes more slowly.',
    default: false,
    live: true,
  }),
  healthAtMost: integer({
    label: 'Max health multiplier',
    help: 'Periods and timeouts are stretched by a factor of at most this + 1.',
    default: 8,
    min: 1,
    max: 32,
    when: { key: 'health', is: [true] },
    live: true,
  }),
  dynamicSuspicion: toggle({
    label: 'Lifeguard: dynamic suspicion',
    help: 'The suspicion timeout starts long and shrinks with each independent confirmation.',
    default: false,
    live: true,
  }),
  buddy: toggle({
    label: 'Lifeguard: buddy system',
    help: 'A Ping tells its target that it is suspected, so it can refute immediately.',
    default: false,
    live: true,
  }),
};
export type Values = ValuesOf<typeof params>;

/** Lifeguard's β: the ratio of the longest suspicion timeout to the shortest. */
const MAX_TIMEOUT_FACTOR = 6;
/** Lifeguard's K: the number of independent confirmations that reduce the timeout to its minimum. */
export const CONFIRMATIONS = 3;

/**
 * The time that a suspect has to refute, in seconds. In plain SWIM it is min = multiplier × log₁₀ n × period.
 * With Lifeguard and c confirmations it is max − (max − min) × ln(c + 1) / ln(K + 1) (Dadgar, Phillips &
 * Currey 2018, section IV-B).
 */
export function suspicionSeconds(values: Values, n: number, confirmations: number): number {
  const min = values.suspicionMultiplier * Math.max(1, log(n) / log(10)) * values.periodSeconds;
  if (!values.dynamicSuspicion) return min;
  const max = MAX_TIMEOUT_FACTOR * min;
  const progress = log(Math.min(confirmations, CONFIRMATIONS) + 1) / log(CONFIRMATIONS + 1);
  return max - (max - min) * progress;
}

/** The number of times that a member piggybacks an update before dropping it. */
export const retransmitLimit = (values: Values, n: number): number =>
  Math.ceil(values.retransmit * log(n + 1));
