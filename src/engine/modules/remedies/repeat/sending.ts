/**
 * The sender's side of automatic repeat request (ARQ): the sliding window, timeouts and acknowledgements.
 * Each ordered pair of agents has its own `Sender`, stored under the `key` from × n + to. Its `pending` messages
 * are in order, and the first has the sequence number `base`. The first `sent` of them have been transmitted.
 */
import { type Host, NO_AGENT } from '../../../contract/host.ts';
import type { Envelope } from '../../../contract/envelope.ts';
import { createTimeQueue, earliestTime, enqueue } from '../../../math/timeQueue.ts';
import { popDueTimer } from '../shared/timers.ts';
import { sampleBackoff } from '../shared/backoff.ts';
import { addRttSample, createRttEstimate } from '../shared/roundTrip.ts';
import { initialTimeout, currentTimeout } from '../shared/timeouts.ts';
import type { Values } from './params.ts';
import type { Sender, PendingMessage, Packet, Ack, State } from './state.ts';

const DATA = 0;
export const RETRANSMISSION = 1;
const RETRANSMIT_TIMER = 0;

/** The exponential backoff of an adaptive timeout stops at 2⁶ times its value. */
const MAX_DOUBLINGS = 6;

/** Appends a message to the send buffer for its receiver. */
export function queueMessage(state: State, host: Host, values: Values, envelope: Envelope): void {
  const key = envelope.from * host.n + envelope.to;
  let sender = state.senders.get(key);
  if (sender === undefined) {
    sender = { session: ++state.sessions, base: 0, pending: [], sent: 0, rtt: createRttEstimate() };
    state.senders.set(key, sender);
  }
  sender.pending.push({
    envelope,
    sentAt: 0,
    timestamp: 0,
    timeoutAt: Infinity,
    transmissions: 0,
    timeouts: 0,
    isAcked: false,
  });
  fillWindow(state, host, values, key, sender);
}

/** Transmits pending messages until the window is full. */
function fillWindow(state: State, host: Host, values: Values, key: number, sender: Sender): void {
  const isStopAndWait = values.scheme === 'wait';
  const windowSize = isStopAndWait ? 1 : values.window;
  while (sender.sent < Math.min(windowSize, sender.pending.length))
    transmit(state, host, values, key, sender, sender.sent++);
}

function transmit(
  state: State,
  host: Host,
  values: Values,
  key: number,
  sender: Sender,
  index: number,
): void {
  const message = sender.pending[index];
  const { envelope } = message;
  const { from, to, bytes, routed } = envelope;
  const { session, base } = sender;
  const packet: Packet = Object.freeze({ session, seq: base + index, base, timestamp: host.now, envelope });
  const kind = message.transmissions === 0 ? DATA : RETRANSMISSION;
  if (routed) host.route(from, to, kind, packet.seq, packet, bytes + values.headerBytes);
  else host.send(from, to, kind, packet.seq, packet, bytes + values.headerBytes);
  // The timeout starts when the packet leaves the sender, so time in its own network queue does not count.
  message.sentAt = host.now + host.backlogSeconds(from);
  message.timestamp = host.now;
  message.transmissions += 1;
  if (kind === RETRANSMISSION) state.retransmissions += 1;
  scheduleTimeout(state, host, key, message, retransmitTimeout(host, values, sender, message));
}

/** Applies a live change to the messages that wait for an Ack or for room in the window. */
export function applyChange(state: State, host: Host, values: Values): void {
  state.timers = createTimeQueue();
  host.cancel(NO_AGENT, RETRANSMIT_TIMER);
  for (const [key, sender] of state.senders) {
    for (const message of sender.pending.slice(0, sender.sent))
      scheduleTimeout(state, host, key, message, retransmitTimeout(host, values, sender, message));
    fillWindow(state, host, values, key, sender);
  }
}

function scheduleTimeout(
  state: State,
  host: Host,
  key: number,
  message: PendingMessage,
  seconds: number,
): void {
  message.timeoutAt = Math.max(host.now, message.sentAt + seconds);
  const isEarliest = enqueue(state.timers, message.timeoutAt, key);
  if (isEarliest) host.after(NO_AGENT, RETRANSMIT_TIMER, message.timeoutAt - host.now);
}

