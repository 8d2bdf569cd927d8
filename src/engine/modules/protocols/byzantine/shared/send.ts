// Sending for PBFT and HotStuff. Their messages have all their content in the payload, so the numeric value is 0.

import type { Host } from '../../../../contract/host.ts';

/** `sent` counts messages by kind. */
interface SendContext {
  readonly state: { readonly sent: Float64Array };
  readonly host: Host;
  readonly n: number;
}

/** Sends to every other replica. */
export function multicast(
  { state, host, n }: SendContext,
  agent: number,
  kind: number,
  payload: unknown,
  bytes: number,
): void {
  state.sent[kind] += n - 1;
  for (let to = 0; to < n; to++) if (to !== agent) host.route(agent, to, kind, 0, payload, bytes);
}

/**
 * Sends to one agent. A client and a replica at the same agent are separate processes, so a message between them
 * is also sent and counted.
 */
export function unicast(
  { state, host }: SendContext,
  agent: number,
  to: number,
  kind: number,
  payload: unknown,
  bytes: number,
): void {
  state.sent[kind] += 1;
  if (to === agent) host.send(agent, to, kind, 0, payload, bytes);
  else host.route(agent, to, kind, 0, payload, bytes);
}
