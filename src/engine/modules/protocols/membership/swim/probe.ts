// SWIM's failure detector. In each period a member, the origin, pings one target. If no Ack arrives in time,
// it asks some relays to ping the target for it (relay.ts). A target that is still silent when the period
// ends is suspected. `state.target[agent]` is -1 while the agent has no probe under way.
//
// With the Lifeguard extension (`values.health`), a relay that hears nothing from the target sends a Nack, and a
// member keeps a score that rises with signs that it is itself at fault.

import type { Host } from '../../../../contract/host.ts';
import { addDelay } from '../meanDelay.ts';
import { send } from './dissemination.ts';
import { RULES } from './explanation.ts';
import { confirmSuspicion, declareDead, startSuspicion } from './memberList.ts';
import { ACK, PING, PING_REQ, type Probe } from './messages.ts';
import type { Values } from './params.ts';
import { relayAck, relayPing } from './relay.ts';
import { adjustHealth, ALIVE, DEAD, PERIOD_TIMER, PING_TIMER, SUSPECT, type SwimState } from './state.ts';
import { chooseRelays, chooseTarget, maybeChooseDeadMember } from './targets.ts';

/**
 * The sequence number of a ping that belongs to no probe, so that its Ack does not count for the current one.
 */
const NO_SEQUENCE = -1;

/** Lifeguard multiplies a member's period and ping timeout by this factor. */
const healthFactor = (state: SwimState, values: Values, agent: number): number =>
  values.health ? 1 + state.health[agent] : 1;

/** Starts a protocol period: evaluates the previous probe and pings the next target. */
export function beginPeriod(state: SwimState, host: Host, values: Values, agent: number): void {
  finishProbe(state, host, values, agent);
  host.after(agent, PERIOD_TIMER, values.periodSeconds * healthFactor(state, values, agent));
  state.target[agent] = chooseTarget(state, host, values, agent);
  if (state.target[agent] >= 0) pingTarget(state, host, values, agent);
  maybePingDeadMember(state, host, values, agent);
}

function pingTarget(state: SwimState, host: Host, values: Values, agent: number): void {
  host.log?.followed(agent, RULES.ping);
  state.sequence[agent] += 1;
  state.acked[agent] = 0;
  state.missingNacks[agent].length = 0;
  state.relays[agent].length = 0;
  const probe = currentProbe(state, agent);
  countProbe(state, host, probe.target);
  host.after(agent, PING_TIMER, values.timeoutSeconds * healthFactor(state, values, agent));
  send(state, host, values, agent, probe.target, PING, probe);
}

const currentProbe = ({ sequence, target }: SwimState, agent: number): Probe => ({
  origin: agent,
  sequence: sequence[agent],
  target: target[agent],
});

/** Occasionally pings a dead member, as Serf does, so that the two sides of a healed partition can merge. */
function maybePingDeadMember(state: SwimState, host: Host, values: Values, agent: number): void {
  const target = maybeChooseDeadMember(state, host, agent);
  if (target >= 0)
    send(state, host, values, agent, target, PING, { origin: agent, sequence: NO_SEQUENCE, target });
}

/** After the ping timeout, asks k random members to ping the target and relay its Ack. */
export function probeIndirectly(state: SwimState, host: Host, values: Values, agent: number): void {
  if (state.target[agent] < 0 || state.acked[agent]) return;
  host.log?.followed(agent, RULES.pingIndirectly);
  const relays = chooseRelays(state, host, values, agent);
  for (const relay of relays) send(state, host, values, agent, relay, PING_REQ, currentProbe(state, agent));
  state.relays[agent] = relays;
  if (values.health) state.missingNacks[agent] = [...relays];
}

/** Handles a message of a probe, in which the receiver is the target, a relay or the origin. */
export function receiveProbe(
  state: SwimState,
  host: Host,
  values: Values,
  to: number,
  from: number,
  kind: number,
  probe: Probe,
): void {
  if (kind === PING) send(state, host, values, to, from, ACK, probe);
  else if (kind === PING_REQ) relayPing(state, host, values, to, probe);
  else if (to !== probe.origin) relayAck(state, host, values, to, probe);
  else receiveReply(state, from, kind, probe);
}

/** The origin notes an Ack or a relay's Nack, unless it belongs to an earlier probe. */
function receiveReply(
  state: SwimState,
  from: number,
  kind: number,
  { origin, sequence, target }: Probe,
): void {
  if (sequence !== state.sequence[origin] || target !== state.target[origin]) return;
  if (kind === ACK) state.acked[origin] = 1;
  else state.missingNacks[origin] = state.missingNacks[origin].filter((relay) => relay !== from);
}

/** A probe has failed if no direct or indirect Ack arrived during its period. */
function finishProbe(state: SwimState, host: Host, values: Values, agent: number): void {
  const target = state.target[agent];
  if (target < 0) return;
  state.target[agent] = -1;
  if (state.acked[agent]) {
    adjustHealth(state, values, agent, -1);
    return;
  }
  state.counts.failedProbes += 1;
  // Each silent relay is a further sign that the fault lies with this member.
  adjustHealth(state, values, agent, 1 + state.missingNacks[agent].length);
  const index = agent * host.n + target;
  const wasListedAlive = state.status[index] === ALIVE;
  suspectTarget(state, host, values, agent, target);
  if (wasListedAlive) state.noticed[index] = 1;
}

/** Raises or confirms a suspicion. Without the suspicion mechanism, the target is declared dead at once. */
function suspectTarget(state: SwimState, host: Host, values: Values, agent: number, target: number): void {
  const index = agent * host.n + target;
  const localStatus = state.status[index];
  if (localStatus === DEAD) return;
  const incarnation = state.incarnation[index];
  if (!values.suspicion) {
    declareDead(state, host, agent, target, incarnation);
    return;
  }
  const update = Object.freeze({ member: target, status: SUSPECT, incarnation, from: agent });
  if (localStatus === SUSPECT) {
    confirmSuspicion(state, host, values, agent, update);
    return;
  }
  host.log?.followed(agent, RULES.suspect);
  countSuspicion(state, host, agent, target);
  startSuspicion(state, host, values, agent, update);
}

/** For the metrics, which include the time from a crash to the first ping of the crashed member. */
function countProbe({ counts, crashedAt, pingedAt }: SwimState, { now }: Host, target: number): void {
  counts.probes += 1;
  // `crashedAt` is Infinity while a member is running, and `pingedAt` until its first ping after the crash.
  const isFirstSinceCrash = crashedAt[target] < Infinity && pingedAt[target] === Infinity;
  if (!isFirstSinceCrash) return;
  pingedAt[target] = now;
  addDelay(counts.firstPingTime, now - crashedAt[target]);
}

/** For the metrics and the timeline. */
function countSuspicion({ counts }: SwimState, host: Host, agent: number, target: number): void {
  counts.suspicions += 1;
  const text = `Agent ${agent} suspects agent ${target}`;
  if (host.alive[target]) {
    counts.falseSuspicions += 1;
    host.note('suspected', `${text} (false positive).`, target, 'bad');
  } else host.note('suspected', `${text}.`, target, 'neutral');
}
