/**
 * Circuit breakers for plain messages: one per directed link, stored under the `key` from × n + to. Each
 * message is acknowledged, and a missing Ack counts as a failure.
 */
import type { Envelope } from '../../../contract/envelope.ts';
import { type Host, NO_AGENT } from '../../../contract/host.ts';
import { enqueue } from '../../../math/timeQueue.ts';
import { hasCapacity } from '../shared/capacity.ts';
import { addRttSample, createRttEstimate } from '../shared/roundTrip.ts';
import { currentTimeout, initialTimeout } from '../shared/timeouts.ts';
import { allowRequest, createCircuit, recordOutcome } from './circuit.ts';
import type { Values } from './params.ts';
import type { State } from './state.ts';

const DATA = 0;
export const ACK = 1;
export const ACK_TIMER = 0;

/** The serial number of a message that passes through without an acknowledgement. */
const UNTRACKED = -1;

/** Sends a message and waits for its Ack, unless the link's breaker or bulkhead blocks it. */
export function sendGuarded(state: State, host: Host, values: Values, envelope: Envelope): void {
  const key = envelope.from * host.n + envelope.to;
  const link = state.links.get(key) ?? { circuit: createCircuit(), rtt: createRttEstimate(), inFlight: 0 };
  state.links.set(key, link);
  const isAllowed =
    hasCapacity(values.places, link.inFlight) && allowRequest(link.circuit, host.now, values.openSeconds);
  if (!isAllowed) {
    state.blocked += 1;
    return;
  }
  link.inFlight += 1;
  const serial = state.allowed++;
  sendData(host, envelope, serial, values.headerBytes);
  const sentAt = host.now + host.backlogSeconds(envelope.from);
  state.unacked.set(serial, { key, startedAt: host.now, sentAt });
  const timeoutAt = sentAt + currentTimeout(values, link.rtt, initialTimeout(host));
  const isEarliest = enqueue(state.ackTimers, timeoutAt, serial);
  if (isEarliest) host.after(NO_AGENT, ACK_TIMER, timeoutAt - host.now);
}

export function sendData(host: Host, envelope: Envelope, serial = UNTRACKED, headerBytes = 0): void {
  const { from, to, bytes, routed } = envelope;
  if (routed) host.route(from, to, DATA, serial, envelope, bytes + headerBytes);
  else host.send(from, to, DATA, serial, envelope, bytes + headerBytes);
}

/** The Ack echoes the time at which the message was sent. */
export function acknowledge(
  host: Host,
  values: Values,
  { from, to, routed }: Envelope,
  serial: number,
): void {
  if (serial === UNTRACKED) return;
  if (routed) host.route(to, from, ACK, serial, host.sentAt, values.headerBytes);
  else host.send(to, from, ACK, serial, host.sentAt, values.headerBytes);
}

/** Records the outcome of a message, unless it has already been acknowledged or timed out. */
export function onAckOrTimeout(state: State, host: Host, values: Values, serial: number, ok: boolean): void {
  const message = state.unacked.get(serial);
  if (message === undefined) return;
  const link = state.links.get(message.key);
  if (link === undefined) return;
  state.unacked.delete(serial);
  link.inFlight -= 1;
  if (ok) addRttSample(link.rtt, host.now - message.sentAt);
  if (recordOutcome(link.circuit, message.startedAt, host.now, ok, values.opensAt) === 'opened')
    state.opened += 1;
}

/** An Ack after the timeout still gives a sample. Otherwise a timeout that is too short would stay so. */
export function onLateAck({ links }: State, { now }: Host, key: number, sentAt: number): void {
  const link = links.get(key);
  if (link) addRttSample(link.rtt, now - sentAt);
}

/** When a message times out under the current settings, or Infinity if it no longer waits. */
export function ackDeadline({ unacked, links }: State, host: Host, values: Values, serial: number): number {
  const message = unacked.get(serial);
  const link = message && links.get(message.key);
  return link ? message.sentAt + currentTimeout(values, link.rtt, initialTimeout(host)) : Infinity;
}

/** Discards the breakers of a crashed agent. */
export function resetLinks({ links, unacked }: State, { n }: Host, agent: number): void {
  for (const key of links.keys()) if (Math.floor(key / n) === agent) links.delete(key);
  for (const [serial, { key }] of unacked) if (Math.floor(key / n) === agent) unacked.delete(serial);
}
