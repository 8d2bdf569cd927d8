/**
 * A circuit breaker (Nygard, Release It!, 2007, section 5.2). It is closed while calls succeed, opens when
 * too many fail, and after a pause is half-open: it allows one probe, whose outcome closes or reopens it.
 */
export interface Circuit {
  /** An exponentially weighted moving average of failures, from 0 to 1. */
  failureRate: number;
  /** When an open breaker allows its next probe, or 0 if it is closed. */
  openUntil: number;
  /** When it last opened or closed. Calls that started earlier say nothing about the new state. */
  changedAt: number;
}

/** The weight of the latest call in the failure rate, which gives a memory of about 20 calls. */
const SMOOTHING = 0.05;

export const createCircuit = (): Circuit => ({ failureRate: 0, openUntil: 0, changedAt: -Infinity });

/**
 * Whether a call may start now. A half-open breaker allows one probe per `openSeconds`, so a probe whose
 * outcome is never recorded cannot block it for ever.
 */
export function allowRequest(circuit: Circuit, now: number, openSeconds: number): boolean {
  if (circuit.openUntil === 0) return true;
  if (now < circuit.openUntil) return false;
  circuit.openUntil = now + openSeconds;
  return true;
}

/** Records the outcome of an allowed call, and returns the breaker's transition if there is one. */
export function recordOutcome(
  circuit: Circuit,
  startedAt: number,
  now: number,
  ok: boolean,
  threshold: number,
  openSeconds: number,
): 'opened' | 'closed' | null {
  const isOpen = circuit.openUntil > 0;
  // A call that started at the very moment of a change was allowed before an opening, but after a closing.
  const predatesChange = isOpen ? startedAt <= circuit.changedAt : startedAt < circuit.changedAt;
  if (predatesChange) return null;
  if (isOpen && ok) {
    circuit.openUntil = 0;
    circuit.failureRate = 0;
    circuit.changedAt = now;
    return 'closed';
  }
  circuit.failureRate += SMOOTHING * ((ok ? 0 : 1) - circuit.failureRate);
  if (!isOpen && circuit.failureRate < threshold) return null;
  circuit.openUntil = now + openSeconds;
  circuit.changedAt = now;
  return isOpen ? null : 'opened';
}
