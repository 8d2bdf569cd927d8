/** The limits that a caller applies to its own attempts: bulkheads, the retry limit and the retry budget. */
import { hasCapacity } from '../../remedies/shared/capacity.ts';
import { type Call, CLIENT, type Deployment } from './state.ts';

/** Capacity of the retry budget's token bucket, which limits a burst of retries. */
const MAX_RETRY_TOKENS = 10;

/** A bulkhead limits the attempts in flight from one caller to one service. */
export const isBulkheadFull = (deployment: Deployment, call: Call): boolean =>
  !deployment.isMonolith &&
  !hasCapacity(deployment.values.bulkhead, deployment.state.callsInFlight[bulkheadIndex(deployment, call)]);

/** Marks the current attempt as sent, which takes a place in its bulkhead. */
export function markInFlight(deployment: Deployment, call: Call): void {
  call.isInFlight = true;
  deployment.state.callsInFlight[bulkheadIndex(deployment, call)] += 1;
}

/** Marks the current attempt as ended, which makes room in its bulkhead. */
export function clearInFlight(deployment: Deployment, call: Call): void {
  call.isInFlight = false;
  deployment.state.callsInFlight[bulkheadIndex(deployment, call)] -= 1;
}

/** `callsInFlight` has a column per service, and a row per agent followed by one for the client. */
function bulkheadIndex({ state, host }: Deployment, { caller, service }: Call): number {
  const row = caller === CLIENT ? host.n : caller;
  return row * state.serviceCount + service;
}

/** Whether the caller uses timeouts and retries. For external clients this is optional. */
export const usesRetries = ({ values }: Deployment, call: Call): boolean =>
  call.caller !== CLIENT || values.clientRetries;

export const hasRetriesLeft = (deployment: Deployment, call: Call): boolean =>
  usesRetries(deployment, call) && call.attempt <= deployment.values.retries;

/** Whether the retry limit and the budget allow another attempt. A `retryBudget` of 0 means no budget. */
export function mayRetry(deployment: Deployment, call: Call): boolean {
  const { state, values } = deployment;
  const isWithinBudget = values.retryBudget === 0 || state.retryTokens[call.service] >= 1;
  return hasRetriesLeft(deployment, call) && isWithinBudget;
}

/** Each new call to a service earns the fraction `retryBudget` of a token, and each retry costs a whole one. */
export function earnRetryToken({ state, values }: Deployment, { service }: Call): void {
  if (values.retryBudget > 0)
    state.retryTokens[service] = Math.min(MAX_RETRY_TOKENS, state.retryTokens[service] + values.retryBudget);
}

export function spendRetryToken({ state, values }: Deployment, { service }: Call): void {
  if (values.retryBudget > 0) state.retryTokens[service] -= 1;
}