/**
 * An adaptive timeout doubles with each retransmission, so that retransmissions do not prolong congestion.
 */
function retransmitTimeout(
  host: Host,
  values: Values,
  { rtt }: Sender,
  { timeouts }: PendingMessage,
): number {
  const seconds = currentTimeout(values, rtt, initialTimeout(host));
  const jitter =
    values.backoffSeconds > 0 ? sampleBackoff(host.moduleRandom, values.backoffSeconds, timeouts + 1) : 0;
  if (values.patience === 'fixed') return jitter + seconds;
  const doublings = Math.min(MAX_DOUBLINGS, timeouts);
  return jitter + seconds * (1 << doublings);
}

/** Handles the earliest deadline by retransmitting the messages that have timed out. */
export function onRetransmitTimeout(state: State, host: Host, values: Values): void {
  const dueTime = earliestTime(state.timers);
  const key = popDueTimer(state.timers, host, RETRANSMIT_TIMER);
  const sender = state.senders.get(key);
  if (sender === undefined || sender.sent === 0) return;
  if (values.scheme === 'back') resendWindow(state, host, values, key, sender, dueTime);
  else resendTimedOut(state, host, values, key, sender, dueTime);
}

const hasTimedOut = ({ isAcked, timeoutAt }: PendingMessage, time: number): boolean =>
  !isAcked && timeoutAt <= time;

/** Go-back-N: if the first message of the window has timed out, the whole window is sent again. */
function resendWindow(
  state: State,
  host: Host,
  values: Values,
  key: number,
  sender: Sender,
  time: number,
): void {
  const { pending, sent } = sender;
  if (!hasTimedOut(pending[0], time)) return;
  pending[0].timeouts += 1;
  for (let index = 0; index < sent; index++) {
    if (pending[index].timeouts > values.repeats) return abandonSession(state, key, sender);
    transmit(state, host, values, key, sender, index);
  }
}

/** Stop-and-wait and selective repeat send only the messages that have timed out again. */
function resendTimedOut(
  state: State,
  host: Host,
  values: Values,
  key: number,
  sender: Sender,
  time: number,
): void {
  const { pending, sent } = sender;
  for (let index = 0; index < sent; index++) {
    const message = pending[index];
    if (!hasTimedOut(message, time)) continue;
    message.timeouts += 1;
    if (message.timeouts > values.repeats) return abandonSession(state, key, sender);
    transmit(state, host, values, key, sender, index);
  }
}

/** After more than `values.repeats` timeouts of a message, all pending ones are dropped. The next starts a session. */
function abandonSession(state: State, key: number, { pending }: Sender): void {
  state.abandoned += pending.filter(({ isAcked }) => !isAcked).length;
  state.senders.delete(key);
}

/** Marks messages as acknowledged and slides the window. */
export function onAck(state: State, host: Host, values: Values, key: number, ack: Ack): void {
  const sender = state.senders.get(key);
  // An Ack from an abandoned session must not acknowledge the messages of a later one.
  if (sender === undefined || sender.session !== ack.session) return;
  const { pending, base } = sender;
  const acked = pending[ack.seq - base];
  if (acked !== undefined && !acked.isAcked) {
    if (acked.transmissions === 1) addRttSample(sender.rtt, host.now - acked.sentAt);
    // The Ack is for an earlier copy, so the timeout was too short. Without this sample it would stay so.
    else if (ack.timestamp < acked.timestamp) addRttSample(sender.rtt, host.now - ack.timestamp);
  }
  if (acked !== undefined && values.scheme === 'selective') acked.isAcked = true;
  // An Ack is also cumulative: it covers everything before the number that the receiver expects next.
  for (let index = 0; index < Math.min(ack.nextExpected - base, pending.length); index++)
    pending[index].isAcked = true;
  slideWindow(sender);
  fillWindow(state, host, values, key, sender);
}

/** Drops the acknowledged messages at the front of the window. */
function slideWindow(sender: Sender): void {
  const { pending } = sender;
  let ackedCount = 0;
  while (ackedCount < pending.length && pending[ackedCount].isAcked) ackedCount += 1;
  pending.splice(0, ackedCount);
  sender.base += ackedCount;
  sender.sent -= ackedCount;
}
