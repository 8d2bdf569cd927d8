// Each member's list of the others: how updates change it, and how a suspicion ends in a refutation or a
// death. `status` and `incarnation` hold what an agent believes about a member, at agent × n + member. Only a member
// itself raises its incarnation, which lets its news override older claims. Lifeguard is a set of extensions to SWIM.

import type { Host } from '../../../../contract/host.ts';
import { ROUNDING_SECONDS } from '../../../../math/timerRounding.ts';
import { announceAlive, enqueueUpdate } from './dissemination.ts';
import { RULES } from './explanation.ts';
import type { MemberUpdate } from './messages.ts';
import { CONFIRMATIONS, suspicionSeconds, type Values } from './params.ts';
import {
  adjustHealth,
  ALIVE,
  DEAD,
  setEarliestTimer,
  setStatus,
  SUSPECT,
  SUSPICION_TIMER,
  type Suspicion,
  type SwimState,
} from './state.ts';

/**
 * Applies a received update by the precedence rules of SWIM, section 4.2. Alive overrides only a lower
 * incarnation, Suspect also overrides Alive of the same incarnation, and Dead overrides both. Unlike in the
 * paper, a dead member can return with a higher incarnation, as in HashiCorp's memberlist.
 */
export function applyUpdate(
  state: SwimState,
  host: Host,
  values: Values,
  agent: number,
  update: MemberUpdate,
): void {
  const { member, status, incarnation } = update;
  if (member === agent) {
    answerUpdateAboutSelf(state, host, values, agent, update);
    return;
  }
  const index = agent * host.n + member;
  const localStatus = state.status[index];
  const localIncarnation = state.incarnation[index];
  if (status === ALIVE) {
    if (incarnation <= localIncarnation) return;
    cancelSuspicion(state, host, agent, member);
    setStatus(state, host, agent, member, ALIVE, incarnation);
    enqueueUpdate(state, agent, update);
  } else if (status === SUSPECT) {
    if (localStatus === DEAD || incarnation < localIncarnation) return;
    const isAlreadySuspected = localStatus === SUSPECT && incarnation === localIncarnation;
    if (isAlreadySuspected) confirmSuspicion(state, host, values, agent, update);
    else startSuspicion(state, host, values, agent, update);
  } else if (localStatus !== DEAD && incarnation >= localIncarnation) markDead(state, host, agent, update);
  if (state.status[index] !== localStatus) host.log?.followed(agent, RULES.adopt);
}

function answerUpdateAboutSelf(
  state: SwimState,
  host: Host,
  values: Values,
  agent: number,
  { status, incarnation }: MemberUpdate,
): void {
  if (status === ALIVE) return;
  const ownIncarnation = state.incarnation[agent * host.n + agent];
  if (incarnation >= ownIncarnation) refute(state, host, values, agent, incarnation);
  // The sender has missed an earlier refutation, so repeat it on the next message.
  else announceAlive(state, host, agent);
}

/**
 * A member that learns that it is suspected or marked dead announces that it is alive, in a higher
 * incarnation.
 */
function refute(state: SwimState, host: Host, values: Values, agent: number, incarnation: number): void {
  state.incarnation[agent * host.n + agent] = incarnation + 1;
  host.log?.followed(agent, RULES.refute);
  state.counts.refutations += 1;
  // Lifeguard: having been suspected is a sign that this member is itself slow.
  adjustHealth(state, values, agent, 1);
  announceAlive(state, host, agent);
}

/** Starts suspecting a member, after the agent's own probe failed or on another member's report. */
export function startSuspicion(
  state: SwimState,
  host: Host,
  values: Values,
  agent: number,
  update: MemberUpdate,
): void {
  const { member, incarnation } = update;
  cancelSuspicion(state, host, agent, member);
  setStatus(state, host, agent, member, SUSPECT, incarnation);
  enqueueUpdate(state, agent, update);
  state.suspicions[agent].push({
    member,
    incarnation,
    since: host.now,
    deadline: host.now + suspicionSeconds(values, host.n, 0) * host.skew[agent],
    suspectors: [update.from],
  });
  updateSuspicionTimer(state, host, agent);
}

/** Lifeguard: an independent suspicion of the same member shortens the timeout, and is passed on. */
export function confirmSuspicion(
  state: SwimState,
  host: Host,
  values: Values,
  agent: number,
  update: MemberUpdate,
): void {
  if (!values.dynamicSuspicion) return;
  const suspicion = state.suspicions[agent].find(({ member }) => member === update.member);
  // The first suspector raised the suspicion, and each further one is a confirmation.
  if (!suspicion || suspicion.suspectors.length > CONFIRMATIONS || suspicion.suspectors.includes(update.from))
    return;
  suspicion.suspectors.push(update.from);
  updateDeadline(suspicion, host, values, agent);
  enqueueUpdate(state, agent, update);
  updateSuspicionTimer(state, host, agent);
}

function updateDeadline(suspicion: Suspicion, host: Host, values: Values, agent: number): void {
  const confirmations = suspicion.suspectors.length - 1;
  suspicion.deadline = suspicion.since + suspicionSeconds(values, host.n, confirmations) * host.skew[agent];
}

/** Applies changed parameters to the suspicions that are under way. */
export function rescheduleSuspicions(state: SwimState, host: Host, values: Values): void {
  state.suspicions.forEach((suspicions, agent) => {
    for (const suspicion of suspicions) updateDeadline(suspicion, host, values, agent);
    updateSuspicionTimer(state, host, agent);
  });
}

function markDead(state: SwimState, host: Host, agent: number, update: MemberUpdate): void {
  cancelSuspicion(state, host, agent, update.member);
  setStatus(state, host, agent, update.member, DEAD, update.incarnation);
  enqueueUpdate(state, agent, update);
}

/** Declares a member dead after its suspicion timed out, or after a failed probe if suspicion is off. */
export function declareDead(
  state: SwimState,
  host: Host,
  agent: number,
  member: number,
  incarnation: number,
): void {
  const { counts } = state;
  host.log?.followed(agent, RULES.declareDead);
  if (host.alive[member]) {
    counts.falseDeaths += 1;
    host.note('false death', `Agent ${agent} falsely declares agent ${member} dead.`, member, 'bad');
    if (!state.hasMissedProbe[member])
      state.violation = `agent ${agent} declared agent ${member} dead although it answered every probe in time`;
  }
  markDead(state, host, agent, Object.freeze({ member, status: DEAD, incarnation, from: agent }));
}

function cancelSuspicion(state: SwimState, host: Host, agent: number, member: number): void {
  const suspicions = state.suspicions[agent];
  if (!suspicions.some((suspicion) => suspicion.member === member)) return;
  state.suspicions[agent] = suspicions.filter((suspicion) => suspicion.member !== member);
  updateSuspicionTimer(state, host, agent);
}

const updateSuspicionTimer = (state: SwimState, host: Host, agent: number): void =>
  setEarliestTimer(host, agent, SUSPICION_TIMER, state.suspicions[agent]);

/** Declares dead every suspect whose timeout has expired. */
export function expireSuspicions(state: SwimState, host: Host, agent: number): void {
  const due = state.suspicions[agent].filter(({ deadline }) => deadline <= host.now + ROUNDING_SECONDS);
  for (const { member, incarnation } of due) declareDead(state, host, agent, member, incarnation);
  updateSuspicionTimer(state, host, agent);
}
