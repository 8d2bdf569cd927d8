/** The three architectures: where a task waits, who may take it, and how much context that agent needs. */
import { type Host, NO_AGENT } from '../../../../contract/host.ts';
import { KINDS } from './notes.ts';
import type { Values } from './params.ts';
import type { TeamState } from './state.ts';

export const FIRST_LEAD = 0;

/** A lone orchestrator has nobody to brief, and works as a generalist. */
export const rolesOf = ({ n }: Host, { roles }: Values): Values['roles'] =>
  roles === 'orchestrator' && n === 1 ? 'generalists' : roles;

export const hasLead = (host: Host, values: Values): boolean => rolesOf(host, values) === 'orchestrator';

/** The agent that leads now, even if it is down, or `NO_AGENT` in a team without a lead. */
export function findLead({ time }: TeamState, host: Host, values: Values): number {
  if (!hasLead(host, values)) return NO_AGENT;
  const standIn = values.standby ? time.doing.findIndex((use) => use !== 'down') : FIRST_LEAD;
  return Math.max(FIRST_LEAD, standIn);
}

/** The kinds that overlap a specialist's equal part of all kinds, and with standby the parts of crashed agents before it. */
export function listSpecialties(
  { time }: TeamState,
  { n }: Host,
  { standby }: Values,
  agent: number,
): number[] {
  let parts = 1;
  if (standby) while (parts < n && time.doing[(agent - parts + n) % n] === 'down') parts += 1;
  const first = Math.floor(((agent + 1 - parts) * KINDS) / n);
  const end = Math.min(first + KINDS, Math.ceil(((agent + 1) * KINDS) / n));
  const kinds: number[] = [];
  for (let kind = first; kind < end; kind++) kinds.push((kind + KINDS) % KINDS);
  return kinds;
}

/** The range of agents that may serve a kind. With standby, any specialist may come to. */
export function findServers(
  { n }: Host,
  { roles, standby }: Values,
  kind: number,
): [first: number, end: number] {
  if (roles !== 'specialists' || standby) return [0, n];
  return [Math.floor((kind * n) / KINDS), Math.ceil(((kind + 1) * n) / KINDS)];
}

/** The queue in which a task with this label waits. */
export const queueOf = ({ queues }: TeamState, { roles }: Values, label: number): number[] =>
  queues[roles === 'specialists' ? label : 0];

/** The queue from which an agent takes its next task. A specialist serves the longest of its own first. */
export function chooseQueue(state: TeamState, host: Host, values: Values, agent: number): number[] {
  const { queues } = state;
  if (values.roles !== 'specialists') return queues[0];
  return listSpecialties(state, host, values, agent)
    .map((kind) => queues[kind])
    .reduce((longest, queue) => (queue.length > longest.length ? queue : longest));
}

/** The number of kinds that an agent has in its context for a task of this kind. */
export function countContext(
  state: TeamState,
  host: Host,
  values: Values,
  agent: number,
  kind: number,
): number {
  switch (rolesOf(host, values)) {
    case 'generalists':
      return KINDS;
    case 'orchestrator':
      return 1;
    case 'specialists': {
      const specialties = listSpecialties(state, host, values, agent);
      return specialties.includes(kind) ? specialties.length : KINDS;
    }
  }
}

/** The worker that has waited longest for a briefing, or `NO_AGENT`. */
export function findIdleWorker({ time: { doing, since } }: TeamState, lead: number): number {
  let found = NO_AGENT;
  for (let agent = 0; agent < doing.length; agent++) {
    const isIdle = agent !== lead && doing[agent] === 'waiting';
    if (isIdle && (found === NO_AGENT || since[agent] < since[found])) found = agent;
  }
  return found;
}
