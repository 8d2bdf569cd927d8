import { formatQuantity } from '../../../../contract/format.ts';
import type { Host } from '../../../../contract/host.ts';
import { isPauseDue, type Resumable } from '../../../../contract/resumable.ts';
import { createSeenSet, type SeenSet } from '../../shared/seenSet.ts';
import { addDelay, createMeanDelay, type MeanDelay } from '../meanDelay.ts';
import type { MemberUpdate } from './messages.ts';
import type { Values } from './params.ts';

/** A member's status in another's list. The paper calls DEAD "confirmed" or "faulty". */
export const ALIVE = 0;
export const SUSPECT = 1;
export const DEAD = 2;

/** Indices into the protocol's `timers`. */
export const PERIOD_TIMER = 0;
export const PING_TIMER = 1;
export const SUSPICION_TIMER = 2;
export const NACK_TIMER = 3;

/** The state has n² entries, because every member stores the full list. */
const MAX_MEMBERS = 3000;

/** A suspicion that lasts until it is refuted or its deadline passes. */
export interface Suspicion {
  member: number;
  incarnation: number;
  since: number;
  deadline: number;
  /** The members known to have raised this suspicion independently. */
  suspectors: number[];
}

/** An indirect ping that a relay has sent for `origin`. Without an Ack by the deadline, it sends a Nack. */
interface RelayedPing {
  origin: number;
  sequence: number;
  target: number;
  deadline: number;
}

export interface SwimState {
  /** The status and incarnation of member m in agent a's list, at index a × n + m. This includes m = a. */
  status: Uint8Array;
  incarnation: Int32Array;
  /** The number of other members that each agent has not marked dead. */
  liveMembers: Int32Array;
  /** Each agent's round-robin order, n − 1 entries per agent, and its position in it. */
  probeOrder: Int32Array;
  probeIndex: Int32Array;
  /**
   * Each agent's current probe: its target (-1 for none), sequence number, and whether an Ack has arrived.
   */
  target: Int32Array;
  sequence: Float64Array;
  acked: Uint8Array;
  /** Lifeguard: the relays of the current probe that have not sent a Nack. */
  missingNacks: number[][];
  /** Lifeguard's local health multiplier; 0 is healthy. */
  health: Int32Array;
  suspicions: Suspicion[][];
  relayedPings: RelayedPing[][];
  /** Each agent's piggyback buffers, with the number of times that it has sent each entry. */
  updateBuffer: { update: MemberUpdate; timesSent: number }[][];
  itemBuffer: { slot: number; timesSent: number }[][];
  seen: SeenSet;

  // The remaining fields serve metrics, checks and the picture. No agent reads them.

  /** The members that each agent has asked to ping the target of its current probe. */
  relays: number[][];
  /** The agent whose message last told each one of a real crash, and which member had crashed. */
  told: ({ by: number; about: number } | null)[];
  /** Indexed like `status`: 1 if the agent last stopped listing the member as alive because its own ping failed. */
  noticed: Uint8Array;
  /** The latest crash that each agent knows of, and when it stopped listing that member as alive. */
  learned: ({ at: number; about: number } | null)[];
  /** The number of running agents that have marked each member as suspect, and as dead. */
  suspectedBy: Int32Array;
  deadBy: Int32Array;
  /** When each member crashed, or Infinity while it is running. */
  crashedAt: Float64Array;
  /**
   * When it was first pinged after that, first suspected or marked dead, and marked dead by all. Infinity
   * until then.
   */
  pingedAt: Float64Array;
  detectedAt: Float64Array;
  disseminatedAt: Float64Array;
  /** The sequence number of each agent's latest probe for which the network delivered an Ack. */
  answeredSequence: Float64Array;
  /** 1 once a probe of the member has gone unanswered. Declaring any other member dead violates accuracy. */
  hasMissedProbe: Uint8Array;
  counts: SwimCounts;
  /** An accuracy violation for `check` to report, or an empty string. */
  violation: string;
}

export interface SwimCounts {
  probes: number;
  failedProbes: number;
  sent: number;
  suspicions: number;
  falseSuspicions: number;
  falseDeaths: number;
  refutations: number;
  crashes: number;
  /**
   * Times from a crash to the member's first ping, to its detection, and until all running agents mark it
   * dead.
   */
  firstPingTime: MeanDelay;
  detectionTime: MeanDelay;
  disseminationTime: MeanDelay;
}

