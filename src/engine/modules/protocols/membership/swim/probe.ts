import type { Host } from '../../../../contract/host.ts';
import { addDelay } from '../meanDelay.ts';
import { send } from './dissemination.ts';
import { RULES } from './explanation.ts';
import { confirmSuspicion, declareDead, startSuspicion } from './memberList.ts';
import { ACK, NACK, PING, PING_REQ } from './messages.ts';
import type { Values } from './params.ts';
import {
  adjustHealth,
  DEAD,
  NACK_TIMER,
  PERIOD_TIMER,
  PING_TIMER,
  setEarliestTimer,
  SUSPECT,
  type SwimState,
} from './state.ts';

/** Lifeguard: a relay sends a Nack after this fraction of the ping timeout. */
const NACK_TIMEOUT_FRACTION = 0.8;
/** Rejection sampling of a target gives up after this many draws, and lists the candidates instead. */
const MAX_REJECTION_DRAWS = 24;

/** Lifeguard multiplies a member's period and ping timeout by this factor. */
const healthFactor = (state: SwimState, values: Values, agent: number): number =>
  values.health ? 1 + state.health[agent] : 1;

/** Starts a protocol period: evaluates the previous probe and pings the next target. */
export function beginPeriod(state: SwimState, host: Host, values: Values, agent: number): void {
  finishProbe(state, host, values, agent);
  host.after(agent, PERIOD_TIMER, values.periodSeconds * healthFactor(state, values, agent));
  const target = nextTarget(state, host, values, agent);
  state.target[agent] = target;
  if (target >= 0) {
    host.log?.followed(agent, RULES.ping);
    state.sequence[agent] += 1;
    state.acked[agent] = 0;
    state.missingNacks[agent].length = 0;
    state.relays[agent].length = 0;
    state.counts.probes += 1;
    if (state.crashedAt[target] < Infinity && state.pingedAt[target] === Infinity) {
      state.pingedAt[target] = host.now;
      addDelay(state.counts.firstPingTime, host.now - state.crashedAt[target]);
    }
    host.after(agent, PING_TIMER, values.timeoutSeconds * healthFactor(state, values, agent));
    send(state, host, values, agent, target, PING, state.sequence[agent], agent, target);
  }
  maybePingDeadMember(state, host, values, agent);
}

/** Occasionally pings a dead member, as Serf does, so that the two sides of a healed partition can merge. */
function maybePingDeadMember(state: SwimState, host: Host, values: Values, agent: number): void {
  const deadCount = host.n - 1 - state.liveMembers[agent];
  if (deadCount === 0 || !host.chance.at(agent).flip(deadCount / host.n)) return;
  let skip = host.chance.at(agent).below(deadCount);
  for (let member = 0; member < host.n; member++) {
    if (state.status[agent * host.n + member] !== DEAD || skip-- > 0) continue;
    // No probe has the sequence number -1, so the Ack does not count for the current one.
    send(state, host, values, agent, member, PING, -1, agent, member);
    return;
  }
}

/** Suspects the target, or declares it dead, if no direct or indirect Ack arrived during the period. */
function finishProbe(state: SwimState, host: Host, values: Values, agent: number): void {
  const target = state.target[agent];
  if (target < 0) return;
  state.target[agent] = -1;
  if (state.acked[agent]) {
    adjustHealth(state, values, agent, -1);
    return;
  }
  state.counts.failedProbes += 1;
  adjustHealth(state, values, agent, 1 + state.missingNacks[agent].length);
  const index = agent * host.n + target;
  const localStatus = state.status[index];
  if (localStatus === DEAD) return;
  const incarnation = state.incarnation[index];
  if (!values.suspicion) {
    declareDead(state, host, values, agent, target, incarnation);
    return;
  }
  const update = Object.freeze({ member: target, status: SUSPECT, incarnation, from: agent });
  if (localStatus === SUSPECT) {
    confirmSuspicion(state, host, values, agent, update);
    return;
  }
  host.log?.followed(agent, RULES.suspect);
  state.counts.suspicions += 1;
  if (host.alive[target]) state.counts.falseSuspicions += 1;
  host.note(
    'suspected',
    `Agent ${agent} suspects agent ${target}${host.alive[target] ? ' (false positive)' : ''}.`,
    target,
    host.alive[target] ? 'bad' : 'neutral',
  );
  startSuspicion(state, host, values, agent, update);
}

