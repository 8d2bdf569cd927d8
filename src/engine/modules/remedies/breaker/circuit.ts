/**
 * A circuit breaker (Nygard, Release It!, 2007, section 5.2). It is closed while calls succeed, opens when
 * too many fail, and after a pause is half-open: it allows one probe, whose outcome closes or reopens it.
 */
export interface Circuit {
  /** An exponentially weighted moving average of failures, from 0 to 1. */
  failureRate: number;
  /** When an open breaker began to wait for its next probe, or `CLOSED`. */
  pausedAt: number;
  /** When it last opened or closed. Calls that started earlier say nothing about the new state. */
  changedAt: number;
}

/** The weight of the latest call in the failure rate, which gives a memory of about 20 calls. */
const SMOOTHING = 0.05;
/** A moving average never reaches 100%, so this counts as such. It takes 90 failures in a row. */
const MAX_THRESHOLD = 0.99;
const CLOSED = -1;

export const createCircuit = (): Circuit => ({ failureRate: 0, pausedAt: CLOSED, changedAt: -Infinity });

/**
 * Whether a call may start now. A half-open breaker allows one probe per `openSeconds`, so a probe whose
 * outcome is never recorded cannot block it for ever.
 */
export function allowRequest(circuit: Circuit, now: number, openSeconds: number): boolean {
  if (circuit.pausedAt === CLOSED) return true;
  if (now < circuit.pausedAt + openSeconds) return false;
  circuit.pausedAt = now;
  return true;
}

/** Records the outcome of an allowed call, and returns the breaker's transition if there is one. */
export function recordOutcome(
  circuit: Circuit,
  startedAt: number,
  now: number,
  ok: boolean,
  threshold: number,
): 'opened' | 'closed' | null {
  const isOpen = circuit.pausedAt !== CLOSED;
  // A call that started at the very moment of a change was allowed before an opening, but after a closing.
  const predatesChange = isOpen ? startedAt <= circuit.changedAt : startedAt < circuit.changedAt;
  if (predatesChange) return null;
  if (isOpen && ok) {
    circuit.pausedAt = CLOSED;
    circuit.failureRate = 0;
    circuit.changedAt = now;
    return 'closed';
  }
  circuit.failureRate += SMOOTHING * ((ok ? 0 : 1) - circuit.failureRate);
  if (!isOpen && circuit.failureRate < Math.min(threshold, MAX_THRESHOLD)) return null;
  circuit.pausedAt = now;
  circuit.changedAt = now;
  return isOpen ? null : 'opened';
}
