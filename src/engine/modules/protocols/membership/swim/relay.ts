// The relay's part in an indirect probe: it pings the target for the origin, and forwards the Ack. With
// Lifeguard's local health (`values.health`), it sends the origin a Nack if the target stays silent.

import type { Host } from '../../../../contract/host.ts';
import { ROUNDING_SECONDS } from '../../../../math/timerRounding.ts';
import { send } from './dissemination.ts';
import { ACK, NACK, PING, type Probe } from './messages.ts';
import type { Values } from './params.ts';
import { NACK_TIMER, setEarliestTimer, type SwimState } from './state.ts';

/** A relay sends a Nack after this fraction of the ping timeout. */
const NACK_TIMEOUT_FRACTION = 0.8;

export function relayPing(state: SwimState, host: Host, values: Values, relay: number, probe: Probe): void {
  const { origin, sequence, target } = probe;
  if (values.health) {
    const deadline = host.now + NACK_TIMEOUT_FRACTION * values.timeoutSeconds * host.skew[relay];
    state.relayedPings[relay].push({ origin, sequence, target, deadline });
    updateNackTimer(state, host, relay);
  }
  send(state, host, values, relay, target, PING, probe);
}

export function relayAck(state: SwimState, host: Host, values: Values, relay: number, probe: Probe): void {
  const pings = state.relayedPings[relay];
  if (pings.length > 0) {
    state.relayedPings[relay] = pings.filter(
      ({ origin, sequence }) => origin !== probe.origin || sequence !== probe.sequence,
    );
    updateNackTimer(state, host, relay);
  }
  send(state, host, values, relay, probe.origin, ACK, probe);
}

/** Sends a Nack for each overdue indirect ping, which shows the origin that its own connection works. */
export function sendNacks(state: SwimState, host: Host, values: Values, relay: number): void {
  const pings = state.relayedPings[relay];
  const overdue = pings.filter(({ deadline }) => deadline <= host.now + ROUNDING_SECONDS);
  state.relayedPings[relay] = pings.filter((ping) => !overdue.includes(ping));
  for (const ping of overdue) send(state, host, values, relay, ping.origin, NACK, ping);
  updateNackTimer(state, host, relay);
}

const updateNackTimer = (state: SwimState, host: Host, relay: number): void =>
  setEarliestTimer(host, relay, NACK_TIMER, state.relayedPings[relay]);