/** The member to probe next, or -1 if all others are marked dead. */
function nextTarget(state: SwimState, host: Host, values: Values, agent: number): number {
  if (state.liveMembers[agent] === 0) return -1;
  return values.selection === 'random'
    ? randomTarget(state, host, agent)
    : nextRoundRobinTarget(state, host, agent);
}

/** Section 4.3: goes through the members in a random order, which is reshuffled after each pass. */
function nextRoundRobinTarget(state: SwimState, host: Host, agent: number): number {
  const length = host.n - 1;
  for (;;) {
    if (state.probeIndex[agent] === length) {
      state.probeIndex[agent] = 0;
      host.chance.at(agent).shuffle(state.probeOrder.subarray(agent * length, (agent + 1) * length));
    }
    const member = state.probeOrder[agent * length + state.probeIndex[agent]];
    state.probeIndex[agent] += 1;
    if (state.status[agent * host.n + member] !== DEAD) return member;
  }
}

/** A uniformly random other member that is not marked dead, or -1 if there is none. */
function randomTarget(state: SwimState, host: Host, agent: number): number {
  const { n } = host;
  const isLive = (member: number): boolean => state.status[agent * n + member] !== DEAD;
  for (let i = 0; i < MAX_REJECTION_DRAWS; i++) {
    const draw = host.chance.at(agent).below(n - 1);
    const member = draw < agent ? draw : draw + 1;
    if (isLive(member)) return member;
  }
  const candidates = Array.from({ length: n }, (_, member) => member).filter(
    (member) => member !== agent && isLive(member),
  );
  return candidates.length === 0 ? -1 : candidates[host.chance.at(agent).below(candidates.length)];
}

/** After the ping timeout, asks k random members to ping the target and relay its Ack. */
export function probeIndirectly(state: SwimState, host: Host, values: Values, agent: number): void {
  const target = state.target[agent];
  if (target < 0 || state.acked[agent]) return;
  host.log?.followed(agent, RULES.pingIndirectly);
  const { n } = host;
  const candidates: number[] = [];
  for (let member = 0; member < n; member++)
    if (member !== agent && member !== target && state.status[agent * n + member] !== DEAD)
      candidates.push(member);
  const count = Math.min(values.indirect, candidates.length);
  const relays = Array.from(host.chance.at(agent).sample(candidates.length, count), (k) => candidates[k]);
  for (const relay of relays)
    send(state, host, values, agent, relay, PING_REQ, state.sequence[agent], agent, target);
  state.relays[agent] = relays;
  if (values.health) state.missingNacks[agent] = [...relays];
}

/** Handles a message that belongs to probe number `sequence` of `target` by `origin`. */
export function receiveProbe(
  state: SwimState,
  host: Host,
  values: Values,
  to: number,
  from: number,
  kind: number,
  sequence: number,
  origin: number,
  target: number,
): void {
  if (kind === PING) send(state, host, values, to, from, ACK, sequence, origin, target);
  else if (kind === PING_REQ) {
    if (values.health) {
      state.relayedPings[to].push({
        origin,
        sequence,
        target,
        deadline: host.now + NACK_TIMEOUT_FRACTION * values.timeoutSeconds,
      });
      updateNackTimer(state, host, to);
    }
    send(state, host, values, to, target, PING, sequence, origin, target);
  } else if (origin !== to) {
    // This member is a relay, and forwards the target's Ack to the origin.
    if (state.relayedPings[to].length > 0) {
      state.relayedPings[to] = state.relayedPings[to].filter(
        (ping) => ping.origin !== origin || ping.sequence !== sequence,
      );
      updateNackTimer(state, host, to);
    }
    send(state, host, values, to, origin, kind, sequence, origin, target);
  } else if (sequence === state.sequence[to] && target === state.target[to]) {
    if (kind === ACK) state.acked[to] = 1;
    else state.missingNacks[to] = state.missingNacks[to].filter((relay) => relay !== from);
  }
}

const updateNackTimer = (state: SwimState, host: Host, agent: number): void =>
  setEarliestTimer(host, agent, NACK_TIMER, state.relayedPings[agent]);

/** Sends a Nack for each overdue indirect ping, which shows the origin that its own connection works. */
export function sendNacks(state: SwimState, host: Host, values: Values, agent: number): void {
  const due = state.relayedPings[agent].filter(({ deadline }) => deadline <= host.now + 1e-9);
  state.relayedPings[agent] = state.relayedPings[agent].filter(({ deadline }) => deadline > host.now + 1e-9);
  for (const { origin, sequence, target } of due)
    send(state, host, values, agent, origin, NACK, sequence, origin, target);
  updateNackTimer(state, host, agent);
}
