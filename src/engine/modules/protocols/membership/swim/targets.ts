// Chooses the members that an agent pings or asks for help. It sees the others only through its own member
// list.

import type { Host } from '../../../../contract/host.ts';
import type { Values } from './params.ts';
import { DEAD, type SwimState } from './state.ts';

/** Rejection sampling of a target gives up after this many draws, and lists the candidates instead. */
const MAX_REJECTION_DRAWS = 24;

const isMarkedDead = ({ status }: SwimState, { n }: Host, agent: number, member: number): boolean =>
  status[agent * n + member] === DEAD;

/** The member to probe next, or -1 if all others are marked dead. */
export function chooseTarget(state: SwimState, host: Host, values: Values, agent: number): number {
  if (state.liveMembers[agent] === 0) return -1;
  return values.selection === 'random'
    ? randomTarget(state, host, agent)
    : nextRoundRobinTarget(state, host, agent);
}

/** Section 4.3 of the SWIM paper: goes through the members in a random order, which is reshuffled after each pass. */
function nextRoundRobinTarget(state: SwimState, host: Host, agent: number): number {
  // `probeOrder` has a row for each agent, which lists all the others.
  const length = host.n - 1;
  for (;;) {
    if (state.probeIndex[agent] === length) {
      state.probeIndex[agent] = 0;
      host.chance.at(agent).shuffle(state.probeOrder.subarray(agent * length, (agent + 1) * length));
    }
    const member = state.probeOrder[agent * length + state.probeIndex[agent]];
    state.probeIndex[agent] += 1;
    if (!isMarkedDead(state, host, agent, member)) return member;
  }
}

/** A uniformly random other member that is not marked dead, or -1 if there is none. */
function randomTarget(state: SwimState, host: Host, agent: number): number {
  for (let i = 0; i < MAX_REJECTION_DRAWS; i++) {
    const draw = host.chance.at(agent).below(host.n - 1);
    const member = draw < agent ? draw : draw + 1;
    if (!isMarkedDead(state, host, agent, member)) return member;
  }
  const candidates = listLiveMembers(state, host, agent);
  return candidates.length === 0 ? -1 : candidates[host.chance.at(agent).below(candidates.length)];
}

/** The members that are not marked dead, other than the agent itself and the one `excluded`. */
function listLiveMembers(state: SwimState, host: Host, agent: number, excluded = agent): number[] {
  const members: number[] = [];
  for (let member = 0; member < host.n; member++)
    if (member !== agent && member !== excluded && !isMarkedDead(state, host, agent, member))
      members.push(member);
  return members;
}

/** Up to k random members that are to ping the agent's current target for it. */
export function chooseRelays(state: SwimState, host: Host, values: Values, agent: number): number[] {
  const candidates = listLiveMembers(state, host, agent, state.target[agent]);
  const count = Math.min(values.indirect, candidates.length);
  return Array.from(host.chance.at(agent).sample(candidates.length, count), (index) => candidates[index]);
}

/**
 * A random member that is marked dead, with a probability equal to their share of the group. Otherwise -1.
 */
export function maybeChooseDeadMember(state: SwimState, host: Host, agent: number): number {
  const deadCount = host.n - 1 - state.liveMembers[agent];
  if (deadCount === 0 || !host.chance.at(agent).flip(deadCount / host.n)) return -1;
  let deadToSkip = host.chance.at(agent).below(deadCount);
  for (let member = 0; member < host.n; member++) {
    if (!isMarkedDead(state, host, agent, member)) continue;
    if (deadToSkip === 0) return member;
    deadToSkip -= 1;
  }
  return -1;
}
