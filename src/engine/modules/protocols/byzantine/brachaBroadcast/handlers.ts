// What an agent does in Bracha's reliable broadcast. `slot` identifies the broadcast, and `version` is an
// index into VERSIONS. An agent counts its own Echo and Ready without sending itself a message. The versions
// are the original item and the false one that a Byzantine agent may claim. `echoed`, `readied`, `delivered` and
// `firstDelivered` store 1 + version, so that 0 means none.

import type { AlgorithmRule } from '../../../../contract/explanation.ts';
import { EQUIVOCATING, HONEST, type Host, LYING, NO_AGENT } from '../../../../contract/host.ts';
import { hasSeen, HEADER_BYTES, isCurrent, markSeen } from '../../shared/seenSet.ts';
import { isMalicious } from '../shared/adversary.ts';
import { RULES } from './explanation.ts';
import {
  instanceIndex,
  ORIGINAL,
  packMessage,
  recordSender,
  slotOf,
  type State,
  thresholds,
  versionOf,
  VERSIONS,
  voteIndex,
} from './state.ts';

/** Message kinds, in the order of `messages` in index.ts. */
const INITIAL = 0;
const ECHO = 1;
const READY = 2;

export function startBroadcast(state: State, host: Host, origin: number, slot: number): void {
  host.log?.followed(origin, RULES.send);
  sendToAll(host, origin, INITIAL, slot, ORIGINAL);
  sendEcho(state, host, origin, slot, ORIGINAL);
}

export function handleMessage(
  state: State,
  host: Host,
  to: number,
  from: number,
  kind: number,
  value: number,
): void {
  const slot = slotOf(value);
  const version = versionOf(value);
  if (!isCurrent(host, slot)) return;
  if (kind === ECHO) handleEcho(state, host, to, from, slot, version);
  else if (kind === READY) handleReady(state, host, to, from, slot, version);
  // An initial message counts only if it comes from the origin.
  else if (from === host.items.origin[slot]) sendEcho(state, host, to, slot, version);
}

function sendEcho(state: State, host: Host, agent: number, slot: number, version: number): void {
  const index = instanceIndex(host, agent, slot);
  if (state.echoed[index]) return;
  host.log?.followed(agent, RULES.echo);
  state.echoed[index] = 1 + version;
  sendToAll(host, agent, ECHO, slot, version);
  // A Byzantine agent does not wait for a quorum.
  if (isMalicious(host, agent)) sendReady(state, host, agent, slot, version);
  handleEcho(state, host, agent, agent, slot, version);
}

/** `rule` is absent if a Byzantine agent sends it without following one. */
function sendReady(
  state: State,
  host: Host,
  agent: number,
  slot: number,
  version: number,
  rule?: AlgorithmRule,
): void {
  const index = instanceIndex(host, agent, slot);
  if (state.readied[index]) return;
  if (rule) host.log?.followed(agent, rule);
  state.readied[index] = 1 + version;
  sendToAll(host, agent, READY, slot, version);
  handleReady(state, host, agent, agent, slot, version);
}

function handleEcho(state: State, host: Host, to: number, from: number, slot: number, version: number): void {
  if (!recordSender(state.echoSenders, slot, host.n, to, from)) return;
  const index = voteIndex(host, to, slot, version);
  state.echoes[index] += 1;
  if (state.echoes[index] >= thresholds(host.n).echo) sendReady(state, host, to, slot, version, RULES.ready);
}

function handleReady(
  state: State,
  host: Host,
  to: number,
  from: number,
  slot: number,
  version: number,
): void {
  if (!recordSender(state.readySenders, slot, host.n, to, from)) return;
  const index = voteIndex(host, to, slot, version);
  state.readies[index] += 1;
  const needed = thresholds(host.n);
  if (state.readies[index] >= needed.amplify) sendReady(state, host, to, slot, version, RULES.amplify);
  if (state.readies[index] >= needed.deliver) deliver(state, host, to, slot, version);
}

function deliver(state: State, host: Host, agent: number, slot: number, version: number): void {
  const index = instanceIndex(host, agent, slot);
  if (state.delivered[index]) return;
  host.log?.followed(agent, RULES.deliver);
  state.delivered[index] = 1 + version;
  if (!hasSeen(state.reported, agent, slot)) {
    markSeen(state.reported, agent, slot);
    const origin = host.items.origin[slot];
    host.learned(agent, slot, agent === origin ? NO_AGENT : origin);
  }
  if (host.byzantine[agent] === HONEST) checkDelivery(state, host, agent, slot, version);
}

/**
 * Checks that honest agents deliver the same version (agreement), and the original of an honest origin
 * (validity).
 */
function checkDelivery(state: State, host: Host, agent: number, slot: number, version: number): void {
  const delivery = `agent ${agent} delivered ${VERSIONS[version]} of item ${host.items.serial[slot] + 1}`;
  if (state.firstDelivered[slot] === 0) state.firstDelivered[slot] = 1 + version;
  else if (state.firstDelivered[slot] !== 1 + version)
    host.violate('Agreement', `${delivery}, another honest agent ${VERSIONS[1 - version]}.`);
  if (version !== ORIGINAL && host.byzantine[host.items.origin[slot]] === HONEST)
    host.violate('Validity', `${delivery}, which its honest origin never sent.`);
}

/**
 * An equivocating agent sends one version to even agents and the other to odd ones. A lying agent votes for
 * the wrong version. As in the paper, every message carries the whole item.
 */
function sendToAll(host: Host, from: number, kind: number, slot: number, version: number): void {
  const behaviour = host.byzantine[from];
  const claimedVersion = behaviour === LYING && kind !== INITIAL ? 1 - version : version;
  const bytes = HEADER_BYTES + host.items.bytes[slot];
  for (let to = 0; to < host.n; to++) {
    if (to === from) continue;
    const sentVersion = behaviour === EQUIVOCATING ? to % 2 : claimedVersion;
    host.route(from, to, kind, packMessage(slot, sentVersion), undefined, bytes);
  }
}
