import type { Channel } from '../../../contract/channel.ts';
import type { Entry } from '../../../contract/entry.ts';
import { type Host, NO_AGENT } from '../../../contract/host.ts';

/** What systems call the agent that directs the others. */
export const LEADING_ROLES = ['leader', 'orchestrator', 'primary', 'coordinator', 'commander', 'server'];

/** Whether any agent can ever have one of these roles. */
export function hasRole(
  modules: readonly (Entry & { channels?: readonly Pick<Channel, 'categories'>[] })[],
  roles: readonly string[],
): boolean {
  const known = modules.flatMap(({ channels = [] }) => channels.flatMap(({ categories = [] }) => categories));
  return roles.some((name) => known.includes(name));
}

/** The agents that currently have the first of these roles that any has. */
export function agentsInRole(host: Host, roles: readonly string[]): number[] {
  for (const name of roles) {
    const agents = host.inRole(name);
    if (agents.length > 0) return agents;
  }
  return [];
}

/** Whether the run has one of these roles, but no agent holds any of them now, as during an election. */
export const isVacant = (host: Host, roles: readonly string[]): boolean =>
  roles.some((name) => host.knowsRole?.(name)) && agentsInRole(host, roles).length === 0;

const MIN_CHECK_SECONDS = 0.001;
/** Checks become rarer as a wait grows, so that a role that is never filled costs little work. */
const CHECK_SHARE_OF_WAIT = 0.02;

/**
 * Sets the timer at which a fault checks a vacant role again. At first that is after half a message's latency.
 * The timer's value is the time waited by then, to pass back as `waitedSeconds`.
 */
export function awaitRole(host: Host, timer: number, waitedSeconds: number): void {
  const seconds = Math.max(
    MIN_CHECK_SECONDS,
    host.expectedLatencySeconds / 2,
    CHECK_SHARE_OF_WAIT * waitedSeconds,
  );
  host.after(NO_AGENT, timer, seconds, waitedSeconds + seconds);
}