export function* createSwimState(host: Host, values: Values): Resumable<SwimState> {
  const { n } = host;
  if (n > MAX_MEMBERS)
    throw new RangeError(
      `agents: ${n}; every SWIM member stores the full member list; expected at most ${MAX_MEMBERS}`,
    );
  const createLists = <T>(): T[][] => Array.from({ length: n }, () => []);
  const probeOrder = new Int32Array(n * (n - 1));
  for (let agent = 0; agent < n; agent++) {
    const row = probeOrder.subarray(agent * (n - 1), (agent + 1) * (n - 1));
    for (let k = 0; k < n - 1; k++) row[k] = k < agent ? k : k + 1;
    if (values.selection === 'round-robin') host.chance.at(agent).shuffle(row);
    if (isPauseDue(agent)) yield;
  }
  return {
    status: new Uint8Array(n * n),
    incarnation: new Int32Array(n * n),
    liveMembers: new Int32Array(n).fill(n - 1),
    probeOrder,
    probeIndex: new Int32Array(n),
    target: new Int32Array(n).fill(-1),
    sequence: new Float64Array(n),
    acked: new Uint8Array(n),
    missingNacks: createLists(),
    health: new Int32Array(n),
    suspicions: createLists(),
    relayedPings: createLists(),
    updateBuffer: createLists(),
    itemBuffer: createLists(),
    seen: createSeenSet(host),
    relays: createLists(),
    told: Array.from({ length: n }, () => null),
    noticed: new Uint8Array(n * n),
    learned: Array.from({ length: n }, () => null),
    suspectedBy: new Int32Array(n),
    deadBy: new Int32Array(n),
    crashedAt: new Float64Array(n).fill(Infinity),
    pingedAt: new Float64Array(n).fill(Infinity),
    detectedAt: new Float64Array(n).fill(Infinity),
    disseminatedAt: new Float64Array(n).fill(Infinity),
    answeredSequence: new Float64Array(n),
    hasMissedProbe: new Uint8Array(n),
    counts: {
      probes: 0,
      failedProbes: 0,
      sent: 0,
      suspicions: 0,
      falseSuspicions: 0,
      falseDeaths: 0,
      refutations: 0,
      crashes: 0,
      firstPingTime: createMeanDelay(),
      detectionTime: createMeanDelay(),
      disseminationTime: createMeanDelay(),
    },
    violation: '',
  };
}

/** Changes a member's entry in an agent's list, and updates the counts that depend on it. */
export function setStatus(
  state: SwimState,
  host: Host,
  agent: number,
  member: number,
  status: number,
  incarnation: number,
): void {
  const index = agent * host.n + member;
  const before = state.status[index];
  state.incarnation[index] = incarnation;
  if (before === status) return;
  state.status[index] = status;
  if (before === DEAD) state.liveMembers[agent] += 1;
  if (status === DEAD) state.liveMembers[agent] -= 1;
  countStatus(state, member, before, -1);
  countStatus(state, member, status, 1);
  // The rest serves the picture and the metrics.
  if (before === ALIVE) state.noticed[index] = 0;
  const isRealCrash = status !== ALIVE && state.crashedAt[member] !== Infinity;
  if (!isRealCrash) return;
  if (before === ALIVE && !knowsOfLaterCrash(state, agent, member))
    state.learned[agent] = { at: host.now, about: member };
  recordDetection(state, host, member);
}

/** Of simultaneous crashes, that of the lowest index counts as the latest, as in `findLatestCrash`. */
function knowsOfLaterCrash({ learned, crashedAt }: SwimState, agent: number, member: number): boolean {
  const known = learned[agent]?.about;
  if (known === undefined || crashedAt[known] === Infinity) return false;
  return crashedAt[known] === crashedAt[member] ? known < member : crashedAt[known] > crashedAt[member];
}

/** Adds an agent's list to `suspectedBy` and `deadBy` when it restarts, or subtracts it when it crashes. */
export function countStatuses(state: SwimState, { n }: Host, agent: number, delta: 1 | -1): void {
  for (let member = 0; member < n; member++)
    countStatus(state, member, state.status[agent * n + member], delta);
}

function countStatus(state: SwimState, member: number, status: number, delta: number): void {
  if (status === SUSPECT) state.suspectedBy[member] += delta;
  else if (status === DEAD) state.deadBy[member] += delta;
}

/**
 * Records the detection and dissemination times of a crash, when an agent marks the member as suspect or
 * dead.
 */
function recordDetection(state: SwimState, host: Host, member: number): void {
  const secondsSinceCrash = host.now - state.crashedAt[member];
  if (state.detectedAt[member] === Infinity) {
    state.detectedAt[member] = host.now;
    addDelay(state.counts.detectionTime, secondsSinceCrash);
  }
  if (state.disseminatedAt[member] < Infinity || state.deadBy[member] < countRunning(host)) return;
  state.disseminatedAt[member] = host.now;
  addDelay(state.counts.disseminationTime, secondsSinceCrash);
  host.note(
    'known dead',
    `All running agents have declared agent ${member} dead, ${formatQuantity(secondsSinceCrash, 's')} after it crashed.`,
    member,
  );
}

export const countRunning = ({ alive }: Host): number => alive.reduce((sum, isAlive) => sum + isAlive, 0);

/** Changes Lifeguard's local health multiplier, within its bounds. A positive change means worse health. */
export function adjustHealth(state: SwimState, values: Values, agent: number, change: number): void {
  const { health: isEnabled, healthAtMost: maxMultiplier } = values;
  if (!isEnabled) return;
  const multiplier = state.health[agent] + change;
  state.health[agent] = change > 0 ? Math.min(maxMultiplier, multiplier) : Math.max(0, multiplier);
}

/** Sets one of an agent's timers to the earliest deadline in a list, or cancels it if the list is empty. */
export function setEarliestTimer(
  host: Host,
  agent: number,
  timer: number,
  entries: readonly { deadline: number }[],
): void {
  let earliest = Infinity;
  for (const { deadline } of entries) earliest = Math.min(earliest, deadline);
  // The deadlines include the agent's clock skew, which `host.after` would apply again.
  if (earliest === Infinity) host.cancel(agent, timer);
  else host.after(agent, timer, Math.max(0, earliest - host.now) / host.skew[agent]);
}
