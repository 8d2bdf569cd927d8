/**
 * Circuit breakers for service calls: one per service. A bulkhead limits its concurrent calls to `places`.
 */
import { type Host, NO_AGENT } from '../../../contract/host.ts';
import { enqueue } from '../../../math/timeQueue.ts';
import { hasCapacity } from '../shared/capacity.ts';
import { allowRequest, createCircuit, recordOutcome } from './circuit.ts';
import type { Values } from './params.ts';
import type { State } from './state.ts';

export const SLOW_CALL_TIMER = 1;

/** Whether the service's breaker and bulkhead allow a call. If so, starts timing it. */
export function beginCall(
  state: State,
  host: Host,
  values: Values,
  call: number,
  service: number,
  name: string,
): boolean {
  const guard = state.services.get(service) ?? { name, circuit: createCircuit(), inFlight: 0 };
  state.services.set(service, guard);
  const isAllowed =
    hasCapacity(values.places, guard.inFlight) && allowRequest(guard.circuit, host.now, values.openSeconds);
  if (!isAllowed) {
    state.blocked += 1;
    return false;
  }
  guard.inFlight += 1;
  state.allowed += 1;
  state.calls.set(call, { service, startedAt: host.now, isCounted: false });
  const isEarliest = enqueue(state.slowCallTimers, host.now + values.slowCallSeconds, call);
  if (isEarliest) host.after(NO_AGENT, SLOW_CALL_TIMER, values.slowCallSeconds);
  return true;
}

/** Frees the call's place in the bulkhead. */
export function endCall(state: State, host: Host, values: Values, call: number, ok: boolean): void {
  const pending = state.calls.get(call);
  const guard = pending && state.services.get(pending.service);
  if (guard === undefined) return;
  countCall(state, host, values, call, ok);
  state.calls.delete(call);
  guard.inFlight -= 1;
}

/** Records the outcome of a call when it ends or becomes slow, whichever comes first. */
export function countCall(state: State, host: Host, values: Values, call: number, ok: boolean): void {
  const pending = state.calls.get(call);
  if (pending === undefined || pending.isCounted) return;
  const guard = state.services.get(pending.service);
  if (guard === undefined) return;
  pending.isCounted = true;
  const transition = recordOutcome(guard.circuit, pending.startedAt, host.now, ok, values.opensAt);
  if (transition === 'closed')
    host.note('breaker', `Circuit breaker for ${guard.name} closed.`, undefined, 'good');
  if (transition !== 'opened') return;
  state.opened += 1;
  host.note(
    'breaker',
    `Circuit breaker for ${guard.name} opened after too many failed or slow calls.`,
    undefined,
    'bad',
  );
}
