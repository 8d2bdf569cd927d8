/**
 * Calls are guarded by the Circuit breaker mitigation, through the host. Saved scenarios can also enable a
 * built-in breaker with `breakerShare`, which counts only errors and timeouts.
 */
import { allowRequest, recordOutcome } from '../../remedies/breaker/circuit.ts';
import { pack } from './messages.ts';
import type { Call, Deployment } from './state.ts';

const hasBuiltInBreaker = ({ isMonolith, values }: Deployment): boolean =>
  !isMonolith && values.breakerShare > 0;

/** The number by which the mitigation matches the end of an attempt to its start. */
const attemptKey = (callId: number, attempt: number): number => pack(callId, attempt, false);

/** Whether every breaker allows the call's current attempt. */
export function breakersAllow(deployment: Deployment, { id, attempt, service }: Call): boolean {
  const { state, host, values } = deployment;
  if (
    hasBuiltInBreaker(deployment) &&
    !allowRequest(state.circuits[service], host.now, values.breakerSeconds)
  )
    return false;
  return host.beginCall(attemptKey(id, attempt), service, state.serviceNames[service]);
}

/** Frees the attempt's place in a mitigation's bulkhead after its caller has crashed. */
export const abandonAttempt = ({ host }: Deployment, { id, attempt }: Call): void =>
  host.endCall(attemptKey(id, attempt), false);

/** Records the outcome of an attempt that the breakers allowed. */
export function updateBreakers(
  deployment: Deployment,
  { id, attempt, service, sentAt }: Call,
  ok: boolean,
): void {
  const { state, host, values } = deployment;
  host.endCall(attemptKey(id, attempt), ok);
  if (!hasBuiltInBreaker(deployment)) return;
  const transition = recordOutcome(state.circuits[service], sentAt, host.now, ok, values.breakerShare);
  const name = state.serviceNames[service];
  if (transition === 'closed') host.note('breaker', `Circuit breaker for ${name} closed.`, undefined, 'good');
  if (transition === 'opened')
    host.note('breaker', `Circuit breaker for ${name} opened after too many failures.`, undefined, 'bad');
}
